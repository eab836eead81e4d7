// Runs the home program's agent in this process, for manual orders only. It knows how each market
// seals, reveals, signs and confirms. Its transactions get their signature on the way out.
import { present } from '../../../core/src/assert.js';
import { type PublicKey, printAccount } from '../../../core/src/ids.js';
import { type ListingTerms, listingBytes } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { Agent, type PeriodView } from '../../../client/src/agent/agent.js';
import { extractSourcing, type OwnAccount } from '../../../client/src/agent/chain.js';
import { readSendingMs } from '../../../client/src/agent/clock.js';
import { CARRIERS } from '../../../client/src/agent/fate.js';
import { type Keep, MemoryKeep } from '../../../client/src/agent/keep.js';
import type { Place } from '../../../client/src/agent/meeting.js';
import { addMissedBid, type Bidder } from '../../../client/src/agent/missedBid.js';
import { type Caller, fetchPeriod } from '../../../client/src/agent/news.js';
import { isOver, Outbox, type Parcel, type Submitted } from '../../../client/src/agent/outbox.js';
import { tradedOf } from '../../../client/src/agent/outcome.js';
import { MeterPast } from '../../../client/src/agent/past.js';
import { BID } from '../../../client/src/agent/promises.js';
import { checkSpending } from '../../../client/src/agent/spending.js';
import { ownStrategy } from '../../../client/src/agent/strategy.js';
import { DEFAULT_TERMS } from '../../../client/src/agent/terms.js';
import { walletOf } from '../../../client/src/agent/wallet.js';
import { createWishError, findPlace } from '../../../client/src/agent/wish.js';
import type { Wished } from '../../../client/src/agent/wishes.js';
import { NodeMeeting } from '../../../client/src/trading/meeting.js';
import { configOf } from '../../../client/src/marketConfig.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { type ErrorCode, ProtocolError } from '../errors.js';
import { addSignature, computeLeadMs, leaveUnsigned, type Session, signBytes } from './session.js';

export interface RunnerOptions {
  readonly session: Session;
  readonly keep: Keep;
  /** Nonces and salts are derived from it, so the same bid is revealed after a crash. */
  readonly seed: Uint8Array;
  /** Makes `keep` durable. It is called before anything is sent. */
  readonly save: () => Promise<void>;
  /** The chain has not taken a transaction of that order. */
  readonly onRefused: (order: string, code: ErrorCode) => void;
}

function readAccount(profile: ResultOf<'account_get'>): OwnAccount {
  const { account, available, arrears, connection, status } = profile;
  if (available === undefined)
    throw new ProtocolError('RPC_TOKEN', `the token may not read the balance of ${account}`);
  return {
    available: BigInt(available),
    pMaxImportW: BigInt(connection?.pMaxImportW ?? 0),
    pMaxExportW: BigInt(connection?.pMaxExportW ?? 0),
    green: profile.green === true,
    sourcing: extractSourcing(profile),
    barred: status === 'suspended' ? 'suspended' : arrears !== '0' ? 'arrears' : undefined,
  };
}

/** Holds a buyer's terms back until the signer has signed them. */
class SigningMeeting extends NodeMeeting {
  readonly #unsigned: ListingTerms[] = [];

  override hand(terms: ListingTerms): void {
    this.#unsigned.push(terms);
  }

  async sign({ signer, chainId }: Session): Promise<void> {
    for (const terms of [...this.#unsigned]) {
      super.hand(terms, await signBytes(signer, listingBytes(chainId, terms)));
      this.#unsigned.shift();
    }
  }
}

export interface ChainView {
  readonly markets: ResultOf<'chain_parameters'>['markets'];
  readonly profile: ResultOf<'account_get'>;
}

export class AgentRunner {
  readonly markets: readonly MarketConfig[];
  /** The market that settles the account's meter. */
  readonly market: string;
  readonly #options: RunnerOptions;
  readonly #client: Caller;
  readonly #agent: Agent;
  readonly #meeting: SigningMeeting;
  readonly #outbox: Outbox;
  readonly #unsigned: Parcel[] = [];
  /** By their signed bytes: those that no node has taken yet. */
  readonly #unsent = new Map<string, Parcel>();
  #account: OwnAccount;

  constructor(options: RunnerOptions, { markets, profile }: ChainView) {
    const { session, keep, seed } = options;
    const { chainId, call, parameters } = session;
    if (profile.market === null)
      throw new ProtocolError('NOT_ENROLLED', `${profile.account} has no meter in any market`);
    this.#options = options;
    this.markets = markets.map(configOf);
    this.market = profile.market;
    this.#account = readAccount(profile);
    this.#client = { call } as Caller;
    const publicKey = session.signer.publicKey as PublicKey;
    const owner = { seed, publicKey, account: session.account };
    const backend = { keyPair: () => ({ publicKey, sign: leaveUnsigned }) };
    const wallet = walletOf({ name: '', owner, meter: owner }, { chainId, backend });
    const send = (parcel: Parcel): void => void this.#unsigned.push(parcel);
    this.#meeting = new SigningMeeting({
      markets: this.markets,
      wallet,
      send,
      ask: (question) => question(this.#client),
      tellAll: async (message) => void (await message(this.#client)),
    });
    this.#outbox = new Outbox({
      now: () => performance.now(),
      submit: (all) => Promise.all(all.map((bytes) => this.#submit(bytes))),
      onRefused: (parcel, code) => this.#noteRefusal(parcel, code as ErrorCode),
    });
    this.#agent = new Agent({
      chain: {
        chainId,
        startMs: Number(parameters.clock.chainStartMs),
        priceDecimals: Number(parameters.money.priceDecimals),
        markets: this.markets,
      },
      market: this.market,
      wallet,
      keep,
      send,
      meeting: this.#meeting,
      isByHand: true,
      past: new MeterPast(new MemoryKeep()),
      forecast: () => undefined,
      strategy: ownStrategy,
      terms: () => DEFAULT_TERMS,
      account: () => this.#account,
      tell: () => undefined,
    });
  }

  async #submit(bytes: string): Promise<Submitted> {
    const answer = await this.#options.session.call('tx_submit', { bytes });
    if (answer.status === 'accepted' || isOver(answer)) this.#unsent.delete(bytes);
    return answer;
  }

  #noteRefusal({ kind, about }: Parcel, code: ErrorCode): void {
    const market = this.markets.find(({ id }) => id === about?.market);
    if (about === undefined || market === undefined || !CARRIERS.has(kind)) return;
    const { promises } = this.inspect(findPlace(market, BigInt(about.startMs)));
    const order = promises.find(({ name }) => name === BID)?.order;
    if (order !== undefined) this.#options.onRefused(order, code);
  }

  inspect(place: Place): PeriodView {
    return this.#agent.inspect(place);
  }

  /** Throws INSUFFICIENT_FUNDS if a sealed bid needs the money, also one that is due now. */
  checkSpending(tx: Parameters<typeof checkSpending>[1]): void {
    this.#agent.turn(this.#options.session.clock.now());
    checkSpending(this.#agent, tx);
  }

  updateAccount(profile: ResultOf<'account_get'>): void {
    this.#account = readAccount(profile);
  }

  /** Sets the period's order, or cancels it without a bid. Throws why the market would refuse. */
  setBid(place: Place, wished: Wished): void {
    const { clock } = this.#options.session;
    const when = { nowMs: clock.now(), leadMs: computeLeadMs(clock) };
    const refusal = this.#agent.wish(place, wished, when);
    if (refusal !== undefined) throw createWishError(refusal);
  }

  /** Whether the agent still has something to do in a period, such as confirming a delivery. */
  isWatching(market: string, period: bigint): boolean {
    const watched = this.#agent.watched(this.#options.session.clock.now());
    return watched.some((one) => one.market === market && one.period === period);
  }

  async turn(): Promise<void> {
    const { session } = this.#options;
    const { clock } = session;
    await this.#meeting.sign(session);
    await this.#meeting.turn(clock.now());
    this.#agent.turn(clock.now());
    await this.#flush();
    await this.look();
    await this.#flush();
  }

  /** Shows the agent the periods that it watches, and what it has traded in them so far. */
  async look(): Promise<void> {
    const { clock, account: id } = this.#options.session;
    const account = printAccount(id);
    for (const at of this.#agent.watched(clock.now())) {
      const news = await fetchPeriod(this.#client, { ...at, account });
      const order = news.order && { ...news.order, traded: tradedOf(account, news.trades) };
      const market = present(
        this.markets.find((one) => one.id === at.market),
        'a watched market',
      );
      const view = this.inspect(at as Place);
      const bidder: Bidder = { ask: (query) => query(this.#client), account, market, view };
      this.#agent.see(await addMissedBid({ ...news, order }, bidder), clock.now());
    }
  }

  async #flush(): Promise<void> {
    const { session, save } = this.#options;
    await save();
    for (const parcel of [...this.#unsigned]) {
      const bytes = await addSignature(session, parcel.bytes);
      this.#outbox.add({ ...parcel, bytes });
      this.#unsent.set(bytes, parcel);
      this.#unsigned.shift();
    }
    await this.#outbox.flush(readSendingMs(session.clock));
    for (const [bytes, parcel] of this.#unsent) {
      if (parcel.untilMs > session.clock.now()) continue;
      this.#unsent.delete(bytes);
      this.#noteRefusal(parcel, parcel.kind === 'reveal' ? 'NOT_REVEALED' : 'EXPIRED');
    }
  }
}
