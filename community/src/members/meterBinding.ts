// What the chain is told about a meter: who holds its key, in which steps it counts, and where it
// rolls over (meters-and-grid "Who vouches").
import { largest, type WattHour } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_RESOLUTION_WH, MIN_WRAP_WH } from '../../../core/src/limits.js';
import { METER_NUMBER_FORM, parseMeterNumber } from '../../../core/src/meterNumber.js';
import type { KeyHolder } from '../../../core/src/meters.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { MAX_REGISTER_WH } from '../../../state/src/meters/registers.js';
import { energyIn, pointed, wholeNumber } from '../../../operator/src/arguments.js';
import { ENERGY_DECIMALS, type Parameters } from '../../../operator/src/connection/client.js';
import { hasKind, needKind } from '../../../operator/src/connection/rulesOfChain.js';
import type { Actor } from '../../../operator/src/signing/submit.js';

export interface MakeOptions {
  readonly resolution?: string;
  readonly rollsOver?: string;
}

export interface FactOptions extends MakeOptions {
  readonly keyHolder?: KeyHolder;
}

export type Facts = Pick<BodyOf<'describeMeter'>, 'keyHolder' | 'resolutionWh' | 'wrapWh'>;
type Make = Omit<Facts, 'keyHolder'>;

/** As a meter of DL/T 645 counts; it does no harm to one that counts finer, or further. */
const USUAL_MAKE = { resolutionWh: 10n, wrapWh: 1_000_000_000n } as Make;

/** As an answer tells it; the usual one where nothing was said. */
export function makeOf(meter: { readonly resolutionWh: string; readonly wrapWh?: string }): Make {
  const [resolutionWh, wrapWh] = [meter.resolutionWh, meter.wrapWh].map((wh) => BigInt(wh ?? 0));
  return resolutionWh === 0n ? USUAL_MAKE : ({ resolutionWh, wrapWh } as Make);
}

/** Throws USAGE, AMOUNT_GRAMMAR. */
export function makeIn({ resolution, rollsOver }: MakeOptions, unless: Make): Make {
  const step = resolution === undefined ? undefined : wholeNumber('--resolution', resolution);
  if (step !== undefined && (step < 1n || step > MAX_RESOLUTION_WH))
    throw new ProtocolError('USAGE', `--resolution: expected 1 to ${MAX_RESOLUTION_WH} Wh`);
  const wrapWh =
    rollsOver === undefined ? unless.wrapWh : energyIn(pointed(rollsOver), 'rolls-over');
  if (wrapWh === 0n || (wrapWh >= MIN_WRAP_WH && wrapWh <= MAX_REGISTER_WH))
    return { resolutionWh: (step ?? unless.resolutionWh) as WattHour, wrapWh };
  const [from, to] = [MIN_WRAP_WH, MAX_REGISTER_WH].map((wh) => printMinimal(wh, ENERGY_DECIMALS));
  throw new ProtocolError('USAGE', `--rolls-over: expected 0, or ${from} to ${to} kWh`);
}

/** undefined: the chain keeps none, and nobody asked for any. Throws NOT_SUPPORTED, USAGE. */
export function factsIn(actor: Actor, options: FactOptions, holder: KeyHolder): Facts | undefined {
  const { keyHolder = holder } = options;
  const facts = { keyHolder, ...makeIn(options, USUAL_MAKE) };
  if (isDescribed(options)) needKind(actor, 'describeMeter');
  return hasKind(actor.parameters, 'describeMeter') ? facts : undefined;
}

export const isDescribed = ({ keyHolder, resolution, rollsOver }: FactOptions): boolean =>
  (keyHolder ?? resolution ?? rollsOver) !== undefined;

/** Throws USAGE. */
export function meterNumberIn(text: string): string {
  const number = parseMeterNumber(text);
  if (number !== undefined) return number;
  throw new ExplainedError(
    'USAGE',
    explain('errors.meters.badNumber', { form: METER_NUMBER_FORM }),
  );
}

/** Many meters show whole kWh, and their readings are finer: a part of one is no step back. */
export function chooseLastRegister(
  typed: string | undefined,
  known: string | undefined,
  name: string,
): WattHour {
  const newest = BigInt(known ?? 0) as WattHour;
  const shown = typed === undefined ? newest : energyIn(pointed(typed), name);
  return shown < newest && newest - shown < 1000n ? newest : shown;
}

export function timesOf({ markets }: Pick<Parameters, 'markets'>, id: string) {
  const market = markets.find((one) => one.id === id);
  if (market === undefined) return undefined;
  const deadlineMs = BigInt(String(market.params.readingDeadlineMs ?? 0));
  return { periodMs: BigInt(market.periodMs), deadlineMs };
}

type Read = { readonly market: string; readonly endMs: string };

/** Periods after its newest reading whose deadline has passed. */
export function missedBy(meter: Read, parameters: Parameters, nowMs: bigint): bigint {
  const times = timesOf(parameters, meter.market);
  if (times === undefined) return 0n;
  const { periodMs, deadlineMs } = times;
  return largest((nowMs - deadlineMs) / periodMs - BigInt(meter.endMs) / periodMs, 0n);
}
