// The page in NETSPLIT_SITE reproduces the share links in NETSPLIT_LINKS. packages_test.sh runs this file.

import { laboratory } from '../web/browser.mjs';

const lab = laboratory();
for (const [index, link] of process.env.NETSPLIT_LINKS.split(' ').entries()) {
  lab.test(`the packaged page reproduces link ${index + 1}`, async (at) => {
    await at.open(link);
    await at.shows((state) => /^Reproduced/.test(state.toast), 'the run is reproduced');
  }, { closed: true });
}
