// What households send: countersignatures, which confirm periods and earn their grants, and reviews
// of negotiated terms (confirmation 5, 7, 8).
import { largest, least, MAX_AMOUNT, type Money, NO_MONEY } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { findRosterIndex, isConfirmed } from '../../../core/src/countersigning.js';
import { MAX_REVIEWED_TERMS, MAX_SIGNED_TALLIES } from '../../../core/src/countersigningLimits.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { marketOf } from '../chain.js';
import { grant } from '../points/grants.js';
import type { PeriodKey } from '../schema.js';
import type { ApplyContext, CheckContext, TxRule } from '../tx/context.js';
import { VERIFIERS } from '../verification/dutyTables.js';
import { keepRecord } from '../verification/households.js';
import type { World } from '../world.js';
import {
  COUNTERSIGNATURES,
  COUNTERSIGNING,
  ROSTERS,
  type RosterId,
  TALLIES,
  TALLY_NUMBERS,
  type Tally,
} from './tables.js';
import { countPeriod, drawTally, isCountersigned } from './tallies.js';

function findIndex(world: World, id: RosterId | undefined, account: AccountId): number {
  const roster = id && world.get(ROSTERS, id.number);
  return roster === undefined ? -1 : findRosterIndex(roster, account);
}

type TallyRange = Pick<BodyOf<'countersign'>, 'since' | 'until'>;

/** The first tally of a range that a household has not signed yet; `until` if there is none. */
export function findFirstUnsigned(
  world: World,
  account: AccountId,
  { since, until }: TallyRange,
): bigint {
  const signed = world.get(COUNTERSIGNATURES, account)?.checkpoint.tallies ?? 0n;
  return least(largest(largest(since, signed), until - BigInt(MAX_SIGNED_TALLIES)), until);
}

/** Counts the signature for each period of a range that the household is a verifier of. */
function signTallies(context: ApplyContext, account: AccountId, range: TallyRange): void {
  const { world } = context;
  let roster: bigint | undefined;
  let index = -1;
  for (let number = findFirstUnsigned(world, account, range); number < range.until; number++) {
    const key = world.get(TALLY_NUMBERS, number);
    const tally = key && world.get(TALLIES, key);
    if (key === undefined || tally === undefined) continue;
    if (tally.roster?.number !== roster) {
      roster = tally.roster?.number;
      index = findIndex(world, tally.roster, account);
    }
    if (tally.verifiers.includes(index) && !tally.signed.includes(index))
      signTally(context, account, { key, tally, index });
  }
}

function signTally(
  context: ApplyContext,
  account: AccountId,
  { key, tally, index }: { readonly key: PeriodKey; readonly tally: Tally; readonly index: number },
): void {
  const { world, chain } = context;
  const next = { ...tally, signed: [...tally.signed, index] };
  world.set(TALLIES, key, next);
  const { period } = key;
  const market = present(
    marketOf(chain, key.market, period) ?? marketOf(chain, key.market),
    'a tally has its market',
  );
  if (isConfirmed(next) && !isConfirmed(tally))
    countPeriod(world, period * market.periodMs, 'confirmed');
  grant(context, { account, cause: 'verification', market, period, count: 1n });
}

export const countersign: TxRule<'countersign'> = ({ world, sender }, tx) => {
  const { market, height, hash, since, until } = tx.body;
  const account = tx.sender;
  const { checkpoint, roster } = world.get(COUNTERSIGNING, '') ?? {};
  if (market !== '' || since > until) return 'BAD_ENCODING';
  if (!isCountersigned(world)) return 'NOT_SUPPORTED';
  if (world.get(VERIFIERS, account) === undefined) return 'NOT_ALLOWED';
  if (checkpoint?.height !== height) return 'WRONG_PHASE';
  if (!equalBytes(checkpoint.hash, hash) || checkpoint.tallies !== until) return 'CONFLICT';
  const old = world.get(COUNTERSIGNATURES, account)?.checkpoint;
  if (old?.height === height) return 'DUPLICATE_TX';
  return (context) => {
    const before = context.ledger.balance(account).available;
    signTallies(context, account, tx.body);
    const { publicKey } = sender;
    world.set(COUNTERSIGNATURES, account, { checkpoint, publicKey, tx: Uint8Array.from(tx.bytes) });
    const isFirstOfDay =
      old === undefined || old.timeMs / CHAIN_DAY_MS < checkpoint.timeMs / CHAIN_DAY_MS;
    const isJudged = isFirstOfDay && findIndex(world, roster, account) >= 0;
    const earned = (context.ledger.balance(account).available - before) as Money;
    if (isJudged) keepRecord(context, account, { outcome: 'right', earned: NO_MONEY });
    const record = present(world.get(VERIFIERS, account), 'the sender has volunteered');
    if (earned > 0n)
      world.set(VERIFIERS, account, {
        ...record,
        earned: least(record.earned + earned, MAX_AMOUNT) as Money,
      });
  };
};

/** Shows a listing's terms, without its parties, to the verifiers of its first period. */
export function submitForReview(
  { world, chain }: Pick<CheckContext, 'world' | 'chain'>,
  listed: ListingTerms,
): void {
  const { market, period, count, energyWh, price, replaces } = listed;
  if (replaces !== undefined || !isCountersigned(world)) return;
  const tally = drawTally(world, chain, { market, period });
  const terms = [...tally.terms, { count, energyWh, price }];
  if (terms.length <= MAX_REVIEWED_TERMS)
    world.set(TALLIES, { market, period }, { ...tally, terms, reviewed: [] });
}

export const review: TxRule<'review'> = ({ world, chain, timeMs }, { body, sender }) => {
  const key = { market: body.market, period: body.period };
  const [tally, market] = [world.get(TALLIES, key), marketOf(chain, key.market)];
  if (market === undefined || tally === undefined || tally.terms.length === 0) return 'NOT_FOUND';
  if (timeMs >= key.period * market.periodMs || body.count !== tally.terms.length)
    return 'WRONG_PHASE';
  const index = findIndex(world, tally.roster, sender);
  if (!tally.verifiers.includes(index)) return 'NOT_ALLOWED';
  if (tally.reviewed.includes(index)) return 'DUPLICATE_TX';
  return () => world.set(TALLIES, key, { ...tally, reviewed: [...tally.reviewed, index] });
};
