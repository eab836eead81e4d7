// The homes of a demo audit their bills, check tallies and countersign, with the code of `busbar
// home`. They share one verified header, and their requests travel in batches.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import type { Parcel } from '../../../client/src/agent/outbox.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import { type AuditedStep, Auditor } from '../../../client/src/audit/auditor.js';
import type { Confirmation } from '../../../client/src/confirm/confirmation.js';
import { describeDifference } from '../../../client/src/audit/sentences.js';
import { Countersigner } from '../../../client/src/confirm/countersigner.js';
import { takeVerifierTurn } from '../../../client/src/confirm/turn.js';
import { type Checked, StateReader } from '../../../client/src/confirm/reading.js';
import type { Link, Nodes } from '../../../client/src/nodes.js';
import { formatFinding } from '../../../client/src/verify/findingForms.js';
import {
  createProvider,
  followHeaders,
  HeaderStore,
  type VerifiedHeader,
} from '../../../client/src/verify/follower.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { isConfirmed } from '../../../core/src/countersigning.js';
import { present } from '../../../core/src/assert.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import type { BillAlarm } from '../../../home/src/run/auditing.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { trustedGenesis } from '../../../light/src/start.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { askWay } from '../../../rpc/src/client/given.js';
import type { Chain } from '../../../state/src/chain.js';
import { COUNTERSIGNATURES, TALLIES } from '../../../state/src/confirmation/tables.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import type { NodePool } from './pool.js';

export interface SignersOptions {
  readonly genesis: Genesis;
  readonly dir: string;
  readonly clock: ChainClock;
  readonly pool: NodePool;
  readonly verify: VerifySignature;
  readonly send: (parcel: Parcel) => void;
  readonly say: (text: string) => void;
  /** The homes check once in so many periods. */
  readonly stride: number;
}

export interface DemoAlarm {
  readonly home: string;
  readonly text: string;
  /** From which `busbar verify` repeats the finding. */
  readonly file: string;
}

export interface DemoConfirmation extends Confirmation {
  readonly alarms: readonly DemoAlarm[];
  /** Why the homes could not finish their last check. */
  readonly failure?: string | undefined;
  /** The other counts are those of one home: at most 16 neighbours, and periods since yesterday. */
  readonly homesSigned?: number;
  readonly periodsConfirmed?: number;
}

const NOTHING_CONFIRMED: Confirmation = {
  neighbours: 0,
  signers: 0,
  settled: 0,
  confirmed: 0,
  countedBy: 'operator',
  missing: [],
};

interface Home {
  readonly wallet: Wallet;
  readonly auditor: Auditor;
  readonly signer: Countersigner;
}

interface Request {
  readonly params: object;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** Sends the calls of one method that are made in one turn of the event loop as one batch. */
function createBatchingLink(pool: NodePool): Link {
  const waiting = new Map<string, Request[]>();
  const flush = async (method: string): Promise<void> => {
    const requests = waiting.get(method) ?? [];
    waiting.delete(method);
    try {
      const answers = await pool.reader().batch(
        method as 'light_leaves',
        requests.map(({ params }) => params as never),
      );
      for (const [i, one] of answers.entries())
        if (one.ok) requests[i]?.resolve(one.result);
        else requests[i]?.reject(one.error);
    } catch (error) {
      for (const { reject } of requests) reject(error);
    }
  };
  const call = (method: string, params: object): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (!waiting.has(method)) setImmediate(() => void flush(method));
      waiting.set(method, [...(waiting.get(method) ?? []), { params, resolve, reject }]);
    });
  return { name: 'the node', call } as Link;
}

export class Signers {
  /** By account, until the owner dismisses them on the home's page. */
  readonly alarms = new Map<string, DemoAlarm & BillAlarm>();
  /** The first alarm of each home, for the summary. */
  readonly #raised = new Map<string, DemoAlarm>();
  readonly #options: SignersOptions;
  readonly #homes: Home[] = [];
  readonly #chain: Chain;
  readonly #link: Link;
  readonly #genesis: TrustedHeader;
  readonly #headers: HeaderStore;
  #findings = 0;
  #duePeriod = 0n;
  #lastBlockMs = 0n;
  #failure: string | undefined = 'they have verified no block';
  #block: VerifiedHeader | undefined;
  #running: Promise<void> | undefined;

  constructor(options: SignersOptions) {
    const { genesis, pool } = options;
    const validators = genesis.validators.map(({ publicKey }) => publicKey);
    this.#options = options;
    this.#chain = chainOf(genesis);
    this.#link = createBatchingLink(pool);
    this.#genesis = trustedGenesis({ chainId: genesis.chainId, time: genesis.time, validators });
    this.#headers = new HeaderStore(this.#genesis);
  }

  /** Returns the wallet that notes what the home signs. */
  add(wallet: Wallet): Wallet {
    const [home, keep] = [{ chain: this.#chain }, new MemoryKeep()];
    const nodes: Pick<Nodes, 'ask' | 'askAnother'> = {
      ask: (question) => question(this.#link),
      askAnother: async () => undefined,
    };
    const { verify } = this.#options;
    const { id: account, publicKey } = wallet;
    const auditor = new Auditor({ account, publicKey, verify, home, nodes, keep });
    const signer = new Countersigner({ wallet, home, nodes, keep, auditor, verify });
    this.#homes.push({ wallet, auditor, signer });
    return auditor.notes.watch(wallet);
  }

  /** As the first home without an alarm sees it. */
  get confirmation(): DemoConfirmation {
    const home =
      this.#homes.find(({ wallet }) => !this.alarms.has(wallet.account)) ?? this.#homes[0];
    const found = home?.signer.confirmation ?? NOTHING_CONFIRMED;
    return { alarms: [...this.#raised.values()], failure: this.#failure, ...found };
  }

  findConfirmation(account: string): Confirmation | undefined {
    return this.#homes.find(({ wallet }) => wallet.account === account)?.signer.confirmation;
  }

  /** Adds what the newest verified state shows of the run's own periods, and of all its homes. */
  async confirmRun(periods: readonly bigint[]): Promise<DemoConfirmation> {
    const block = this.#block;
    try {
      return { ...this.confirmation, ...(block && (await this.#countRun(periods, block))) };
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      return { ...this.confirmation, failure: this.#failure ?? error.message };
    }
  }

  async #countRun(periods: readonly bigint[], block: VerifiedHeader) {
    const { id: market, periodMs } = present(this.#chain.markets[0], 'a demo has a market');
    const endMs = ((periods.at(-1) ?? 0n) + 1n) * periodMs;
    const reader = new StateReader(this.#link, this.#chain, block);
    const count = async <T>(all: readonly T[], holds: (one: T, leaves: Leaves) => boolean) => {
      const answers = await Promise.all(
        all.map((one) => reader.prove((leaves) => holds(one, leaves))),
      );
      return answers.filter(Boolean).length;
    };
    const periodsConfirmed = await count(periods, (period, { read }) => {
      const tally = read(TALLIES, { market, period: period as PeriodIndex });
      return tally !== undefined && isConfirmed(tally);
    });
    const homesSigned = await count(
      this.#homes,
      ({ wallet }, { read }) =>
        (read(COUNTERSIGNATURES, wallet.id)?.checkpoint.timeMs ?? 0n) >= endMs,
    );
    return { homesSigned, periodsConfirmed };
  }

  /** `blockMs` is the time of the newest block that the homes know of. */
  async turn(blockMs: bigint): Promise<void> {
    const { periodMs } = present(this.#chain.markets[0], 'a demo has a market');
    const period = blockMs / periodMs;
    // A period's first block is its checkpoint, which only the next block notes.
    const hasCheckpoint = this.#lastBlockMs < blockMs && this.#lastBlockMs / periodMs === period;
    this.#lastBlockMs = blockMs;
    if (!hasCheckpoint || period < this.#duePeriod || this.#running !== undefined) return;
    this.#duePeriod = period + BigInt(this.#options.stride);
    await this.check();
  }

  async check(): Promise<void> {
    await this.#running;
    this.#running = this.#checkAll().catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      this.#failure = error.message;
    });
    await this.#running;
    this.#running = undefined;
  }

  async #checkAll(): Promise<void> {
    const { genesis, clock } = this.#options;
    const policy = {
      chainId: genesis.chainId,
      trustingPeriodMs: BigInt(genesis.consensus.trustingPeriodMs),
      verify: this.#options.verify,
      now: () => BigInt(Math.floor(clock.now())),
      createError: ({ code }: { code: ErrorCode }) =>
        new ProtocolError(code, "the demo's headers failed verification"),
    };
    const block = await followHeaders({
      provider: createProvider(this.#link),
      store: this.#headers,
      policy,
    });
    if (block === undefined) return;
    this.#block = block;
    const results = await Promise.allSettled(
      this.#homes.map((home) => this.#checkHome(home, block)),
    );
    for (const one of results) if (one.status === 'rejected') throw one.reason;
    this.#failure = undefined;
  }

  async #checkHome({ wallet, auditor, signer }: Home, block: VerifiedHeader): Promise<void> {
    const report = (checked: AuditedStep | Checked): Promise<void> =>
      this.#report(wallet, checked, block);
    for (let hasMore = true; hasMore;) {
      const step = await auditor.audit(block.header);
      await report(step);
      auditor.commit(step);
      hasMore = step.hasMore;
    }
    const turn = {
      block,
      report,
      markets: this.#chain.markets,
      billsHeight: auditor.books?.reconciledMs === block.header.time ? block.header.height : 0n,
      hasAlarm: () => this.alarms.has(wallet.account),
      send: this.#options.send,
    };
    while (await takeVerifierTurn(signer, turn));
  }

  async #report(
    wallet: Wallet,
    checked: AuditedStep | Checked,
    { header }: VerifiedHeader,
  ): Promise<void> {
    const { differences } = checked.report;
    const [first] = differences;
    if (first === undefined || this.alarms.has(wallet.account)) return;
    const { genesis, dir, say } = this.#options;
    const { chainId, currency, priceDecimals } = genesis;
    const { hops } = await askWay(this.#link, this.#genesis, header.height);
    const file = join(dir, `finding-${++this.#findings}.json`);
    const text = describeDifference(first, { currency, priceDecimals, wallAt: (ms) => ms });
    const alarm = { home: wallet.name, text, file };
    this.alarms.set(wallet.account, { count: differences.length, differences, ...alarm });
    if (!this.#raised.has(wallet.account)) this.#raised.set(wallet.account, alarm);
    writeFileSync(file, JSON.stringify(formatFinding({ chainId, hops, ...checked })));
    say(`ALARM at ${wallet.name}: ${text}. It stops signing and bidding.`);
  }
}
