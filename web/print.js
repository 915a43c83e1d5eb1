// A printed page shows the run, not the window's panels: its picture stands in for the canvas.
'use strict';

(function () {
  const sheet = () => /** @type {HTMLElement} */ (document.getElementById('printed'));

  addEventListener('beforeprint', () => {
    if (!netsplit.running || netsplit.framing === 'figure') return;
    sheet().replaceChildren(netsplit.svg_element(netsplit.picture()));
  });
  addEventListener('afterprint', () => sheet().replaceChildren());
})();
