// Finds the account that a person typed. It tries an id, a key file, the member register and the
// names on the chain, in this order. Names must match in full, and never leave this computer.
import { existsSync } from 'node:fs';
import type { Member } from '../../../community/src/register/members.js';
import { normaliseName } from '../../../community/src/register/normaliseName.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash, type Hash } from '../../../core/src/hash.js';
import {
  type AccountId,
  accountIdOf,
  accountIn,
  parseAccount,
  printAccount,
} from '../../../core/src/ids.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import { type Account, accountsOf } from '../../../operator/src/connection/allPages.js';
import { homeOf, type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { accountOfHome, publicKeyIn } from '../../../operator/src/keys/keyInfo.js';
import {
  type AccountAt,
  openAccount,
  type PageOptions,
} from '../../../operator/src/participant/accountPage.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';

/**
 * Machines are often named after members, so `sign` skips machines and `machine` skips members.
 * `read` takes both, and also a nickname, which an account chose for itself.
 */
export type Purpose = 'sign' | 'read' | 'machine';

const MAX_SHOWN_CHARS = 80;
const MACHINE_ROLES: ReadonlySet<string> = new Set(['full', 'validator', 'centre']);

/** The register's code is large, and an id needs none of it. */
const loadRegister = () => import('./registerNames.js');

function refuse(text: string, why: string): never {
  const account = text.slice(0, MAX_SHOWN_CHARS);
  throw new ProtocolError('NOT_FOUND', `"${account}" ${why}`, { account });
}

function refuseAmbiguous(text: string, candidates: readonly string[]): never {
  throw new ProtocolError('USAGE', `"${text}" is ambiguous; give one of: ${candidates.join('; ')}`);
}

async function fetchChainId(options: NodeOptions): Promise<Hash> {
  const home = homeOf(options);
  const { chainId } =
    home === undefined
      ? await openClient(options).call('chain_parameters', {})
      : readSettings(home);
  return asHash(bytesOf(chainId));
}

const describeMember = ({ number, name, account }: Member): string =>
  `${number} (${name}, ${account || 'no account'})`;

function selectMemberAccount(text: string, members: readonly Member[]): AccountId | undefined {
  if (members.length > 1) refuseAmbiguous(text, members.map(describeMember));
  const [member] = members;
  if (member?.account === '')
    refuse(
      text,
      'is a member without an account on the chain. A household gets one when it joins (busbar ' +
        'invite); what a member owes on invoices is in the console (busbar console)',
    );
  return member && parseAccount(member.account);
}

/** Empty if the token may not list the accounts. */
const listAccounts = (options: NodeOptions): Promise<readonly Account[]> =>
  accountsOf(openClient(options)).catch((error: unknown) => {
    if (error instanceof ProtocolError && error.code === 'RPC_TOKEN') return [];
    throw error;
  });

async function findOnChain(
  text: string,
  options: NodeOptions,
  purpose: Purpose,
): Promise<AccountId | undefined> {
  const fits = (name = ''): boolean => normaliseName(name) === normaliseName(text);
  const machines = (await loadRegister()).readMachineNames(options);
  const accounts = (await listAccounts(options)).filter(
    ({ role }) => purpose === 'read' || MACHINE_ROLES.has(role) === (purpose === 'machine'),
  );
  const given = accounts.filter(
    ({ organisation }) => fits(organisation) || fits(machines.get(organisation)),
  );
  const found = given.length > 0 ? given : accounts.filter(({ nickname }) => fits(nickname));
  if (found.length > 1)
    refuseAmbiguous(
      text,
      found.map(({ account, role }) => `${account} (${role})`),
    );
  const [only] = found;
  if (only !== undefined && given.length === 0 && purpose !== 'read')
    refuse(
      text,
      `is a name that ${only.account} may have chosen itself: ask the person whom you mean for ` +
        "their account id, or give the member's number",
    );
  return only && parseAccount(only.account);
}

/** For a computer without a register. */
const ASK_FOR_ID =
  "is not an account id (bb1...), and only the community's computer knows the members' names. " +
  'Ask the household for the id that busbar balance shows on its computer';

async function resolveName(
  text: string,
  options: NodeOptions,
  purpose: Purpose,
): Promise<AccountId> {
  if (normaliseName(text) === '') refuse(text, "is empty: give a member's name or an account id");
  if (/^bb1\w{20,}$/.test(text))
    refuse(text, 'is not a valid account id: check it for typing errors');
  const home = homeOf(options);
  if (home !== undefined) {
    const isOwn = normaliseName(readSettings(home).name) === normaliseName(text);
    if (isOwn && purpose === 'read') return accountOfHome(home, await fetchChainId(options));
    refuse(text, purpose === 'machine' ? 'is not an account id (bb1...)' : ASK_FOR_ID);
  }
  const members = purpose === 'machine' ? [] : (await loadRegister()).findMembers(options, text);
  const found =
    selectMemberAccount(text, members ?? []) ?? (await findOnChain(text, options, purpose));
  if (found !== undefined) return found;
  if (purpose === 'machine') refuse(text, 'is not the name or account id (bb1...) of a machine');
  if (members === undefined) refuse(text, ASK_FOR_ID);
  refuse(text, "is not a member's name, number or account id (bb1...): see busbar members list");
}

/** Throws NOT_FOUND, KEY_FILE, and USAGE for an ambiguous name. */
export async function resolveAccount(
  text: string,
  options: NodeOptions,
  purpose: Purpose = 'sign',
): Promise<AccountId> {
  if (!existsSync(text)) return accountIn(text) ?? resolveName(text, options, purpose);
  const chainId = await fetchChainId(options);
  try {
    return accountIdOf(chainId, publicKeyIn(text));
  } catch (fileError) {
    // A folder or document may be named after the member.
    return (
      accountIn(text) ??
      resolveName(text, options, purpose).catch((error: ProtocolError) => {
        throw error.code === 'NOT_FOUND' ? fileError : error;
      })
    );
  }
}

/** The id for a request that only reads, where the account is optional. */
export const resolveFilter = async (
  text: string | undefined,
  options: NodeOptions,
): Promise<string | undefined> =>
  text === undefined ? undefined : printAccount(await resolveAccount(text, options, 'read'));

export const openNamedAccount = async (
  text: string | undefined,
  options: PageOptions,
): Promise<AccountAt> => openAccount(await resolveFilter(text, options), options);

/** An id is taken as the meter's own; a household's name stands for its meter. */
export async function resolveMeterAccount(text: string, options: NodeOptions): Promise<AccountId> {
  const id = accountIn(text);
  if (id !== undefined) return id;
  const account = printAccount(await resolveAccount(text, options));
  const { meter } = await openClient(options).call('account_get', { account });
  return meter === null ? refuse(text, 'has no meter') : parseAccount(meter.id);
}
