// Lines of the library's scripts that were reworded after a release. A row has the hash of a line
// without its indentation, and the released line that it is equivalent to. A saved search holds one
// hash over its whole setup, code included, so only the released bytes can reproduce that hash.
// tests/script/released_code_test.cpp prints the rows to add. Never remove a row: share links
// contain earlier versions of the scripts.
// core/protocols/lease_lock.js
{0x0d4aab12eb564d79, R"js(oneBeliever: "At most one client believes that it holds the lock.",)js"},
// scenarios/9-next/causal.js
{0x975422168ff456d4, R"js(export const sentence = "Each site shows a conversation, and copies its user's posts to the others.";)js"},
{0xd766b3850cf78f94, R"js(if (this.disk.heldBack.length > 0) return `keeps ${this.disk.heldBack.length} back`;)js"},
{0xebd7d43ec0462941, R"js(dependencies: "A post names what its author had seen, and is shown only after that.",)js"},
{0x22e43da6bff36863, R"js(resend: "After this time without a confirmation it is sent again.",)js"},
{0xc1a7ea59db058191, R"js(questionFirst: "No site shows an answer without its question.",)js"},
{0x0fa2f96c2703064e, R"js(allShown: "In the end every site shows every post.",)js"},
{0x0f3d725a02526a83, R"js(heldBack: "How long sites had a post and did not show it.",)js"},
// scenarios/9-next/escrow.js
{0xc1df0cf71cd6f892, R"js(export const sentence = "Branches pay from one account, and tell each other later.";)js"},
{0xb01ae67810e6e885, R"js(return { why: `The branches have paid out ${paid} from an account of ${openingBalance}.`, nodes: world.all(Branch) };)js"},
{0x1e965f46c827e602, R"js(escrow: "A branch spends only its own share of the balance.",)js"},
{0x7cb749146c40658a, R"js(openingBalance: "What the account holds at first.",)js"},
{0x9bcfacfc6fb7a4f2, R"js(syncEvery: "How often each tells the others what it has.",)js"},
{0x01d7c1cc77b425b2, R"js(neverOverdrawn: "All branches together never pay out more than the account held.",)js"},
{0x1b1c7bcf6bc14d64, R"js(refusedThoughCovered: "Payments that were refused although the account had the money.",)js"},
// scenarios/9-next/isolation.js
{0x00828724e7fffcde, R"js(export const sentence = "A doctor goes off call if the roster shows that another one stays.";)js"},
{0x08f0708e34d28e65, R"js(return { why: `Nobody is on call: each of ${gone.map(({ name }) => name).join(", ")} counted on another.`, nodes: gone };)js"},
{0x1cb9f64482e0fe2f, R"js(isolation: "What must be unchanged at a commit: the rows that it writes, or also those that it read.",)js"},
{0x366fd08224fb86b4, R"js(aborts: "Transactions that had to begin again.",)js"},
// scenarios/9-next/retries.js
{0x40008b1aa280b6c2, R"js(export const sentence = "An application asks a database for its users, and again when no answer comes.";)js"},
{0xc527a27b4a8edb30, R"js(return { why: `${name} has sent ${retries} retries for ${answered} answers.`, nodes: [node] };)js"},
{0xfdabd292cbd3a8f1, R"js(const why = `The requests of ${failing.name} still fail, and ${database.name} has a queue of ${database.queue.length}.`;)js"},
{0xc46ee2efd8731c43, R"js(userEvery: "The time from one user's request to the next.",)js"},
{0x934d38af61253b5d, R"js(queryTakes: "How long the database works on one query.",)js"},
{0x23fc666b918049d0, R"js(timeout: "How long the application waits for an answer.",)js"},
{0x3bf2b85690e98315, R"js(retryBudget: "After a retry, the next one has to be earned by ten answers.",)js"},
{0x50a0c82e5449e903, R"js(deadlines: "The database drops a query that has spent half of the timeout in its queue.",)js"},
{0xcab43293a458ed8f, R"js(breaker: "After three timeouts in a row the application stops asking for a while.",)js"},
{0xbae6696844a30511, R"js(breakerRest: "How long the breaker stays open.",)js"},
{0x476db0da1098ec58, R"js(fewRetries: "Beyond the first, there is at most one retry for ten answers.",)js"},
{0xd5b64ee370a88053, R"js(recovers: "In the end users are served again.",)js"},
{0xcb1e7a653742d482, R"js(retriesSent: "Queries that were sent a second time.",)js"},
{0x87e98d76407d4565, R"js(retriesWithheld: "Requests that failed without a second try.",)js"},
{0x62b8ec97b45ee572, R"js(wastedQueries: "Queries that were carried out, and whose answer served nobody.",)js"},
{0xc0757c42811f7e71, R"js(shedQueries: "Queries that the database dropped for their deadline.",)js"},
// scenarios/9-next/snapshot.js
{0xa13c1423defb8933, R"js(return { why: `The audit finds ${disk.total}, and there are ${there}.`, nodes: [node] };)js"},
{0xd12592f0b8498a0b, R"js(auditEnds: "The audit comes to a total.",)js"},
// scenarios/9-next/swim.js
{0x1540fddd61700ebe, R"js(return { why: `${judge.name} declares ${member.name} dead, which has not crashed.`, nodes: [judge, member] };)js"},
{0xfbff2f266f16a9cb, R"js(return { value, why: `Suspicions and verdicts that a running member had to contradict: ${value}.` };)js"},
// scenarios/9-next/tombstones.js
{0x2f424a3ac7f827d5, R"js(return { why: `${node.name} had deleted photo ${key}, and has it again.`, nodes: [node] };)js"},
{0xbf336afbb5b1a89d, R"js(return { why: `Photo ${key} was deleted, and is at ${nodes.map(({ name }) => name).join(", ")}.`, nodes };)js"},
{0xa2a2b4f6eff48f49, R"js(tombstones: "What is deleted leaves a note that says so.",)js"},
{0xfa4234a35872ec21, R"js(discardAfter: "The age at which a tombstone is discarded; 0 is never.",)js"},
{0x9b82f70e93817721, R"js(syncEvery: "How often a replica compares with another.",)js"},
{0x3c0a416df368e079, R"js(staysDeleted: "What a replica has deleted does not come back to it.",)js"},
{0xd79962420582a89a, R"js(goneEverywhere: "In the end no replica holds what was deleted.",)js"},
{0x61e03cdf2787c434, R"js(tombstonesKept: "Tombstones that the replicas hold.",)js"},
// scenarios/9-next/transactional_log.js
{0x2df8bc7c5a4e15fb, R"js(export const sentence = "A worker turns each record of one log into a record of another.";)js"},
{0x77620c29dbea3646, R"js(transactions: "A result counts only once its offset is committed.",)js"},
{0xb888a9c4bae0a2db, R"js(fencing: "The broker refuses a worker whose epoch is not the newest.",)js"},
{0x01f803c1e9697c73, R"js(records: "How many records the input has.",)js"},
{0xc63c89c4124b91ed, R"js(noResultTwice: "No record's result is in the output twice.",)js"},
{0x05372999ece12b9f, R"js(resultsAborted: "Results that were written and thrown away.",)js"},
{0x1a736ebbab1a4b87, R"js(resultsHidden: "How long results were written and not yet readable.",)js"},
// scenarios/9-next/true_time.js
{0x1aa42e7f30f20947, R"js(export const sentence = "Shards stamp transactions by clocks that are only roughly right.";)js"},
{0x558632fac0c91efd, R"js(return `${this.waiting > 0 ? "waits out" : "stamped"} ${inWords(this.disk.stampUs)}`;)js"},
{0xe15b636fe13827d0, R"js(const why = `${later.client.name} got the stamp ${inWords(later.result)} for what began after the commit stamped ${inWords(first.result)}.`;)js"},
{0x8601281d886434e1, R"js(commitWait: "A shard answers only when the stamp has surely passed.",)js"},
{0x856917e7fc4feeb2, R"js(uncertainty: "By how much a shard believes that its clock can be wrong.",)js"},
{0x30903a259503791b, R"js(externalConsistency: "A transaction that begins after another has committed gets a higher stamp.",)js"},
{0xfb5b30c50856c5cf, R"js(waitedOut: "How long shards waited for their stamps to pass.",)js"},
