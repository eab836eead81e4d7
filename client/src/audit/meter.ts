// Compares all the energy that was billed with the home's own meter, whatever each bill called it
// (light-clients 5.2a).
import { largest } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { toHex } from '../../../core/src/bytes.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { factsOf } from '../../../state/src/meters/registers.js';
import { ACCOUNTS, METERS } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import type { Notice } from '../notices/notices.js';
import type { Figures } from './figures.js';
import { computeLoss, type Energy, type GridPrices } from './own.js';

/** At usual prices this costs less than a cent. */
export const METER_TOLERANCE_WH = 20n;
/** A late reading has this long to correct an estimate. */
const PATIENCE_MS = BigInt(DAY_MS);

/** The newest period that was billed. */
export interface BilledEnd {
  readonly endMs: bigint;
  /** The home's own registers at its end; absent if it has signed none. */
  readonly own?: Energy | undefined;
  readonly isMetered: boolean;
  readonly prices: GridPrices;
}

export interface MeterCheck {
  /** Names the meter and its last exchange; absent while it is in no market. */
  readonly device?: string | undefined;
  readonly newest?: BilledEnd | undefined;
  /** The running totals less the own registers. It stays the same while the bills are right. */
  readonly offset?: Energy | undefined;
  /** The own registers of the last comparison. */
  readonly own?: Energy | undefined;
  /** What the bills had in excess then, and since when they have had any. */
  readonly excess?: Required<Pick<Notice, 'atMs' | 'amount' | 'energyWh'>> | undefined;
}

/** The charges and the unpaid export of estimates that no reading has corrected. */
export interface Estimates {
  readonly amount: bigint;
  /** The part of them that the home has known of since `atMs`. Corrections take from it first. */
  readonly oldest: bigint;
  readonly atMs: bigint;
}

/** An estimate follows from data that the chain has since replaced, so it cannot be recomputed. */
export function watchEstimates(
  old: Estimates | undefined,
  { estimated, corrected }: { readonly estimated: bigint; readonly corrected: bigint },
  timeMs: bigint,
): { readonly estimates: Estimates | undefined; readonly notices: readonly Notice[] } {
  const amount = (old?.amount ?? 0n) + estimated - corrected;
  const oldest = (old?.oldest ?? 0n) - corrected;
  if (amount <= 0n) return { estimates: undefined, notices: [] };
  if (old === undefined || oldest <= 0n)
    return { estimates: { amount, oldest: amount, atMs: timeMs }, notices: [] };
  const { atMs } = old;
  return timeMs - atMs > PATIENCE_MS
    ? { estimates: undefined, notices: [{ kind: 'estimated', atMs, amount }] }
    : { estimates: { amount, oldest, atMs }, notices: [] };
}

export function readDevice({ read }: Leaves, account: AccountId): string | undefined {
  const meter = read(ACCOUNTS, account)?.partner;
  if (meter === undefined) return undefined;
  const { replacedMs } = factsOf({ get: read } as World, meter);
  return read(METERS, meter)?.market ? `${toHex(meter)}/${replacedMs}` : undefined;
}

interface Now {
  readonly figures: Figures;
  readonly device: string | undefined;
  readonly timeMs: bigint;
}

export function compareWithMeter(
  old: MeterCheck,
  { figures, device, timeMs }: Now,
): { readonly meter: MeterCheck; readonly notices: readonly Notice[] } {
  const { newest } = old;
  if (device !== old.device) {
    const isExchange = old.device !== undefined;
    const notices = isExchange
      ? [{ ...old.excess, kind: 'meterExchange', atMs: timeMs } as const]
      : [];
    return { meter: { device, newest: newest && { ...newest, own: undefined } }, notices };
  }
  if (newest?.own === undefined) return { meter: old, notices: [] };
  const { own } = newest;
  const offset = {
    importWh: figures.totalImportWh - own.importWh,
    exportWh: figures.totalExportWh - own.exportWh,
  };
  const hasRolledOver =
    own.importWh < (old.own?.importWh ?? 0n) || own.exportWh < (old.own?.exportWh ?? 0n);
  // An estimate that is still to be corrected is no base for later comparisons.
  if (old.offset === undefined || hasRolledOver)
    return { meter: { device, newest, ...(newest.isMetered && { offset, own }) }, notices: [] };
  const loss = computeLoss(old.offset, offset, newest.prices);
  const atMs = old.excess?.atMs ?? timeMs;
  const excess = loss.energyWh > METER_TOLERANCE_WH ? { ...loss, atMs } : undefined;
  if (excess === undefined || timeMs - atMs <= PATIENCE_MS)
    return { meter: { ...old, own, excess }, notices: [] };
  // The next notice reports only what is billed beyond this one.
  const reported = {
    importWh: largest(old.offset.importWh, offset.importWh),
    exportWh: -largest(-old.offset.exportWh, -offset.exportWh),
  };
  return {
    meter: { device, newest, own, offset: reported },
    notices: [{ kind: 'overbilled', ...excess }],
  };
}
