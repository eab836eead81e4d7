// The checks that come before a countersignature, as pure functions of proved leaves and of what a
// node has sent (confirmation 6, 8). `busbar verify` repeats one from a saved file.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { tryDecode } from '../../../core/src/codec/codec.js';
import {
  drawPeriodVerifiers,
  findRosterIndex,
  type Roster,
  rosterField,
} from '../../../core/src/countersigning.js';
import { MIN_ROSTER } from '../../../core/src/countersigningLimits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { Header } from '../../../core/src/header.js';
import { type AccountId, parseAccount } from '../../../core/src/ids.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { hasPool } from '../../../core/src/mechanismTraits.js';
import { CHAIN_DAY_MS, CHAIN_HOUR_MS } from '../../../core/src/time.js';
import { type AncestorProof, type BlockId, verifyDescent } from '../../../light/src/history.js';
import { CLEAR_AGAIN } from '../../../market/src/tally/books.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { goneBy } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import {
  COUNTERSIGNING,
  type RosterId,
  ROSTERS,
  TALLIES,
  type Tally,
  TALLY_NUMBERS,
} from '../../../state/src/confirmation/tables.js';
import { isItemised } from '../../../state/src/confirmation/tallies.js';
import { readReviewedTerms } from '../../../state/src/markets/bilateral/reviewedTerms.js';
import { checkAmounts } from '../../../state/src/markets/bilateral/terms.js';
import { findPeriodVersion } from '../../../state/src/versions/versions.js';
import {
  compareExactly,
  type Difference,
  joinReports,
  type PeriodRef,
  type Report,
} from '../audit/difference.js';
import type { OwnOrders } from '../audit/ownNotes.js';
import { readSettled } from '../audit/period.js';
import { addProvedRules } from '../audit/rules.js';
import { checkNotice, type NoticeInput } from '../terms/checkNotice.js';
import { checkOwnItems } from './checkOwn.js';
import { addPieces, clearAgain } from './checkWhole.js';
import { MalformedTally, type OwnPart, refuseData, TallyItems, type WholeParts } from './items.js';

export interface TallyInput {
  readonly number: bigint;
  /** The canonical bytes of the tally's roster. */
  readonly roster: Uint8Array | undefined;
  readonly own: readonly OwnPart[];
  /** Empty unless the home was drawn. */
  readonly whole: WholeParts;
  /** Of the household's contracts, as a node lists them. */
  readonly indexes: readonly bigint[];
  readonly orders: OwnOrders | undefined;
}

export type CheckInput = { readonly account: string } & (
  | ({ readonly kind: 'tally' } & TallyInput)
  | ({ readonly kind: 'terms' } & PeriodRef)
  | ({ readonly kind: 'notice' } & NoticeInput)
  /** Without `signed`, it is the state's newest checkpoint. */
  | { readonly kind: 'checkpoint'; readonly proof: AncestorProof; readonly signed?: BlockId }
);

let lastRoster:
  | { readonly bytes: Uint8Array; readonly hash: Hash; readonly roster: Roster }
  | undefined;

/** A roster serves for a day, so the last one stays decoded. */
export function decodeRoster(bytes: Uint8Array | undefined, id: RosterId): Roster {
  if (bytes !== undefined && bytes !== lastRoster?.bytes) {
    const roster = tryDecode(rosterField, bytes, { maxBytes: MAX_LEAF_BYTES });
    lastRoster = roster && { bytes, hash: sha256(bytes), roster };
  }
  return lastRoster && equalBytes(lastRoster.hash, id.hash)
    ? lastRoster.roster
    : refuseData('the roster');
}

/** Returns undefined for a tally that has expired, or will before a node has answered about it. */
export function findTally({ read, chain, timeMs }: Leaves, number: bigint) {
  const key = read(TALLY_NUMBERS, number);
  const tally = key && read(TALLIES, key);
  const market = key && marketOf(chain, key.market, key.period);
  if (key === undefined || tally === undefined || market === undefined) return undefined;
  return key.period <= (goneBy(market, timeMs + CHAIN_HOUR_MS) ?? -1n)
    ? undefined
    : { key, tally, market };
}

export type FoundTally = NonNullable<ReturnType<typeof findTally>>;

function checkTerms({ read }: Leaves, { key, market, tally }: FoundTally): Difference[] {
  const terms = readReviewedTerms(read, key, tally);
  const forbidden = terms.filter((one) => checkAmounts(market, one) !== undefined);
  return compareExactly('terms', 0n, BigInt(forbidden.length));
}

interface Drawn {
  readonly tally: Tally;
  readonly roster: Roster;
  readonly startMs: bigint;
  readonly isListed: boolean;
}

/** Whether the tally names a roster that did not hold for its period (confirmation 2, 3). */
function isRosterPicked({ read }: Leaves, { tally, roster, startMs, isListed }: Drawn): boolean {
  const [id, newest] = [tally.roster, read(COUNTERSIGNING, '')?.roster];
  if (id === undefined || newest === undefined || id.number > newest.number) return true;
  if (id.number === newest.number && !equalBytes(id.hash, newest.hash)) return true;
  const isReplacedEarly = (old: Roster | undefined, next: Roster | undefined): boolean =>
    old !== undefined &&
    next !== undefined &&
    old.candidates.length >= MIN_ROSTER &&
    old.timeMs / CHAIN_DAY_MS === next.timeMs / CHAIN_DAY_MS;
  // Rosters are large, so a home reads an earlier one only if this one lacks it.
  const before = isListed || id.number === 0n ? undefined : read(ROSTERS, id.number - 1n);
  const next = id.number < newest.number ? read(ROSTERS, id.number + 1n) : undefined;
  // Verifiers who review terms are drawn before the period.
  const isStale = next !== undefined && next.timeMs < startMs && tally.terms.length === 0;
  return isStale || isReplacedEarly(before, roster) || isReplacedEarly(roster, next);
}

/** Returns the drawn indexes of the roster, and how many of the tally's verifiers are others. */
export function repeatDraw(
  leaves: Leaves,
  { key, tally, market }: FoundTally,
  { roster, isListed }: { readonly roster: Roster | undefined; readonly isListed: boolean },
) {
  const drawn = roster ? drawPeriodVerifiers(leaves.chain, roster, key) : [];
  const startMs = key.period * market.periodMs;
  const isPicked =
    roster !== undefined && isRosterPicked(leaves, { tally, roster, startMs, isListed });
  const right = isPicked ? 0 : drawn.filter((one) => tally.verifiers.includes(one)).length;
  return { drawn, picked: Math.max(drawn.length, tally.verifiers.length) - right };
}

function checkTally(leaves: Leaves, account: AccountId, input: TallyInput): Partial<Report> {
  const found = findTally(leaves, input.number) ?? refuseData('the tally');
  const { key, tally, market } = found;
  const { period } = key;
  const roster = tally.roster && decodeRoster(input.roster, tally.roster);
  const index = roster ? findRosterIndex(roster, account) : -1;
  const { drawn, picked } = repeatDraw(leaves, found, { roster, isListed: index >= 0 });
  const reports: Partial<Report>[] = [
    { differences: compareExactly('verifiers', 0n, BigInt(picked)) },
  ];
  const isDrawn = picked === 0 && drawn.includes(index);
  if (isDrawn) reports.push({ differences: checkTerms(leaves, found) });
  const hasItems = isItemised({ get: leaves.read }, market, period);
  const settled = readSettled(leaves, { account, market, period, indexes: input.indexes });
  if (settled === 'busy') throw new ProtocolError('NOT_READY', 'the chain is still settling');
  const version = findPeriodVersion(leaves.chain, market, period);
  const items = new TallyItems(tally, account, input);
  try {
    if (hasItems && settled === 'faulty') reports.push({ omissions: ['unwound'] });
    if (hasItems && typeof settled !== 'string')
      reports.push(
        checkOwnItems({ leaves, account, period, settled, tally, items, orders: input.orders }),
      );
    const isTallied = hasPool(market) || market.mechanism in CLEAR_AGAIN;
    if (!hasItems && isTallied && typeof settled !== 'string')
      reports.push({ omissions: ['share'] });
    if (isDrawn)
      reports.push({
        differences: [
          ...addPieces(tally, items),
          ...clearAgain(market, { priceDecimals: leaves.chain.priceDecimals, version }, items),
        ],
      });
  } catch (error) {
    if (!(error instanceof MalformedTally)) throw error;
    reports.push({ differences: compareExactly('malformed', 0n, 1n) });
  }
  const { differences, omissions } = joinReports(reports);
  const startMs = period * market.periodMs;
  return { omissions, differences: differences.map((one) => ({ ...one, startMs })) };
}

export function runCheck(given: Leaves, header: Header, input: CheckInput): Report {
  if (input.kind === 'notice') return joinReports([{ differences: checkNotice(given, input) }]);
  const leaves = addProvedRules(given);
  if (input.kind === 'tally')
    return joinReports([checkTally(leaves, parseAccount(input.account), input)]);
  if (input.kind === 'terms') {
    const key = { market: input.market, period: input.period as PeriodIndex };
    const [market, tally] = [
      marketOf(leaves.chain, key.market, key.period),
      leaves.read(TALLIES, key),
    ];
    const found = market && tally ? checkTerms(leaves, { key, market, tally }) : [];
    const startMs = key.period * (market?.periodMs ?? 0n);
    return joinReports([{ differences: found.map((one) => ({ ...one, startMs })) }]);
  }
  const checkpoint = input.signed ?? leaves.read(COUNTERSIGNING, '')?.checkpoint;
  const descent = checkpoint ? verifyDescent(checkpoint, header, input.proof) : 'invalid';
  if (descent === 'invalid') refuseData('the history');
  const basis = input.signed && ({ isByOwnNotes: true } as const);
  const found = compareExactly('checkpoint', 0n, descent === 'forked' ? 1n : 0n);
  return joinReports([{ differences: found.map((one) => ({ ...one, ...basis })) }]);
}
