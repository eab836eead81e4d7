// What single leaves tell of an account: account_get without a node (light-clients 4.3).
import type { ChainMs } from '../../../../core/src/amount.js';
import { compareBytes } from '../../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../../core/src/ids.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { supports } from '../../../../core/src/rules.js';
import { deriveSource } from '../../../../core/src/sources.js';
import { GREEN_CHOICES, SOURCES } from '../../../../state/src/sources/tables.js';
import { tradingPeriod } from '../../../../state/src/boundary/timing.js';
import { type Chain, marketOf } from '../../../../state/src/chain.js';
import { NEW_STANDING } from '../../../../state/src/markets/reputation/nodes.js';
import { STANDINGS } from '../../../../state/src/markets/reputation/tables.js';
import { ATTITUDE_PERIODS } from '../../../../state/src/markets/reputation/window.js';
import {
  type Account,
  ACCOUNTS,
  BALANCES,
  type Credits,
  CREDITS,
  KEY_CHANGES,
  type Meter,
  METERS,
  NICKNAMES,
} from '../../../../state/src/schema.js';
import { METER_FACTS, type MeterFacts, NO_FACTS } from '../../../../state/src/meters/tables.js';
import { TIES } from '../../../../state/src/ties/tables.js';
import { isSuspended, marketOfMeter } from '../../../../state/src/tx/context.js';
import { keyChangeOf, lapsesAt } from '../../../../state/src/tx/keyChange.js';
import type { ReadLeaf } from '../../../../state/src/world.js';
import { type Leaves, notHere } from '../read.js';
import type { Profile } from './schemas.js';

export function profileOf({ read, chain, timeMs }: Leaves, id: AccountId): Profile {
  const balance = read(BALANCES, id) ?? notHere('the account');
  const account = read(ACCOUNTS, id);
  // Named with the meter: who asks for proofs gets both with one question.
  if (account?.partner && account.role !== 'meter') factsOf({ read, chain }, account.partner);
  const own = meterOf(read, id);
  const market = own && marketNow(chain, own.meter, timeMs);
  return {
    account: printAccount(id),
    ...(account
      ? ownProfile(account, read(CREDITS, id) ?? NO_CREDITS, timeMs)
      : systemProfile(systemName({ read, chain }, id))),
    nickname: nicknameOf({ read, chain }, id),
    keyChange: account?.role === 'prosumer' ? announcedKey({ read, chain, timeMs }, id) : null,
    ...balance,
    ...readSourcing({ read, chain }, id, account),
    ...standingOf(read, id, market === undefined ? undefined : marketOf(chain, market)),
    meter: own ? meterView({ read, chain }, own) : null,
    market: market ?? null,
  };
}

/** Chains of earlier versions have none: their nodes know no such leaf. */
const nicknameOf = ({ read, chain }: Pick<Leaves, 'read' | 'chain'>, id: AccountId): string =>
  !supports(chain.version, 'nickname') ? '' : (read(NICKNAMES, id)?.name ?? '');

/** The newest source and preference, which hold for the coming periods. */
export function readSourcing(
  { read, chain }: Pick<Leaves, 'read' | 'chain'>,
  id: AccountId,
  account: Account | undefined,
): Pick<Profile, 'source' | 'greenPreference'> {
  if (account?.role !== 'prosumer' || !supports(chain.version, 'source'))
    return { source: null, greenPreference: null };
  return {
    source: read(SOURCES, id)?.changes.at(-1)?.value ?? deriveSource(account.green),
    greenPreference: read(GREEN_CHOICES, id)?.changes.at(-1)?.value ?? null,
  };
}

/** Likewise. */
export const factsOf = (
  { read, chain }: Pick<Leaves, 'read' | 'chain'>,
  id: AccountId,
): MeterFacts =>
  !supports(chain.version, 'describeMeter') ? NO_FACTS : (read(METER_FACTS, id) ?? NO_FACTS);

function announcedKey({ read, chain, timeMs }: Leaves, id: AccountId): Profile['keyChange'] {
  if (!supports(chain.version, 'replaceKey')) return null;
  const change = keyChangeOf(read(KEY_CHANGES, id), timeMs);
  return change === undefined ? null : { untilMs: lapsesAt(change), ...change };
}

export function meterView(
  leaves: Pick<Leaves, 'read' | 'chain'>,
  { id, meter }: { readonly id: AccountId; readonly meter: Meter },
): NonNullable<Profile['meter']> {
  const { heldSinceMs: _, ...facts } = factsOf(leaves, id);
  return { ...meter, ...facts, id: printAccount(id), participant: printAccount(meter.participant) };
}

/** The meter of an account: its own record, or that of its participant's meter. */
export function meterOf(read: ReadLeaf, id: AccountId) {
  const account = read(ACCOUNTS, id);
  const of = account?.role === 'meter' ? id : account?.partner;
  const found = of && read(METERS, of);
  return of && found && { id: of, meter: found };
}

/** Market of the meter for the period that takes orders at a time. */
function marketNow(chain: Chain, of: Meter, timeMs: bigint): string {
  const market = marketOf(chain, of.market) ?? marketOf(chain, of.previousMarket);
  if (market === undefined) return of.market;
  const startMs = tradingPeriod(market, timeMs as ChainMs) * market.periodMs;
  return marketOfMeter(chain, of, startMs);
}

const NO_CREDITS: Credits = { D: 0, i: 0, n: 0, readmitMs: 0n as ChainMs };

const ownProfile = (account: Account, { D, i, n }: Credits, timeMs: bigint) => ({
  publicKey: account.publicKey,
  roles: [account.role],
  status: isSuspended(account, timeMs) ? ('suspended' as const) : ('active' as const),
  organisation: account.organisation,
  credit: { C: account.credit, D, i, n, correct: account.correct, wrong: account.wrong },
  green: account.green,
  connection: {
    pMaxImportW: account.pMaxImportW,
    pMaxExportW: account.pMaxExportW,
    green: account.green,
    node: account.node,
  },
  expiresMs: account.expiresMs,
});

/** The chain's own accounts have a balance and no key (settlement 1.1). */
const systemProfile = (name: string) => ({
  publicKey: null,
  roles: [name],
  status: 'system' as const,
  organisation: '',
  credit: null,
  green: null,
  connection: null,
  expiresMs: 0n,
});

function systemName({ read, chain }: Pick<Leaves, 'read' | 'chain'>, id: AccountId): string {
  const { system } = chain;
  const names = [
    ['pool:reward', system.reward],
    ['pool:grants', system.grants],
    ['pool:reserve', system.reserve],
    ['pool:energy', system.pool],
    ['fees', system.fees],
  ] as const;
  const name = names.find(([, own]) => compareBytes(own, id) === 0)?.[0];
  const tie = name === undefined && supports(chain.version, 'tie') ? read(TIES, id) : undefined;
  return name ?? (tie === undefined ? 'unknown' : `tie:${tie.market}:${tie.tie}`);
}

/** Of the market of its meter, where that ranks its nodes. */
function standingOf(read: ReadLeaf, id: AccountId, market: MarketConfig | undefined) {
  if (market?.mechanism !== 'reputation') return { reputation: null, activity: null };
  const { reputation, window } =
    read(STANDINGS, { market: market.id, account: id }) ?? NEW_STANDING;
  const last = window.slice(-ATTITUDE_PERIODS);
  return { reputation, activity: BigInt(last.reduce((sum, entry) => sum + entry.activity, 0)) };
}
