// What a signature costs with the native module beside libsodium, where homes sign in turn.
//   node dist/bench/signatures.js [--homes 2000] [--turns 120]
// In a turn each home signs once. Tables are made on the way, and their time is counted.
import { randomBytes } from 'node:crypto';
import { parseArgs } from 'node:util';
import { assert, present } from '../core/src/assert.js';
import {
  type CryptoBackend,
  sodiumBackend,
  tablesBackend,
  verdictsOf,
} from '../node/src/crypto/backend.js';
import { nativeModule } from '../node/src/crypto/native.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '2000' },
    turns: { type: 'string', default: '120' },
  },
});
const BATCH = 20;
const TURNS_OF_LINE = 10;
const sodium = present(sodiumBackend(), 'libsodium loads');
const tables = present(tablesBackend(), 'the native module is built: that needs Rust');
const items = Array.from({ length: Number(values.homes) }, () => {
  const [{ publicKey, sign }, message] = [sodium.keyPair(randomBytes(32)), randomBytes(200)];
  return { publicKey, message, signature: sign(message) };
});

function cpuUsEach(backend: CryptoBackend): number {
  const before = process.cpuUsage();
  for (let i = 0; i < items.length; i += BATCH)
    assert(verdictsOf(backend, items.slice(i, i + BATCH)).every(Boolean), 'all are good');
  const { user, system } = process.cpuUsage(before);
  return (user + system) / items.length;
}

for (let turn = TURNS_OF_LINE; turn <= Number(values.turns); turn += TURNS_OF_LINE) {
  let [ours, theirs] = [0, 0];
  for (let i = 0; i < TURNS_OF_LINE; i++) {
    ours += cpuUsEach(tables) / TURNS_OF_LINE;
    theirs += cpuUsEach(sodium) / TURNS_OF_LINE;
  }
  console.log(
    `turn ${turn}, ${nativeModule()?.tables()} tables: ${ours.toFixed(1)} us, ` +
      `libsodium ${theirs.toFixed(1)} us: ${(theirs / ours).toFixed(2)} times as fast`,
  );
}
