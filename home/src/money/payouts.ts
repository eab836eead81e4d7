// Payouts that a running home requests. Each is signed once and is on the disk before it is sent,
// so a repeated request, even after a restart, can only send the same transaction again.
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { fetchIsBooked, parseCode } from '../../../client/src/sending/outcome.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';
import type { Nodes } from '../../../client/src/nodes.js';
import type { Known, Trading } from '../../../client/src/trading/trading.js';
import type { Payout } from '../setup/householdMethods.js';
import { createPayoutBody } from './payout.js';
import { DAY_MS } from '../../../core/src/time.js';

export interface PayoutOptions {
  readonly dir: string;
  readonly home: HomeChain;
  readonly wallet: Wallet;
  readonly trading: Pick<Trading, 'known' | 'agent' | 'send' | 'hurry'>;
  readonly nodes: Pick<Nodes, 'ask' | 'tellAll'>;
  readonly events: Pick<HomeEvents, 'tell'>;
  /** Aborted when the home stops. */
  readonly signal: AbortSignal;
}

const MAX_AWAITED_MS = 30 * DAY_MS;

const storedForm = z.object({
  key: z.string(),
  id: z.string(),
  amount: z.string(),
  at: z.string(),
  state: z.enum(['pending', 'booked', 'failed']),
  /** The signed transaction, and the chain ms from which no block can take it. */
  bytes: z.string(),
  untilMs: z.number(),
});
type Stored = z.output<typeof storedForm>;

const KEPT_PAYOUTS = 20;
/** Wall ms: a silent node must not keep the page waiting. */
const FOLLOW_MS = 5000;
const FOLLOW_EVERY_MS = 60_000;

const showPayout = ({ key, id, amount, at, state }: Stored): Payout => ({
  key,
  id,
  amount,
  at,
  state,
});

const refuse = (code: ErrorCode, why: string = CODES[code].meaning): ProtocolError =>
  new ProtocolError(code, `the payout was not requested: ${why}`);

const createUnknownOutcome = (id: string): ProtocolError =>
  new ProtocolError(
    'OUTCOME_UNKNOWN',
    `the outcome of the payout ${id} is unknown: repeat it with the same key`,
    { id },
  );

/** Throws NOT_READY. */
export function requireKnown({ known }: Pick<Trading, 'known'>): Known {
  if (known !== undefined) return known;
  throw new ProtocolError(
    'NOT_READY',
    'the home has not verified the chain yet: try again shortly',
  );
}

export class Payouts {
  readonly #options: PayoutOptions;
  readonly #path: string;

  constructor(options: PayoutOptions) {
    this.#options = options;
    this.#path = homePaths(options.dir).payouts;
  }

  /** Newest first. It also sends a pending payout again. */
  async list(): Promise<Payout[]> {
    await this.#followPending();
    return this.#read().map(showPayout);
  }

  /** Throws what the chain would refuse, CONFLICT and OUTCOME_UNKNOWN. */
  async request(key: string, amount: bigint): Promise<Payout> {
    await this.#followPending();
    // Nothing is awaited from here until the record is written, so two requests cannot both pass.
    const earlier = this.#read().find((one) => one.key === key);
    if (earlier?.amount === String(amount)) {
      // A repeat succeeds only once a node has taken it; a refusal says nothing of the first copy.
      if (earlier.state === 'pending' && (await this.#send(earlier)) !== undefined)
        throw createUnknownOutcome(earlier.id);
      return showPayout(earlier);
    }
    if (earlier !== undefined) throw refuse('CONFLICT', 'this key was used for another amount');
    const stored = this.#sign(key, amount);
    writeJsonDurably(this.#path, [stored, ...this.#read()].slice(0, KEPT_PAYOUTS));
    // The page shows a failure of this when it lists the payouts.
    this.#followUntilDecided().catch(() => undefined);
    const code = await this.#send(stored);
    if (code !== undefined) {
      this.#setState(key, 'failed');
      throw refuse(code);
    }
    this.#options.events.tell('news', 'money', `a payout was requested, transaction ${stored.id}`);
    return showPayout(stored);
  }

  #sign(key: string, amount: bigint): Stored {
    const { dir, home, wallet, trading } = this.#options;
    const body = createPayoutBody(readGenesis(readJsonIfThere(homePaths(dir).genesis)), amount);
    const { available, arrears } = requireKnown(trading).profile;
    if (this.#isAwaiting())
      throw refuse('CONFLICT', 'an earlier payout is not confirmed yet; wait for it');
    if (arrears > 0n) throw refuse('ARREARS');
    if (available < amount) throw refuse('INSUFFICIENT_FUNDS', 'the account has less available');
    if (trading.agent?.needs(amount) === true)
      throw refuse('INSUFFICIENT_FUNDS', 'a sealed bid needs this money until it is revealed');
    const nowMs = Math.floor(home.clock.now());
    const { maxTxWindowMs } = home.chain.consensus;
    // The newest block is a little behind the clock.
    const fromMs = Math.max(0, nowMs - Math.floor(maxTxWindowMs / 2));
    const untilMs = fromMs + maxTxWindowMs;
    const window = { from: BigInt(fromMs), until: BigInt(untilMs) };
    const { id, bytes } = wallet.sign({ kind: 'transfer', body, name: `payout/${key}` }, window);
    return { key, id, amount: String(amount), at: String(nowMs), state: 'pending', bytes, untilMs };
  }

  /** Returns the code of a refusal. Throws OUTCOME_UNKNOWN. */
  async #send({ id, bytes, at, untilMs }: Stored): Promise<ErrorCode | undefined> {
    const { nodes, trading } = this.#options;
    const { status, code = '' } = await nodes
      .ask((link) => link.call('tx_submit', { bytes }))
      .catch((error: unknown) => {
        if (!(error instanceof ProtocolError)) throw error;
        throw createUnknownOutcome(id);
      });
    if (status === 'rejected' && code !== 'DUPLICATE_TX') return parseCode(code);
    trading.send({ id, bytes, kind: 'transaction', fromMs: Number(at), untilMs });
    return undefined;
  }

  /** Once its blocks have expired, a payout stays undecided, and must not bar all later ones. */
  #isAwaiting(): boolean {
    return this.#read().some(
      ({ state, untilMs }) =>
        state === 'pending' && this.#options.home.clock.now() < untilMs + MAX_AWAITED_MS,
    );
  }

  /** A node that prunes forgets a transaction, so the outcome must not wait for the next visit. */
  async #followUntilDecided(): Promise<void> {
    while (this.#isAwaiting()) {
      await sleep(FOLLOW_EVERY_MS, undefined, { ref: false, signal: this.#options.signal });
      await this.#followPending();
    }
  }

  /** A payout has failed only once a node has all blocks of its window, and none has booked it. */
  async #followPending(): Promise<void> {
    const pending = this.#read().findLast(({ state }) => state === 'pending');
    if (pending === undefined) return;
    const { nodes, trading, home } = this.#options;
    const { key, id, bytes, at, untilMs } = pending;
    const isBooked = await fetchIsBooked(
      (question) =>
        Promise.race([nodes.tellAll(question), sleep(FOLLOW_MS, undefined, { ref: false })]),
      { id, untilMs, windowMs: home.chain.consensus.maxTxWindowMs },
    );
    if (isBooked === undefined)
      return trading.send({ id, bytes, kind: 'transaction', fromMs: Number(at), untilMs });
    this.#setState(key, isBooked ? 'booked' : 'failed');
    trading.hurry();
  }

  #setState(key: string, state: Stored['state']): void {
    writeJsonDurably(
      this.#path,
      this.#read().map((one) => (one.key === key ? { ...one, state } : one)),
    );
  }

  #read(): readonly Stored[] {
    const parsed = z.array(storedForm).safeParse(readJsonIfThere(this.#path) ?? []);
    if (parsed.success) return parsed.data;
    const why = 'is damaged: look for your last payout in the journal, then delete the file';
    throw new ProtocolError('FILE_FORMAT', `${this.#path} ${why}`, { path: this.#path });
  }
}
