// What a change of the chain does (consensus 8.5), in a sentence for people. A new kind needs one.
import { least } from '../../../core/src/amount.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { ChangeKind } from '../../../core/src/changes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { type AccountId, accountIdOf, printAccount } from '../../../core/src/ids.js';
import { formatCount } from '../../../core/src/plural.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { bodyOf } from '../../../state/src/changes/change.js';
import { type Change, CHANGES } from '../../../state/src/changes/tables.js';
import { networkOf } from '../../../state/src/draw.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import type { World } from '../../../state/src/world.js';

import { differencesOf, heldBefore } from '../../../state/src/changes/differences.js';
import { type RetentionPeriods, RETENTION_VOTE_DAYS } from '../../../core/src/retention.js';

/** Of a validator or centre; undefined: it is neither. */
export type NameOf = (id: AccountId) => string | undefined;

/** Who they are now. A centre that validates has its name as a validator, as in `busbar status`. */
export function namesIn(world: World, chainId: Hash): NameOf {
  const names = allNamesIn(world, chainId);
  return (id) => names(id)[0];
}

/** A centre that validates has two, that of the validator first. */
export function allNamesIn(world: World, chainId: Hash): (id: AccountId) => readonly string[] {
  const { centres, validators } = networkOf(world);
  const names = new Map(validators.map(({ id, name }) => [printAccount(id), [name]]));
  for (const { publicKey, name } of centres) {
    const id = printAccount(accountIdOf(chainId, publicKey));
    names.set(id, [...(names.get(id) ?? []), name]);
  }
  return (id) => names.get(printAccount(id)) ?? [];
}

/** In UTC: 2027-01-01 06:00. */
const timeOf = (chainMs: bigint): string =>
  new Date(Number(chainMs)).toISOString().slice(0, 16).replace('T', ' ');

interface About<K extends ChangeKind> {
  readonly body: BodyOf<K>;
  /** Who proposed it. */
  readonly proposer: AccountId;
  /** An account as people know it. */
  readonly name: (id: AccountId) => string;
  readonly chain: Chain;
  /** Terms that were approved only after this change had ended. */
  readonly laterTerms: readonly BodyOf<'terms'>[];
}

function describeRetention({ centreDays, nodeDays }: RetentionPeriods): string {
  if (nodeDays === 0) return 'all nodes keep the blocks that they still have for good';
  const centres = centreDays === 0 ? 'centres keep them' : `centres after ${centreDays} days`;
  return (
    'nodes permanently delete old transactions and events (readings, orders, trades, payments ' +
    `and the bills of each period) after ${nodeDays} days, and ${centres}; this includes the ` +
    `blocks so far, and begins ${RETENTION_VOTE_DAYS} days after the approval; headers, ` +
    'balances, invoices and periods that are open or not invoiced stay'
  );
}

const NAMED_BRANCHES = 8;

const WORDS: { readonly [K in ChangeKind]: (about: About<K>) => string } = {
  upgrade: ({ body: { version, height } }) =>
    `the chain uses rules version ${version} from height ${height}`,
  join({ body, proposer }) {
    const credit = body.creditOf && `, using the credit score of ${printAccount(body.creditOf)}`;
    const who = `${body.name} of ${body.organisation} (${printAccount(proposer)})`;
    return `${who} becomes a validator${credit ?? ''}`;
  },
  promote({ body: { accounts, names } }) {
    const who = accounts.map((id, index) => `${names[index]} (${printAccount(id)})`);
    return `these full nodes become validators: ${who.join(', ')}`;
  },
  leave({ body, name }) {
    const rest = body.allowSmall ? ', even if fewer than four validators remain' : '';
    return `${name(body.validator)} is removed from the validators${rest}: ${body.reason}`;
  },
  replace: ({ body, name }) =>
    `${body.name} (${printAccount(body.account)}) replaces ${name(body.validator)} as a validator`,
  handOver({ body, name, chain }) {
    const account = printAccount(accountIdOf(chain.chainId, body.publicKey));
    const seat = body.takesSeat ? ', and replaces it as a validator' : '';
    const grid = body.gridKey ? `; the grid signs with the key ${toHex(body.gridKey)}` : '';
    const who = `${body.name} (${account})`;
    return `${who} takes over the centre's role from ${name(body.from)}${seat}${grid}`;
  },
  reinstate: ({ body, name }) =>
    `the centre ${name(body.centre)}, which signed twice, may propose blocks again`,
  appoint: ({ body: { role, publicKey } }) =>
    `the ${role === 'grid' ? 'grid company' : role} signs with the key ${toHex(publicKey)}`,
  election: ({ body: { hours, minKwh } }) =>
    hours === 0
      ? 'the elections end, and the centres propose first again'
      : `every ${hours} h, the validator whose household has the least uncovered emissions and ` +
        `at least ${minKwh} kWh of metered energy is elected to propose first`,
  countersigning: ({ body: { minutes } }) =>
    minutes === 0
      ? 'households stop countersigning, and verify deliveries by ballots again'
      : `households countersign a checkpoint every ${minutes} minutes, and a home that finds a ` +
        'fault stops bidding until its owner accepts',
  lendCredit: ({ body: { machine, household }, name }) =>
    equalBytes(machine, household)
      ? `${name(machine)} validates with its own credit`
      : `${name(machine)} validates with the credit of the household ${printAccount(household)}`,
  retention: ({ body }) => describeRetention(body),
  feeder({ body: { lines } }) {
    const named = lines
      .slice(0, NAMED_BRANCHES)
      .map(({ id, from, to, capacityW }) => `${id} (${from} to ${to}, ${capacityW} W)`);
    const more = lines.length - named.length;
    return `the feeder has the branches ${named.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  },
  layout: ({ body }) => `the chain switches to the layout ${body.layout}, which cannot be undone`,
  tie: describeTie,
  closeTie: ({ body }) => `the tie ${body.tie} of the market ${body.market} takes no new contracts`,
  writeOffTie: ({ body }) =>
    `the overdue locks of the tie ${body.tie} in the market ${body.market} are refunded ` +
    'without a proof, and what the other side delivered for them stays unpaid',
  newKey: ({ proposer, name }) => `${name(proposer)} switches to a new validator key`,
  terms({ body: { market, period, config }, chain, laterTerms }) {
    const fromMs = period * config.periodMs;
    const laterStarts = laterTerms
      .filter((one) => one.market === market)
      .map((one) => one.period * one.config.periodMs);
    const before = heldBefore(
      chain,
      market,
      laterStarts.reduce((a, b) => least(a, b), fromMs),
    );
    const at = `from ${timeOf(fromMs)} UTC`;
    // The chain may have forgotten the terms that this proposal would have replaced.
    if (before === undefined && laterStarts.length > 0)
      return `new parameters for the market ${market} ${at}`;
    if (before === undefined) return `the market ${market} (${config.mechanism}) opens ${at}`;
    const changes = differencesOf(before, config, chain.priceDecimals).join('; ');
    return `in the market ${market} ${at}: ${changes || 'nothing changes'}`;
  },
  closeMarket({ body: { market, period }, chain }) {
    const { periodMs } = marketOf(chain, market) ?? { periodMs: 0n };
    return `the market ${market} closes at ${timeOf(period * periodMs)} UTC`;
  },
  withdrawTerms({ body: { market, period }, chain }) {
    const { periodMs } = marketOf(chain, market) ?? { periodMs: 0n };
    const from = timeOf(period * periodMs);
    return `the changes of the market ${market} from ${from} UTC on are withdrawn`;
  },
  leastNotice: ({ body: { days } }) =>
    `new prices and fees need ${formatCount(days, 'day')} of notice; a shorter notice than ` +
    'before begins only after the present one',
  retry: (about) => `${describeParked(about)} again, starting at the part that failed`,
  unwind: (about) =>
    `${describeParked(about)} without trading: locked money is released and grid prices apply`,
};

/** Validators compare the checkpoint with what the other community tells them. */
function describeCheckpoint({ header, nextSet }: NonNullable<BodyOf<'tie'>['checkpoint']>): string {
  const validators = `${nextSet.length} ${nextSet.length === 1 ? 'validator' : 'validators'}`;
  const [height, hash] = [decodeHeader(header)?.height, toHex(headerHash(header))];
  return `trusts that chain's header at height ${height} with the hash ${hash} and ${validators}`;
}

function describeTie({ body, chain }: About<'tie'>): string {
  const { currency, priceDecimals } = chain;
  const isLocal = equalBytes(body.peerChain, chain.chainId);
  const peer = isLocal ? 'this chain' : `the chain ${toHex(body.peerChain)}`;
  const trust = body.checkpoint ? describeCheckpoint(body.checkpoint) : 'keeps the trusted header';
  const terms = [
    `exports up to ${printMinimal(body.exportW, 3)} kW`,
    `imports up to ${printMinimal(body.importW, 3)} kW`,
    `fee ${printMinimal(body.fee, priceDecimals)} ${currency}/kWh`,
    `limit ${printMinimal(body.limit, priceDecimals + 3)} ${currency}`,
  ];
  return (
    `the market ${body.market} trades over the tie ${body.tie} with the market ` +
    `${body.peerMarket} of ${peer}: ${terms.join(', ')}${isLocal ? '' : `; the tie ${trust}`}`
  );
}

function describeParked({ body, chain }: About<'retry' | 'unwind'>): string {
  const { market, firstPeriod, lastPeriod } = body;
  if (marketOf(chain, market) === undefined) return 'run the parked step expire';
  // Periods are shown as numbers: the proposer may choose a last one that no date can express.
  const periods = firstPeriod === lastPeriod ? firstPeriod : `${firstPeriod} to ${lastPeriod}`;
  return `settle the parked periods of the market ${market} (${periods})`;
}

/** For a proposal of terms that ended without approval: the terms approved since. */
export function listLaterTerms(world: World, change: Change): readonly BodyOf<'terms'>[] {
  if (change.kind !== 'terms' || change.status === 'open' || change.status === 'accepted')
    return [];
  return world
    .entries(CHANGES)
    .map(({ value }) => value)
    .filter((one) => one.kind === 'terms' && one.status === 'accepted')
    .filter((one) => one.height >= change.height)
    .map((one) => bodyOf(one) as BodyOf<'terms'>);
}

interface Context {
  readonly nameOf: NameOf;
  readonly chain: Chain;
  readonly laterTerms?: readonly BodyOf<'terms'>[];
}

export function changeWords(change: Change, { nameOf, chain, laterTerms = [] }: Context): string {
  const say = WORDS[change.kind as ChangeKind] as (about: About<ChangeKind>) => string;
  const name = (id: AccountId): string => nameOf(id) ?? printAccount(id);
  return say({ body: bodyOf(change), proposer: change.proposer, name, chain, laterTerms });
}
