// What every kind of meter gives: both cumulative registers at some moment. A further kind is one
// file that does this, a form in settings.ts and a line in open.ts. What the home makes of them:
// ends.ts.
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

/** As the meter shows them. */
export interface MeterShows {
  /** Chain ms. */
  readonly atMs: number;
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

/** The newest registers that the home has counted, and those on the chain. */
export interface CountedRegisters {
  readonly own?: MeterShows | undefined;
  readonly chain?: Omit<MeterShows, 'atMs'> | undefined;
}

/** Keeps the overlap of netted registers (netting.ts) across a restart, in Wh. */
export interface OverlapStore {
  load(): bigint | undefined;
  /** Throws STORE_WRITE. */
  save(overlapWh: bigint): void;
}

export interface MeterContext {
  /** Chain ms now. */
  readonly now: () => number;
  /** Chain ms at a moment of the wall clock, UTC ms. */
  readonly chainAt: (wallMs: number) => number;
  /** Folder of the home: other files are named from there. */
  readonly dir: string;
  /** What a simulated meter began to count from. */
  readonly began: MeterShows;
  /** Wall ms between two looks at a simulated meter. */
  readonly everyMs: number;
  readonly take: (registers: MeterShows) => void;
  /** What the roof made, where a simulated meter knows it. */
  readonly takeRoof?: (registers: MeterShows) => void;
  /** For netting; returns undefined while a new folder does not know what the chain has. */
  readonly findCounted?: () => CountedRegisters | undefined;
  readonly overlapStore?: OverlapStore;
  /** The meter is only being tested, so what would fail later is refused now. */
  readonly isTrial?: boolean;
  /** The register that has to be told; absent: import. */
  readonly needs?: 'import' | 'export';
  /** What is wrong with the meter, in English and, where a page can translate it, as data. */
  readonly trouble: (why: string, explanation?: Explanation) => void;
}

/** What came over the wire of a meter since it was opened. */
export interface WireCounts {
  /** Frames of this meter that were whole. */
  good: number;
  /** Frames with a wrong checksum or form, and those that broke off. */
  damaged: number;
  /** Bytes that belong to no whole frame. */
  strayBytes: number;
  /** Our own questions, which some converters hand back. */
  echoes: number;
  /** Whole frames of another meter, or to another question. */
  foreign: number;
  unanswered: number;
  /** Times that whole frames told values which do not fit together. */
  doubted: number;
}

export interface Meter {
  /** What it is, for people. */
  readonly about: string;
  /** Which part of a value the meter still waits for, for people. */
  readonly missing?: string | undefined;
  /** For a meter that sends its registers rarely: how long it may pause between two values. */
  readonly pauseMs?: number;
  /** Why the newest value may be wrong although it is possible, for people. */
  readonly warning?: string | undefined;
  /** Its registers are netted, so those on the chain may lie far below its display. */
  readonly isNetted?: boolean | undefined;
  /** Of meters on a wire. */
  readonly counts?: Readonly<WireCounts>;
  /** For meters that are told: the text of a post. Throws FILE_FORMAT, BAD_SIGNATURE. */
  readonly post?: (text: string, signature: string | undefined) => MeterShows;
  /** For meters that are asked: asks now, ahead of the schedule, to confirm the newest value. */
  readonly readAgain?: () => void;
  close(): void;
}

export const describeMeter = ({ about, missing }: Meter): string =>
  missing === undefined ? about : `${about} (${missing})`;

/** `why`: what is wrong and what to look at, for people. */
export const meterFault = (why: string | Explanation): ProtocolError =>
  typeof why === 'string'
    ? new ProtocolError('METER_FAULT', why)
    : new ExplainedError('METER_FAULT', why);

/** `place` is a port or an address. */
export const explainAt = (place: string, why: Explanation): Explanation =>
  explain('errors.meter.at', { place, why });

export const reportError = (context: Pick<MeterContext, 'trouble'>, error: unknown): void =>
  context.trouble(
    (error as Error).message,
    error instanceof ExplainedError ? error.explanation : undefined,
  );

const MAX_DIGITS = 12;
const AMOUNT = new RegExp(`^([0-9]{1,${MAX_DIGITS}})(?:[.,]([0-9]{1,18}))?$`);

const FINE_DECIMALS = 18;

/** A register as devices write it, in whole Wh: what is below one counts when it is full. */
export const registerWh = (value: unknown, unit: 'kWh' | 'Wh', what: string): bigint =>
  sumRegistersWh([parseRegister(value, unit, what)]);

/** Adds results of `parseRegister`, and only then drops the fraction of a Wh. */
export const sumRegistersWh = (parts: readonly bigint[]): bigint =>
  parts.reduce((sum, part) => sum + part, 0n) / 10n ** BigInt(FINE_DECIMALS);

/** Returns the register in steps of 10^-18 Wh. Throws FILE_FORMAT. */
export function parseRegister(
  value: unknown,
  unit: 'kWh' | 'Wh',
  place: string | Explanation,
): bigint {
  const text = typeof value === 'number' && value >= 0 ? plainText(value) : value;
  const found = typeof text === 'string' ? AMOUNT.exec(text.trim()) : null;
  if (found === null) {
    const shown = JSON.stringify(value ?? null).slice(0, 40);
    throw new ExplainedError(
      'FILE_FORMAT',
      explain('errors.meter.notRegister', { place, unit, shown }),
    );
  }
  const [, whole = '0', part = ''] = found;
  return BigInt(`${whole}${part.padEnd(FINE_DECIMALS + (unit === 'kWh' ? 3 : 0), '0')}`);
}

/** A count of steps of 10^exponent Wh, in whole Wh. */
export const scaledWh = (count: bigint, exponent: number): bigint =>
  exponent < 0 ? count / 10n ** BigInt(-exponent) : count * 10n ** BigInt(exponent);

/** Numbers of JSON may stand in exponents; a meter counts no more than a millionth. */
const plainText = (value: number): string =>
  Number.isInteger(value) ? `${value}` : value.toFixed(6);
