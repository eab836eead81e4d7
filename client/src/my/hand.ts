// What the owner signs by hand: any transaction that is theirs, and terms of contracts for the
// other party. What would be of no use, or would cost a bond, is not signed (decision 0023).
import { ADDING_KINDS } from '../../../core/src/addingKinds.js';
import type { PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { ZERO_HASH } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { MY_KEY_KEPT_MS } from '../../../core/src/programLimits.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import { checkAmounts } from '../../../state/src/markets/bilateral/terms.js';
import { BUSY, fetchIsBooked, parseCode } from '../sending/outcome.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Agent } from '../agent/agent.js';
import type { ChainClock } from '../agent/clock.js';
import type { Keep } from '../agent/keep.js';
import { refuseOwnSide, refuseTime } from '../agent/listing.js';
import type { Parcel, Submitted } from '../agent/outbox.js';
import { checkSpending } from '../agent/spending.js';
import type { Wallet } from '../agent/wallet.js';
import { bodyIn } from './draft.js';
import type { MyKeeper } from './my.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

interface HandedIn extends Submitted {
  /** Another node was tried first, and may have taken it. */
  readonly wasSent?: boolean;
}

type Caller = Pick<RpcClient, 'call'>;

/** Tries one node after the other until one answers. */
export async function submitToNodes(
  nodes: { ask<T>(question: (node: Caller) => Promise<T>): Promise<T> },
  { bytes }: Parcel,
): Promise<HandedIn> {
  let attempts = 0;
  const answer = await nodes.ask((node) => {
    attempts++;
    return node.call('tx_submit', { bytes });
  });
  return { ...answer, wasSent: attempts > 1 };
}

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
  readonly handIn: (parcel: Parcel) => Promise<HandedIn>;
  /** To every node; those that do not answer are left out. */
  readonly tellAll: (message: (node: Caller) => Promise<unknown>) => Promise<void>;
  /** For transactions that may be requested again; absent: a restart forgets them. */
  readonly keep?: Keep;
}

/** A request, and the newest transaction that was signed for it. */
interface Sent {
  readonly intent: string;
  readonly parcel: Parcel;
  /** Of the request's first transaction, if that has expired without being booked. */
  readonly firstId?: string | undefined;
}

/**
 * Called with each new transaction before it is sent, which it prevents by throwing. Of those with
 * the same `firstId`, at most one is booked.
 */
type OnSigned = (signed: { id: string; firstId: string; body: BodyOf<TxKind> }) => void;

/** Signs a request, or signs it anew in place of `expired`. */
type Sign = (expired: Sent | undefined) => Sent;

const KEYED = 'sent/';
const UNKNOWN = 'unknown/';

const refuse = (code: ErrorCode, what: string): never => {
  throw new ProtocolError(code, `${what}: ${CODES[code].meaning}`);
};

const MAX_UNKNOWN = 100;
const REJECTED = 'the transaction was rejected';

const createUnknownOutcome = ({ id }: Parcel): ProtocolError =>
  new ProtocolError(
    'OUTCOME_UNKNOWN',
    `the outcome of the transaction ${id} is unknown: send the same request again within two ` +
      'days, which resumes it',
    { id },
  );

export class Hand {
  readonly #options: HandOptions;
  #count = 0;
  /** By their names in `keep`: requests with a key, and those whose outcome is unknown. */
  readonly #sent = new Map<string, Sent>();
  /** Ids of the transactions without a key that are being sent for the first time. */
  readonly #underWay = new Set<string>();

  constructor(options: HandOptions) {
    this.#options = options;
    for (const [name, text] of options.keep?.entries() ?? [])
      if ((name.startsWith(KEYED) || name.startsWith(UNKNOWN)) && text !== '')
        this.#sent.set(name, JSON.parse(text) as Sent);
  }

  /** `caller`: the id of a program's token, whose requests are kept apart from all others. */
  async send(
    { kind: named, body: json, key }: Parameters<MyKeeper['my_send']>[0],
    caller = '',
    onSigned?: OnSigned,
  ): Promise<{ id: string }> {
    const { kind, body } = bodyIn(named, json);
    const intent = `${kind} ${caller} ${JSON.stringify(Object.entries(json).sort())}`;
    const sign: Sign = (expired) => {
      const parcel = this.#sign(kind, body);
      const firstId = expired?.firstId ?? expired?.parcel.id;
      onSigned?.({ id: parcel.id, firstId: firstId ?? parcel.id, body });
      return { intent, parcel, firstId };
    };
    this.#forgetOld();
    return key === undefined
      ? this.#sendUnkeyed(intent, sign)
      : this.#sendKeyed(`${KEYED}${caller}/${key}`, intent, sign);
  }

  /** A key stands for one booked transaction, which is on the disk before it is sent. */
  async #sendKeyed(name: string, intent: string, sign: Sign): Promise<{ id: string }> {
    const earlier = this.#sent.get(name);
    if (earlier !== undefined && earlier.intent !== intent)
      throw new ProtocolError(
        'USAGE',
        'key: it was used for another transaction; choose a new one',
      );
    if (earlier !== undefined && (await this.#resume(earlier.parcel)))
      return { id: earlier.parcel.id };
    // Another call with this key has signed anew meanwhile.
    if (this.#sent.get(name) !== earlier) return this.#sendKeyed(name, intent, sign);
    const sent = sign(earlier);
    this.#remember(name, sent);
    const code = await this.#handIn(sent.parcel, false);
    return code === undefined ? { id: sent.parcel.id } : refuse(code, REJECTED);
  }

  /** The transaction is on the disk from before it is sent until its caller has the outcome. */
  async #sendUnkeyed(intent: string, sign: Sign): Promise<{ id: string }> {
    const [name, earlier] = this.#listUnknown().find(([, one]) => one.intent === intent) ?? [];
    if (name !== undefined && earlier !== undefined) {
      if (await this.#resume(earlier.parcel)) return this.#end(name, earlier.parcel);
      if (!this.#sent.has(name)) return this.#sendUnkeyed(intent, sign);
      this.#forget(name);
    }
    const sent = sign(earlier);
    const { parcel } = sent;
    this.#remember(UNKNOWN + parcel.id, sent);
    this.#underWay.add(parcel.id);
    const code = await this.#handIn(parcel, false).finally(() => this.#underWay.delete(parcel.id));
    if (code === undefined) return this.#end(UNKNOWN + parcel.id, parcel);
    this.#forget(UNKNOWN + parcel.id);
    return refuse(code, REJECTED);
  }

  #listUnknown(): readonly (readonly [string, Sent])[] {
    return [...this.#sent].filter(
      ([name, { parcel }]) => name.startsWith(UNKNOWN) && !this.#underWay.has(parcel.id),
    );
  }

  #remember(name: string, sent: Sent): void {
    this.#options.keep?.put(name, JSON.stringify(sent));
    this.#sent.set(name, sent);
  }

  /** What is only dropped may be back after a kill, and would swallow the next equal request. */
  #forget(name: string): void {
    const { keep } = this.#options;
    keep?.put(name, '');
    this.#sent.delete(name);
    keep?.drop([name]);
  }

  #forgetOld(): void {
    const oldestMs = this.#options.clock.now() - MY_KEY_KEPT_MS;
    const old = [...this.#sent].filter(([, { parcel }]) => parcel.untilMs <= oldestMs);
    const names = [...old, ...this.#listUnknown().slice(0, -MAX_UNKNOWN)].map(([name]) => name);
    for (const name of names) this.#sent.delete(name);
    this.#options.keep?.drop(names);
  }

  #sign(kind: TxKind, body: BodyOf<TxKind>): Parcel {
    const { wallet, clock, maxTxWindowMs, agent } = this.#options;
    checkSpending(agent(), { kind, body });
    const nowMs = Math.floor(clock.now());
    // The newest block is a little behind the clock.
    const from = BigInt(Math.max(0, nowMs - Math.floor(maxTxWindowMs / 2)));
    const window = { from, until: from + BigInt(maxTxWindowMs) };
    this.#count += 1;
    // The same twice is meant twice, once the first has succeeded.
    const name = `by hand/${nowMs}/${this.#count}`;
    const signed = wallet.sign({ kind, body, name }, window);
    const until = { fromMs: nowMs, untilMs: Number(window.until) };
    return { ...signed, kind: 'transaction', ...until };
  }

  /** Returns the code of a refusal. Throws OUTCOME_UNKNOWN. */
  async #handIn(parcel: Parcel, isRepeat: boolean): Promise<ErrorCode | undefined> {
    const { status, code, wasSent } = await this.#options.handIn(parcel).catch((error: unknown) => {
      // This is the last node's failure; an earlier one may have taken the transaction.
      throw error instanceof ProtocolError ? createUnknownOutcome(parcel) : error;
    });
    if (status !== 'rejected' || code === 'DUPLICATE_TX') return undefined;
    if ((isRepeat || wasSent === true) && BUSY.has(code)) throw createUnknownOutcome(parcel);
    return parseCode(code);
  }

  /** Sends it again. False: it has expired without being booked. */
  async #resume(parcel: Parcel): Promise<boolean> {
    const code = await this.#handIn(parcel, true);
    if (code === undefined) return true;
    return code === 'EXPIRED' ? this.#isBooked(parcel) : refuse(code, REJECTED);
  }

  /** Of an expired transaction. Throws OUTCOME_UNKNOWN. */
  async #isBooked(parcel: Parcel): Promise<boolean> {
    const { tellAll, maxTxWindowMs: windowMs } = this.#options;
    const isBooked = await fetchIsBooked(tellAll, { ...parcel, windowMs });
    if (isBooked === undefined) throw createUnknownOutcome(parcel);
    return isBooked;
  }

  /** What it changed may undo an earlier setting, which then has to be signed anew. */
  #end(name: string, parcel: Parcel): { id: string } {
    const settings = this.#listUnknown().filter(
      ([, { intent }]) => !ADDING_KINDS.has(intent.split(' ')[0] ?? ''),
    );
    try {
      for (const one of new Set([...settings.map(([other]) => other), name])) this.#forget(one);
    } catch {
      // The record stays on a full disk, so the next equal request resumes this one.
      throw createUnknownOutcome(parcel);
    }
    return { id: parcel.id };
  }

  readonly agree: MyKeeper['my_agree'] = async (asked) => {
    const { wallet, markets, tellAll, agent } = this.#options;
    if (agent()?.isMovingOut === true) refuse('MOVING_OUT', 'the contract was not signed');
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
