// Finds the billed values that another reading of a file would remove without a replacement. A
// correction would count them as 0, which is a guess.
import type { Register } from '../register/database.js';
import type { Calendar } from './delivery.js';
import { formatTime } from './fileFindings.js';
import type { DayDelivery, Deliveries } from './importPlan.js';
import { listHolders, normalisePoint } from '../register/points.js';
import { listDeliveries, readQuality, SLOT_BYTES } from '../register/values.js';

interface Replacement {
  readonly calendar: Calendar;
  readonly source: number;
  /** The values of the source before and after. */
  readonly own: Deliveries;
  readonly kept: Deliveries;
  /** The points whose values stay. */
  readonly spared: readonly string[];
}

/** Of the first point that has a gap: the starts of its first and last missing interval. */
export type BilledGap = Readonly<Record<'point' | 'from' | 'to', string>>;

const nameSeries = ({ id, direction, quantity, day }: DayDelivery): string =>
  `${normalisePoint(id)} ${direction} ${quantity} ${day}`;

function listUncovered({ data }: DayDelivery, others: readonly { data: Uint8Array }[]): number[] {
  const slots: number[] = [];
  for (let slot = 0; slot < data.length / SLOT_BYTES; slot++)
    if (readQuality(data, slot) > 0 && others.every((one) => readQuality(one.data, slot) === 0))
      slots.push(slot);
  return slots;
}

export function findBilledGap(
  register: Register,
  { calendar, source, own, kept, spared }: Replacement,
): BilledGap | undefined {
  const findBilled = register.createBilledLookUp();
  const replacing = new Map<string, DayDelivery[]>();
  for (const one of kept.values())
    replacing.set(nameSeries(one), [...(replacing.get(nameSeries(one)) ?? []), one]);
  const staying = new Set(spared);
  let gap: { id: string; fromMs: number; toMs: number } | undefined;
  for (const old of [...own.values()].sort((a, b) => a.day - b.day)) {
    if (staying.has(old.id) || old.id !== (gap?.id ?? old.id)) continue;
    const fresh = replacing.get(nameSeries(old)) ?? [];
    if (listUncovered(old, fresh).length === 0) continue;
    const billed = findBilled(old);
    const others = listDeliveries(register, old).filter((one) => one.source !== source);
    const { startMs, intervalMs } = calendar.getDay(old.day);
    for (const slot of listUncovered(old, [...fresh, ...others])) {
      if ((billed[slot] ?? 0n) === 0n) continue;
      const ms = startMs + slot * intervalMs;
      const { fromMs = ms, toMs = ms } = gap ?? {};
      gap = { id: old.id, fromMs: Math.min(fromMs, ms), toMs: Math.max(toMs, ms) };
    }
  }
  if (gap === undefined) return undefined;
  return {
    point: listHolders(register, gap.id)[0]?.id ?? gap.id,
    from: formatTime(register, gap.fromMs),
    to: formatTime(register, gap.toMs),
  };
}
