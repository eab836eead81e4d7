// What `busbar verify` says about the neighbours' signatures in a statement (confirmation 9).
import { existsSync } from 'node:fs';
import type { Checked } from '../../../bills/src/statement/check.js';
import {
  type Countersigned,
  verifyCountersigned,
} from '../../../bills/src/statement/countersigned.js';
import { Neighbours } from '../../../client/src/confirm/neighbours.js';
import { toHex } from '../../../core/src/bytes.js';
import { MAX_KNOWN_NEIGHBOURS } from '../../../core/src/countersigningLimits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { keptIn } from '../../../home/src/folder/notebook.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { formatCount } from '../../../core/src/plural.js';

export interface Signatures {
  readonly signers: number;
  /** With a home's folder: its known neighbours, and those of them who have signed. */
  readonly known?: { readonly neighbours: number; readonly signers: number };
  readonly height?: string;
  /** Whether the signed checkpoint is after the statement's last period. */
  readonly coversAll: boolean;
}

function countKnown(
  dir: string | undefined,
  found: Countersigned | undefined,
): Pick<Signatures, 'known'> {
  if (dir === undefined || !existsSync(homePaths(dir).settings)) return {};
  const keys = new Neighbours(keptIn(homePaths(dir).kept)).knownKeys.map(toHex);
  const signers = found?.keys.filter((key) => keys.includes(key)).length ?? 0;
  return { known: { neighbours: Math.min(keys.length, MAX_KNOWN_NEIGHBOURS), signers } };
}

/** Throws BAD_PROOF. */
export function readSignatures(checked: Checked, dir: string | undefined): Signatures {
  const found = verifyCountersigned(checked);
  return {
    signers: found?.keys.length ?? 0,
    ...countKnown(dir, found),
    ...(found && { height: String(found.checkpoint.height) }),
    coversAll: found?.coversAll ?? false,
  };
}

export function describeSignatures({ signers, known, height, coversAll }: Signatures): string {
  if (signers === 0) return 'no household has countersigned: only the validators have signed';
  const others = signers - (known?.signers ?? 0);
  const who = [
    ...(known?.signers ? [`${formatCount(known.signers, 'household')} that this home knows`] : []),
    ...(others > 0 ? [`${formatCount(others, 'key')} that this computer cannot vouch for`] : []),
  ];
  const rest = coversAll ? '' : "; the statement's last periods are newer";
  return `countersigned up to block ${height} by ${who.join(', and ')}${rest}`;
}

/** Throws USAGE and CHECK_FAILED. */
export function requireKnownSigners({ known, coversAll }: Signatures): void {
  if (known === undefined)
    throw new ProtocolError(
      'USAGE',
      "--countersigned needs a home's known neighbours: --dir must name the folder with home.json",
    );
  const refuse = (why: string): never => {
    throw new ProtocolError('CHECK_FAILED', why);
  };
  if (known.neighbours === 0)
    refuse('this home knows no neighbour yet: that takes a week of running beside them');
  if (2 * known.signers <= known.neighbours)
    refuse(
      `only ${known.signers} of ${known.neighbours} known neighbours have countersigned: ` +
        'ask the others in person',
    );
  if (!coversAll)
    refuse(
      "the signatures are older than the statement's last periods: " +
        'save it again after the next checkpoint',
    );
}
