// A metered market, where nobody bids: the owner's limits stand on the chain and hold from the next
// period on (market-metered 1, 2). They are sent as long as the chain has others, once a period at
// most, so that no older ones can come after them.
import type { Price } from '../../../../core/src/amount.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { BodyOf } from '../../../../core/src/tx.js';
import type { OwnAccount, Sourcing, StoredLimits } from '../chain.js';
import { mustAvoidOthers } from '../green.js';
import type { PeriodWork } from '../periodWork.js';
import type { Terms } from '../terms.js';

const NAME = 'limits';

type Body = BodyOf<'limits'>;

export class StandingLimits {
  /** What was told last. */
  #told: string | undefined;

  /** For the coming period. */
  turn(work: PeriodWork): void {
    const account = work.home.account();
    if (account === undefined) return;
    const body = limitsIn(work.market, work.home.terms(), account);
    const wanted = limitsText(body);
    if (wanted === limitsText(account.limits ?? unsaid(work.market)) || !work.once(NAME)) return;
    if (wanted !== this.#told)
      work.tell({ what: 'limits', sellFrom: body.sellFrom, buyUpTo: body.buyUpTo });
    this.#told = wanted;
    const within = {
      startMs: BigInt(work.startMs) - work.market.periodMs,
      endMs: BigInt(work.startMs),
    };
    work.send({ kind: 'limits', tx: { kind: 'limits', body }, within });
  }
}

export const limitsText = ({ sellFrom, buyUpTo, preferGreen }: StoredLimits): string =>
  `${sellFrom ?? '-'} ${buyUpTo ?? '-'} ${preferGreen}`;

/** Those of a home that never sent any. */
const unsaid = ({ id, params }: MarketConfig): Body => ({
  market: id,
  sellFrom: params.feedIn as Price,
  buyUpTo: params.retail as Price,
  preferGreen: false,
});

/** Limits alone cannot keep other energy out: until the chain does, "only green" buys nothing. */
export function limitsIn(
  market: MarketConfig,
  terms: Terms,
  account: Pick<OwnAccount, 'sourcing'> | undefined,
): Body {
  const { sellFrom, buyUpTo, onlyGreen, preferGreen, paused } = terms;
  const usual = unsaid(market);
  return {
    market: usual.market,
    sellFrom: paused ? undefined : ((sellFrom as Price | undefined) ?? usual.sellFrom),
    buyUpTo:
      paused || mustAvoidOthers(terms, account)
        ? undefined
        : ((buyUpTo as Price | undefined) ?? usual.buyUpTo),
    // Without `buyUpTo`, `termsFrom` reads this flag as "only green".
    preferGreen: onlyGreen || (preferGreen === true && !paused),
  };
}

/** The terms that limits on the chain come from, as far as they tell. */
export function termsFrom(
  market: MarketConfig,
  limits: StoredLimits = unsaid(market),
  sourcing?: Sourcing,
): Terms {
  const { sellFrom, buyUpTo, preferGreen } = limits;
  const { feedIn, retail } = market.params;
  const byLimits = buyUpTo === undefined ? 'only' : 'prefer';
  const preference = sourcing?.preference ?? (preferGreen ? byLimits : undefined);
  return {
    sellFrom: sellFrom === feedIn ? undefined : sellFrom,
    buyUpTo: buyUpTo === retail ? undefined : buyUpTo,
    onlyGreen: preference === 'only',
    ...(preference !== undefined && { preferGreen: preference === 'prefer' }),
    paused: sellFrom === undefined && buyUpTo === undefined,
    reserve: 0n,
  };
}
