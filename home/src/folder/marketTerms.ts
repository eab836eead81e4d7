// The market terms that the validators approved after genesis, as the home last proved them. The
// program writes them for commands that work on the folder; it never reads them back itself.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode, tryDecode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { allTermsField, type MarketTerms } from '../../../core/src/marketTerms.js';
import { readIfThere, writeDurably } from './durable.js';
import { homePaths } from './paths.js';

export function saveMarketTerms(dir: string, all: readonly MarketTerms[]): void {
  try {
    writeDurably(homePaths(dir).marketTerms, toHex(encode(allTermsField, { all })));
  } catch (error) {
    // A full disk must not stop trading. The next start writes the file again.
    if (!(error instanceof ProtocolError)) throw error;
  }
}

/** Returns none if the file is missing or damaged. */
export function loadMarketTerms(dir: string): readonly MarketTerms[] {
  const bytes = fromHex(readIfThere(homePaths(dir).marketTerms) ?? '');
  return (bytes && tryDecode(allTermsField, bytes, { maxBytes: MAX_LEAF_BYTES })?.all) ?? [];
}
