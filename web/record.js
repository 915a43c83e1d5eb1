// Films the canvas with the browser's own recorder, and saves the film as a download. The button that shows and stops the
// recording lies outside the canvas, so the film does not include it.
'use strict';

(function () {
  const canvas = /** @type {HTMLCanvasElement} */ (document.getElementById('canvas'));
  const stop_button = /** @type {HTMLElement} */ (document.getElementById('recording'));
  /** @type {MediaRecorder | null} */
  let recorder = null;

  function start() {
    /** @type {Blob[]} */
    const parts = [];
    const filming = new MediaRecorder(canvas.captureStream(30));
    filming.ondataavailable = (event) => parts.push(event.data);
    filming.onstop = async () => {
      const film = new Blob(parts, { type: filming.mimeType });
      const kind = /mp4/.test(filming.mimeType) ? 'mp4' : 'webm';
      netsplit.save('netsplit.' + kind, new Uint8Array(await film.arrayBuffer()));
    };
    filming.start();
    recorder = filming;
  }

  /** @param {boolean} on */
  netsplit.record = function (on) {
    stop_button.hidden = !on;
    // Both wait for the next frame, which no longer shows the Share dialog.
    requestAnimationFrame(() => requestAnimationFrame(() => on ? start() : recorder?.stop()));
  };

  stop_button.addEventListener('click', () => {
    netsplit.command('record', 'stop');
    canvas.focus();
  });
})();
