// Long work beside the page: each job has a Worker, with an instance of a program that has no window. It is loaded and
// compiled when the first job begins, and handed on to every Worker. A job is cancelled by ending its Worker.
'use strict';

(function () {
  const workers = new Map();  // by the job's number


  // How much one job may keep, in MiB. A browser that does not say what the machine has gets a careful answer.
  netsplit.job_memory = () => Math.min(768, 128 * (navigator.deviceMemory || 3));

  let program = null;
  function load_program() {
    program = program || netsplit.load('netsplit-worker.wasm').then((bytes) => WebAssembly.compile(bytes));
    program.catch(() => { program = null; });  // the next job asks again
    return program;
  }

  function over(number) {
    const worker = workers.get(number);
    if (worker) worker.terminate();
    workers.delete(number);
    return Boolean(worker);
  }

  netsplit.start_job = async function (number, request) {
    const worker = new Worker('worker.js' + netsplit.version);
    workers.set(number, worker);
    const fail = (sentence) => {
      if (over(number)) news(JSON.stringify({ error: sentence }));
    };
    // ccall would put the text on the stack, and a project's findings are larger than that.
    const news = (text) => {
      netsplit.job_news = new TextEncoder().encode(text);
      Module._page_job_news(number, netsplit.job_news.length);
    };
    worker.onmessage = ({ data }) => {
      const wanted = workers.has(number);  // a cancelled one may have spoken before it ended
      if (data.over) over(number);
      if (wanted) news(data.text);
    };
    worker.onmessageerror = () => fail(netsplit.words('This browser cannot run Netsplit in a Web Worker.'));
    worker.onerror = (event) => {
      event.preventDefault();
      const memory = /memory|alloc|OOM/i.test(event.message || '');
      fail(memory ? netsplit.words('The check needed more memory than the browser allows.') :
        netsplit.words('The check stopped because of an error: {}.', String(event.message || '?').slice(0, 160)));
    };
    let compiled;
    try {
      compiled = await load_program();
    } catch (error) {
      if (error.is_being_built) return fail(netsplit.words('The searches are still being built. Try again in a minute or two.'));
      return fail(netsplit.words('The program could not be loaded: {}.', error.message || netsplit.words('the connection was lost')));
    }
    worker.postMessage({
      compiled, interpreter: Module.interpreter?.compiled, scripted: Module.scripted, version: netsplit.version, request,
    });
  };

  netsplit.cancel_job = over;

  // A file for whoever looks at the page to keep.
  netsplit.save = function (name, bytes) {
    const types = { svg: 'image/svg+xml', png: 'image/png', json: 'application/json' };
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([bytes], { type: types[name.split('.').pop()] || 'text/plain' }));
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  };
})();
