// A meter's readings of one day, as its display showed them, and their correction (settlement 3.5).
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { findDayStart, findLocalDay } from '../../../bills/src/calendar.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { energyIn } from '../../../operator/src/arguments.js';
import { submitTx } from '../../../operator/src/signing/submit.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { findAheadMs } from '../memberData/prepaid.js';
import { requireAccount } from '../members/accounts.js';
import { readCommunity } from '../register/community.js';
import { requireMember } from '../office/memberForm.js';
import type { Office } from '../register/office.js';

/** A reason is public for good, so the console offers no text in which a name could appear. */
const REASON = 'corrected by the operator';

type Reader = Pick<Office, 'register' | 'client'>;
type Meter = NonNullable<ResultOf<'account_get'>['meter']>;
type Counted = ResultOf<'meter_readings'>['readings'][number];

export interface Reading {
  /** Chain time. */
  readonly endMs: number;
  /** The same moment in ms since 1970. */
  readonly shownMs: number;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** The meter sent none, and the chain has interpolated it. */
  readonly isSpread: boolean;
}

async function fetchMeter({ register, client }: Reader, id: number): Promise<Meter> {
  const account = requireAccount(requireMember(register, id));
  const { meter } = await client.call('account_get', { account });
  if (meter !== null) return meter;
  throw new ExplainedError('UNKNOWN_METER', explain('errors.meters.none', { account }));
}

/** What the chain adds to the display, because it counts on across exchanges and rollovers. */
function findCarried(meter: Meter, reading: Counted, register: 'importWh' | 'exportWh'): bigint {
  const carried = BigInt(
    meter[register === 'importWh' ? 'carriedImportWh' : 'carriedExportWh'] ?? 0,
  );
  const isPresentMeter = BigInt(reading.endMs) >= BigInt(meter.replacedMs ?? 0);
  return isPresentMeter && BigInt(reading[register]) >= carried ? carried : 0n;
}

/** Newest first; by default those of the day of the newest reading. */
export async function listReadings(office: Reader, id: number, asked?: string) {
  const { register, client } = office;
  const meter = await fetchMeter(office, id);
  const aheadMs = findAheadMs(await client.call('chain_parameters', {}));
  const { zone } = readCommunity(register);
  const day =
    asked === undefined ? findLocalDay(zone, Number(meter.endMs) + aheadMs) : parseDay(asked);
  const findStart = (of: number): string => String(Math.max(0, findDayStart(zone, of) - aheadMs));
  const range = { from: findStart(day), to: findStart(day + 1) };
  const counted = (await client.call('meter_readings', { meter: meter.id, ...range })).readings;
  const readings = counted.map(
    (one): Reading => ({
      endMs: Number(one.endMs),
      shownMs: Number(one.endMs) + aheadMs,
      importWh: BigInt(one.importWh) - findCarried(meter, one, 'importWh'),
      exportWh: BigInt(one.exportWh) - findCarried(meter, one, 'exportWh'),
      isSpread: one.spread,
    }),
  );
  return { day: formatDay(day), readings: readings.reverse() };
}

export interface TrueReading {
  readonly id: number;
  readonly endMs: number;
  /** Decimals in kWh. */
  readonly import: string;
  readonly export: string;
}

/** The chain then settles the periods on both sides again. Throws NOT_FOUND, READING_*. */
export async function correctReading(office: Office, given: TrueReading): Promise<void> {
  const meter = await fetchMeter(office, given.id);
  const range = { from: String(given.endMs), to: String(given.endMs + 1) };
  const found = await office.client.call('meter_readings', { meter: meter.id, ...range });
  const [old] = found.readings;
  if (old === undefined) throw new ExplainedError('NOT_FOUND', explain('errors.meters.noReading'));
  const body = {
    market: found.periods[0]?.market ?? (meter.market || meter.previousMarket),
    meter: parseAccount(meter.id),
    endMs: BigInt(given.endMs) as ChainMs,
    importWh: (energyIn(given.import) + findCarried(meter, old, 'importWh')) as WattHour,
    exportWh: (energyIn(given.export) + findCarried(meter, old, 'exportWh')) as WattHour,
    reason: REASON,
  };
  // A repetition after a lost response finds its work done.
  if (body.importWh === BigInt(old.importWh) && body.exportWh === BigInt(old.exportWh)) return;
  try {
    await submitTx(await office.openCentre(), { kind: 'correct', body }, { wait: true });
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    if (error.code === 'READING_FALLING')
      throw new ExplainedError(error.code, explain('errors.meters.falling'));
    if (error.code === 'READING_IMPLAUSIBLE')
      throw new ExplainedError(error.code, explain('errors.meters.implausible'));
    throw error;
  }
}
