// The open ties of the home's market. A node lists their names, and their terms are proven: a false
// fee would take a buyer past its owner's price limit.
import { ProtocolError } from '../../../core/src/errors.js';
import { NO_TIES_RECHECK_MS } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { computeTieAccount } from '../../../core/src/ties.js';
import { TIES } from '../../../state/src/ties/tables.js';
import type { OpenTie } from '../agent/chain.js';
import type { ProvenState } from '../verify/state.js';
import type { Nodes } from '../nodes.js';

export interface KnownTiesOptions {
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly state: Pick<ProvenState, 'ask'>;
}

export class KnownTies {
  readonly #options: KnownTiesOptions;
  #open: readonly OpenTie[] = [];
  /** Chain ms. */
  #dueMs = Number.NEGATIVE_INFINITY;

  constructor(options: KnownTiesOptions) {
    this.#options = options;
  }

  get open(): readonly OpenTie[] {
    return this.#open;
  }

  /** Asks once a period, but seldom after a node has said that the market has no tie. */
  async refresh(market: MarketConfig, nowMs: number): Promise<void> {
    if (nowMs < this.#dueMs) return;
    const { nodes, state } = this.#options;
    const listed = await nodes.ask((link) => link.call('tie_list', {})).catch(ignoreRefusal);
    const own = listed?.ties.filter((one) => one.market === market.id);
    const periodMs = Number(market.periodMs);
    const nextMs = (Math.floor(nowMs / periodMs) + 1) * periodMs;
    if (own !== undefined) {
      const names = new Set(own.flatMap(({ tie, status }) => (status === 'open' ? [tie] : [])));
      const proven =
        names.size === 0
          ? undefined
          : await state.ask(({ chain: { chainId }, read }) =>
              [...names].map((tie) =>
                read(TIES, computeTieAccount({ chainId, market: market.id }, tie)),
              ),
            );
      this.#open = proven?.value.flatMap((tie) => (tie?.isClosed === false ? [tie] : [])) ?? [];
    }
    this.#dueMs = own?.length === 0 ? nowMs + NO_TIES_RECHECK_MS : nextMs;
  }
}

/** If no node lists the ties, the home trades on with those that it knows. */
function ignoreRefusal(error: unknown): undefined {
  if (!(error instanceof ProtocolError)) throw error;
  return undefined;
}
