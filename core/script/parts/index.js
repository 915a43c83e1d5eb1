// The module "netsplit/parts"; docs/parts.md is its reference. The parts import this module like
// any script, so a copy of a part works unchanged. That is why part.js must come first.
export { Part, requester } from "./part.js";
export { checked } from "./arguments.js";
export { Api, Email, Payments } from "./api.js";
export { asIfOnce } from "./as_if_once.js";
export { Cache } from "./cache.js";
export { Client } from "./client.js";
export { Database } from "./database.js";
export { Locks } from "./locks.js";
export { ObjectStore } from "./object_store.js";
export { Queue } from "./queue.js";
export { Topic } from "./topic.js";
export { design } from "./design.js";
export { agree, atMostOnce, exactlyOnce, neverNegative } from "./properties.js";
