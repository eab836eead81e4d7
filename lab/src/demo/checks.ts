// The checks that say whether a run was right. Pure.
import { checkNothingLost } from './lostBids.js';
import { createMoneyFormat, describePeriods } from './show.js';
import {
  ALL_SETTLED,
  type Check,
  type PeriodLine,
  READINGS_TAKEN,
  type Summary,
  type SummaryInput,
  sumLines,
} from './summary.js';

const PARTIAL: ReadonlySet<string> = new Set(['neighbourhood', 'reputation', 'bilateral']);

type Lines = Pick<Summary, 'periods' | 'homes' | 'lostBids'>;

const named = (periods: readonly PeriodLine[]): string =>
  describePeriods(periods.map(({ startMs }) => startMs));

export function checksOf(input: SummaryInput, lines: Lines): readonly Check[] {
  // Some rules of the neighbourhood leave the marginal pair out, and reputation bounds partners.
  const isGuessed = input.isGuessed === true;
  const isComplete = !isGuessed && input.forecastError === 0 && !PARTIAL.has(input.mechanism);
  // The bound is that of the homes of the demo: nobody knows what others had over or needed.
  const among = { ...lines, periods: lines.periods.filter(({ period }) => isAmong(input, period)) };
  const perfect = isComplete ? [reachesBound(among)] : [];
  return [
    sameRoots(input),
    ...(isGuessed ? [] : [withinBound(among)]),
    ...perfect,
    energyConserved(input),
    moneyConserved(input),
    billsAreBalances(input, lines),
    readingsTaken(input),
    allSettled(lines),
    ...(input.feeder === undefined ? [] : [input.feeder.check]),
    checkNothingLost(lines, input),
  ];
}

/** No home took part that joined the demo from outside. */
const isAmong = ({ collected, accounts }: SummaryInput, period: bigint): boolean =>
  (collected.settled.get(period) ?? []).every(({ account }) => accounts.includes(account));

function sameRoots({ collected }: SummaryInput): Check {
  const distinct = new Set(collected.roots.map(({ stateRoot, hash }) => `${stateRoot}/${hash}`));
  const [first] = collected.roots;
  const ok = distinct.size === 1;
  const detail = ok
    ? `${first?.stateRoot} at height ${collected.height} on ${collected.roots.length} nodes`
    : collected.roots.map(({ name, stateRoot }) => `${name} ${stateRoot}`).join(', ');
  return { name: 'all nodes end with the same state root', ok, detail };
}

function withinBound({ periods }: Lines): Check {
  const beyond = periods.filter(({ tradedWh, boundWh }) => tradedWh > boundWh);
  const ok = beyond.length === 0;
  const detail = ok ? `${periods.length} periods` : `exceeded in ${named(beyond)}`;
  return { name: 'energy traded never exceeds min(surplus, deficit)', ok, detail };
}

/** Of periods whose bids all came in time; what a slow machine missed is named, but no mistake. */
function reachesBound({ periods }: Lines): Check {
  const below = periods.filter((p) => !p.isVoid && p.tradedWh < p.boundWh);
  const wrong = below.filter(({ bids, opened }) => opened >= bids);
  const late = below.filter(({ bids, opened }) => opened < bids);
  const ok = wrong.length === 0;
  const missed = late.length === 0 ? '' : `, except where bids came too late: ${named(late)}`;
  const detail = ok ? `in every period that is not void${missed}` : `below in ${named(wrong)}`;
  return { name: 'energy traded reaches min(surplus, deficit)', ok, detail };
}

/** Sold = bought in each settled period, and what was settled is what the meters counted. */
function energyConserved(input: SummaryInput): Check {
  const { collected, profiles, periods, accounts, periodMs } = input;
  const wrong = periods.filter((period, i) => {
    const lines = collected.settled.get(period) ?? [];
    const metered = lines.filter(({ quality }) => quality === 'metered');
    const asMetered = metered.every((line) => {
      const home = profiles.homes[accounts.indexOf(line.account)];
      if (home === undefined) return true;
      return home.importWh[i] === line.importWh && home.exportWh[i] === line.exportWh;
    });
    return sumLines(lines, 'soldWh') !== sumLines(lines, 'boughtWh') || !asMetered;
  });
  const unsettled = periods.filter((period) => collected.settled.get(period)?.length === 0);
  const substitutes = [...collected.settled.values()]
    .flat()
    .filter(({ quality }) => quality !== 'metered').length;
  const ok = wrong.length === 0;
  const detail = ok
    ? `sold = bought, settled = metered; ${substitutes} substitutes, ${unsettled.length} unsettled`
    : `not in ${describePeriods(wrong.map((period) => Number(period) * periodMs))}`;
  return { name: 'energy is conserved', ok, detail };
}

/** Refusals of readings that come of what the meter shows, not of when it was sent. */
const REFUSED_READINGS = ['READING_IMPLAUSIBLE', 'READING_FALLING', 'READING_CONTRADICTS'];

/** A home whose readings were refused was settled with substitutes: its bill says nothing. */
function readingsTaken({ counts }: SummaryInput): Check {
  const found = REFUSED_READINGS.filter((code) => (counts.refused[code] ?? 0) > 0);
  const detail = found.map((code) => `${code} ${counts.refused[code]}`).join(', ');
  const ok = found.length === 0;
  return { name: READINGS_TAKEN, ok, detail: ok ? 'none refused' : detail };
}

/** Nobody was charged for the energy of a period that was not: bills would look too low. */
function allSettled({ periods }: Lines): Check {
  const open = periods.filter(({ isSettled }) => !isSettled);
  const ok = open.length === 0;
  const detail = ok ? `${periods.length} periods` : `no bill for ${named(open)}`;
  return { name: ALL_SETTLED, ok, detail };
}

function moneyConserved(input: SummaryInput): Check {
  const { issued, redeemed, accounts } = input.collected.supply;
  const { exact } = createMoneyFormat(input);
  const ok = accounts === issued - redeemed;
  const sum = `issued ${exact(issued)} - redeemed ${exact(redeemed)}`;
  const detail = `${sum} = accounts ${exact(accounts)}`;
  return { name: 'money is conserved', ok, detail };
}

/** A home's balance fell by its bill and rose by its grants, to the last unit. */
function billsAreBalances({ collected, startBalances }: SummaryInput, { homes }: Lines): Check {
  const wrong = homes.filter(({ account, bill }, i) => {
    const earned = collected.earned?.get(account) ?? 0n;
    return collected.balances.get(account) !== (startBalances[i] ?? 0n) - bill + earned;
  });
  const ok = wrong.length === 0;
  const detail = ok ? `${homes.length} homes` : wrong.map(({ name }) => name).join(', ');
  return { name: 'balances moved by the bills', ok, detail };
}
