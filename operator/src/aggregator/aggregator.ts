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
import { middleOf, ownForecast } from '../../../home/src/agent/forecast.js';
import { MemoryKeep } from '../../../home/src/agent/keep.js';
import { MeterPast } from '../../../home/src/agent/past.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { PhaseName } from '../../../state/src/boundary/schedule.js';
import { selectLimit } from '../../../state/src/mandates/rules.js';
import { refusePhase } from '../../../state/src/tx/orders.js';
import { pagesOf } from '../connection/allPages.js';
import { configOf } from '../connection/marketConfig.js';
import { fetchMarketFor } from '../connection/marketNow.js';
import { type Actor, chainNow, submitTx } from '../signing/submit.js';

type Household = ResultOf<'aggregator_mandates'>['households'][number];
type Bid = Pick<SealedBid, 'market' | 'period' | 'account' | 'side' | 'energyWh' | 'price'>;

export type AggregatorEvent =
  | { readonly what: 'households'; readonly count: number }
  | ({ readonly what: 'bid' | 'revealed' } & Omit<Bid, 'account'> & { readonly account: string })
  | {
      readonly what: 'fault';
      readonly account?: string;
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
export const OUTAGES: ReadonlySet<ErrorCode> = new Set([
  'RPC_UNREACHABLE',
  'NOT_READY',
  'RPC_LIMIT',
]);

/**
 * Half way between the grid's prices, where its own buyers and sellers meet, or the household's
 * limit if that is stricter. Undefined if the grid's price beats the limit.
 */
export function choosePrice(
  { params }: MarketConfig,
  side: Side,
  limit: bigint,
): Price | undefined {
  const { feedIn, retail, tick } = params;
  const roundDown = (price: bigint): bigint => price - (price % tick);
  const middle = roundDown((feedIn + retail) / 2n);
  const price =
    side === 'buy'
      ? least(middle, roundDown(limit))
      : largest(middle, roundDown(limit + tick - 1n));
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
    const nowMs = await chainNow(actor);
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

  /** Takes a step once in a period, unless it was refused for a reason that passes. */
  async #takeOnce(
    step: string,
    at: { account: string; period: bigint },
    take: () => Promise<void>,
  ): Promise<void> {
    const name = `${step}/${at.account}`;
    if (this.#done.get(name) === at.period) return;
    try {
      await take();
    } catch (error) {
      if (!(error instanceof ProtocolError) || OUTAGES.has(error.code)) throw error;
      if (PASSING.has(error.code)) return;
      // The household has bid by itself, or this program did before a restart.
      if (error.code !== 'DUPLICATE_ORDER')
        this.#tell({ what: 'fault', account: at.account, code: error.code, text: error.message });
    }
    this.#done.set(name, at.period);
  }

  async #reveal(actor: Actor, { account, sealed }: Household, nowMs: bigint): Promise<void> {
    if (sealed === null) return;
    const period = BigInt(sealed.period) as PeriodIndex;
    await this.#takeIn(
      actor,
      { ...sealed, phase: () => 'reveal', account, period, nowMs },
      async (market) => {
        const price = choosePrice(market, sealed.side, BigInt(sealed.limit));
        if (price === undefined) return;
        const energyWh = BigInt(sealed.energyWh) as WattHour;
        const bid = {
          market: market.id,
          period,
          account: parseAccount(account),
          side: sealed.side,
          energyWh,
          price,
        };
        await submitTx(
          actor,
          { kind: 'revealFor', body: { ...bid, nonce: deriveNonce(actor, bid) } },
          {},
        );
        this.#tell({ ...bid, what: 'revealed', account });
      },
    );
  }

  async #bid(actor: Actor, { account, mandate }: Household, nowMs: bigint): Promise<void> {
    const periodMs = actor.parameters.markets.find(({ id }) => id === mandate?.market)?.periodMs;
    if (mandate === null || periodMs === undefined) return;
    const period = (nowMs / BigInt(periodMs) + 1n) as PeriodIndex;
    const isSealed = ({ mechanism }: MarketConfig): boolean => hasTrait(mechanism, 'sealsBids');
    const phase = (market: MarketConfig): PhaseName => (isSealed(market) ? 'declare' : 'orders');
    await this.#takeIn(
      actor,
      { market: mandate.market, phase, account, period, nowMs },
      async (market) => {
        const netWh = await this.#forecast(actor, account, { market, period });
        const side = netWh > 0n ? 'sell' : 'buy';
        const limit = selectLimit(mandate, side);
        const price = limit === null ? undefined : choosePrice(market, side, BigInt(limit));
        const energyWh = least(netWh > 0n ? netWh : -netWh, BigInt(mandate.energyWh)) as WattHour;
        if (price === undefined || energyWh === 0n || energyWh < market.params.minOrderWh) return;
        const bid: Bid = {
          market: market.id,
          period,
          account: parseAccount(account),
          side,
          energyWh,
          price,
        };
        if (isSealed(market)) {
          const nonce = deriveNonce(actor, bid);
          const hash = sealedBidHash({ ...bid, chainId: actor.chainId, biddingRound: 1, nonce });
          await submitTx(actor, { kind: 'sealFor', body: { ...bid, hash } }, {});
        } else await submitTx(actor, { kind: 'orderFor', body: bid }, {});
        this.#tell({ ...bid, what: 'bid', account });
      },
    );
  }

  async #takeIn(
    actor: Actor,
    step: {
      market: string;
      account: string;
      period: PeriodIndex;
      nowMs: bigint;
      phase(market: MarketConfig): PhaseName;
    },
    take: (market: MarketConfig) => Promise<void>,
  ): Promise<void> {
    const { period, nowMs } = step;
    const market = await this.#fetchMarket(actor, step.market, period);
    const phase = step.phase(market);
    if (refusePhase(market, { period, timeMs: nowMs as ChainMs }, phase) === undefined)
      await this.#takeOnce(phase, step, () => take(market));
  }

  /** Wh fed in less Wh drawn, by the home program's forecast; 0 where it cannot tell. */
  async #forecast(
    actor: Actor,
    account: string,
    at: { market: MarketConfig; period: bigint },
  ): Promise<bigint> {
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
    const guess = ownForecast({
      startMs: Number(at.period) * periodMs,
      periodMs,
      past: past.of(periodMs),
    });
    return guess === undefined ? 0n : BigInt(Math.trunc(middleOf(guess)));
  }
}

/** Ed25519 signatures are deterministic, and nobody else can compute this one. */
function deriveNonce({ signer }: Actor, { market, period, account }: Bid): Uint8Array {
  const name = `busbar-aggregator-nonce/${market}/${period}/${printAccount(account)}`;
  return sha256(signer.sign(utf8ToBytes(name))).slice(0, 16);
}
