// Keeps the CEP of each period for the regulator, since the market keeps only the newest one
// (market-reputation 1.8).
import { supports } from '../../../core/src/rules.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { PRICES } from '../markets/reputation/tables.js';
import { EQUILIBRIA } from './tables.js';

/** Only for a period with deals: one without may never be settled, and so would never expire. */
export function recordEquilibrium(step: MarketStep): void {
  const { world, chain, market } = step;
  if (!supports(chain.version, 'recordsEquilibria')) return;
  const prices = world.get(PRICES, market.id);
  if (prices?.cep !== undefined)
    world.set(EQUILIBRIA, periodKey(step), { cep: prices.cep, isAlarm: prices.isAlarm });
}
