// `busbar grid run`: the DSO's program on a real node and clock. A mistake in its options, key or
// file stops it at the start. Later faults are reported once, and it goes on trying.
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChainMs } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { buildTx } from '../../../core/src/tx.js';
import { chainClock } from '../../../home/src/agent/clock.js';
import { Outbox, type Submitted } from '../../../home/src/agent/outbox.js';
import type { Wallet } from '../../../home/src/agent/wallet.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { moneyIn } from '../arguments.js';
import { type NodeOptions, openClient, type Parameters, type Scale } from '../connection/client.js';
import { configOf } from '../connection/marketConfig.js';
import { marketOf } from '../connection/marketNow.js';
import { type KeyOptions, openSigner } from '../signing/keystore.js';
import { accountAt, type Actor, createActor } from '../signing/submit.js';
import { describeGridEvent, type GridEvent } from './events.js';
import { FlowsFile } from './flowsFile.js';
import { GridProgram } from './program.js';

export interface GridRunOptions extends NodeOptions, KeyOptions {
  /** Absent: every market that needs the DSO, also those that open later. */
  readonly market?: string;
  readonly flows?: string;
  readonly budget?: string;
  readonly signal: AbortSignal;
  readonly report: (event: GridEvent, text: string) => void;
}

/** Chain ms between two turns; on a fast chain at least MIN_TURN_MS of real time. */
const TURN_MS = 2000;
const MIN_TURN_MS = 25;
/** Real ms between two attempts to reach a node, and between two looks at the markets. */
const RECONNECT_MS = 1000;
const REFRESH_MS = 5000;
const TRANSIENT: ReadonlySet<string> = new Set(['RPC_UNREACHABLE', 'NOT_READY']);

const pause = (ms: number, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => undefined);

/** Reports a fault when it begins and when it ends. */
class Reporter {
  scale: Scale = { price: 0, money: 0 };
  readonly #report: GridRunOptions['report'];
  readonly #faults = new Map<string, string>();

  constructor(report: GridRunOptions['report']) {
    this.#report = report;
  }

  readonly tell = (event: GridEvent): void =>
    this.#report(event, describeGridEvent(event, this.scale));

  /** Returns the error of `work`, if it failed. */
  async attempt(about: string, work: () => unknown): Promise<ProtocolError | undefined> {
    try {
      await work();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      // An outage is one fault, whichever call meets it.
      const subject = TRANSIENT.has(error.code) ? 'node' : about;
      if (this.#faults.get(subject) !== error.code)
        this.tell({ what: 'fault', about: subject, code: error.code, text: error.message });
      this.#faults.set(subject, error.code);
      return error;
    }
    if (this.#faults.delete(about)) this.tell({ what: 'recovered', about });
    return undefined;
  }
}

/** The salt follows from the name, so a restart signs the same bytes. */
function createWallet({ chainId, account, signer }: Actor): Pick<Wallet, 'account' | 'sign'> {
  return {
    account: printAccount(account),
    sign({ kind, body, name }, { from, until }) {
      const salt = sha256(new TextEncoder().encode(name)).slice(0, 8);
      const [validFrom, validUntil] = [from as ChainMs, until as ChainMs];
      const draft = { kind, body, sender: account, validFrom, validUntil, salt };
      const { id, bytes } = buildTx(chainId, draft, (message) => signer.sign(message));
      return { id: toHex(id), bytes: toHex(bytes) };
    },
  };
}

/** Throws NOT_ALLOWED. */
async function checkKey({ client, account, signer }: Actor): Promise<void> {
  const found = await accountAt(client, account);
  if (found?.roles.includes('grid') === true && found.publicKey === toHex(signer.publicKey)) return;
  throw new ProtocolError(
    'NOT_ALLOWED',
    "this key is not the DSO's on this chain: give its key with --key, or have the validators " +
      'appoint this one',
  );
}

class GridService {
  readonly #options: GridRunOptions;
  readonly #reporter: Reporter;
  readonly #outbox: Outbox;
  readonly #flows: FlowsFile | undefined;
  readonly #budget: bigint | undefined;
  /** By the parameters of their markets, so that a change of them starts a new program. */
  #programs = new Map<string, { readonly market: string; readonly program: GridProgram }>();
  #actor: Actor;
  #served: string | undefined;
  /** A refused transaction is tried again until its deadline, but reported once. */
  #refused = '';
  #refreshAt = 0;

  constructor(actor: Actor, options: GridRunOptions, reporter: Reporter) {
    const { flows, budget, market } = options;
    this.#actor = actor;
    this.#options = options;
    this.#reporter = reporter;
    if (market !== undefined && !looksAtLines(configOf(marketOf(actor, market))))
      throw new ProtocolError('WRONG_MECHANISM', `${market} needs nothing from the DSO`);
    this.#budget = budget === undefined ? undefined : moneyIn(budget, actor.scale, 'budget');
    this.#flows = flows === undefined ? undefined : new FlowsFile(flows, actor.parameters);
    this.#flows?.refresh();
    this.#outbox = new Outbox({
      now: () => performance.now(),
      submit: (all) => this.#submit(all),
      onRefused: ({ kind, untilMs }, code) => {
        if (this.#refused === `${untilMs}/${code}`) return;
        this.#refused = `${untilMs}/${code}`;
        reporter.tell({ what: 'refused', kind: kind === 'sign' ? 'signature' : kind, code });
      },
    });
  }

  async run(): Promise<void> {
    const { signal } = this.#options;
    const { wallStartMs, chainStartMs, rate } = this.#actor.parameters.clock;
    const origin = { wallStartMs: BigInt(wallStartMs), chainStartMs: BigInt(chainStartMs) };
    const clock = chainClock({ ...origin, rate: Number(rate) });
    while (!signal.aborted) {
      const isConnected = await this.#refresh();
      if (isConnected && clock.now() >= Number(chainStartMs)) await this.#turn(clock.now);
      await pause(isConnected ? Math.max(MIN_TURN_MS, TURN_MS / clock.rate) : RECONNECT_MS, signal);
    }
  }

  async #turn(now: () => number): Promise<void> {
    const { client } = this.#actor;
    await this.#reporter.attempt('flows file', () => this.#flows?.refresh());
    // Signatures come first: they have the shortest deadline.
    for (const duty of ['watch', 'publish', 'curtail'] as const) {
      for (const { market, program } of this.#programs.values()) {
        const about = `${market}, ${duty === 'watch' ? 'sign' : duty}`;
        const error = await this.#reporter.attempt(about, () => program[duty](client, now()));
        if (error === undefined || !TRANSIENT.has(error.code)) continue;
        this.#refreshAt = 0;
        return;
      }
      await this.#outbox.flush(now());
    }
  }

  /** Follows markets that open or change, a new key, and a node that moved. False: no node. */
  async #refresh(): Promise<boolean> {
    if (performance.now() < this.#refreshAt) return true;
    const error = await this.#reporter.attempt('node', async () => {
      const client = openClient(this.#options);
      const parameters = await client.call('chain_parameters', {});
      if (parameters.chainId !== this.#actor.parameters.chainId)
        throw new ProtocolError('GENESIS', 'it now runs another chain: restart this program');
      this.#actor = { ...this.#actor, client, parameters };
    });
    if (error !== undefined) return false;
    this.#refreshAt = performance.now() + REFRESH_MS;
    this.#serve(this.#actor.parameters);
    await this.#reporter.attempt('key', () => checkKey(this.#actor));
    return true;
  }

  #serve({ markets }: Parameters): void {
    const { tell } = this.#reporter;
    const wanted = markets.filter(
      (view) => looksAtLines(configOf(view)) && (this.#options.market ?? view.id) === view.id,
    );
    const shared = { wallet: createWallet(this.#actor), flows: this.#flows, budget: this.#budget };
    const send = this.#outbox.add.bind(this.#outbox);
    this.#programs = new Map(
      wanted.map((view) => {
        const key = JSON.stringify(view);
        const program =
          this.#programs.get(key)?.program ??
          new GridProgram({ ...shared, market: configOf(view), send, tell });
        return [key, { market: view.id, program }];
      }),
    );
    const ids = wanted.map(({ id }) => id);
    if (ids.join() !== this.#served) tell({ what: 'serving', markets: ids });
    this.#served = ids.join();
    this.#outbox.waitsMs.length = 0;
  }

  async #submit(all: readonly string[]): Promise<readonly Submitted[]> {
    const asked = all.map((bytes) => ({ bytes }));
    const answers = await this.#actor.client.batch('tx_submit', asked);
    return answers.map((one) =>
      one.ok ? one.result : { status: 'rejected', code: one.error.code },
    );
  }
}

/** Waits for the node: at boot this program may start first. undefined: it was stopped. */
async function connect(options: GridRunOptions, reporter: Reporter): Promise<Actor | undefined> {
  while (!options.signal.aborted) {
    const client = openClient(options);
    try {
      const parameters = await client.call('chain_parameters', {});
      const actor = await createActor(
        client,
        parameters,
        await openSigner(options, parameters.demo),
      );
      await checkKey(actor);
      return actor;
    } catch (error) {
      if (!(error instanceof ProtocolError) || !TRANSIENT.has(error.code)) throw error;
      await reporter.attempt('node', () => Promise.reject(error));
      await pause(RECONNECT_MS, options.signal);
    }
  }
  return undefined;
}

/** Runs until `signal` aborts. */
export async function runGrid(options: GridRunOptions): Promise<void> {
  const reporter = new Reporter(options.report);
  const actor = await connect(options, reporter);
  if (actor === undefined) return;
  reporter.scale = actor.scale;
  await new GridService(actor, options, reporter).run();
}
