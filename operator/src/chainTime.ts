// Moments of a chain as people read and type them.
import type { ChainMs } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import { wholeOf } from './arguments.js';
import type { Parameters } from './connection/client.js';

interface OnChain {
  readonly parameters: Parameters;
}

/** What wall clocks are ahead of the clock of the chain; one that runs faster has its own days. */
function aheadMs({ parameters: { clock } }: OnChain): bigint {
  return Number(clock.rate) === 1 ? BigInt(clock.wallStartMs) - BigInt(clock.chainStartMs) : 0n;
}

/** In UTC, to the second. */
export const timeOf = (chain: OnChain, chainMs: bigint | string): string =>
  `${new Date(Number(BigInt(chainMs) + aheadMs(chain))).toISOString().slice(0, 19)}Z`;

/** With its offset: when clocks go back, a local time is there twice. */
const MOMENT = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(:\d\d(\.\d{3})?)?(Z|[+-]\d\d:\d\d)$/;

/** A time, or chain ms. Throws USAGE. */
export function momentIn(chain: OnChain, text: string, option: string): ChainMs {
  if (/^\d+$/.test(text)) return wholeOf(text, option) as ChainMs;
  const day = MOMENT.exec(text)?.[1];
  const isDay = day !== undefined && new Date(day).toJSON()?.startsWith(day) === true;
  const wallMs = isDay ? Date.parse(text.replace(' ', 'T')) : Number.NaN;
  if (Number.isFinite(wallMs) && BigInt(wallMs) >= aheadMs(chain))
    return (BigInt(wallMs) - aheadMs(chain)) as ChainMs;
  throw new ProtocolError(
    'USAGE',
    `--${option}: expected a time with its offset from UTC, such as 2026-12-22T10:40+01:00`,
  );
}

export const timeOfDay = (ms: number): string => new Date(ms).toISOString().slice(11, 16);
