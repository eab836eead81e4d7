// Reads the names of members and machines from the register, on a computer that has one.
import { listInvited } from '../../../community/src/neighbours/invitations.js';
import {
  hasRegister,
  isRegisterCurrent,
  openRegister,
} from '../../../community/src/office/openRegister.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import type { Register } from '../../../community/src/register/database.js';
import { listMatchingMembers } from '../../../community/src/office/editMember.js';
import { listMembers, type Member } from '../../../community/src/register/members.js';
import { normaliseName } from '../../../community/src/register/normaliseName.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import type { GivenNames } from '../../../operator/src/givenNames.js';

function readRegister<Result>(
  options: NodeOptions,
  read: (register: Register) => Result,
): Result | undefined {
  const dir = findRegisterDir(options);
  if (dir === undefined || !hasRegister(dir)) return undefined;
  const register = openRegister(dir, { skipsUpkeep: true });
  try {
    return read(register);
  } finally {
    register.close();
  }
}

/** Undefined without a register. One member's number may be another's name; both then match. */
export const findMembers = (options: NodeOptions, text: string): readonly Member[] | undefined =>
  readRegister(options, (register) => {
    const named = new Set(listMatchingMembers(register, text).map(({ id }) => id));
    return listMembers(register).filter(
      ({ id, number }) => named.has(id) || normaliseName(number) === normaliseName(text),
    );
  });

/** By their labels on the chain. */
export const readMachineNames = (options: NodeOptions): GivenNames =>
  new Map(readRegister(options, listInvited)?.map(({ label, name }) => [label, name]));

/** A register that cannot be opened costs a command only the names in its output. */
export function readGivenNames(options: NodeOptions): GivenNames {
  try {
    // A node of the previous release may still be running, and could not open a migrated register.
    const dir = findRegisterDir(options);
    if (dir === undefined || !isRegisterCurrent(dir)) return new Map();
    const members = (readRegister(options, listMembers) ?? [])
      .filter(({ account }) => account !== '')
      .map(({ account, name, number }) => [account, name || number] as const);
    return new Map([...readMachineNames(options), ...members]);
  } catch (error) {
    if (error instanceof ProtocolError) return new Map();
    throw error;
  }
}
