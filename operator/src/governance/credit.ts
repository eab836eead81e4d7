// Consent of a household that its credit counts for a validator (consensus 8.5d): one text, to be
// carried from the computer of the household to the machine of the node.
import { toHex, fromHex } from '../../../core/src/bytes.js';
import { consentBytes } from '../../../core/src/changes.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash, type Hash } from '../../../core/src/hash.js';
import {
  type AccountId,
  accountIn,
  type KeyPair,
  printAccount,
  accountIdOf,
} from '../../../core/src/ids.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import { homeOf, type NodeOptions, openClient } from '../connection/client.js';
import { accountOfHome } from '../keys/keyInfo.js';
import { type KeyOptions, openSigner, findHomeKey } from '../keys/keystore.js';
import { accountOfPublicKey, bytesOf } from '../signing/submit.js';

export interface Consent {
  readonly creditOf: AccountId;
  readonly consent: Uint8Array;
}

/** Throws USAGE. The chain checks the signature. */
export function consentIn(text: string): Consent {
  const [account = '', hex = '', ...more] = text.trim().split(':');
  const creditOf = accountIn(account);
  const consent = fromHex(hex, SIGNATURE_BYTES);
  if (creditOf !== undefined && consent !== undefined && more.length === 0)
    return { creditOf, consent };
  throw new ProtocolError(
    'USAGE',
    '--credit: expected the text printed by busbar validator consent',
  );
}

interface Household {
  readonly chainId: Hash;
  readonly signer: KeyPair;
  readonly account: AccountId;
}

/** Whose key is given; the folder of a home has it, and the home need not run. */
export async function openHousehold(options: NodeOptions & KeyOptions): Promise<Household> {
  const dir = homeOf(options);
  if (dir === undefined) {
    const client = openClient(options);
    const parameters = await client.call('chain_parameters', {});
    const signer = await openSigner(options, parameters.demo);
    const account = await accountOfPublicKey({ client, parameters }, signer.publicKey);
    return { chainId: asHash(bytesOf(parameters.chainId)), signer, account };
  }
  const { ownerKey } = homePaths(dir);
  const key = findHomeKey(dir, options);
  const chainId = asHash(bytesOf(readSettings(dir).chainId));
  const signer = await openSigner(key, true);
  const account =
    key.key === ownerKey ? accountOfHome(dir, chainId) : accountIdOf(chainId, signer.publicKey);
  return { chainId, signer, account };
}

export function consentText({ chainId, signer, account }: Household, validator: AccountId): string {
  const signature = signer.sign(consentBytes(chainId, 'credit', validator));
  return `${printAccount(account)}:${toHex(signature)}`;
}
