// What a key file says openly: kind and public key. The secret stays shut. What `busbar keys show
// --json` printed says the same, and can be handed to others.
import { z } from 'zod';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import {
  type AccountId,
  accountIdOf,
  PUBLIC_KEY_BYTES,
  type PublicKey,
} from '../../../core/src/ids.js';
import { readAccounts } from '../../../home/src/folder/keys.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import type { BeaconJson } from './beaconClaim.js';
import { readText } from '../../../formats/src/files/read.js';

const MAX_KEY_FILE_BYTES = 8192;
const form = z.union([
  z.looseObject({
    version: z.union([z.string(), z.number()]),
    kind: z.string(),
    pubkey: z.string(),
  }),
  z
    .looseObject({
      ...{ kind: z.string(), publicKey: z.string(), encrypted: z.boolean() },
      ...{ beaconKey: z.string().optional(), beaconProof: z.string().optional() },
    })
    .transform(({ publicKey, ...shown }) => ({ ...shown, version: 'shown', pubkey: publicKey })),
]);

type Shown = z.output<typeof form> & Partial<BeaconJson>;

export interface KeyInfo {
  readonly kind: string;
  readonly publicKey: Uint8Array;
  /** The secret stands in the file as it is. */
  readonly plain: boolean;
  /** Where it is what `busbar keys show` printed of the key of a validator. */
  readonly beacon?: BeaconJson;
}

export function readKeyInfo(path: string): KeyInfo {
  const refuse = (why: string): never => {
    throw new ProtocolError('KEY_FILE', `${path}: ${why}`, { path });
  };
  let json: unknown;
  try {
    json = JSON.parse(readText(path, MAX_KEY_FILE_BYTES));
  } catch (error) {
    if (error instanceof ProtocolError) throw error;
    return refuse('invalid JSON');
  }
  const parsed = form.safeParse(json);
  const publicKey = parsed.success ? fromHex(parsed.data.pubkey) : undefined;
  if (!parsed.success || publicKey === undefined) return refuse('not a key file');
  const { kind, version, beaconKey, beaconProof } = parsed.data as Shown;
  const beacon = beaconKey && beaconProof ? { beacon: { beaconKey, beaconProof } } : {};
  return { kind, publicKey, plain: version === 'plain', ...beacon };
}

/** Public key of an account or a meter. Throws KEY_FILE for a key of another kind. */
export function publicKeyIn(path: string): PublicKey {
  const { kind, publicKey } = readKeyInfo(path);
  if (kind === 'ed25519' && publicKey.length === PUBLIC_KEY_BYTES) return publicKey as PublicKey;
  throw new ProtocolError('KEY_FILE', `${path} is not the key file of an account`, { path });
}

/** Of the home in a folder; no secret is touched. Throws KEY_FILE, FILE_FORMAT. */
export const accountOfHome = (dir: string, chainId: Hash): AccountId =>
  readAccounts(dir).owner ?? accountIdOf(chainId, publicKeyIn(homePaths(dir).ownerKey));

export interface GivenKey {
  readonly publicKey?: string;
  readonly keyOf?: string;
}

/** The key of somebody else, by --public-key or --key-of. Throws USAGE, KEY_FILE. */
export function givenKey({ publicKey, keyOf: file }: GivenKey): PublicKey {
  if (file !== undefined && publicKey === undefined) return publicKeyIn(file);
  const bytes = fromHex(publicKey ?? '', PUBLIC_KEY_BYTES);
  if (bytes !== undefined && file === undefined) return bytes as PublicKey;
  throw new ProtocolError('USAGE', 'give the key with --public-key HEX or --key-of FILE');
}
