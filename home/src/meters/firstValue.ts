// Reads a meter once, exactly as a running home reads it, so that what works here works there.
import { ProtocolError } from '../../../core/src/errors.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { describeMeter, type Meter, type MeterShows, meterFault } from './meter.js';
import { openMeter } from './open.js';
import type { BehindSettings, MeterSettings } from './settings.js';

export interface FirstValueOptions {
  /** Files in the settings are named from here. */
  readonly dir: string;
  readonly seconds: number;
  /** What to do if no value comes in that time. */
  readonly advice: string;
  /** The register that the meter must report. */
  readonly needs: 'import' | 'export';
  /** Called once if the meter takes so long that a person would wonder. */
  readonly onSlow?: (about: string | undefined) => void;
  readonly signal?: AbortSignal;
}

export interface FirstValue extends Pick<Meter, 'about' | 'warning' | 'isNetted'> {
  readonly shown: MeterShows;
  readonly counts: Meter['counts'];
}

/** The explanation is for a page, and may be worded differently from the message. */
export class TrialFault extends ProtocolError {
  readonly explanation: Explanation | undefined;

  constructor(message: string, explanation: Explanation | undefined) {
    super('METER_FAULT', message);
    this.explanation = explanation;
  }
}

const SLOW_MS = 3000;
const CANCELLED = 'the test was cancelled';

/** Throws METER_FAULT with the first problem. */
export async function readFirstValue(
  settings: MeterSettings | BehindSettings,
  { dir, seconds, advice, needs, onSlow, signal }: FirstValueOptions,
): Promise<FirstValue> {
  if (signal?.aborted) throw meterFault(CANCELLED);
  let meter: Meter | undefined;
  let opening: Promise<unknown> | undefined;
  const timers: NodeJS.Timeout[] = [];
  try {
    const shown = await new Promise<MeterShows>((take, fail) => {
      const trouble = (why: string, explanation?: Explanation): void =>
        fail(new TrialFault(why, explanation));
      const giveUp = (): void => {
        const details = meter === undefined ? settings.kind : describeMeter(meter);
        trouble(
          `${details}: the meter sent no value in ${seconds} s: ${advice}`,
          explain('errors.meter.noValue', { seconds, details }),
        );
      };
      timers.push(
        setTimeout(giveUp, seconds * 1000),
        setTimeout(() => onSlow?.(meter && describeMeter(meter)), SLOW_MS),
      );
      signal?.addEventListener('abort', () => trouble(CANCELLED));
      const began = { atMs: Date.now(), importWh: 0n, exportWh: 0n };
      const clock = { now: Date.now, chainAt: (wallMs: number) => wallMs, everyMs: SLOW_MS };
      const context = { dir, began, needs, take, trouble, isTrial: true, ...clock };
      opening = openMeter(settings, context).then((opened) => {
        meter = opened;
      }, fail);
    });
    const { about = settings.kind, counts, warning, isNetted } = meter ?? {};
    return { shown, about, counts, warning, isNetted };
  } finally {
    for (const timer of timers) clearTimeout(timer);
    // A value may come before the opening has returned.
    await opening;
    meter?.close();
  }
}
