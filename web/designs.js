// The user's designs, which this browser saves as they are typed. A design may be text that does not parse yet, which no
// share link can hold. Each design has its own entry in localStorage, and only the user deletes it.
'use strict';

(function () {
  // This entry describes the last visit. The key of a design is this key, a space and the design's id.
  const visit_key = 'netsplit code ' + new URL('.', location.href).pathname;
  // Early releases saved their only draft in the visit's entry.
  const id_in_visit = 'visit';

  /** @type {Map<string, object>} Entries that the browser refused to store. They last until the page is closed. */
  const unstored = new Map();
  /** @type {{language: string, text: string} | undefined} */
  let listing;

  /** @param {string} id */
  const key_of = (id) => id === id_in_visit ? visit_key : `${visit_key} ${id}`;
  /** @param {string} key */
  const is_own_key = (key) => `${key} `.startsWith(`${visit_key} `);
  const new_id = (created_ms = Date.now()) => `${created_ms}-${Math.random().toString(36).slice(2, 8)}`;

  /** @param {string} key */
  function read(key) {
    try {
      return unstored.get(key) ?? JSON.parse(localStorage.getItem(key) ?? '{}') ?? {};
    } catch {
      return {};
    }
  }

  /** @type {(key: string, changes: object) => boolean} Returns false if the browser refuses the write. */
  function update(key, changes) {
    const value = { ...read(key), ...changes };
    listing = undefined;
    try {
      localStorage.setItem(key, JSON.stringify(value));
    } catch {
      unstored.set(key, value);
      return false;
    }
    unstored.delete(key);
    return true;
  }

  function stored_keys() {
    try {
      return Object.keys(localStorage).filter(is_own_key);
    } catch {
      return [];
    }
  }

  /** @type {(id: string) => SavedDesign | undefined} */
  function find(id) {
    const { text, running, address, at_ms, is_attempt = false, is_shared = false } = read(key_of(id));
    if (typeof text !== 'string' || typeof running !== 'string') return undefined;
    return { id, text, running, address, is_attempt, is_shared, at_ms: Number.isNaN(new Date(at_ms).getTime()) ? 0 : Number(at_ms) || 0 };
  }

  /** @returns {SavedDesign[]} The latest first. */
  function all() {
    return [...new Set([...stored_keys(), ...unstored.keys()])]
      .flatMap((key) => find(key.slice(visit_key.length + 1) || id_in_visit) ?? [])
      .sort((one, other) => other.at_ms - one.at_ms);
  }

  /** @type {(id: string, changes: object) => boolean} Returns false if the browser refuses the write, and warns once. */
  function store_design(id, changes) {
    netsplit.protect_storage();
    if (update(key_of(id), changes)) return true;
    netsplit.warn_of_storage(netsplit.words('This browser cannot save your design, because its storage is full or disabled. ' +
      'Use Download to keep a copy.'));
    return false;
  }

  /** @type {DesignStore['save']} */
  function save(before, text, running) {
    if (before.text === text && before.running === running) return before;
    const stored = find(before.id);
    const was_changed_elsewhere = stored && stored.text !== before.text && stored.text !== text;
    const id = was_changed_elsewhere ? new_id() : before.id;
    const { is_shared } = before;
    if (store_design(id, { text, running, is_shared, address: undefined, at_ms: Date.now() }) && was_changed_elsewhere) {
      netsplit.say(netsplit.words('Another tab has changed this design, so My designs now has both versions. This one is “{}”.',
        unique_names().get(id)));
    }
    return { id, text, running, is_shared };
  }

  /** @type {DesignStore['adopt']} */
  function adopt(shared, text, running) {
    const own = { ...save(shared, text, running), is_shared: false };
    update(key_of(own.id), { is_shared: false });
    return own;
  }

  /** @type {DesignStore['title_of']} */
  function title_of(source) {
    const literal = source.match(/(?:^|;)[ \t]*export\s+(?:const|let|var)\s+title\s*=\s*(["'`])((?:\\.|[^\\\n])*?)\1/m)?.[2] ?? '';
    return literal.replace(/\\[nt]/g, ' ').replace(/\\(["'`\\])/g, '$1').replace(/\s+/g, ' ').trim();
  }

  /** @param {string} source */
  const name_of = (source) => [...title_of(source)].slice(0, 80).join('') || netsplit.words('Untitled design');

  /** @param {SavedDesign} design */
  const created = ({ id }) => parseInt(id, 10) || 0;
  /** @type {(one: SavedDesign, other: SavedDesign) => number} */
  const by_creation = (one, other) => created(one) - created(other) || String(one.id).localeCompare(other.id);

  /** @returns {Map<string, string>} The listed designs' names by id. Of equal titles, the later designs get a number. */
  function unique_names() {
    const listed = all().filter(({ is_attempt }) => !is_attempt).sort(by_creation);
    const titles = new Set(listed.map(({ text }) => name_of(text)));
    const names = new Map();
    const taken = new Set();
    for (const { id, text } of listed) {
      const title = name_of(text);
      let name = title;
      for (let number = 2; taken.has(name) || (name !== title && titles.has(name)); number++) name = `${title} (${number})`;
      taken.add(name);
      names.set(id, name);
    }
    return names;
  }

  /** @type {DesignStore['download']} */
  function download(source, id = '') {
    const name = (find(id)?.text === source && unique_names().get(id)) || name_of(source);
    const stem = name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu)?.join('-') ?? 'design';
    netsplit.save(`${stem}.js`, source);
  }

  /** @type {DesignStore} */
  const store = {
    all, find, save, adopt, title_of, download,
    create: () => ({ id: new_id() }),
    last_visit: () => read(visit_key),
    save_visit: (changes) => void update(visit_key, changes),
  };
  netsplit.designs = store;

  // Returns a line "id\tname\tsaved_at" for each design, the latest first. The window calls this in every frame.
  netsplit.designs_text = function () {
    if (listing && listing.language === netsplit.language) return listing.text;
    const time = new Intl.DateTimeFormat(netsplit.language, { dateStyle: 'medium', timeStyle: 'short' });
    const names = unique_names();
    // Some browsers put a narrow space before "PM", which the window's font lacks.
    const lines = all().filter(({ id }) => names.has(id)).map(({ id, at_ms, is_shared }) => {
      const about = [at_ms ? time.format(at_ms).replace(/\s/g, ' ') : '', is_shared ? netsplit.words('from a link') : ''];
      return [id, names.get(id), about.filter(Boolean).join(' · ')].join('\t');
    });
    listing = { language: netsplit.language, text: lines.join('\n') };
    return listing.text;
  };

  /** @param {string} id */
  netsplit.download_design = function (id) {
    const design = find(id);
    if (design) download(design.text, id);
  };

  /** @param {string} id */
  netsplit.delete_design = function (id) {
    listing = undefined;
    unstored.delete(key_of(id));
    try { localStorage.removeItem(key_of(id)); } catch { /* the browser stores nothing */ }
  };

  netsplit.export_designs = () => JSON.stringify(all());

  /** @type {(list: string) => number} Adds the designs of export_designs() whose text is not saved here, and counts them. */
  netsplit.restore_designs = function (list) {
    const known_texts = new Set(all().map(({ text }) => text));
    let count = 0;
    // The added designs count as created last, so that no existing design loses its name to one of them.
    let created_ms = Math.max(Date.now(), ...all().map(created));
    for (const { text, running, is_attempt, is_shared, at_ms } of JSON.parse(list).sort(by_creation)) {
      if (known_texts.has(text)) continue;
      known_texts.add(text);
      store_design(new_id(++created_ms), { text, running, is_attempt, is_shared, at_ms });
      if (!is_attempt) count++;
    }
    return count;
  };

  window.addEventListener('storage', ({ key }) => {
    if (key !== null && !is_own_key(key)) return;
    listing = undefined;
    if (netsplit.running) Module._page_wake();
  });
})();
