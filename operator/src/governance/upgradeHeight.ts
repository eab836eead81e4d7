// At which height new rules begin: far enough ahead that every operator has signed and installed by
// then, and told in hours, because nobody counts blocks.
import { largest, least as smallest } from '../../../core/src/amount.js';
import { UPGRADE_NOTICE_BLOCKS } from '../../../core/src/limits.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { ProtocolError } from '../../../core/src/errors.js';

/** consensus 8.6a. */
const LEAST_BLOCKS = 1000n;
/** On a chain for trying things out nobody has to be asked. */
const LEAST_IN_DEMO = 10n;
const DEFAULT_MS = 3 * 86_400_000;
const DEFAULT_IN_DEMO_MS = 60_000;
/** Blocks whose times tell the pace. */
const LOOK_BACK = 1000n;

export interface Pace {
  /** Of the newest block. */
  readonly height: bigint;
  /** Wall ms between two blocks of late. */
  readonly blockMs: number;
}

async function paceOf(client: Pick<RpcClient, 'call'>): Promise<Pace> {
  const { height: at, time } = await client.call('node_status', {});
  const { clock, consensus } = await client.call('chain_parameters', {});
  const height = BigInt(at.final);
  const before = height > LOOK_BACK ? height - LOOK_BACK : 1n;
  if (before >= height)
    throw new ProtocolError(
      'NOT_READY',
      'the chain has too few blocks to estimate its block rate: try again later',
    );
  const then = await client.call('chain_header', { height: String(before) });
  const chainMs = Number(BigInt(time) - BigInt(then.time));
  // A chain that runs makes a block at least so often: an outage would make it look slow.
  const mostMs = Number(consensus.maxIdleMs);
  const blockMs = Math.min(mostMs, chainMs / Number(height - before) / Number(clock.rate));
  return { height, blockMs };
}

interface Notice {
  readonly wanted: bigint | undefined;
  /** Takes the place of the default time. */
  readonly hours?: bigint | undefined;
  readonly demo: boolean;
  readonly isSoleValidator: boolean;
}

/** Blocks from now until the new rules. Throws USAGE where that is too soon. */
export function blocksIn({ height, blockMs }: Pace, notice: Notice): bigint {
  const { wanted, hours, demo, isSoleValidator } = notice;
  const countBlocks = (ms: number): bigint => BigInt(Math.ceil(ms / blockMs));
  // Nobody else has to vote, and a thousand idle blocks take over a day.
  const ofOne = smallest(LEAST_BLOCKS, largest(2n * UPGRADE_NOTICE_BLOCKS, countBlocks(HOUR_MS)));
  const least = demo ? LEAST_IN_DEMO : isSoleValidator ? ofOne : LEAST_BLOCKS;
  const usualMs = demo ? DEFAULT_IN_DEMO_MS : DEFAULT_MS;
  if (wanted === undefined)
    return largest(least, countBlocks(hours === undefined ? usualMs : Number(hours) * HOUR_MS));
  const ahead = wanted - height;
  if (ahead >= least) return ahead;
  throw new ProtocolError(
    'USAGE',
    `--height: expected at least ${height + least}, ${least} blocks from now`,
  );
}

/** The first block under the new rules, and how far ahead it is. Throws USAGE, NOT_READY. */
export async function planHeight(
  client: Pick<RpcClient, 'call'>,
  notice: Omit<Notice, 'isSoleValidator'>,
) {
  const pace = await paceOf(client);
  const { validators } = await client.call('chain_validators', {});
  const ahead = blocksIn(pace, { ...notice, isSoleValidator: validators.length === 1 });
  return { ahead, height: pace.height + ahead, hours: (Number(ahead) * pace.blockMs) / HOUR_MS };
}
