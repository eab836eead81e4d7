// The members of the register.
import { randomBytes } from 'node:crypto';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Language } from '../../../bills/src/statement/words.js';
import type { Register } from './database.js';
import { recordFact } from './memberFacts.js';

/** `exempt` is a small business that charges no VAT; `liable` charges it on what it sells. */
export const VAT_STATUSES = ['private', 'exempt', 'liable', 'reverse-charge'] as const;
export type VatStatus = (typeof VAT_STATUSES)[number];

/** What is not known is the empty string. */
export interface MemberDetails {
  /** The community's own member number; unique. */
  readonly number: string;
  readonly name: string;
  /** Its lines are separated by line feeds. */
  readonly address: string;
  /** Several addresses are joined by a comma and a space. */
  readonly mail: string;
  readonly iban: string;
  /** The reference of the direct debit mandate, and the day it was signed as YYYY-MM-DD. */
  readonly mandate: string;
  readonly mandateDate: string;
  readonly vat: VatStatus;
  readonly vatId: string;
  /** The name of the tariff group; empty for the tariff's first group. */
  readonly group: string;
  /** The member's account on the chain, as printed. */
  readonly account: string;
  /** Of invoices and mail; empty for the community's. */
  readonly language: Language | '';
}

export interface Member extends MemberDetails {
  /** Never used again, not even after an erasure. */
  readonly id: number;
  /** 32 random bytes from which the blindings of the member's commitments are derived. */
  readonly secret: Uint8Array;
}

const SECRET_BYTES = 32;
export const NO_DETAILS: MemberDetails = {
  number: '',
  name: '',
  address: '',
  mail: '',
  iban: '',
  mandate: '',
  mandateDate: '',
  vat: 'private',
  vatId: '',
  group: '',
  account: '',
  language: '',
};
export const DETAIL_NAMES = Object.keys(NO_DETAILS) as readonly (keyof MemberDetails)[];
const COLUMNS = DETAIL_NAMES.map((name) => `"${name}"`).join(', ');
const PLACES = DETAIL_NAMES.map(() => '?').join(', ');
const SELECT = `SELECT id, ${COLUMNS}, secret FROM members`;

export const listMembers = (register: Register): Member[] =>
  register.all<Member>(`${SELECT} ORDER BY id`);

/** Undefined after an erasure. */
export const findMember = (register: Register, id: number): Member | undefined =>
  register.get<Member>(`${SELECT} WHERE id = ?`, id);

export const findMemberByNumber = (register: Register, number: string): Member | undefined =>
  register.get<Member>(`${SELECT} WHERE number = ?`, number);

function checkNumberFree(register: Register, number: string, id?: number): void {
  const holder = findMemberByNumber(register, number);
  if (holder !== undefined && holder.id !== id)
    throw new ExplainedError(
      'CONFLICT',
      explain('errors.register.numberTaken', { number, name: holder.name }),
    );
}

/** Numbers that Busbar gives begin with M, which keeps them apart from most clubs' own. */
function createNumber(register: Register): string {
  const sql = "SELECT seq FROM sqlite_sequence WHERE name = 'members'";
  let next = (register.get<{ seq: number }>(sql)?.seq ?? 0) + 1;
  while (findMemberByNumber(register, `M${next}`) !== undefined) next++;
  return `M${next}`;
}

/** Throws CONFLICT. */
export function addMember(
  register: Register,
  given: Partial<MemberDetails> & { readonly name: string },
): Member {
  return register.transact(() => {
    const details = { ...NO_DETAILS, ...given, number: given.number || createNumber(register) };
    checkNumberFree(register, details.number);
    const secret = new Uint8Array(randomBytes(SECRET_BYTES));
    const { id } = register.run(
      `INSERT INTO members (${COLUMNS}, secret, changedMs) VALUES (${PLACES}, ?, ?)`,
      ...DETAIL_NAMES.map((name) => details[name]),
      secret,
      register.now(),
    );
    return { id, ...details, secret };
  });
}

export const listMailAddresses = ({ mail }: Pick<Member, 'mail'>): string[] =>
  mail.split(', ').filter(Boolean);

/** A new group or VAT status holds for the open days, unless it is recorded. Throws CONFLICT. */
export function updateMember(register: Register, member: Member): void {
  register.transact(() => {
    checkNumberFree(register, member.number, member.id);
    const old = findMember(register, member.id) ?? member;
    for (const name of ['group', 'vat'] as const)
      recordFact(register, old, { name, value: member[name] });
    register.run(
      `UPDATE members SET (${COLUMNS}, changedMs) = (${PLACES}, ?) WHERE id = ?`,
      ...DETAIL_NAMES.map((name) => member[name]),
      register.now(),
      member.id,
    );
  });
}

export const countMembers = (register: Register): number =>
  register.get<{ count: number }>('SELECT count(*) AS count FROM members')?.count ?? 0;
