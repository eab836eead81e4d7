// The bill index names an account by a small number, and stores both directions of that mapping.
import { assert, present } from '../../../core/src/assert.js';
import { u32be } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { BillRecords } from '../store/billRecords.js';
import { seal } from '../store/envelope.js';
import { keyIn, SPACE } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';

type Records = Pick<BillRecords, 'read'>;

const createAccountKey = (number: number): Uint8Array => keyIn(SPACE.billAccount, u32be(number));

/** The number takes the place of the height in both envelopes. */
export const createAccountRecords = (account: Uint8Array, number: number): readonly KvWrite[] => [
  seal(createAccountKey(number), BigInt(number), account),
  seal(keyIn(SPACE.billAccountNumber, account), BigInt(number), new Uint8Array(0)),
];

export function findAccountNumber(records: Records, account: Uint8Array): number | undefined {
  const found = records.read(keyIn(SPACE.billAccountNumber, account));
  return found && Number(found.height);
}

export const readAccount = (records: Records, number: number): AccountId =>
  present(records.read(createAccountKey(number)), 'the index has its accounts')
    .payload as AccountId;

/** Throws if a record is missing, because its account would seem to have no entries. */
export async function countAccounts(records: Pick<BillRecords, 'read' | 'list'>): Promise<number> {
  let count = 0;
  for await (const { payload } of records.list(SPACE.billAccount))
    assert(findAccountNumber(records, payload) === count++, 'the index has its accounts');
  return count;
}

/** Replaces an account by a placeholder, because the numbers must not get a gap. */
export function listAccountErasure(records: Records, account: Uint8Array): readonly KvWrite[] {
  const number = findAccountNumber(records, account);
  if (number === undefined) return [];
  const placeholder = new Uint8Array(account.length).fill(0xff);
  placeholder.set(u32be(number));
  return [
    { key: keyIn(SPACE.billAccountNumber, account) },
    ...createAccountRecords(placeholder, number),
  ];
}
