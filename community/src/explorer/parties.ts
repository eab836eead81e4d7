// Puts names to the chain's accounts: those of the register where it has them.
import { ProtocolError } from '../../../core/src/errors.js';
import type { ChainSource } from './source.js';

export interface Party {
  readonly account: string;
  /** Empty if nobody has named the account. A meter has the name of its household. */
  readonly name: string;
  /** Its role on the chain; empty for an account that does not exist. */
  readonly role: string;
}

export type FindParty = (account: string) => Promise<Party>;

/** Resolves with undefined where the node knows no such thing. */
export const ignoreMissing = <T>(request: Promise<T>): Promise<T | undefined> =>
  request.catch((error: unknown) => {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return undefined;
    throw error;
  });

/** Asks the node about each account at most once. */
export function createPartyFinder({ client, given }: ChainSource): FindParty {
  const members = new Map(given?.members.map(({ account, name }) => [account, name]));
  const known = new Map<string, Promise<Party>>();
  const load = async (account: string): Promise<Party> => {
    const member = members.get(account);
    if (member !== undefined) return { account, name: member, role: 'prosumer' };
    const found = await ignoreMissing(client.call('account_get', { account }));
    const { organisation = '', nickname = '', roles: [role = ''] = [], meter } = found ?? {};
    if (meter?.id === account) return { account, role, name: (await find(meter.participant)).name };
    return { account, role, name: given?.machines.get(organisation) || organisation || nickname };
  };
  const find: FindParty = (account) => {
    const party = known.get(account) ?? load(account);
    known.set(account, party);
    return party;
  };
  return find;
}
