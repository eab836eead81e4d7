// Proves a community's terms, compares them with the snapshot that the home keeps, and reports the
// changes. Trading proves the markets at each look anyway, so this asks for the rest only when that
// shows a change, and otherwise once an hour. It takes one request.
import { CHAIN_HOUR_MS } from '../../../core/src/time.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import type { Chain } from '../../../state/src/chain.js';
import type { Keep } from '../agent/keep.js';
import { type Checked, StateReader, type VerifiedBlock } from '../confirm/reading.js';
import type { Nodes } from '../nodes.js';
import type { Notice, NoticeEntry } from '../notices/notices.js';
import type { Known } from '../trading/trading.js';
import { listAnnouncements } from './announcements.js';
import { readTerms, type TermsSnapshot } from './snapshot.js';

export interface TermsWatcherOptions {
  readonly account: string;
  readonly home: { readonly chain: Chain };
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly keep: Keep;
}

export interface TermsTurn<Block> {
  /** What trading proved last. */
  readonly known: Pick<Known, 'timeMs' | 'isCountersigned'> & {
    readonly profile: Pick<Known['profile'], 'market'>;
  };
  readonly fetchBlock: () => Promise<Block>;
  /** If one of these two throws, the next turn finds the same changes again. */
  readonly raise: (checked: Checked, block: Block) => Promise<void>;
  readonly notices: {
    readonly entries: readonly NoticeEntry[];
    add(notices: readonly Notice[]): void;
  };
}

const SNAPSHOT = 'terms/snapshot';
/** When the snapshot was last proved. It is stored apart, because the snapshot rarely changes. */
const SEEN = 'terms/seenMs';

export class TermsWatcher {
  readonly #options: TermsWatcherOptions;
  #stored: string | undefined;
  #seenMs: bigint | undefined;
  #resets = 0;
  /** What trading showed at the last turn. */
  #last: { readonly chain: Chain; readonly known: TermsTurn<unknown>['known'] } | undefined;

  constructor(options: TermsWatcherOptions) {
    this.#options = options;
    const kept = new Map(options.keep.entries());
    const seen = kept.get(SEEN);
    this.#stored = kept.get(SNAPSHOT);
    this.#seenMs = seen === undefined ? undefined : BigInt(seen);
  }

  /** The owner has accepted another history. Its terms are announced, but they raise no alarm. */
  reset(): void {
    this.#options.keep.drop([SEEN]);
    this.#seenMs = undefined;
    this.#last = undefined;
    this.#resets++;
  }

  #isDue(known: TermsTurn<unknown>['known']): boolean {
    if (this.#last === undefined) return true;
    const { chain, known: last } = this.#last;
    return (
      chain !== this.#options.home.chain ||
      known.profile.market !== last.profile.market ||
      known.isCountersigned !== last.isCountersigned ||
      known.timeMs < last.timeMs ||
      known.timeMs >= last.timeMs + CHAIN_HOUR_MS
    );
  }

  /** One turn at a time. Throws what the nodes, the disk and the callbacks throw. */
  async takeTurn<Block extends VerifiedBlock>(turn: TermsTurn<Block>): Promise<void> {
    const { known, notices } = turn;
    if (!this.#isDue(known)) return;
    const { account, home, nodes, keep } = this.#options;
    const [{ chain }, resets, seenMs] = [home, this.#resets, this.#seenMs];
    const old = this.#stored && (readTaggedJson(this.#stored) as TermsSnapshot);
    const block = await turn.fetchBlock();
    const { next, checked } = await nodes.ask(async (node) => {
      const reader = new StateReader(node, chain, block);
      const market = known.profile.market ?? '';
      const found = await reader.prove((leaves) =>
        readTerms(leaves, market, old ? old.market : ''),
      );
      if (!old || old.meters === undefined || seenMs === undefined) return { next: found };
      const { schedules, notice } = old;
      const input = { account, market: old.market, schedules, notice, seenMs };
      return { next: found, checked: await reader.check({ kind: 'notice', ...input }) };
    });
    if (resets !== this.#resets) return;
    if (checked && checked.report.differences.length > 0) await turn.raise(checked, block);

    const nowMs = block.header.time;
    const text = writeTaggedJson(next);
    if (text !== this.#stored) {
      const { priceDecimals } = chain;
      if (old) notices.add(listAnnouncements({ old, next, nowMs, priceDecimals }, notices.entries));
      keep.put(SNAPSHOT, text);
      this.#stored = text;
    }
    if (resets !== this.#resets) return;
    keep.put(SEEN, `${nowMs}`);
    this.#seenMs = nowMs;
    this.#last = { chain, known };
  }
}
