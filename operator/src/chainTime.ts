// Moments of a chain as people read and type them.
import type { ChainMs } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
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

/**
 * When the chain began, in chain ms; the time in a genesis file is often 0. A node that started
 * from a snapshot gives the time of its oldest block.
 */
export async function fetchFirstBlockMs(client: RpcClient): Promise<number> {
  const findTime = (height: number): Promise<number | undefined> =>
    client.call('chain_header', { height: String(height) }).then(
      ({ time }) => Number(time),
      (error: ProtocolError) => {
        if (error.code !== 'NOT_FOUND' && error.code !== 'HISTORY_PRUNED') throw error;
        return undefined;
      },
    );
  const firstMs = await findTime(1);
  if (firstMs !== undefined) return firstMs;
  let [missing, present] = [1, Number((await client.call('node_status', {})).height.final)];
  if (present === 0) throw new ProtocolError('NOT_READY', 'the chain has no block yet: try again');
  while (present - missing > 1) {
    const middle = Math.floor((missing + present) / 2);
    if ((await findTime(middle)) === undefined) missing = middle;
    else present = middle;
  }
  return Number((await client.call('chain_header', { height: String(present) })).time);
}
