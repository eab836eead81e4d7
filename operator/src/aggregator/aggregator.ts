// Bids for every household that has given this account a mandate. It stores nothing: a sealed bid's
// price and nonce follow from the chain and the key, so a restart can reveal what it has sealed.
import {
  type ChainMs,
  largest,
  least,
  type PeriodIndex,
  type Price,
  type WattHour,
} from '../../../core/src/amount.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { parseAccount, printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { type SealedBid, sealedBidHash } from '../../../core/src/seal.js';
import type { Side } from '../../../core/src/tx.js';
import { type Guess, ownForecast } from '../../../client/src/agent/forecast.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import { MeterPast } from '../../../client/src/agent/past.js';
import { describePrices, ownStrategy, priceOf } from '../../../client/src/agent/strategy.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { selectLimit } from '../../../state/src/mandates/rules.js';
import { refusePhase } from '../../../state/src/tx/orders.js';
import { pagesOf } from '../connection/allPages.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { fetchMarketFor } from '../participant/marketNow.js';
import { OUTAGES } from '../participant/service.js';
import { type Actor, chainNow, submitTx } from '../signing/submit.js';

type Household = ResultOf<'aggregator_mandates'>['households'][number];
type Bid = Pick<SealedBid, 'market' | 'period' | 'account' | 'side' | 'energyWh' | 'price'>;

interface Step {
  readonly what: 'bid' | 'revealed';
  readonly account: string;
  readonly period: bigint;
}

export type AggregatorEvent =
  | { readonly what: 'households'; readonly count: number }
  | ({ readonly what: Step['what'] } & Omit<Bid, 'account'> & { readonly account: string })
  | {
      readonly what: 'refused';
      readonly account: string;
      readonly code: ErrorCode;
      readonly text: string;
    };

/** Refusals after which the same step is tried again in the next turn. */
const PASSING: ReadonlySet<ErrorCode> = new Set([
  'WRONG_PHASE',
  'MEMPOOL_FULL',
  'QUOTA',
  'NOT_YET_VALID',
]);
/** Refusals that mean that the household, or an earlier attempt, has taken the step. */
const TAKEN: ReadonlySet<ErrorCode> = new Set(['DUPLICATE_ORDER', 'NO_ORDER']);

/**
 * The home program varies its prices by chance. An aggregator always takes the end of that range at
 * which its own buyers and sellers meet, so that it can compute a sealed price again.
 */
const MEETING_LUCK = 1 - 1e-9;

/**
 * The price of the home program's strategy, or the household's limit if that is stricter. Undefined
 * if the grid's price beats the limit.
 */
export function choosePrice(market: MarketConfig, side: Side, limit: bigint): Price | undefined {
  const { feedIn, retail, tick } = market.params;
  const roundDown = (price: bigint): bigint => price - (price % tick);
  const wished = priceOf(side, { luck: MEETING_LUCK, ...describePrices(market, 0) });
  const usual = BigInt(Math.round(wished / Number(tick))) * tick;
  const price =
    side === 'buy' ? least(usual, roundDown(limit)) : largest(usual, roundDown(limit + tick - 1n));
  return price < feedIn || price > retail ? undefined : (price as Price);
}

export class Aggregator {
  readonly #tell: (event: AggregatorEvent) => void;
  readonly #pasts = new Map<string, MeterPast>();
  /** The last period in which each step was taken for a household. */
  readonly #done = new Map<string, bigint>();
  readonly #markets = new Map<string, MarketConfig>();
  #count: number | undefined;

  constructor(tell: (event: AggregatorEvent) => void) {
    this.#tell = tell;
  }

  /** Sends what is due now. Throws if the node fails; a household's refusal is only reported. */
  async turn(actor: Actor): Promise<void> {
    const aggregator = printAccount(actor.account);
    const pages = await pagesOf((more) =>
      actor.client.call('aggregator_mandates', { aggregator, ...more }),
    );
    const households = pages.flatMap((page) => page.households);
    const served = new Set(
      households.flatMap(({ account, mandate }) => (mandate ? [account] : [])),
    );
    if (served.size !== this.#count) this.#tell({ what: 'households', count: served.size });
    this.#count = served.size;
    for (const account of this.#pasts.keys()) if (!served.has(account)) this.#pasts.delete(account);
    this.#markets.clear();
    const nowMs = (await chainNow(actor)) as ChainMs;
    // Reveals come first: a missed one costs the household its bond.
    for (const one of households) await this.#reveal(actor, one, nowMs);
    for (const one of households) await this.#bid(actor, one, nowMs);
  }

  async #fetchMarket(actor: Actor, id: string, period: bigint): Promise<MarketConfig> {
    const name = `${id}/${period}`;
    const market =
      this.#markets.get(name) ?? configOf(await fetchMarketFor(actor, { market: id, period }));
    this.#markets.set(name, market);
    return market;
  }

  /** Reports how a step ended, once in a period. A refusal that passes does not end it. */
  async #take(step: Step, take: () => Promise<Bid | undefined>): Promise<void> {
    const { what, account, period } = step;
    let event: AggregatorEvent | undefined;
    try {
      const bid = await take();
      event = bid && { ...bid, what, account };
    } catch (error) {
      if (!(error instanceof ProtocolError) || OUTAGES.has(error.code)) throw error;
      if (PASSING.has(error.code)) return;
      if (!TAKEN.has(error.code))
        event = { what: 'refused', account, code: error.code, text: error.message };
    }
    if (event !== undefined && !this.#isDone(step)) this.#tell(event);
    this.#done.set(`${what}/${account}`, period);
  }

  #isDone({ what, account, period }: Step): boolean {
    return this.#done.get(`${what}/${account}`) === period;
  }

  /** Sent in every turn until the chain has it: a node may lose what it has accepted. */
  async #reveal(actor: Actor, { account, sealed }: Household, nowMs: ChainMs): Promise<void> {
    if (sealed === null) return;
    const period = BigInt(sealed.period) as PeriodIndex;
    const market = await this.#fetchMarket(actor, sealed.market, period);
    if (refusePhase(market, { period, timeMs: nowMs }, 'reveal') !== undefined) return;
    const { side } = sealed;
    const price = choosePrice(market, side, BigInt(sealed.limit));
    if (price === undefined) return;
    const energyWh = BigInt(sealed.energyWh) as WattHour;
    const bid = {
      market: market.id,
      period,
      account: parseAccount(account),
      side,
      energyWh,
      price,
    };
    await this.#take({ what: 'revealed', account, period }, async () => {
      const body = { ...bid, nonce: deriveNonce(actor, bid) };
      await submitTx(actor, { kind: 'revealFor', body }, {});
      return bid;
    });
  }

  /** Sent once in a period, so that a bid that the household cancels stays cancelled. */
  async #bid(actor: Actor, { account, mandate, credit }: Household, nowMs: ChainMs): Promise<void> {
    const periodMs = actor.parameters.markets.find(({ id }) => id === mandate?.market)?.periodMs;
    if (mandate === null || periodMs === undefined) return;
    const period = (nowMs / BigInt(periodMs) + 1n) as PeriodIndex;
    const step = { what: 'bid', account, period } as const;
    if (this.#isDone(step)) return;
    const market = await this.#fetchMarket(actor, mandate.market, period);
    const isSealed = hasTrait(market.mechanism, 'sealsBids');
    const phase = isSealed ? 'declare' : 'orders';
    if (refusePhase(market, { period, timeMs: nowMs }, phase) !== undefined) return;
    await this.#take(step, async () => {
      const guess = await this.#forecast(actor, account, { market, period });
      const isJudged = market.params.credit || market.params.creditOnly;
      const wish =
        guess &&
        ownStrategy({
          mechanism: market.mechanism,
          startMs: Number(period * market.periodMs),
          periodMs: Number(market.periodMs),
          guess,
          credit: isJudged && credit !== undefined ? Number(credit) : undefined,
          luck: MEETING_LUCK,
          ...describePrices(market, actor.scale.price),
        });
      if (wish === undefined) return undefined;
      const { side } = wish;
      const limit = selectLimit(mandate, side);
      const price = limit === null ? undefined : choosePrice(market, side, BigInt(limit));
      const energyWh = least(
        BigInt(Math.floor(wish.energyWh)),
        BigInt(mandate.energyWh),
      ) as WattHour;
      if (price === undefined || energyWh === 0n || energyWh < market.params.minOrderWh)
        return undefined;
      const bid: Bid = {
        market: market.id,
        period,
        account: parseAccount(account),
        side,
        energyWh,
        price,
      };
      if (isSealed) {
        const nonce = deriveNonce(actor, bid);
        const hash = sealedBidHash({ ...bid, chainId: actor.chainId, biddingRound: 1, nonce });
        await submitTx(actor, { kind: 'sealFor', body: { ...bid, hash } }, {});
      } else await submitTx(actor, { kind: 'orderFor', body: bid }, {});
      return bid;
    });
  }

  /** Wh fed in less Wh drawn, by the home program's forecast. */
  async #forecast(
    actor: Actor,
    account: string,
    at: { market: MarketConfig; period: bigint },
  ): Promise<Guess | undefined> {
    const past = this.#pasts.get(account) ?? new MeterPast(new MemoryKeep());
    this.#pasts.set(account, past);
    const from = String((past.since(-1).at(-1)?.endMs ?? -1) + 1);
    const aggregator = printAccount(actor.account);
    const { readings } = await actor.client.call('aggregator_readings', {
      aggregator,
      account,
      from,
    });
    for (const { endMs, importWh, exportWh } of readings)
      past.add({ endMs: Number(endMs), importWh: BigInt(importWh), exportWh: BigInt(exportWh) });
    const periodMs = Number(at.market.periodMs);
    return ownForecast({
      startMs: Number(at.period) * periodMs,
      periodMs,
      past: past.of(periodMs),
    });
  }
}

/** Ed25519 signatures are deterministic, and nobody else can compute this one. */
function deriveNonce({ signer }: Actor, { market, period, account }: Bid): Uint8Array {
  const name = `busbar-aggregator-nonce/${market}/${period}/${printAccount(account)}`;
  return sha256(signer.sign(utf8ToBytes(name))).slice(0, 16);
}
