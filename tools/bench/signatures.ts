// What a signature costs with the native module beside libsodium, where homes sign in turn.
//   npm run bench -- signatures [--homes 2000] [--turns 5]
// In a turn each home signs once. In the first the keys are new, and are remembered.
import { randomBytes } from 'node:crypto';
import { parseArgs } from 'node:util';
import { assert, present } from '../../core/src/assert.js';
import {
  type CryptoBackend,
  moduleBackend,
  sodiumBackend,
  verdictsOf,
} from '../../platform/src/crypto/backend.js';
import { nativeModule } from '../../platform/src/crypto/native.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '2000' },
    turns: { type: 'string', default: '5' },
  },
});
const BATCH = 20;
const sodium = present(sodiumBackend(), 'libsodium loads');
const native = present(moduleBackend(), 'the native module is built: that needs Rust');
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

for (let turn = 1; turn <= Number(values.turns); turn++) {
  const [ours, theirs] = [cpuUsEach(native), cpuUsEach(sodium)];
  console.log(
    `turn ${turn}, ${nativeModule()?.knownKeys()} keys known: ${ours.toFixed(1)} us, ` +
      `libsodium ${theirs.toFixed(1)} us: ${(theirs / ours).toFixed(2)} times as fast`,
  );
}
