// The register's side of meters: whose they are, and which printed number a reference on the chain
// stands for (docs/operators/households-and-meters.md).
import { existsSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  isPlainNumber,
  isSameNumber,
  normaliseMeterNumber,
} from '../../../core/src/meterNumber.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import { findRegisterDir } from '../office/registerDir.js';
import type { Register } from '../register/database.js';
import { addMember, listMembers, type Member, updateMember } from '../register/members.js';
import { normaliseName } from '../register/normaliseName.js';
import { listPoints } from '../register/points.js';
import { hasRegister, openRegister } from '../office/openRegister.js';

export interface MeterBook {
  /** The member's name; empty where the register has none. */
  findName(account: string): string;
  findAddress(account: string): string;
  /** The printed number for what the state holds; that itself where the register has none. */
  printNumber(stored: string): string;
  /** Everything that the state may hold for a number. */
  listStored(number: string): readonly string[];
}

export interface MeterRecord {
  readonly account: string;
  readonly name?: string;
  readonly number: string;
  /** The plain number or the reference. */
  readonly stored: string;
  readonly salt: Uint8Array | undefined;
}

/** Throws USAGE. */
export function requireRegisterDir(options: NodeOptions): string {
  const dir = findRegisterDir(options);
  if (dir !== undefined && existsSync(dir)) return dir;
  throw new ProtocolError(
    'USAGE',
    "a hashed meter number is kept in the member register: give the centre's folder with --dir",
  );
}

function readRows(dir: string | undefined) {
  if (dir === undefined || !hasRegister(dir)) return { members: [], meters: [] };
  const register = openRegister(dir);
  try {
    const meters = register.all<{ stored: string; number: string }>(
      'SELECT stored, number FROM hashed_meters',
    );
    return { members: listMembers(register), meters };
  } finally {
    register.close();
  }
}

/** The book is empty where the options name no register. */
export function readMeterBook(options: NodeOptions): MeterBook {
  const { members, meters } = readRows(findRegisterDir(options));
  const byAccount = new Map(members.map((member) => [member.account, member]));
  const numbers = new Map(meters.map(({ stored, number }) => [stored, number]));
  return {
    findName: (account) => byAccount.get(account)?.name ?? '',
    findAddress: (account) => byAccount.get(account)?.address ?? '',
    printNumber: (stored) => numbers.get(stored) ?? stored,
    listStored: (number) => [
      ...[normaliseMeterNumber(number)].filter(isPlainNumber),
      ...meters.filter((one) => isSameNumber(one.number, number)).map(({ stored }) => stored),
    ],
  };
}

/** The one member without an account who is meant. A second entry is better than a wrong person. */
function findImported(register: Register, { name, number }: MeterRecord): Member | undefined {
  const named = listMembers(register).filter(
    (one) =>
      one.account === '' && (name === undefined || normaliseName(one.name) === normaliseName(name)),
  );
  if (name !== undefined && named.length === 1) return named[0];
  const held = listPoints(register).filter(
    ({ id, lastDay }) => lastDay === undefined && isSameNumber(id, number),
  );
  const holders = named.filter(({ id }) => held.some(({ member }) => member === id));
  return holders.length === 1 ? holders[0] : undefined;
}

function enterMember(register: Register, record: MeterRecord): number {
  const { account, name = '' } = record;
  const known = listMembers(register).find((one) => one.account === account);
  if (known !== undefined) return known.id;
  const imported = findImported(register, record);
  if (imported === undefined) return addMember(register, { name, account }).id;
  updateMember(register, { ...imported, account });
  return imported.id;
}

function writeRecord(dir: string, record: MeterRecord): void {
  const { stored, number, salt } = record;
  const register = openRegister(dir, { create: true });
  try {
    register.transact(() => {
      const member = enterMember(register, record);
      if (salt === undefined) return;
      const sql = 'INSERT OR REPLACE INTO hashed_meters VALUES (?, ?, ?, ?)';
      register.run(sql, stored, member, number, salt);
    });
  } finally {
    register.close();
  }
}

/**
 * Makes the household a member. A plain number can be bound without the register, so for one the
 * register's error is returned rather than thrown.
 */
export function recordMeter(options: NodeOptions, record: MeterRecord): ProtocolError | undefined {
  if (record.salt !== undefined) {
    writeRecord(requireRegisterDir(options), record);
    return undefined;
  }
  const dir = findRegisterDir(options);
  if (dir === undefined || record.name === undefined) return undefined;
  try {
    writeRecord(dir, record);
    return undefined;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return error;
  }
}
