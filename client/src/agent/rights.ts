// Energy that was bought for a period and will not be needed is sold on before delivery begins,
// since who does not take what it bought loses credit; and who needs more takes what others offer
// so (settlement 7). A promise for each, so that nothing is sold on twice.
import { largest, least, PPM, type Price, type WattHour } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { contractIdOf } from '../../../core/src/listing.js';
import { guessOf, computeConcessionLimits } from './decide.js';
import { type PeriodWork, idOf } from './periodWork.js';
import { middleOf } from './forecast.js';
import type { PeriodNews, Trade } from './news.js';
import { soldOn, TIE } from './promises.js';

/** Asked whenever the chain shows what the home has traded, until delivery begins. */
export function tradeRights(work: PeriodWork, news: PeriodNews): void {
  const { home, nowMs, startMs } = work;
  const terms = home.terms();
  if (terms.paused || nowMs >= startMs || news.trades === undefined) return;
  const guess = guessOf(work);
  if (guess === undefined) return;
  const boughtWh = boughtOf(home.wallet.account, news.trades);
  // Over even if the home needs much.
  const extra = boughtWh - largest(0n, BigInt(Math.ceil(-guess.low)));
  if (boughtWh > 0n && isMuch(work, extra, boughtWh)) offer(work, news, extra);
  // Missing of what the home needs, or of what it sold.
  const across = work.promises.find(work.market.id, work.period, TIE);
  const askedWh = across?.side === 'buy' ? across.energyWh : 0n;
  const missing = BigInt(Math.ceil(-middleOf(guess))) - boughtWh - askedWh;
  if (!terms.onlyGreen && isMuch(work, missing, boughtWh)) take(work, news, missing);
}

/** Below 0: sold. */
const boughtOf = (account: string, trades: readonly Trade[]): bigint =>
  trades.reduce((sum, { seller, buyer, energyWh }) => {
    if (buyer === account) return sum + energyWh;
    return seller === account ? sum - energyWh : sum;
  }, 0n);

/** More than a meter may be off without a default (market-bilateral G1). */
function isMuch({ market }: PeriodWork, wh: bigint, ofWh: bigint): boolean {
  const { tolAbsWh, tolRelPpm, minOrderWh } = market.params;
  const size = ofWh < 0n ? -ofWh : ofWh;
  return wh >= minOrderWh && wh > tolAbsWh && wh * PPM > size * tolRelPpm;
}

function offer(work: PeriodWork, { trades = [] }: PeriodNews, extra: bigint): void {
  const { home, market, period, startMs } = work;
  const { sellFrom } = computeConcessionLimits(work);
  let leftWh = extra;
  for (const { buyer, index, energyWh, price: paid } of trades) {
    const wh = least(leftWh, energyWh);
    if (buyer !== home.wallet.account || index === undefined) continue;
    if (wh < market.params.minOrderWh || !work.once(`right/${index}`)) continue;
    leftWh -= wh;
    const price = largest(paid, sellFrom);
    work.promise({ name: soldOn(String(index)), side: 'sell', energyWh: wh, price });
    const contract = contractIdOf(home.chain.chainId, { market: market.id, period, index });
    const body = {
      ...{ market: market.id, period, contract, until: BigInt(startMs) as never },
      energyWh: wh as WattHour,
      price: price as Price,
    };
    const tx = { kind: 'offerRight' as const, body, name: String(index) };
    work.send({ kind: 'right', tx, within: work.untilDelivery });
    work.tell({ what: 'right', side: 'sell', energyWh: wh, price });
  }
}

function take(work: PeriodWork, { rights = [], trades = [] }: PeriodNews, missing: bigint): void {
  const { home, market, period } = work;
  const { account } = home.wallet;
  const { buyUpTo } = computeConcessionLimits(work);
  const own = trades.filter(({ seller }) => seller === account);
  // Whoever sold too much may only take back what is its own.
  const fits = rights.filter(
    ({ account: by, contract, price }) =>
      by !== account &&
      price <= buyUpTo &&
      (own.length === 0 || own.some(({ index }) => isOf(work, index, contract))),
  );
  if (fits.length === 0 || !work.once('take')) return;
  let leftWh = missing;
  for (const { id, energyWh, price } of fits) {
    if (energyWh > leftWh) continue;
    leftWh -= energyWh;
    work.promise({ name: soldOn(id), side: 'buy', energyWh, price });
    const body = { market: market.id, period, offer: idOf(id) };
    const tx = { kind: 'takeRight' as const, body, name: id };
    work.send({ kind: 'right', tx, within: work.untilDelivery });
    work.tell({ what: 'right', side: 'buy', energyWh, price });
  }
}

const isOf = ({ home, market, period }: PeriodWork, index: bigint | undefined, contract: string) =>
  index !== undefined &&
  contract === toHex(contractIdOf(home.chain.chainId, { market: market.id, period, index }));
