// The commitments of `sharing` markets through the native module (market-sharing 2).
import type { CommitmentBackend } from '../../../core/src/sharingCommitments.js';
import { nativeModule } from './native.js';

const SEED_BYTES = 64;
const TERM_BYTES = SEED_BYTES + 8;

/** undefined: no module loads here, or it was built before it had commitments. */
export function loadNativeCommitments(): CommitmentBackend | undefined {
  const native = nativeModule();
  if (native?.commit === undefined) return undefined;
  // An array that is passed to the module moves to the C heap. Kept there between the module's
  // large allocations, 15,000 results would fragment that heap by 500 MB; a copy stays in V8's.
  const commitment = new Uint8Array(32);
  return {
    commit(terms, blinding, blindingSeed) {
      const packed = Buffer.alloc(terms.length * TERM_BYTES);
      terms.forEach(({ seed, value }, i) => {
        packed.set(seed, i * TERM_BYTES);
        packed.writeBigInt64BE(value, i * TERM_BYTES + SEED_BYTES);
      });
      native.commit(packed, blinding, blindingSeed, commitment);
      return commitment.slice();
    },
    sum(commitments) {
      const sum = new Uint8Array(32);
      return native.sumCommitments(Buffer.concat(commitments), sum) ? sum : undefined;
    },
  };
}
