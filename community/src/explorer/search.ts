// The explorer's one search box: a height, a hash, an account, or the name of a member or machine.
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import type { ChainSource } from './source.js';
import { normaliseName } from '../register/normaliseName.js';
import { ignoreMissing } from './parties.js';

const MAX_MATCHES = 30;

export interface Match {
  /** A `member` has no account: in `sharing`, the chain holds only commitments. */
  readonly kind: 'block' | 'transaction' | 'account' | 'member';
  readonly id: string;
  readonly name: string;
}

async function searchHash({ client }: ChainSource, hash: string): Promise<Match[]> {
  const header = await ignoreMissing(client.call('chain_header', { hash }));
  if (header !== undefined) return [{ kind: 'block', id: header.height, name: '' }];
  if ((await client.call('tx_get', { id: hash })).status === 'final')
    return [{ kind: 'transaction', id: hash, name: '' }];
  const { account } = await client.call('account_find', { publicKey: hash });
  return account === null ? [] : [{ kind: 'account', id: account, name: '' }];
}

async function searchNames({ client, given }: ChainSource, text: string): Promise<Match[]> {
  const fits = (name: string): boolean => normaliseName(name).includes(text);
  const members = given?.members ?? [];
  const matches = members
    .filter(
      ({ name, number, account }) => fits(name) || [normaliseName(number), account].includes(text),
    )
    .map(
      ({ id, name, account }): Match =>
        account === ''
          ? { kind: 'member', id: String(id), name }
          : { kind: 'account', id: account, name },
    );
  const ofMembers = new Set(members.map(({ account }) => account));
  for (const { account, organisation, nickname } of await accountsOf(client)) {
    const name = given?.machines.get(organisation) || organisation || nickname;
    if (!ofMembers.has(account) && (account === text || [name, organisation, nickname].some(fits)))
      matches.push({ kind: 'account', id: account, name });
  }
  return matches;
}

export async function searchChain(
  source: ChainSource,
  params: { readonly text: string },
): Promise<Match[]> {
  const text = normaliseName(params.text);
  if (/^[0-9a-f]{64}$/.test(text)) return searchHash(source, text);
  // Heights are shown with separators of thousands, and people copy them so.
  const digits = /^#?[0-9][0-9., ]{0,17}$/.test(text) ? text.replace(/\D/g, '') : '0';
  const tip = BigInt((await source.client.call('node_status', {})).height.final);
  const isHeight = BigInt(digits) > 0n && BigInt(digits) <= tip;
  const blocks: Match[] = isHeight ? [{ kind: 'block', id: String(BigInt(digits)), name: '' }] : [];
  return [...blocks, ...(await searchNames(source, text))].slice(0, MAX_MATCHES);
}
