// When to run the washing machine: the hours in which neighbours have power to spare.
import { Sun } from 'lucide-preact';
import { DAY_MS, HOUR_MS } from '../../../../core/src/time.js';
import { computePeriodShares } from '../../../../client/src/my/shares.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { selectWords } from '../../show/language.js';
import { dayStart } from '../../show/numbers.js';
import { call, my } from '../../source/call.js';
import { useAsked } from '../../source/live.js';
import { useLast } from '../market/time.js';
import { findUsualHours, listSpareHours } from './spareHours.js';

const words = selectWords(todayPart, 'spare');

const DAYS = 3;
const EVERY_MS = 10 * 60_000;

async function askDay(startMs: number, nowMs: number) {
  const hours = Math.min(24, Math.floor((nowMs - startMs) / HOUR_MS));
  const edges = Array.from({ length: hours + 1 }, (_, i) => startMs + i * HOUR_MS);
  const [{ sums }, { periods }] = await Promise.all([
    call('community_totals', { at: edges.map(String) }),
    my('my_periods', { from: String(startMs), to: String(edges.at(-1)) }),
  ]);
  const ownWh = edges.map(() => 0);
  for (const period of periods) {
    const hour = Math.floor((Number(period.start) - startMs) / HOUR_MS);
    ownWh[hour] = (ownWh[hour] ?? 0) + computePeriodShares(period).given.grid;
  }
  return listSpareHours(sums, ownWh);
}

/** A community without earlier days has only today to judge by. */
async function askHours(nowMs: number) {
  const todayMs = dayStart(nowMs);
  const days = [];
  for (let back = 1; back <= DAYS; back++)
    days.push(await askDay(dayStart(todayMs - (back - 0.5) * DAY_MS), nowMs));
  if (days.flat().some((isSpare) => isSpare !== undefined))
    return { hours: findUsualHours(days), kind: 'usual' } as const;
  const today = await askDay(todayMs, nowMs);
  const hours = findUsualHours([today]);
  const lasts = today.slice(hours?.to).every((isSpare) => isSpare === undefined);
  return { hours, kind: lasts ? 'since' : 'today' } as const;
}

export function Spare({ nowMs }: { readonly nowMs: number }) {
  const name = `spare ${Math.floor(nowMs / HOUR_MS)}`;
  const { hours, kind } = useLast(useAsked(name, () => askHours(nowMs), EVERY_MS).value) ?? {};
  if (hours === undefined || kind === undefined) return null;
  const print = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;
  const say = words();
  return (
    <div class="note sign spare">
      <Sun aria-hidden="true" />
      <p>
        <b>{say[kind]({ from: print(hours.from), to: print(hours.to) })}</b>
        <span class="small quiet below">
          {kind !== 'today' && say.advice} {kind === 'usual' && say.basis}
        </span>
      </p>
    </div>
  );
}
