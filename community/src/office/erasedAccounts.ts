// The accounts of erased members, by their hashes. They stay for good, so that a chain that is
// restored from an older backup forgets them again.
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { defineMeta, type Register } from '../register/database.js';
import type { Member } from '../register/members.js';

const META = defineMeta('erasedAccounts', z.array(z.string()));

export const hashAccount = (account: string): string =>
  createHash('sha256').update(`busbar erased account ${account}`).digest('hex');

export const listErasedHashes = (register: Register): readonly string[] =>
  register.readMeta(META) ?? [];

/** Inside the erasure's transaction. A member may have been invoiced under earlier accounts. */
export function recordErasedAccounts(register: Register, member: Member): void {
  const rows = register.all<{ account: string }>(
    `SELECT account FROM members WHERE id = ?1 AND account != ''
     UNION SELECT account FROM document_accounts WHERE member = ?1`,
    member.id,
  );
  if (rows.length === 0) return;
  const hashes = rows.map(({ account }) => hashAccount(account));
  register.writeMeta(META, [...new Set([...listErasedHashes(register), ...hashes])]);
}
