// What happens on the account of the home while the home itself has nothing to ask: money that was
// paid in, a payment, another program that has its key. The node that is asked tells of it, and is
// believed in nothing: the home looks for itself then.
import type { TxKind } from '../../../core/src/tx.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { Link, Nodes } from '../../../client/src/nodes.js';

export interface AccountWatchOptions {
  /** bb1... */
  readonly account: string;
  readonly nodes: Pick<Nodes, 'asked'>;
  readonly events: Pick<HomeEvents, 'tell'>;
  /** Whether this program has sent a transaction. */
  readonly isOwn: (id: string) => boolean;
  /** Something is new on the account, or may have been missed. */
  readonly onNews: (height?: number) => void;
  /** Monotonic ms. */
  readonly now: () => number;
}

/** Wall ms: a node that is gone is left to those who ask it, and a quiet one costs little. */
const RETRY_MS = 15_000;
/** A home's own requests use the same connection, and notice a silent node within a period. */
const SILENCE_MS = 1_800_000;
const REFUSED_MS = 60_000;
/** Between two warnings of one kind. */
const SAID_MS = 3_600_000;
/** What a home sends by itself. Owners pay, or choose a name, with any program. */
const OF_TRADE: ReadonlySet<unknown> = new Set<TxKind>([
  'sealBid',
  'revealBid',
  'order',
  'forecast',
  'choose',
  'list',
]);

export class AccountWatch {
  readonly #options: AccountWatchOptions;
  #followed: Link | undefined;
  #stop: (() => void) | undefined;
  #againAt = Number.NEGATIVE_INFINITY;
  #saidAt = Number.NEGATIVE_INFINITY;

  constructor(options: AccountWatchOptions) {
    this.#options = options;
  }

  /** Goes to another node where another one is asked. */
  turn(): void {
    const { account, nodes, now, onNews } = this.#options;
    const { asked } = nodes;
    if (asked === undefined || asked === this.#followed || now() < this.#againAt) return;
    this.close();
    this.#followed = asked;
    this.#stop = asked.follow({
      topics: [`account:${account}`],
      retryMs: RETRY_MS,
      silenceMs: SILENCE_MS,
      // The home looks anyway. A restarted node would decode the missed blocks for every home.
      skipsGaps: true,
      onEvent: ({ data }) => this.#take(data),
      // A restored node asks the home for its newest block, and cannot wait for the next period.
      onBreak: () => onNews(),
      onResume: () => onNews(),
      onRefused: () => {
        this.close();
        this.#againAt = now() + REFUSED_MS;
      },
    });
    onNews();
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
    this.#followed = undefined;
  }

  /** A node may say anything. */
  #take(data: unknown): void {
    const { isOwn, onNews } = this.#options;
    const { type, id, kind, height } = (data ?? {}) as Readonly<Record<string, unknown>>;
    if (type === 'transaction' && OF_TRADE.has(kind) && !isOwn(String(id))) this.#warn();
    onNews(Number(height) || undefined);
  }

  #warn(): void {
    const { events, now } = this.#options;
    if (now() < this.#saidAt + SAID_MS) return;
    this.#saidAt = now();
    const text =
      "another program is trading with this home's key. If this home also runs on another " +
      'computer, stop one of the two: running both forfeits bonds';
    events.tell('warning', 'program', text);
  }
}
