// Makes one script of the editor, CodeMirror and the texts that it offers: node bundle.mjs FILE
import { readFileSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { build } from 'esbuild';
import { api_types } from './api_types.mjs';

/** @param {string} path */
const core = (path) => readFileSync(`../../core/${path}`, 'utf8');
// Types are for editors that read them, which this one does not.
/** @param {string} source */
const untyped = (source) => source.replace(/^ *\/\*\*[\s*]*@(?:[^*]|\*(?!\/))*\*\/\n/gm, '').replace(/\n{3,}/g, '\n\n');

const twins = readdirSync('../../core/protocols').filter((name) => name.endsWith('.js'));
const designs = Object.fromEntries(readdirSync('../../scenarios/11-designs').filter((name) => name.endsWith('.js')).map((name) =>
  [basename(name, '.js'), untyped(core(`../scenarios/11-designs/${name}`))]));
const starter = core('script/starter.js');
const sources = {
  // What stands before its title is about the command line.
  new: untyped(starter.slice(starter.indexOf('export const title'))).replace(/: netsplit run .*/, '.'),
  ...Object.fromEntries(twins.map((name) => [basename(name, '.js'), untyped(core(`protocols/${name}`))])),
  checkout: designs.checkout,
  ...designs,
};

await build({
  entryPoints: ['editor.js'], outfile: process.argv[2], bundle: true, minify: true, target: 'es2022',
  define: {
    BUNDLED: JSON.stringify({ sources, api: api_types('../../core/script/netsplit.d.ts'), style: readFileSync('editor.css', 'utf8') }),
  },
});
