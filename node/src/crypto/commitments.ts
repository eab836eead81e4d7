// The commitments of `sharing` markets through the native module (market-sharing 2).
import type { CommitmentBackend } from '../../../core/src/sharingCommitments.js';
import { nativeModule } from './native.js';

const SEED_BYTES = 64;
const TERM_BYTES = SEED_BYTES + 8;

/** undefined: no module loads here, or it was built before it had commitments. */
export function loadNativeCommitments(): CommitmentBackend | undefined {
  const native = nativeModule();
  if (native?.commit === undefined) return undefined;
  return {
    commit(terms, blinding, blindingSeed) {
      const packed = Buffer.alloc(terms.length * TERM_BYTES);
      terms.forEach(({ seed, value }, i) => {
        packed.set(seed, i * TERM_BYTES);
        packed.writeBigInt64BE(value, i * TERM_BYTES + SEED_BYTES);
      });
      const commitment = new Uint8Array(32);
      native.commit(packed, blinding, blindingSeed, commitment);
      return commitment;
    },
    sum(commitments) {
      const sum = new Uint8Array(32);
      return native.sumCommitments(Buffer.concat(commitments), sum) ? sum : undefined;
    },
  };
}
