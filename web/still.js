// The picture that stands in for the canvas. Until the program has loaded, it is a still picture that the build has made
// (ui/learn/stills.h). While an embedded page has no WebGL context, the program draws it as SVG.
'use strict';

(function () {
  const holder = /** @type {HTMLElement} */ (document.getElementById('still'));
  const patience_ms = 2000;

  /** @param {string} svg */
  netsplit.svg_element = (svg) => document.importNode(new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement, true);
  netsplit.snapshot = () => Module.ccall('page_snapshot', 'string', [], []);

  /** @param {Element} picture */
  function show(picture) {
    holder.replaceChildren(picture);
    document.body.classList.add('pictured');
  }

  // The program calls this after it has drawn a frame.
  netsplit.follow_with_still = function () {
    if (!netsplit.running) return;
    holder.className = '';
    if (netsplit.lacks_context && netsplit.framing) show(netsplit.svg_element(netsplit.snapshot()));
    else holder.replaceChildren();
  };

  function is_stored_offline() {
    try { return Boolean(navigator.serviceWorker?.controller); } catch { return false; }  // the browser may deny access
  }

  // A visitor who has been here before returns to the last run, and has the program in the cache.
  function name_of_still() {
    const is_home = ['', '#/'].includes(location.hash);
    if (netsplit.framing === 'figure') return new URLSearchParams(location.search).get('still') ?? location.hash.slice(1).split('/')[0];
    const is_first_visit = !netsplit.kept() && !is_stored_offline();
    return !netsplit.framing && is_home && is_first_visit && netsplit.language === 'en' ? 'home' : '';
  }

  function load_still() {
    const name = name_of_still();
    if (!/^[a-z0-9-]{1,64}$/.test(name) || location.protocol === 'file:') return undefined;
    // The still picture of a scenario only resembles a figure that was shared at another time or step.
    holder.classList.toggle('stand-in', name !== 'home' && location.hash !== `#${name}`);
    const is_wide = innerWidth >= (name === 'home' ? 860 : 520);
    const theme = document.documentElement.dataset.theme || (matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark');
    const image = Object.assign(new Image(), { alt: '', src: `stills/${name}-${is_wide ? 'wide' : 'narrow'}-${theme}.svg` });
    return new Promise((resolve) => {
      image.addEventListener('load', () => resolve(netsplit.running || show(image)));
      image.addEventListener('error', resolve);
      setTimeout(resolve, patience_ms);
    });
  }

  // The program's download waits for the picture, so that it does not take the picture's bandwidth.
  if (!netsplit.resumed && !netsplit.refusal) netsplit.has_still = load_still();
  // The page around a figure can set its name, so this picture is an image, in which nothing can run.
  if (netsplit.resumed) show(Object.assign(new Image(), { alt: '', src: `data:image/svg+xml,${encodeURIComponent(netsplit.resumed.snapshot)}` }));
})();
