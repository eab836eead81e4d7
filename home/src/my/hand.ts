// What the owner signs by hand: any transaction that is theirs, and terms of contracts for the
// other party. What would be of no use, or would cost a bond, is not signed (decision 0023).
import type { PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { ZERO_HASH } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { checkAmounts } from '../../../state/src/markets/bilateral/terms.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Agent } from '../agent/agent.js';
import type { ChainClock } from '../agent/clock.js';
import { refuseOwnSide, refuseTime } from '../agent/listing.js';
import type { Parcel, Submitted } from '../agent/outbox.js';
import type { Wallet } from '../agent/wallet.js';
import { bodyIn } from './draft.js';
import type { MyKeeper } from './my.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

export interface HandOptions {
  readonly wallet: Wallet;
  readonly clock: ChainClock;
  readonly markets: readonly MarketConfig[];
  /** Parameter of the chain: the longest window of a transaction, chain ms. */
  readonly maxTxWindowMs: number;
  readonly agent: () => Agent | undefined;
  /** The market that settles the meter. */
  readonly market: () => MarketConfig | undefined;
  /** Hands it in, and again until it is final; gives what a node says to it first. */
  readonly handIn: (parcel: Parcel) => Promise<Submitted>;
  /** To every node; those that do not answer are left out. */
  readonly tellAll: (message: (node: Pick<RpcClient, 'call'>) => Promise<unknown>) => Promise<void>;
}

/** Amounts that leave the account for good. */
const GIVEN: ReadonlySet<string> = new Set(['transfer', 'offerPoints']);

const refuse = (code: ErrorCode, what: string): never => {
  throw new ProtocolError(code, `${what}: ${CODES[code].meaning}`);
};

export class Hand {
  readonly #options: HandOptions;
  #count = 0;

  constructor(options: HandOptions) {
    this.#options = options;
  }

  readonly send: MyKeeper['my_send'] = async ({ kind: named, body: json }) => {
    const { wallet, clock, maxTxWindowMs, agent, handIn } = this.#options;
    const { kind, body } = bodyIn(named, json);
    if (GIVEN.has(kind) && 'amount' in body && agent()?.needs(body.amount) === true)
      throw new ProtocolError(
        'INSUFFICIENT_FUNDS',
        'the transaction was not sent: a sealed bid needs this money when it is revealed, or ' +
          'its bond is forfeited. Send less, or wait until the bid is revealed',
      );
    const nowMs = Math.floor(clock.now());
    // The newest block is a little behind the clock.
    const from = BigInt(Math.max(0, nowMs - Math.floor(maxTxWindowMs / 2)));
    const window = { from, until: from + BigInt(maxTxWindowMs) };
    this.#count += 1;
    // The same twice is meant twice.
    const name = `by hand/${nowMs}/${this.#count}`;
    const signed = wallet.sign({ kind, body, name }, window);
    const until = { fromMs: nowMs, untilMs: Number(window.until) };
    const { status, code } = await handIn({ ...signed, kind: 'transaction', ...until });
    if (status === 'rejected') refuse(codeIn(code), 'the transaction was rejected');
    return { id: signed.id };
  };

  readonly agree: MyKeeper['my_agree'] = async (asked) => {
    const { wallet, markets, tellAll } = this.#options;
    const market = markets.find(({ id }) => id === asked.market);
    if (market === undefined) return refuse('UNKNOWN_MARKET', 'the contract was not signed');
    const { seller, buyer } = asked;
    const terms: ListingTerms = {
      ...{ market: market.id, period: asked.period as PeriodIndex, seller, buyer, count: 1 },
      energyWh: asked.energyWh as WattHour,
      price: asked.price as Price,
      ...{ replaces: undefined, noteHash: ZERO_HASH },
    };
    const code = this.#refuseTerms(market, terms);
    if (code !== undefined)
      refuse(code, 'the contract was not signed, because the chain would refuse to list it');
    const signature = toHex(wallet.countersign(terms));
    const told = {
      ...{ market: market.id, period: String(terms.period), signature },
      ...{ seller: printAccount(seller), buyer: printAccount(buyer) },
      ...{ energyWh: String(terms.energyWh), price: String(terms.price) },
    };
    await tellAll((node) => node.call('listing_sign', told));
    return { signature };
  };

  #refuseTerms(market: MarketConfig, terms: ListingTerms): ErrorCode | undefined {
    const { wallet, clock, agent, market: settler } = this.#options;
    if (!hasTrait(market.mechanism, 'negotiatesContracts')) return 'WRONG_MECHANISM';
    if (equalBytes(terms.seller, terms.buyer)) return 'SELF_TRADE';
    const isSeller = equalBytes(terms.seller, wallet.id);
    if (!isSeller && !equalBytes(terms.buyer, wallet.id)) return 'NOT_ALLOWED';
    const account = agent()?.account;
    const code =
      checkAmounts(market, terms) ?? refuseTime(market, terms, BigInt(Math.floor(clock.now())));
    if (code !== undefined || account === undefined) return code;
    const side = isSeller ? 'sell' : 'buy';
    const about = { side, connection: account, free: account.available } as const;
    return refuseOwnSide(market, terms, { ...about, settler: settler() ?? market });
  }
}

const codeIn = (code: string | undefined): ErrorCode =>
  code !== undefined && Object.hasOwn(CODES, code) ? (code as ErrorCode) : 'RPC_FAULT';
