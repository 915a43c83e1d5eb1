// Gives the keys of a scenario's nodes a meaning in the script: ctx.parts has a handle that calls
// each, and world.parts shows each to properties. async_handlers.cpp calls the returned function
// with the script's exports, before the heap is frozen.
/**
 * @typedef {object} Group
 * @property {string} name
 * @property {any} role
 * @property {boolean} is_single
 * @property {boolean} shares_role  with another group
 */
(function (/** @type {Native} */ native, /** @type {Prelude} */ prelude,
  /** @type {Context} */ ctx, /** @type {World} */ world, /** @type {Runtime} */ runtime) {
  "use strict";

  const { say, guard, node_entry, checked_options } = prelude;

  /** @type {(scenario: any) => Group[]} */
  const groups_of = (scenario) => {
    if (typeof scenario?.nodes !== "object" || Array.isArray(scenario.nodes)) return [];
    const entries = Object.entries(scenario.nodes ?? {}).map(([name, of]) => node_entry(name, of));
    return entries.map(({ name, role, count }) => ({
      name, role, is_single: !(count > 1),
      shares_role: entries.some((other) => other.role === role && other.name !== name),
    }));
  };

  // A role finds its nodes even if a scenario file has renamed them or added some.
  /** @type {<T extends { name: string }>(group: Group, nodes: T[]) => T[]} */
  const members = ({ name, is_single, shares_role }, nodes) => !shares_role ? nodes
    : nodes.filter((node) => (is_single ? node.name : node.name.replace(/\d+$/, "")) === name);

  /** @type {(group: Group) => Link} */
  const link_to = (group) => ({
    name: group.name,
    ctx,
    call(message, fields, options) {
      const nodes = members(group, ctx.all(group.role));
      const to = nodes.length > 1 ? nodes[ctx.choose(nodes.length)] : nodes[0] ?? null;
      return ctx.call(to, message, fields, options);
    },
  });

  /** @type {(role: any, message: string) => boolean} */
  const handles = (role, message) => /^[A-Z]/.test(message) && message in role.prototype;

  /** @type {(role: any, link: Link) => object} */
  const service_handle = (role, link) => {
    /** @type {Record<string, Function>} */
    const handle = {};
    for (let at = role.prototype; at !== Object.prototype; at = Object.getPrototypeOf(at)) {
      for (const message of Object.getOwnPropertyNames(at).filter((name) => handles(role, name))) {
        handle[message] = (/** @type {object} */ fields, /** @type {object} */ options) =>
          link.call(message, fields,
            checked_options(`${link.name}.${message}`, options, ["timeout"]));
      }
    }
    return handle;
  };

  // A finding calls the instances of a service "pod1" and "pod2", and so may the script.
  /** @type {(groups: Group[], name: string) => NetworkNode} */
  const node_named = (groups, name) => {
    const nodes = groups.flatMap((group) => members(group, ctx.all(group.role)));
    return nodes.find((node) => node.name === name) ??
      say(`there is no node ${name}: expected ${nodes.map((node) => node.name).join(", ")}`);
  };

  /** @param {Group[]} groups */
  const add_parts = (groups) => {
    const handles_by_name = {};
    const seen_by_name = {};
    for (const group of groups) {
      const { name, role } = group;
      const link = link_to(group);
      const handle = "connect" in role ? role.connect(link) : service_handle(role, link);
      Object.defineProperty(handles_by_name, name,
        { value: Object.setPrototypeOf(handle, guard(name)), enumerable: true });
      const get = () => {
        const nodes = members(group, world.all(role));
        return group.is_single ? nodes[0] ?? say(`the run has no node ${name}`) : nodes;
      };
      Object.defineProperty(seen_by_name, name, { get, enumerable: true });
    }
    const services = groups.filter(({ role }) => !("connect" in role));
    /** @type {Context["handlersOf"]} */
    const handlersOf = (message) => services.filter(({ role }) => handles(role, message))
      .map((group) => members(group, ctx.all(group.role)));
    Object.defineProperties(ctx, {
      parts: { value: Object.setPrototypeOf(handles_by_name, guard("the scenario")) },
      handlersOf: { value: handlersOf },
    });
    Object.defineProperty(world, "parts",
      { value: Object.setPrototypeOf(seen_by_name, guard("the scenario")) });
  };

  // A part's `receive` is its client library: it sees the part's requests before a service's
  // handler does, and has a Map on the service's node that a crash empties.
  /** @type {(parts: any[]) => Prelude["receive"]} */
  const receiver_for = (parts) => (from, request) => {
    const part = parts.find((role) => ctx.all(role).includes(from));
    if (!part) return true;
    const memories = prelude.call_tables()["_#memories"] ??= new Map();
    if (!memories.has(from)) memories.set(from, new Map());
    return part.receive(memories.get(from), request);
  };

  // Two configurations of one part are two classes with one name.
  /** @param {Group[]} groups */
  const rename_namesakes = (groups) => {
    const clashes = groups.filter(({ role }) =>
      !role.name || groups.some((other) => other.role !== role && other.role.name === role.name));
    for (const { name, role } of clashes) {
      if ("connect" in role || !role.name)
        Object.defineProperty(role, "name", { value: name[0].toUpperCase() + name.slice(1) });
    }
  };

  // Zero if the scenario has no simple lower bound. The scenario's reader reports a bad value.
  /** @param {any} scenario */
  const shortest_latency_us = (scenario) => {
    if (!scenario || scenario.links) return 0;
    const latency = scenario.network?.latency ?? "10ms";
    const base = latency.base ?? latency;
    return /^\d+(us|ms|s)$/.test(base) && typeof base === "string" ? native.microseconds(base) : 0;
  };

  // An option of a part is a duration if its default is one.
  /** @param {Group} group */
  const check_units = ({ name, role }) => {
    for (let base = role; "connect" in base; base = Object.getPrototypeOf(base)) {
      for (const [option, value] of Object.entries(base.options ?? {})) {
        const given = role.options[option];
        if (typeof value !== "string" || !/^\d/.test(value)) continue;
        if (typeof given !== "number" || given <= 0) continue;
        native.note(`the option ${option} of ${name} has no unit, and a number means ` +
          'microseconds: write "5s"');
      }
    }
  };

  // Only the default fault model reads `crashes`. A part that inherits the value has not stated it.
  /** @type {(group: Group, model: any) => void} */
  const check_crashes = ({ name, role }, model) => {
    const is_stated = !("connect" in role) || Object.hasOwn(role, "crashes");
    if (!is_stated || role.crashes !== false) return;
    const crash = model === undefined || (model?.crash ?? model?.others);
    if (!crash) return;
    const listed = [crash.nodes ?? name].flat();
    if (!listed.some((one) => one === role || one === name || one === role.name)) return;
    native.warn("", "crashes", `static crashes = false has no effect on ${name}, because only ` +
      "the default fault model of design() reads it: list the other nodes in faultModel.crash.nodes");
  };

  // The value that the option has in the class that introduces it.
  /** @type {(role: any, option: string) => unknown} */
  const default_of = (role, option) => {
    const base = Object.getPrototypeOf(role);
    return option in (base.options ?? {}) ? default_of(base, option) : role.options[option];
  };

  // Gives the part the members that design_reader.cpp reads, and options that no other part shares.
  /** @param {any} role */
  const note_unstated_options = (role) => {
    const { options = {}, stated = [] } = role;
    const unstated = Object.keys(options)
      .filter((option) => !stated.includes(option) && options[option] === default_of(role, option));
    const { at = 0, every = 0 } = role.requests?.submit && "call" in options ? options : {};
    const [first, last = first] = [at].flat().map((time) => native.microseconds(time));
    const times = { startRange: last - first, callInterval: native.microseconds([every].flat()[0]) };
    for (const [name, value] of Object.entries({ options, unstated, ...times }))
      Object.defineProperty(role, name, { value, configurable: true, writable: true });
  };

  /** @type {(scenario: any) => string[]} */
  const unstated_in = (scenario) => {
    /** @type {any[]} */
    const entries = Array.isArray(scenario?.script) ? scenario.script : [];
    const calls = entries.filter((entry) => entry?.request ?? entry?.traffic);
    const are_default = calls.length > 0 && calls.every((call) => call.unstated === calls.length);
    return [...are_default ? ["script"] : [], ...scenario?.faultModel?.unstated ?? []];
  };

  // In a reference run, nothing irregular happens. parts/generated_values.js explains the variants.
  /** @param {typeof netsplitHost.referenceRun} variant */
  const make_reference_run = (variant) => {
    netsplitHost.referenceRun = variant;
    const shift_us = variant === "late" ? native.microseconds("12h") : 0;
    const { clock, wallClock } = ctx;
    const methods = {
      chance: () => false, choose: () => 0,
      clock: () => clock() + shift_us, wallClock: () => wallClock() + shift_us,
    };
    for (const [name, value] of Object.entries(methods)) Object.defineProperty(ctx, name, { value });
  };

  // An option that the design states keeps its value.
  /** @type {(parts: Group[], changes: Record<string, any>) => void} */
  const change_defaults = (parts, changes) => {
    for (const [key, value] of Object.entries(changes)) {
      if (key === "timeout") {
        runtime.network.default_timeout = native.microseconds(value);
        continue;
      }
      if (key === "semantics" && value === "node") continue;  // the interpreter has applied it
      if (key === "referenceRun") {
        make_reference_run(value);
        continue;
      }
      const option = key.slice(key.lastIndexOf(".") + 1);
      const role = parts.find(({ name }) => key === `${name}.${option}`)?.role;
      if (!role || !(option in role.options))
        say(`defaults: expected "timeout" or an option such as "payments.errors", found "${key}"`);
      if (!role.unstated.includes(option)) continue;
      role.options = { ...role.options, [option]: value };
      role.check?.(role.options);
    }
  };

  // A value on a card has no quotes, and a record has braces only inside another value.
  /** @type {typeof netsplitHost.plain} */
  const plain = (value, depth = 0) => {
    if (typeof value !== "object" || value === null || "toJSON" in value) return String(value);
    if (depth > 3) return "…";
    if (Array.isArray(value) || value instanceof Set)
      return `[${[...value].slice(0, 12).map((one) => plain(one, depth + 1)).join(", ")}]`;
    const fields = (value instanceof Map ? [...value] : Object.entries(value))
      .filter(([name, one]) => String(name)[0] !== "_" && one !== undefined).slice(0, 12)
      .map(([name, one]) => `${name}=${plain(one, depth + 1)}`).join(", ");
    return depth > 0 ? `{${fields}}` : fields;
  };
  netsplitHost.plain = plain;

  /** @type {(table: any, names_table: boolean) => object[]} */
  const rows_as_items = ({ title = "", columns = [], rows = [] }, names_table) =>
    rows.map((/** @type {any} */ { label = "", cells = [], status }) => {
      const fields = cells.flatMap((/** @type {unknown} */ cell, /** @type {number} */ i) => {
        if (typeof cell === "object" || cell === "") return [];
        return (columns[i + 1] ?? "value") === "value" ? cell : `${columns[i + 1]}=${cell}`;
      });
      const name = names_table && title.includes(".") ? `${title.split(".").at(-1)} ` : "";
      return { text: name + [label, fields.join(", ")].filter((one) => one !== "").join(": "), status };
    });

  // The nodes of a project's test are not the user's, so their cards have only the rows of tables.
  const is_design = netsplitHost.project === "";

  // Without a card of its own, a part shows the rows of its tables, and any other node its fields.
  /** @type {(role: any, seen: any, views: any[]) => any[]} */
  const card_items = (role, seen, views) => {
    if ("connect" in role && "card" in role && is_design) return role.card(seen);
    const tables = views.filter(({ kind }) => kind === "table");
    if (tables.length > 0) {
      const items = tables.flatMap((one) => rows_as_items(one, tables.length > 1));
      return items.length > 0 || !is_design ? items : [{ text: "empty", status: "muted" }];
    }
    if (!is_design) return [];
    const { disk, ...memory } = { disk: {}, ...seen };
    return Object.entries({ ...disk, ...memory, node: undefined })
      .map(([name, value]) => plain({ [name]: value })).filter((text) => text !== "");
  };

  /** @type {(roles: any[]) => any[]} */
  const views_of_parts = (roles) => {
    const views = [];
    const cards = [];
    for (const role of roles) {
      for (const seen of world.all(role)) {
        const own = "connect" in role && "views" in role ? [role.views(seen)].flat() : [];
        views.push(...own);
        if (own.some((view) => view.cards) || (!is_design && !("views" in role))) continue;
        const items = card_items(role, seen, own).slice(-64).map((item) => {
          const cell = typeof item === "object" ? item : { text: item };
          return { ...cell, text: [...String(cell.text ?? "")].slice(0, 70).join("") };
        });
        const is_client = "connect" in role && "call" in (role.options ?? {});
        cards.push({ node: seen.node, items, lines: is_client ? 2 : 4 });
      }
    }
    return [...views, { cards, calls: is_design }];
  };

  /** @type {(exports: Record<string, any>, changed_defaults: string) => object} */
  return (exports, changed_defaults) => {
    const groups = groups_of(exports.scenario);
    const parts = groups.filter(({ role }) => "connect" in role);
    for (const { role } of parts) note_unstated_options(role);
    if (changed_defaults) change_defaults(parts, JSON.parse(changed_defaults));
    runtime.network.latency_us = shortest_latency_us(exports.scenario);
    runtime.network.node_named = node_named.bind(null, groups);
    groups.forEach(check_units);
    for (const group of groups) check_crashes(group, exports.scenario.faultModel);
    rename_namesakes(groups);
    add_parts(groups);
    const exported = Object.entries(exports)
      .filter(([name, value]) => !name.startsWith("role$") && native.isClass(value));
    const listed = groups.map(({ role }) => role);
    const roles = [...new Set([...listed, ...exported.map(([, role]) => role)])];
    prelude.receive = receiver_for(roles.filter((role) => "connect" in role && "receive" in role));
    const views = roles.some((role) => "connect" in role) ? () => views_of_parts(roles) : undefined;
    const unstated = unstated_in(exports.scenario);
    const eventually = Object.assign({}, ...parts.map(({ role }) => role.builtInProperties));
    return { roles, unstated, eventually, views };
  };
})
