// Settlement of a neighbourhood market: as of every one that pays for what was delivered, each side
// at its own price; with the end of each home its actual record, which costs a token, and the flag
// of a mismatch with what it had declared (market-neighbourhood 1.2, 1.4).
import type { AccountId } from '../../../../core/src/ids.js';
import { isMismatch } from '../../../../market/src/neighbourhood/conduct.js';
import { twoPrices } from '../../../../market/src/settle/rules.js';
import type { MarketStep } from '../../boundary/step.js';
import { resolutionOf } from '../../meters/registers.js';
import { POSITIONS, SETTLEMENTS } from '../../schema.js';
import { orderKey } from '../../settlement/homes.js';
import { tradesAt } from '../../settlement/trades.js';
import { flag, spend, takeForecast } from './conduct.js';
import { contractId } from './contracts.js';
import { TERMS } from './tables.js';

export const byContracts = tradesAt(({ world, chain }, key, { price }) => {
  const terms = world.get(TERMS, { ...key, id: contractId(chain, key, key.index) });
  return twoPrices(2n * (terms?.sellPrice ?? price), 2n * price);
}, record);

/** The actual record of a home, where its meter spoke. */
function record(step: MarketStep, account: AccountId): void {
  const { world, market, due, timeMs } = step;
  const key = { market: due.market, account };
  const declaredWh = takeForecast(world, key, due.period) ?? declaredBy(step, account);
  const line = world.get(SETTLEMENTS, orderKey(step, account));
  if (line === undefined || line.quality === 'substitute') return;
  spend(world, market, { ...key, timeMs });
  if (declaredWh === undefined) return;
  const { mismatchAtPpm, mismatchMinWh } = market.params;
  const actualWh = line.importWh - line.exportWh;
  const resolutionWh = resolutionOf(world, account);
  if (isMismatch(actualWh, declaredWh, { mismatchAtPpm, mismatchMinWh, resolutionWh }))
    flag(world, key, due.period);
}

/** What was opened, with its sign; nothing where no bid was. */
function declaredBy(step: MarketStep, account: AccountId): bigint | undefined {
  const position = step.world.get(POSITIONS, orderKey(step, account));
  if (position === undefined || ['VOID', 'NOT_REVEALED'].includes(position.outcome))
    return undefined;
  return position.side === 'buy' ? position.declaredWh : -position.declaredWh;
}
