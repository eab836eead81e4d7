// What the check of lines has taken away in a period (market-reputation 1.9, market-neighbourhood
// 1.3.6). The state keeps nothing of it: the receipt of the step that matched has a line for each.
import type { AccountId } from '../../../core/src/ids.js';
import { readLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { LINE_KINDS } from '../../../core/src/receipt.js';
import type { Side } from '../../../core/src/tx.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import { QUOTES } from '../../../state/src/markets/reputation/tables.js';
import { type PeriodKey, POSITIONS } from '../../../state/src/schema.js';
import { newestBefore } from './lines.js';
import type { NodeView } from './view.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/**
 * One side of a pair that was void; in a neighbourhood a bid of which something was left. Lines of
 * a receipt stand by account: who was matched with whom, the chain does not say.
 */
export interface Limited {
  readonly biddingRound: number;
  readonly account: AccountId;
  /** null: the state has forgotten the period. */
  readonly side: Side | null;
  readonly energyWh: bigint;
}

/** A step runs in the first block after its time, unless steps before it fill some blocks. */
const MAX_BLOCKS = 32n;

/** By bidding round and account. Of blocks that this node no longer keeps, nothing. */
export function limitedIn(
  view: NodeView,
  market: MarketConfig,
  key: PeriodKey,
): readonly Limited[] {
  const world = view.world();
  const phases = hasTrait(market.mechanism, 'hasBiddingRounds')
    ? Array.from({ length: market.params.biddingRounds }, (_, i) =>
        windowOf(market, key.period, 'sign', i + 1),
      )
    : [windowOf(market, key.period, 'activate')];
  return phases.flatMap((phase, i) =>
    refusalsFrom(view, key, phase).map(({ account, energyWh }) => {
      const own = { ...key, account };
      const side = world.get(QUOTES, own)?.side ?? world.get(POSITIONS, own)?.side ?? null;
      return { biddingRound: i + 1, account, side, energyWh };
    }),
  );
}

interface Refusal {
  readonly account: AccountId;
  readonly energyWh: bigint;
}

/** Of the step with which a phase begins. */
function refusalsFrom(
  view: NodeView,
  key: PeriodKey,
  phase: { readonly startMs: bigint; readonly endMs: bigint } | undefined,
): readonly Refusal[] {
  if (phase === undefined || view.tip().timeMs < phase.startMs) return [];
  const before = newestBefore(view, phase.startMs);
  const last = newestBefore(view, phase.endMs);
  for (let height = before + 1n; height <= last && height <= before + MAX_BLOCKS; height++) {
    const lines = (view.receiptsOf(height) ?? []).flatMap((receipt) => receipt.lines);
    const found = lines.flatMap((bytes) => refusalIn(bytes, key) ?? []);
    if (found.length > 0) return found;
  }
  return [];
}

function refusalIn(bytes: Uint8Array, { market, period }: PeriodKey): Refusal | undefined {
  // Its kind follows an array header of one byte: no other line is decoded.
  const line = bytes[1] === LINE_KINDS.refused.kind ? readLine(bytes) : undefined;
  if (line?.kind !== 'refused') return undefined;
  const { account, fields } = line;
  const isOwn = fields.market === market && BigInt(fields.period as bigint) === period;
  if (!isOwn || fields.code !== 'LINE_LIMIT') return undefined;
  return { account, energyWh: BigInt(fields.amount as bigint) };
}
