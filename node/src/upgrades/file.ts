// The file of approvals with which a chain moves to a newer version of its rules (consensus 8.6a).
// Validators sign copies of it; copies of one upgrade are merged, and who reads one believes only
// the signatures in it.
import { z } from 'zod';
import { bytes, hash, integer } from '../../../rpc/src/methods/forms.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { MAX_VALIDATORS } from '../../../core/src/limits.js';
import { type Counted, countApprovals, upgradeBytes } from '../../../core/src/upgrade.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { readTextFile } from '../../../platform/src/textFile.js';

const form = z.strictObject({
  form: z.literal('busbar-upgrade/1'),
  chainId: hash('chain id'),
  version: z.int().min(2).max(0xffff_ffff).describe('of the rules'),
  height: integer('of the first block by them'),
  approvals: z
    .array(
      z.strictObject({
        publicKey: bytes('key of a validator', 32),
        signature: bytes('of the three above', 64),
      }),
    )
    .max(MAX_VALIDATORS),
});
export type UpgradeFile = z.output<typeof form>;

/** Throws FILE_FORMAT. */
export function readUpgradeFile(path: string): UpgradeFile {
  const refuse = (why: string): ProtocolError =>
    new ProtocolError('FILE_FORMAT', `${path}: ${why}`, { path });
  let json: unknown;
  try {
    json = JSON.parse(readTextFile(path));
  } catch (cause) {
    throw refuse((cause as Error).message);
  }
  const read = form.safeParse(json);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  throw refuse(`${issue?.path.join('.') || 'not an upgrade approval file'}: ${issue?.message}`);
}

export const upgradeText = (file: UpgradeFile): string =>
  `${JSON.stringify(z.encode(form, file), null, 2)}\n`;

/** All approvals of one upgrade. Throws USAGE where the files are of several. */
export function merged(files: readonly UpgradeFile[]): UpgradeFile {
  const [first, ...others] = files;
  if (first === undefined) throw new ProtocolError('USAGE', 'no upgrade approval file was given');
  const about = ({ chainId, version, height }: UpgradeFile): string =>
    `${toHex(chainId)} ${version} ${height}`;
  if (others.some((one) => about(one) !== about(first)))
    throw new ProtocolError(
      'USAGE',
      'these files approve different upgrades: chain, version and height must be the same',
    );
  const all = files.flatMap(({ approvals }) => approvals);
  const byKey = new Map(all.map((one) => [`${toHex(one.publicKey)}${toHex(one.signature)}`, one]));
  return { ...first, approvals: [...byKey.values()] };
}

/** Who of the validators has signed. Throws WRONG_CHAIN. */
export function approvedIn(
  file: UpgradeFile,
  { chainId, validators }: Pick<Genesis, 'chainId' | 'validators'>,
  verify: VerifySignature,
): Counted<Genesis['validators'][number]> {
  if (toHex(file.chainId) !== toHex(chainId))
    throw new ProtocolError(
      'WRONG_CHAIN',
      'these approvals are for a different chain: use an approval file that was written for ' +
        'this chain',
    );
  const approvals = file.approvals.map(({ publicKey, signature }) => ({
    publicKey: publicKey as PublicKey,
    signature,
  }));
  return countApprovals({ bytes: upgradeBytes(chainId, file), approvals }, validators, verify);
}
