// Opens an encrypted backup by docs/spec/backups.md alone. It must import nothing of Busbar.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { bech32m } from '@scure/base';

const sodium = createRequire(import.meta.url)('sodium-native');
const hash = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest();

function findKey(lockText: Buffer, code: string) {
  const text = code.replace(/[ -]/g, '').toLowerCase();
  const secret = bech32m.fromWords(bech32m.decode(`busbarregister1${text}`).words);
  const seed = hash(Buffer.concat([Buffer.from('busbar register copy'), secret]));
  const [publicKey, secretKey, key] = [Buffer.alloc(32), Buffer.alloc(32), Buffer.alloc(32)];
  sodium.crypto_box_seed_keypair(publicKey, secretKey, seed);
  const lock = JSON.parse(lockText.toString());
  const box = Buffer.from(lock.sealed[hash(publicKey).toString('hex')], 'hex');
  assert.ok(sodium.crypto_box_seal_open(key, box, publicKey, secretKey));
  assert.equal(hash(key).toString('hex'), lock.id);
  return key;
}

function unpack(key: Buffer, header: Buffer, messages: readonly Buffer[]) {
  const state = Buffer.alloc(sodium.crypto_secretstream_xchacha20poly1305_STATEBYTES);
  sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, header, key);
  const parts = messages.map((message) => {
    const part = Buffer.alloc(message.length - sodium.crypto_secretstream_xchacha20poly1305_ABYTES);
    sodium.crypto_secretstream_xchacha20poly1305_pull(state, part, Buffer.alloc(1), message, null);
    return part;
  });
  return gunzipSync(Buffer.concat(parts));
}

function readAfterMark(path: string) {
  const bytes = readFileSync(path);
  assert.equal(bytes.toString('hex', 0, 4), 'bbec0001');
  return bytes.subarray(4);
}

export function openFile(file: string, code: string, to: string) {
  const frames: Buffer[] = [];
  for (let rest = readAfterMark(file); rest.length > 0;) {
    const end = 4 + rest.readUInt32BE();
    frames.push(rest.subarray(4, end));
    rest = rest.subarray(end);
  }
  const [lock, header, ...messages] = frames;
  assert.ok(lock && header);
  mkdirSync(to, { recursive: true });
  execFileSync('tar', ['-xf', '-', '-C', to], {
    input: unpack(findKey(lock, code), header, messages),
  });
}

export function openFolder(folder: string, code: string, to: string) {
  const key = findKey(readFileSync(join(folder, 'lock')), code);
  const { files } = JSON.parse(gunzipSync(readFileSync(join(folder, 'latest'))).toString());
  for (const { name, chunks } of files) {
    const pieces = chunks.map((chunk: string) => {
      const bytes = readAfterMark(join(folder, 'chunks', chunk.charAt(0), chunk));
      const piece = unpack(key, bytes.subarray(0, 24), [bytes.subarray(24)]);
      assert.equal(hash(piece).toString('hex'), chunk);
      return piece;
    });
    mkdirSync(dirname(join(to, name)), { recursive: true });
    writeFileSync(join(to, name), Buffer.concat(pieces));
  }
}
