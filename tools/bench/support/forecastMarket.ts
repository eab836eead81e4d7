// What a community trades and pays in a period when each home bids by its guess: the strategy of
// the agent, then the clearing and settlement that the chain calls.
import type { Price, WattHour } from '../../../core/src/amount.js';
import { chance } from '../../../home/src/agent/draw.js';
import type { Guess } from '../../../home/src/agent/forecast.js';
import { ownStrategy } from '../../../home/src/agent/strategy.js';
import { clearCall } from '../../../market/src/call/clear.js';
import type { Registers } from '../../../market/src/settle/allocate.js';
import { NEW_CREDIT } from '../../../market/src/settle/credit.js';
import { settlePeriod } from '../../../market/src/settle/period.js';
import { onePrice, type PeriodRules } from '../../../market/src/settle/rules.js';
import { clearUniform } from '../../../market/src/uniform/clear.js';

/** 0.08 and 0.30 per kWh, in steps of 0.001. */
const TARIFF = { feedIn: 0.08, retail: 0.3, tick: 0.001 };
const UNIT = 1000;
const FEED_IN = 80n as Price;
const RETAIL = 300n as Price;
const ENERGY = 1000;

const RULES: Omit<PeriodRules, 'payment'> = {
  ...{ allocation: 'pro-rata', tick: 1n, feedIn: FEED_IN, retail: RETAIL, balancing: true },
  ...{ reward: false, rewardFactorPpm: 0n, greenFactorPpm: 0n, amountBasis: 'exact' },
  ...{ tolAbsWh: 0n as WattHour, tolRelPpm: 0n, tolerancePer: 'home' },
  ...{ wheeling: 0n as Price, handling: 0n as never },
};

const options = { tick: 1n, compareIds: (a: number, b: number): number => a - b };
/** In `call` a home answers for what it bid, in `uniform` the part that was delivered is paid. */
export const MARKETS = {
  call: { clear: clearCall, payment: 'contract' },
  uniform: { clear: clearUniform, payment: 'delivered' },
} as const;
export type MarketName = keyof typeof MARKETS;

export interface Outcome {
  /** What was traded and both meters bore out. */
  readonly deliveredWh: number;
  /** Of all homes together, currency. */
  readonly bill: number;
}

interface Period {
  readonly startMs: number;
  readonly periodMs: number;
  readonly guesses: readonly (Guess | undefined)[];
  readonly metered: readonly Registers[];
}

export function trade(
  market: MarketName,
  { startMs, periodMs, guesses, metered }: Period,
): Outcome {
  const orders = guesses.flatMap((guess, home) => {
    const luck = chance(1, home, startMs);
    const at = { ...TARIFF, mechanism: market, startMs, periodMs, credit: undefined, luck };
    const wish = guess && ownStrategy({ ...at, guess });
    const energyWh = BigInt(Math.floor(wish?.energyWh ?? 0)) as WattHour;
    if (wish === undefined || energyWh === 0n) return [];
    const price = BigInt(Math.round(wish.price * UNIT)) as Price;
    return [{ home, side: wish.side, energyWh, price, green: home % 2 === 0 }];
  });
  const { clear, payment } = MARKETS[market];
  const { trades } = clear(orders, options);
  const homeOf = (order: number): number => orders[order]?.home ?? 0;
  const { accounts, contracts } = settlePeriod({
    accounts: metered.map(({ importWh, exportWh }, home) => ({
      ...{ importWh: importWh as WattHour, exportWh: exportWh as WattHour },
      ...{ green: false, credit: NEW_CREDIT, suspended: false },
      side: orders.find((order) => order.home === home)?.side,
    })),
    contracts: trades.map(({ sell, buy, energyWh, price }) => ({
      ...{ seller: homeOf(sell), buyer: homeOf(buy), energyWh, price: onePrice(price) },
      ...{ kind: 'trade', bothWheel: false },
    })),
    rules: { ...RULES, payment },
  });
  const net = accounts.reduce((sum, account) => sum + account.net, 0n);
  return {
    deliveredWh: Number(contracts.reduce((sum, one) => sum + one.deliveredWh, 0n)),
    bill: -Number(net) / UNIT / ENERGY,
  };
}

/** Without neighbours. */
export const gridBill = (metered: readonly Registers[]): number =>
  metered.reduce((sum, { importWh, exportWh }) => {
    return sum + Number(importWh * RETAIL - exportWh * FEED_IN) / UNIT / ENERGY;
  }, 0);
