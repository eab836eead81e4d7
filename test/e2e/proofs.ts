// A balance believed by the verifier that other programs get, from what genesis says alone
// (light-clients 2, 3), and answers of a node that it must not believe.
import { fromHex, toHex } from '../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../core/src/ids.js';
import {
  type AccountProof,
  provenBalance,
  type ProvenBalance,
} from '../../client/src/verify/proofs.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';

export function believes(
  { chainId, validators }: Genesis,
  account: AccountId,
  given: AccountProof,
): Pick<ProvenBalance, 'available' | 'locked' | 'arrears'> | undefined {
  const trust = { chainId, validators: validators.map(({ publicKey }) => publicKey) };
  const proven = provenBalance(trust, printAccount(account), given);
  if (proven === undefined) return undefined;
  const { available, locked, arrears } = proven;
  return { available, locked, arrears };
}

const bytesOf = (hex: string): Uint8Array => fromHex(hex) ?? new Uint8Array(0);

/** The last bit of a hex text turned over. */
const flipped = (hex: string): string => {
  const bytes = bytesOf(hex);
  bytes[bytes.length - 1] = (bytes.at(-1) as number) ^ 1;
  return toHex(bytes);
};

/** The same answer with one thing changed. */
export function alteredAnswers(given: AccountProof): readonly (readonly [string, AccountProof])[] {
  const { balance } = given;
  const leaf = (change: Partial<AccountProof['balance']>): AccountProof => ({
    ...given,
    balance: { ...balance, ...change },
  });
  const richer = bytesOf(balance.value ?? '');
  richer[8] = (richer[8] as number) ^ 0x40;
  return [
    ['more money', leaf({ value: toHex(richer) })],
    ['no leaf', leaf({ value: null })],
    ['another proof', leaf({ proof: flipped(balance.proof) })],
    ['proof of another leaf', leaf({ proof: given.account.proof })],
    ['leaf of another kind', { ...given, balance: given.account }],
    ['another header', { ...given, headerBytes: flipped(given.headerBytes) }],
    ['another signature', { ...given, certificateBytes: flipped(given.certificateBytes) }],
  ];
}
