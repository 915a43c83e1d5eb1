// Experiments whose protocols are scripts: the page fetches what they need when one is first asked for.
/* global netsplit */
import assert from 'node:assert/strict';
import { laboratory } from './browser.mjs';

// netsplit link byzantine-four
const four_generals = '#v1.Y1eEKYOal1RZBaw2MvNSddPyS0FBA1VlYWZukJxsaWKeZJhkYWJpAm7lgDUamgDLuDJIbjcyBrULi0BpVSksIDW0vDAjJdWkNNXb11C3uNLCIjXLNNUitCI9KypQqRYA';

const lab = laboratory();
const standing = (state, name) => state.properties.find((one) => one.name === name)?.standing;

lab.test('a first visit lists them without their scripts, and a command waits for those', async (at) => {
  assert.match(await at.page.locator('#mirror-library').textContent(), /Snapshot isolation and write skew/);
  assert.deepEqual(at.requests.filter((url) => /interpreter|scripted/.test(url)), []);
  await at.command('open', 'write-skew');
  await at.shows((state) => standing(state, 'somebody_on_call'), 'it is open');
  await at.command('end');
  await at.shows((state) => standing(state, 'somebody_on_call') === 'violated', 'both have left');
}, { alone: true });

lab.test('the catalogue opens one by a search, and Back returns to that search', async (at) => {
  await at.page.goto(`${at.url}#/catalogue`);
  await at.started({ first_screen: true });
  await at.control('start.query');
  await at.page.keyboard.type('redlock', { delay: 50 });
  await at.control('start.found.redlock');
  await at.page.keyboard.press('Enter');
  await at.shows((state) => state.screen === 'lesson' && state.scenario.id === 'redlock', 'its lesson');
  await at.until(() => at.page.evaluate(() => location.hash === '#redlock'), 'it has an address');
  await at.page.goBack();
  await at.shows((state) => state.catalogue?.query === 'redlock', 'the same search');
}, { closed: true });

lab.test('a short link waits for them too, and reproduces the run of the command line', async (at) => {
  await at.page.goto(at.url + four_generals);
  await at.started();
  await at.shows((state) => /^Reproduced/.test(state.toast) && standing(state, 'order_obeyed'), 'it is the same run');
}, { closed: true });

lab.test('what is opened while they are on their way stays open', async (at) => {
  await at.page.evaluate(() => {
    netsplit.command('open', 'write-skew');
    netsplit.command('open', 'lock-fenced');
    return netsplit.fetch_interpreter();
  });
  await at.command('end');
  await at.shows((state) => standing(state, 'one_believer') === 'violated', 'the later wish counts');
}, { alone: true });
