// Reads each metering point's energy by day, to find the meters that read zero.
import type { Direction } from '../../../market/src/sharing/model.js';
import type { BillingFinding } from '../invoices/rehearsal.js';
import { listZeroFindings, type MeterDay, ZERO_LOOKBACK_DAYS } from '../invoices/zeroDays.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { coversDay, listPoints, normalisePoint } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import {
  chooseDelivery,
  type Delivery,
  listDeliveries,
  readSlotNumber,
  SLOT_BYTES,
} from '../register/values.js';
import { listDays, type Run } from './frozen.js';

/** Undefined if a value is missing. Consumption is read only up to its first energy, for speed. */
function sumDay(deliveries: readonly Delivery[], direction: Direction): MeterDay | undefined {
  const intervals = (deliveries[0]?.data.length ?? 0) / SLOT_BYTES;
  let energy = 0n;
  for (let slot = 0; slot < intervals; slot++) {
    const chosen = chooseDelivery(deliveries, slot);
    if (chosen === undefined) return undefined;
    energy += BigInt(readSlotNumber(chosen.data, slot));
    if (energy > 0n && direction === 'consumption') break;
  }
  return intervals === 0 ? undefined : { energy, intervals };
}

export function listZeroMeters(
  register: Register,
  { firstDay, lastDay }: Pick<Run, 'firstDay' | 'lastDay'>,
): BillingFinding[] {
  const names = new Map(listMembers(register).map(({ id, name }) => [id, name]));
  const all = listDays({ firstDay: firstDay - ZERO_LOOKBACK_DAYS, lastDay });
  // A point has a row for each span of days with the same settings.
  const meters = Map.groupBy(
    listPoints(register),
    ({ member, id, direction }) => `${member} ${direction} ${normalisePoint(id)}`,
  );
  const registers = [...meters.values()].flatMap((rows) =>
    rows.slice(0, 1).map(({ member, id, direction }) => {
      const days = new Map<number, MeterDay>();
      for (const day of all.filter((one) => rows.some((row) => coversDay(row, one)))) {
        const deliveries = listDeliveries(register, { id, direction, quantity: 'metered', day });
        const sum = sumDay(deliveries, direction);
        if (sum !== undefined) days.set(day, sum);
      }
      return { member, name: names.get(member) ?? '', point: id, direction, days };
    }),
  );
  return listZeroFindings(registers, { zone: readSettings(register).zone, firstDay });
}
