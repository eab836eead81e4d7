// The plan of a battery that takes no power target, only one of a few modes. The plan for any power
// (battery.ts) is the guide, and each slot gets the mode that stays closest to it (decision 0042).
import { largest, least, magnitude } from '../../../../core/src/amount.js';
import { abilityOf, BATTERY_MODES, type Battery, type BatteryMode, storedOf } from './battery.js';
import { ascending, type Range, type Slot, within } from './slot.js';

export interface ModeStep {
  readonly mode: BatteryMode;
  /** It takes; below 0 it gives. */
  readonly wh: bigint;
}

/** What a battery takes in a mode while the rest of the home draws `restWh`. */
export function computeModeWh(mode: BatteryMode, restWh: bigint, ability: Range): bigint {
  const normalWh = within(-restWh, ability);
  switch (mode) {
    case 'normal':
      return normalWh;
    case 'hold':
      return largest(0n, normalWh);
    case 'holdcharge':
      return least(0n, normalWh);
    case 'charge':
      return ability.mostWh ?? 0n;
  }
}

/** The range in which a mode keeps the meter; a battery that moves energy follows it to 0. */
export function findModeHold(mode: BatteryMode, wh: bigint): Range {
  if (mode === 'charge') return {};
  if (mode === 'normal' || wh !== 0n) return { leastWh: 0n, mostWh: 0n };
  return mode === 'hold' ? { leastWh: 0n } : { mostWh: 0n };
}

/** `ideal`: what a battery that takes any power would take in each slot. */
export function chooseModes(
  battery: Battery & { readonly storedWh: bigint },
  slots: readonly Slot[],
  ideal: readonly bigint[],
): readonly ModeStep[] {
  // The sort below is stable, so `normal` wins where the modes do the same.
  const modes = BATTERY_MODES.filter((mode) => battery.modes?.includes(mode));
  let [storedWh, idealStoredWh] = [battery.storedWh, battery.storedWh];
  return slots.map(({ houseWh, lengthMs, connection }, i) => {
    const idealWh = ideal[i] as bigint;
    idealStoredWh += storedOf(battery, idealWh);
    const ability = abilityOf(battery, storedWh, lengthMs);
    const normalWh = computeModeWh('normal', houseWh, ability);
    // A mode other than `normal` is no means of catching up, at whatever the price is then.
    const isWanted = ({ mode, wh }: ModeStep): boolean => {
      const fits = within(houseWh + wh, connection) === houseWh + wh;
      if (mode === 'charge') return fits && idealWh > largest(0n, -houseWh);
      if (mode === 'hold') return fits && idealWh > normalWh;
      return mode === 'normal' || (fits && idealWh < normalWh);
    };
    const computeGap = ({ wh }: ModeStep): bigint =>
      magnitude(storedWh + storedOf(battery, wh) - idealStoredWh);
    const [best] = modes
      .map((mode) => ({ mode, wh: computeModeWh(mode, houseWh, ability) }))
      .filter(isWanted)
      .sort((a, b) => ascending(computeGap(a), computeGap(b))) as [ModeStep];
    // The battery does not know the plan's reserve, and would discharge below it.
    const isAtReserve = storedWh <= battery.reserveWh && houseWh > 0n && modes.includes('hold');
    storedWh += storedOf(battery, best.wh);
    return isAtReserve && best.mode === 'normal' ? { mode: 'hold', wh: best.wh } : best;
  });
}
