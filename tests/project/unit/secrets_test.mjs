// Which values count as secrets, and in which forms they are masked.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import test from 'node:test';
import { nodes_of } from '../../../core/real_code/project/call_sites.mjs';
import { Secrets, without_env } from '../../../core/real_code/project/secrets.mjs';

const tools = { require: createRequire(new URL('../../../core/real_code/index.js', import.meta.url)) };

test('each long value of env is masked, whatever its name, and can be restored', () => {
  const env = { A: 'sunshine', B: '12345678', C: 'pa"ss word/9', D: 'https://hooks.example/T0/abcdef123456?sig=q1w2e3r4' };
  const secrets = new Secrets(env);
  const text = JSON.stringify([env, JSON.stringify(env), encodeURIComponent(env.C), btoa(env.A), 'hooks.example/T0/abcdef123456']);
  const masked = secrets.masked(text);
  assert.doesNotMatch(masked, /sunshine|12345678|word|abcdef|q1w2e3r4|c3Vuc2hpb/);
  assert.match(masked, /https:\/\/hooks\.example\/T0\/x+\d+\?sig=x+\d+/);
  assert.equal(masked.length, text.length);
  assert.equal(secrets.unmasked(masked), text);
});

test('a secret that is cut off, or split into lines, is masked', () => {
  const secrets = new Secrets({ A: 'correct-horse-battery', PEM: '-----BEGIN KEY-----\nMIIEvQIBADANBgkq\nhkiG9w0BAQEFAASC\n' });
  assert.equal(secrets.masked('token: correct-hor…, next'), 'token: xxxxxxxxxxx…, next');
  assert.doesNotMatch(secrets.masked('MIIEvQIBADANBgkq hkiG9w0BAQEFAASC'), /MIIE|hkiG/);
});

test('a literal is masked if it looks like a secret, and a name of the project is not', () => {
  const source = `const a = "Zk3f9Qx7Lm2pW8vB4nR6t"; connect({ password: "hunter2hunter" }); find("00000000-0000-4000-8000-000000000001");
    sql("select credits from payments");`;
  const masked = new Secrets({ DB_NAME: 'payments', NODE_ENV: 'production' }, source, ['payments']).masked_script(`${source} production`);
  assert.doesNotMatch(masked, /Zk3f|hunter/);
  assert.match(masked, /8000-000000000001[^]*from payments[^]*production/);
});

test('the saved test file has no value of env', () => {
  const script = 'test({ env: { PIN: "1234", NAME: "é" }, rows: { id: "1234" } });';
  assert.equal(without_env(script, nodes_of(tools, 'test.js', script)), 'test({ env: { PIN: "xxxx", NAME: "xx" }, rows: { id: "1234" } });');
});

test('a key of a well-known form is masked, even if it has few digits or no quotes of its own', () => {
  const body = 'abcdefghijklmnop7qrs';
  const keys = [`re_abcdefgh_${body}`, `eyJabcdefgh.abcdefgh.${body}`, ...['xoxb-', 'sk-', 'SG.', 'AKIA', 'AIza'].map((prefix) => prefix + body)];
  for (const key of keys) {
    const source = `send("key ${key}");`;
    assert.doesNotMatch(new Secrets({}, source).masked(source), new RegExp(body), key);
  }
});
