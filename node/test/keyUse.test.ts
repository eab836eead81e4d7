// consensus 8.3: a folder that was copied while its node ran does not know what was signed last.
// The copy finds out whether that node still runs before it signs anything itself.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { utf8ToBytes } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { sha256, ZERO_HASH } from '../../core/src/hash.js';
import { PRECOMMIT } from '../../core/src/vote.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { KeyUse } from '../src/engine/keyUse.js';
import { MemoryDevice } from './memoryDevice.js';
import { createSigner, type Signer } from '../src/signer/signer.js';
import { quietLog } from './cluster.js';

const BLOCK = sha256(utf8ToBytes('a block'));
/** Final when the copy came. */
const TIP = 8n;

interface Copy {
  /** Votes of its key that come from others. */
  readonly see: (...heights: readonly bigint[]) => void;
  /** Whether it gets a signature. */
  readonly signs: (height: bigint) => boolean;
  readonly stops: string[];
}

/** Of a folder that had signed nothing yet when it was copied. */
function copyOfFolder(): Copy {
  const signer: Signer = createSigner({
    chainId: ZERO_HASH,
    keyPair: nodeBackend().keyPair(new Uint8Array(32).fill(1)),
    signStateDevice: new MemoryDevice(),
    lockDevice: new MemoryDevice(),
  });
  signer.found(0n);
  const stops: string[] = [];
  const use = new KeyUse({
    signer,
    executor: { at: {} as never },
    chainId: BLOCK,
    log: quietLog,
    signatures: { verify: () => true },
    set: () => [],
    decidedBefore: () => TIP,
    onNewer: ({ code }) => stops.push(code),
  });
  return {
    stops,
    see(...heights) {
      for (const height of heights)
        use.vote({ step: PRECOMMIT, height, round: 0, blockHash: BLOCK });
    },
    signs(height) {
      const place = { height, round: 0, step: 'precommit', blockHash: BLOCK } as const;
      try {
        return signer.signVote(place, utf8ToBytes(`vote ${height}`)).length > 0;
      } catch (error) {
        assert.ok(error instanceof ProtocolError && error.code === 'DOUBLE_SIGN');
        return false;
      }
    },
  };
}

test('a copy beside the first stops before it has signed anything', () => {
  const copy = copyOfFolder();
  copy.see(TIP - 1n, TIP, TIP + 1n, TIP + 2n);
  assert.deepEqual(copy.stops, [], 'that may be from before it came');
  for (let height = TIP + 1n; height <= TIP + 3n; height++)
    assert.equal(copy.signs(height), false, `height ${height}`);
  copy.see(TIP + 3n);
  assert.deepEqual(copy.stops, ['KEY_IN_USE']);
});

test('where the first has ended the copy signs again after a few heights', () => {
  const copy = copyOfFolder();
  copy.see(TIP, TIP + 2n);
  const signed = Array.from({ length: 9 }, (_, i) => TIP + BigInt(i)).filter(copy.signs);
  assert.deepEqual(signed, [TIP + 6n, TIP + 7n, TIP + 8n]);
  copy.see(TIP + 2n, TIP + 6n);
  assert.deepEqual(copy.stops, []);
});
