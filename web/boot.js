// Starts the page: looks whether the browser can run Netsplit, loads the program and shows how far it is, and says in a
// sentence what is wrong when it cannot be shown. Nothing here asks any host but the page's own.
'use strict';

var Module = {};

(function () {
  const by_id = (id) => document.getElementById(id);
  const self = document.currentScript;
  // The version in this script's own address goes on to the program, so that a cache never mixes two builds.
  const version = netsplit.version = new URL(self.src).search;
  const total = Number(self.dataset.wasmBytes) || 0;
  let over = false;  // failed, for good
  let covered = true;
  const words = netsplit.words;

  netsplit.fail = function (sentence, remedy) {
    if (over) return;
    over = true;
    if (sentence) by_id('failure').textContent = sentence;
    by_id('remedy').textContent = remedy;
    by_id('wait').hidden = true;
    by_id('failed').hidden = false;
    by_id('mirror').hidden = true;
    by_id('cover').classList.remove('done');
    document.body.classList.add('failed');
    netsplit.is_loading = false;
    if (!netsplit.shares_keys) by_id('again').focus();
  };

  netsplit.no_webgl = () => netsplit.fail(words('Netsplit needs WebGL2, which this browser does not support.'),
    words('Use a current Firefox, Chrome, Edge or Safari, with graphics acceleration enabled in its settings.'));

  netsplit.uncover = function () {
    if (over || !covered || netsplit.translating || netsplit.awaits_code) return;
    covered = false;
    netsplit.running = true;
    by_id('cover').classList.add('done');
  };

  // What brings the program down while it runs. The run itself is kept in the address.
  function stopped(reason) {
    netsplit.fail(words('Netsplit stopped because of an internal error.'),
      words('Trying again reopens the run in the address bar.') + (reason ? ' ' + words('Error: {}.', String(reason).slice(0, 160)) : ''));
    by_id('other').hidden = false;  // the same run may bring it down once more
  }

  function show_progress(received) {
    const kilobytes = (bytes) => Math.round(bytes / 1000).toLocaleString(netsplit.language);
    if (total) by_id('progress').value = Math.min(1, received / total);
    else by_id('progress').removeAttribute('value');
    by_id('loading').textContent =
      total ? words('Loading: {} of {} kB', kilobytes(Math.min(received, total)), kilobytes(total)) : words('{} kB', kilobytes(received));
  }

  // The bytes of a file of this build; `progress` is told how many there are so far.
  netsplit.load = async function (name, progress) {
    const response = await fetch(name + version, { credentials: 'same-origin' });
    if (response.headers.has('Netsplit-Building')) throw Object.assign(new Error(), { is_being_built: true });  // by ./dev run
    if (!response.ok) throw new Error(words('the server responded with {}', response.status));
    if (!progress || !response.body) return response.arrayBuffer();
    const chunks = [];
    const reader = response.body.getReader();
    let received = 0;
    for (;;) {
      const { done, value } = await reader.read();
      if (done) break;
      chunks.push(value);
      progress(received += value.byteLength);
    }
    const whole = new Uint8Array(received);
    chunks.reduce((offset, chunk) => { whole.set(chunk, offset); return offset + chunk.byteLength; }, 0);
    return whole.buffer;
  };

  // Not compiled while it arrives: that needs the right type from every host, and is over in a blink anyway.
  async function load_program() {
    const [program, scenarios] =
      await Promise.all([netsplit.load('netsplit.wasm', show_progress), netsplit.load('scenarios.txt')]);
    netsplit.scenarios = new Uint8Array(scenarios);  // the program takes them
    const compiled = await WebAssembly.compile(program);
    program.transfer?.(0);  // frees the bytes at once, which counts on a page with many figures
    return compiled;
  }

  function not_loaded(error) {
    netsplit.fail(words('The program could not be loaded: {}.', error && error.message || words('the connection was lost')),
      words('The problem is probably temporary.'));
  }

  const is_parsed = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

  async function start() {
    if (netsplit.refusal) {
      by_id('again').hidden = true;
      return netsplit.fail(netsplit.refusal, '');
    }
    if (netsplit.froze) {
      netsplit.fail(words('Netsplit stopped responding before this page was reloaded.'),
        words('Trying again reopens the run in the address bar.'));
      by_id('other').hidden = false;
      return by_id('other').focus();
    }
    if (location.protocol === 'file:') {
      return netsplit.fail(words('Netsplit cannot start from a local file. Serve this page from a web server.'),
        words('To start one, run ./dev run in the project folder.'));
    }
    if (typeof WebAssembly !== 'object' || !WebAssembly.instantiate) {
      return netsplit.fail(words('Netsplit needs WebAssembly, which this browser does not support.'),
        words('Use a current Firefox, Chrome, Edge or Safari. Some lockdown modes disable WebAssembly.'));
    }
    await Promise.all([netsplit.has_still, netsplit.is_seen]);
    netsplit.is_loading = true;
    // The program asks for the same context again and gets this one; asked here, nobody downloads in vain.
    const wanted = { alpha: false, depth: false, stencil: false, antialias: false, preserveDrawingBuffer: true };
    netsplit.lacks_context = !by_id('canvas').getContext('webgl2', wanted);
    if (netsplit.lacks_context && !netsplit.framing) return netsplit.no_webgl();

    const program = load_program();
    program.catch(not_loaded);
    Module.instantiateWasm = function (imports, receive) {
      program.then(async (compiled) => receive(await WebAssembly.instantiate(compiled, imports), compiled)).catch(stopped);
      return {};
    };
    Module.onAbort = stopped;
    addEventListener('error', (event) => {
      if (event.error instanceof WebAssembly.RuntimeError) stopped(event.error.message);
    });
    // After input.js and accessibility.js, which the program calls.
    is_parsed.then(() => {
      const script = document.createElement('script');
      script.src = 'netsplit.js' + version;
      script.onerror = () => not_loaded(new Error(words('a file is missing on the server')));
      document.head.append(script);
    });
  }

  by_id('again').addEventListener('click', () => location.reload());
  by_id('other').addEventListener('click', () => {
    history.replaceState(null, '', '#lock-gc-pause');
    location.reload();
  });
  by_id('wait').hidden = false;
  start();
})();
