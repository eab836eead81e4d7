// One look at the chain: everything that the home wants to know of it now, in one question over
// proven leaves: its account and meter, the periods in which it trades, what became of its
// transactions, and the bills of the periods that were settled meanwhile.
import { profileOf } from '../../../rpc/src/methods/leaves/account.js';
import { readDuty } from '../../../rpc/src/methods/leaves/duty.js';
import type { AccountDuty } from '../../../rpc/src/methods/leaves/dutySchema.js';
import {
  type BookedCorrection,
  listGapCorrections,
} from '../../../rpc/src/methods/gapCorrections.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { isCountersigned } from '../../../state/src/confirmation/tallies.js';
import { findMandate } from '../../../state/src/mandates/tables.js';
import { LIMITS } from '../../../state/src/markets/metered/tables.js';
import { UNWOUND } from '../../../state/src/parking/tables.js';
import { ACCOUNTS, BALANCES, CREDITS, CURSOR, ENROLLED } from '../../../state/src/schema.js';
import { TIE_POSITIONS } from '../../../state/src/ties/tables.js';
import { termsIn } from '../../../state/src/versions/versions.js';
import type { Watched } from '../agent/agent.js';
import { extractSourcing, type OwnAccount, type StoredLimits } from '../agent/chain.js';
import type { TieNews } from '../agent/ties.js';
import { periodOf, type ProvenPeriod } from './period.js';
import { type Billed, billedIn, findParked } from './bill.js';
import type { AwaitedTx } from './outbound.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

export type Profile = ReturnType<typeof profileOf>;

export interface Wanted {
  readonly account: AccountId;
  readonly watched: readonly Watched[];
  readonly awaited?: readonly AwaitedTx[];
  /** Periods of the market that settles the meter. */
  readonly bills: readonly bigint[];
  /** Periods of that market in which the home has made offers on ties. */
  readonly offers?: readonly bigint[];
  /** Chain ms. */
  readonly nowMs?: number;
}

export interface Seen {
  readonly version: Chain['version'];
  readonly terms: Chain['terms'];
  readonly profile: Profile;
  /** Of a metered market: the newest that the chain has. */
  readonly limits: StoredLimits | undefined;
  readonly duty: AccountDuty;
  /** Households countersign, and so have no duties. */
  readonly isCountersigned: boolean;
  /** An aggregator may bid for the home in its market. */
  readonly hasMandate: boolean;
  /** Enrolled in the home's market. */
  readonly meters: number;
  /** The chain ms of the next step that is due in every period; absent: there is none. */
  readonly stepMs?: number | undefined;
  /** The newest correction of a long gap. */
  readonly correction?: BookedCorrection | undefined;
  readonly periods: readonly ProvenPeriod[];
  readonly ties: readonly TieNews[];
  /** Transactions that are in the chain. */
  readonly arrived: readonly string[];
  readonly bills: readonly { readonly period: bigint; readonly billed: Billed }[];
  /** The periods whose bills were wanted, and those of them that are parked. */
  readonly parking?: { readonly asked: readonly bigint[]; readonly parked: readonly bigint[] };
}

export function lookAt(given: Leaves, wanted: Wanted): Seen {
  const { account, watched, awaited = [], bills, offers = [] } = wanted;
  const { read } = given;
  // What is surely wanted is named first: a question that ends early asks for little at a time.
  read(CURSOR, '');
  read(BALANCES, account);
  read(ACCOUNTS, account);
  read(CREDITS, account);
  const correction = listGapCorrections(given, account).at(-1);
  const chain = marketsIn(given);
  const leaves = { ...given, chain };
  const duty = readDuty(leaves, account);
  const arrived = awaited.filter(({ check }) => check(read)).map(({ id }) => id);
  const periods = watched.flatMap(({ market: id, period }) => {
    const market = marketOf(chain, id, period);
    return market === undefined ? [] : [periodOf(leaves, market, { period, account })];
  });
  const profile = profileOf(leaves, account);
  const own = marketOf(chain, profile.market ?? '');
  const hasLimits =
    hasTrait(own?.mechanism, 'sharesByMeter') || supports(chain.version, 'limitsEverywhere');
  const limits =
    own && hasLimits ? read(LIMITS, { market: own.id, account })?.terms.at(-1) : undefined;
  const mandate = supports(chain.version, 'mandate')
    ? findMandate(read, account, given.timeMs)
    : undefined;
  const parked = own === undefined ? [] : findParked(leaves, own.id, bills);
  const meters = (own && read(ENROLLED, own.id)?.meters) ?? 0;
  return {
    duty,
    isCountersigned: supports(chain.version, 'countersign') && isCountersigned({ get: read }),
    correction,
    meters,
    stepMs: own && meters > 0 ? findStepMs(leaves, own, wanted.nowMs) : undefined,
    version: chain.version,
    ties: offers.map((period) => {
      const key = { market: profile.market ?? '', period: period as PeriodIndex, account };
      return { period, timeMs: given.timeMs, position: read(TIE_POSITIONS, key) };
    }),
    hasMandate: mandate !== undefined && mandate.market === own?.id,
    parking: { asked: bills, parked },
    ...{ profile, limits, periods, arrived, terms: chain.terms },
    bills: bills.flatMap((period) => {
      if (parked.includes(period)) return [];
      const market = own && (marketOf(chain, own.id, period) ?? own);
      const billed = market && billedIn(leaves, market, { period, account });
      return billed === undefined ? [] : [{ period, billed }];
    }),
  };
}

/** A market with meters runs `markReading` for every period that is open (consensus 5a.6b). */
function findStepMs(leaves: Leaves, market: MarketConfig, nowMs = 0): number | undefined {
  const { chain, read, timeMs } = leaves;
  const period = ((timeMs - market.params.readingDeadlineMs / 2n) / market.periodMs) as PeriodIndex;
  if (marketOf(chain, market.id, period) === undefined) return undefined;
  const stepMs = Number(periodTimes(market, period).markReading);
  // The exceptions are read only when they matter, because each costs a proof.
  if (nowMs < stepMs) return stepMs;
  const isUnwound =
    supports(chain.version, 'keepsUnwoundClosed') && read(UNWOUND, { market: market.id, period });
  return isUnwound || findParked(leaves, market.id, [period]).length > 0 ? undefined : stepMs;
}

/** The chain with its markets as they are now: since version 5 of the rules they can change. */
const marketsIn = ({ chain, read }: Leaves): Chain =>
  !supports(chain.version, 'terms') ? chain : termsIn({ get: read }, chain);

/** What the agent has to know of it. */
export function ownAccount(
  { profile, limits, hasMandate }: Pick<Seen, 'hasMandate' | 'profile' | 'limits'>,
  isAlarmed = false,
): OwnAccount {
  const byMandate = hasMandate === true ? 'mandate' : isAlarmed ? 'alarm' : undefined;
  const { available, arrears, connection, credit, status } = profile;
  return {
    ...{ available, limits },
    green: profile.green === true,
    sourcing: extractSourcing(profile),
    pMaxImportW: connection?.pMaxImportW ?? 0n,
    pMaxExportW: connection?.pMaxExportW ?? 0n,
    credit: credit?.C,
    barred: status === 'suspended' ? 'suspended' : arrears > 0n ? 'arrears' : byMandate,
  };
}
