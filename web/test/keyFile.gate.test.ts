// Key files go both ways between `busbar` and browsers, and what is wrong with one is named.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { publicKeyOf } from '../../core/src/ed25519.js';
import { ProtocolError } from '../../core/src/errors.js';
import { readKeyFile, SCRYPT_N_DEMO, writeKeyFile } from '../../platform/src/keyfile.js';
import { makeFile, openForm, readForm } from '../../client/src/keyFile.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-keys-'));
after(() => rmSync(dir, { recursive: true }));

const PASSPHRASE = 'Zähler und Straße';
const secret = new Uint8Array(32).fill(7);

/** Content of a file as `busbar keys new` makes it. */
function written(name: string, kind: 'ed25519' | 'beacon' = 'ed25519'): string {
  const path = join(dir, name);
  const key = { kind, secret, publicKey: publicKeyOf(secret) };
  writeKeyFile(path, key, { password: PASSPHRASE, n: SCRYPT_N_DEMO });
  return readFileSync(path, 'utf8');
}

test('a file of the program opens in a browser', async () => {
  assert.deepEqual(await openForm(readForm(written('own')), PASSPHRASE), secret);
});

test('a file of a browser opens in the program', async () => {
  const path = join(dir, 'browser');
  writeFileSync(path, await makeFile(PASSPHRASE, secret), { mode: 0o600 });
  assert.deepEqual(readKeyFile(path, { password: PASSPHRASE }).secret, secret);
});

test('what is wrong with a file is named', async () => {
  const text = written('wrong');
  const whyNot = async (file: string, passphrase = PASSPHRASE): Promise<unknown> => {
    try {
      await openForm(readForm(file), passphrase);
    } catch (error) {
      return (error as ProtocolError).data.why;
    }
    return undefined;
  };
  const { pubkey } = JSON.parse(text) as { readonly pubkey: string };
  const another = `${pubkey.startsWith('0') ? '1' : '0'}${pubkey.slice(1)}`;
  assert.equal(await whyNot(text, 'zähler und straße'), 'passphrase');
  assert.equal(await whyNot(text.slice(0, -40)), 'damaged');
  assert.equal(await whyNot(text.replace('scrypt', 'argon2')), 'damaged');
  assert.equal(await whyNot(text.replace(pubkey, another)), 'damaged');
  assert.equal(await whyNot('{"sellFrom": "0.12"}'), 'other');
  assert.equal(await whyNot('%PDF-1.7'), 'other');
  assert.equal(await whyNot(written('validator', 'beacon')), 'other');
});
