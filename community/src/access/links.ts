// Personal links, with which members open their own page (docs/households/personal-page.md).
import { createHash, createHmac, randomBytes } from 'node:crypto';
import { DAY_MS } from '../../../core/src/time.js';
import type { Register } from '../register/database.js';
import { findMember, type Member } from '../register/members.js';

/** Every invoice mail extends the link, so it outlives a year between two invoices. */
export const LINK_LIFE_MS = 400 * DAY_MS;
const TOKEN_BYTES = 24;

export interface Link {
  readonly token: string;
  readonly expiresMs: number;
}

export const createToken = (): string => randomBytes(TOKEN_BYTES).toString('base64url');

/** Tokens are looked up by hash, so that the time of a lookup says nothing about them. */
export const hashToken = (token: string): string =>
  createHash('sha256').update(token).digest('hex');

/** Undefined if the member has none, or it has expired. */
export const findLink = (register: Register, member: number): Link | undefined =>
  register.get<Link>(
    'SELECT token, expiresMs FROM links WHERE member = ? AND expiresMs > ?',
    ...[member, register.now()],
  );

/** Extends the member's link, or creates one. */
export function issueLink(register: Register, member: number): Link {
  return register.transact(() => {
    const token = findLink(register, member)?.token ?? createToken();
    const expiresMs = register.now() + LINK_LIFE_MS;
    const sql = 'INSERT OR REPLACE INTO links VALUES (?, ?, ?, ?)';
    register.run(sql, member, token, hashToken(token), expiresMs);
    return { token, expiresMs };
  });
}

export function revokeLink(register: Register, member: number): void {
  register.transact(() => register.run('DELETE FROM links WHERE member = ?', member));
}

export function findLinkHolder(register: Register, token: string): Member | undefined {
  const sql = 'SELECT member FROM links WHERE hash = ? AND expiresMs > ?';
  const row = register.get<{ member: number }>(sql, hashToken(token), register.now());
  return row && findMember(register, row.member);
}

/**
 * A token for devices, which opens only the member's prices. It is derived from the link, so it
 * ends with the link and does not reveal it. Undefined without a valid link.
 */
export function derivePriceToken(register: Register, member: number): string | undefined {
  const link = findLink(register, member);
  const code = link && createHmac('sha256', link.token).update('prices').digest();
  return code && `${member}.${code.subarray(0, TOKEN_BYTES).toString('base64url')}`;
}

export function findPriceTokenHolder(register: Register, token: string): Member | undefined {
  const member = Number(/^\d{1,15}(?=\.)/.exec(token)?.[0] ?? 0);
  const own = derivePriceToken(register, member);
  const isValid = own !== undefined && hashToken(own) === hashToken(token);
  return isValid ? findMember(register, member) : undefined;
}

/** The token follows the #, which browsers send to no server. `chainId` is in hex. */
export const formatLink = (publicUrl: string, { token }: Link, chainId: string): string =>
  `${publicUrl}#${new URLSearchParams({ link: token, chain: chainId })}`;
