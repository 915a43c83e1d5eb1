// What protocols in JavaScript need is fetched when it is first wanted: the interpreter with the first script, and the editor
// (web/editor) when somebody opens it.
'use strict';
/* global start_interpreter */

(function () {
  /** @param {string} name */
  function load_script(name) {
    return new Promise((loaded, failed) => document.head.append(Object.assign(document.createElement('script'), {
      src: name + netsplit.version, onload: loaded, onerror: () => failed(new Error(netsplit.words('the connection was lost'))),
    })));
  }

  /** @param {() => Promise<void>} load is called once, or again after it has failed. */
  function once(load) {
    /** @type {Promise<void> | undefined} */
    let loading;
    let has_failed = false;
    const withdraw_notice = () => { if (has_failed) netsplit.say(''); };
    return () => loading ??= load().then(withdraw_notice, (error) => {
      loading = undefined;
      has_failed = true;
      throw error;
    });
  }

  const load_interpreter = once(async () => {
    const [bytes, scripted] = await Promise.all(
      [netsplit.load('netsplit-interpreter.wasm'), netsplit.load('scripted.txt'), load_script('interpreter.js')]);
    Module.interpreter = start_interpreter(await WebAssembly.compile(bytes));
    Module.scripted = new Uint8Array(scripted);  // the library's experiments that need it
    netsplit.keep_files('netsplit-interpreter.wasm', 'scripted.txt', 'interpreter.js');
  });
  const load_editor = once(async () => {
    await load_interpreter();
    await load_script('editor.js');
    netsplit.keep_files('editor.js');
  });

  /** @param {Error} error */
  const not_loaded = (error) => 'is_being_built' in error
    ? netsplit.words('The JavaScript interpreter is still being built. Try again in a minute.')
    : netsplit.words('The JavaScript interpreter could not be loaded: {}.', error.message);

  // A run waits for it. A page that was opened for that run shows no other meanwhile, and keeps none in its place.
  netsplit.fetch_interpreter = async function () {
    const first = netsplit.awaits_code = !netsplit.running;
    const address = location.hash;
    try {
      await load_interpreter();
    } catch (error) {
      const sentence = not_loaded(/** @type {Error} */ (error));
      return first ? netsplit.fail(sentence, netsplit.words('The problem is probably temporary.')) : netsplit.say(sentence);
    }
    netsplit.awaits_code = false;
    Module._page_interpreter_loaded();
    // An address that names its screen decides by itself whether the editor opens.
    if (first && !address.startsWith('#/') && netsplit.designs.last_visit().open === true) with_editor(() => netsplit.editor.resume(address));
  };

  /** @param {() => void} act */
  function with_editor(act) {
    load_editor().then(act, (error) => {
      netsplit.command('code', 'close');
      netsplit.say(not_loaded(error));
    });
  }

  /** @param {string} what "begin:" and a template's name, a compiled protocol that has a twin, or "" for the open script. */
  netsplit.edit_code = (what) => with_editor(() => netsplit.editor.open(what));
  /** @param {string} id is listed by netsplit.designs_text(). */
  netsplit.open_design = (id) => with_editor(() => netsplit.editor.open_design(id));
})();
