// With `bondByBid`, a forfeit stays within the bid's declaration and the revealed energy of the
// other side, as the accepted transactions give them (settlement 2.7).
import { least, type PeriodIndex } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import type { NamedLine } from '../../../core/src/line.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { type Chain, marketOf } from '../../src/chain.js';
import { ensure } from './history.js';
import { addTo, type Check, type Observed } from './observed.js';

export class BondCheck implements Check {
  readonly #seals = new Map<string, readonly BodyOf<'sealBid'>[]>();
  readonly #revealedWh = new Map<string, bigint>();

  checkBlock({ receipts, chain }: Observed): void {
    for (const { tx, lines } of receipts) {
      if (tx?.kind === 'sealBid' || tx?.kind === 'sealFor') {
        const account = tx.kind === 'sealFor' ? tx.body.account : tx.sender;
        const name = `${tx.body.market}/${tx.body.period}/${keyText(account)}`;
        this.#seals.set(name, [...(this.#seals.get(name) ?? []), { biddingRound: 1, ...tx.body }]);
      }
      if (tx?.kind === 'revealBid' || tx?.kind === 'revealFor') {
        const { market, period, side, energyWh } = tx.body;
        addTo(this.#revealedWh, `${market}/${period}/${side}`, energyWh);
      }
      for (const line of lines) if (line.fields.code === 'NOT_REVEALED') this.#check(chain, line);
    }
  }

  #check(chain: Chain, { account, fields }: NamedLine): void {
    const params = marketOf(chain, String(fields.market), fields.period as PeriodIndex)?.params;
    if (!params?.bondByBid) return;
    const at = `${fields.market}/${fields.period}`;
    const seals = this.#seals.get(`${at}/${keyText(account)}`) ?? [];
    const mostWh = (oppositeWh: bigint): bigint[] =>
      seals.map(({ energyWh }) => least(oppositeWh, energyWh ?? oppositeWh));
    const isCovered = ['buy', 'sell']
      .filter((opposite) => seals.some(({ side }) => side !== opposite))
      .flatMap((opposite) => mostWh(this.#revealedWh.get(`${at}/${opposite}`) ?? 0n))
      .some((wh) => (fields.amount as bigint) <= wh * (params.retail - params.feedIn));
    ensure(isCovered, 'bonds', () => `a bid of ${at} forfeited more than it could have traded`);
  }
}
