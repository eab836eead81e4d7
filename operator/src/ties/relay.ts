// The relay of one tie (docs/spec/ties.md). Each end has a loop of its own that wakes on the blocks
// of both chains. All that a pass needs is on the chains, so the relay may be killed at any time.
import { magnitude } from '../../../core/src/amount.js';
import { CODES, ProtocolError } from '../../../core/src/errors.js';
import type { KeyPair } from '../../../core/src/ids.js';
import { type Clock, type ClockWorker, systemClock } from '../../../rpc/src/client/clock.js';
import { followEvents } from '../../../rpc/src/client/follow.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { Faults } from '../participant/service.js';
import { openSocket } from '../connection/socket.js';
import { type Actor, accountAt, computeChainNow, createActor } from '../signing/submit.js';
import { type End, fetchTie, nameRegion, type TieView } from './ends.js';
import { type Outcome, Outbox, type RelayKind } from './outbox.js';
import { runPass } from './pass.js';
import { checkRegions } from './proposal.js';

export interface RelayEnd {
  readonly client: RpcClient;
  /** The key of an account without a meter on that chain. */
  readonly signer: KeyPair;
  readonly market: string;
}

export type RelayEvent =
  | { readonly what: 'relaying'; readonly about: string }
  /** Transactions that have become final. */
  | {
      readonly what: 'sent';
      readonly about: string;
      readonly kind: RelayKind;
      readonly count: number;
    }
  | { readonly what: 'fault'; readonly about: string; readonly code: string; readonly text: string }
  | { readonly what: 'recovered'; readonly about: string };

export interface RelayOptions {
  readonly tie: string;
  readonly ends: readonly [RelayEnd, RelayEnd];
  readonly report: (event: RelayEvent, text: string) => void;
  /** Default: this machine's. */
  readonly clock?: Clock | undefined;
}

export interface Relay {
  /** Settles when the relay has stopped. It rejects only for a bug. */
  readonly done: Promise<void>;
  stop(): Promise<void>;
}

/** Real ms: between two passes if no block is announced, and between two reads of parameters. */
const IDLE_MS = 2000;
const REFRESH_MS = 5000;

const STOPPAGES = { closed: 'TIE_CLOSED', paused: 'TIE_PAUSED', frozen: 'TIE_FROZEN' } as const;

/** The pairing stops at the limit, so no refusal would report it. The last 1% counts as reached. */
const findLimitFault = ({ balance, limit }: TieView): 'TIE_LIMIT' | undefined =>
  100n * magnitude(BigInt(balance)) >= 99n * BigInt(limit) ? 'TIE_LIMIT' : undefined;

/** A relay that can sign on one chain only would lock what it cannot finish. */
async function checkAccount({ client, account, parameters }: Actor): Promise<void> {
  const roles = (await accountAt(client, account))?.roles;
  if (roles !== undefined && !roles.includes('prosumer') && !roles.includes('meter')) return;
  throw new ProtocolError(
    roles === undefined ? 'UNKNOWN_SENDER' : 'NOT_ALLOWED',
    `the relay needs a key of its own on ${parameters.name}, which that chain's centre admits ` +
      'with busbar admit --role full',
  );
}

/** Returns a function that gives the end's actor with recent parameters. */
function connectEnd({ client, signer, market }: RelayEnd, clock: Clock) {
  let actor: (Actor & { readonly market: string }) | undefined;
  let refreshAt = 0;
  return async () => {
    if (actor === undefined || clock.monotonicMs() >= refreshAt) {
      const parameters = await client.call('chain_parameters', {});
      const found = await createActor(client, parameters, signer);
      await checkAccount(found);
      actor = { ...found, market };
      // The parameters of a stepped chain hold its time, so they are valid only while that stands.
      const isStepped = parameters.clock.steppedMs !== undefined;
      refreshAt = clock.monotonicMs() + (isStepped ? 1 : REFRESH_MS);
    }
    return actor;
  };
}
type Connection = ReturnType<typeof connectEnd>;

function checkEnds(own: End, peer: End): void {
  checkRegions(own, peer);
  for (const [end, other] of [
    [own, peer],
    [peer, own],
  ] as const)
    if (end.tie.peerChain !== other.parameters.chainId || end.tie.peerMarket !== other.market)
      throw new ProtocolError(
        'TIE_MISMATCH',
        `the tie of ${nameRegion(end)} does not lead to ${nameRegion(other)}: check the nodes ` +
          'and markets against busbar tie list',
      );
}

/** Serves one end. */
class Lane {
  readonly #options: RelayOptions;
  readonly #connections: readonly [Connection, Connection];
  readonly #faults: Faults;
  #name: string;
  #hasBegun = false;
  #hasNews = false;
  #isStopped = false;
  #resume: (() => void) | undefined;
  #onRest: (() => void) | undefined;

  constructor(options: RelayOptions, name: string, connections: readonly [Connection, Connection]) {
    this.#options = options;
    this.#name = name;
    this.#connections = connections;
    this.#faults = new Faults((event, text) => options.report(event as RelayEvent, text));
  }

  wake(): void {
    this.#hasNews = true;
    this.#resume?.();
  }

  /** Resolves when the lane waits for news. */
  awaitRest(): Promise<void> {
    if (this.#isStopped || (this.#resume !== undefined && !this.#hasNews)) return Promise.resolve();
    return new Promise((resolve) => {
      this.#onRest = resolve;
    });
  }

  stop(): void {
    this.#onRest?.();
    this.#isStopped = true;
    this.wake();
  }

  async run(): Promise<void> {
    while (!this.#isStopped) {
      const about = this.#name;
      try {
        const hasSent = await this.#serve();
        this.#faults.clear(about);
        if (hasSent) continue;
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        this.#faults.note(this.#name, error);
      }
      await this.#awaitNews();
    }
  }

  async #awaitNews(): Promise<void> {
    if (!this.#hasNews && !this.#isStopped) {
      // A stepped clock wakes the lane itself.
      const { attach, after } = this.#options.clock ?? systemClock;
      const cancel = attach === undefined ? after(IDLE_MS, () => this.wake()) : undefined;
      await new Promise<void>((resolve) => {
        this.#resume = resolve;
        this.#onRest?.();
      });
      this.#resume = undefined;
      cancel?.();
    }
    this.#hasNews = false;
  }

  /** Runs a pass and waits for its transactions; returns whether the node took any. */
  async #serve(): Promise<boolean> {
    const { tie: name, report } = this.#options;
    const [actor, other] = await Promise.all([this.#connections[0](), this.#connections[1]()]);
    this.#name = nameRegion(actor);
    // The trusted header is read before the other chain's tip, which is then never the older one.
    const [tie, { time }] = await Promise.all([
      fetchTie(actor, name),
      actor.client.call('node_status', {}),
    ]);
    const peer = { ...other, tie: await fetchTie(other, name) };
    const own = { ...actor, tie };
    checkEnds(own, peer);
    if (!this.#hasBegun)
      report(
        { what: 'relaying', about: this.#name },
        `${this.#name}: relaying the tie ${name} from ${nameRegion(peer)}`,
      );
    this.#hasBegun = true;
    this.#reportStatus(own);
    const status = await other.client.call('node_status', {});
    const peerTip = {
      height: BigInt(status.height.final),
      timeMs: BigInt(status.time),
      version: Number(status.rules.version),
    };
    const nowMs = computeChainNow(actor.parameters, BigInt(time));
    const outbox = new Outbox(actor, { tipMs: BigInt(time), nowMs });
    await runPass({ own, peer, nowMs, peerTip, outbox });
    const hasSent = outbox.hasPending;
    if (hasSent)
      do await this.#awaitNews();
      while (!this.#isStopped && !(await outbox.checkDone()));
    this.#reportOutcomes(outbox.outcomes);
    return hasSent;
  }

  #reportStatus({ tie }: End): void {
    const about = `${this.#name} tie`;
    const code = tie.status === 'open' ? findLimitFault(tie) : STOPPAGES[tie.status];
    if (code === undefined) this.#faults.clear(about);
    else this.#faults.note(about, new ProtocolError(code, CODES[code].meaning.replace(/\.$/, '')));
  }

  #reportOutcomes(outcomes: readonly Outcome[]): void {
    const about = this.#name;
    for (const kind of new Set(outcomes.map((one) => one.kind))) {
      const all = outcomes.filter((one) => one.kind === kind);
      const count = all.filter(({ refusal }) => refusal === undefined).length;
      const refusal = all.find((one) => one.refusal !== undefined)?.refusal;
      if (refusal === undefined) this.#faults.clear(`${about} ${kind}`);
      else this.#faults.note(`${about} ${kind}`, refusal);
      if (count > 0)
        this.#options.report({ what: 'sent', about, kind, count }, `${about}: ${count} x ${kind}`);
    }
  }
}

/** Returns the functions that end the subscriptions. */
function wakeOnBlocks({ ends }: RelayOptions, lanes: readonly Lane[]): readonly (() => void)[] {
  const endpoints = new Map(ends.map(({ client }) => [client.endpoint.url, client]));
  return [...endpoints.values()].map(({ endpoint }) =>
    followEvents({
      connect: () => openSocket(endpoint),
      topics: ['headers'],
      onEvent() {
        for (const lane of lanes) lane.wake();
      },
    }),
  );
}

/** Each lane is a worker of its own. It has no deadlines: all its work follows from blocks. */
const createWorker = (lane: Lane): ClockWorker => ({
  async takeTurn(hasNewBlocks) {
    if (hasNewBlocks) lane.wake();
    await lane.awaitRest();
    return Number.POSITIVE_INFINITY;
  },
});

/** Starts at once, also while a node is down, and reports each fault when it begins and ends. */
export function startRelay(options: RelayOptions): Relay {
  const {
    ends: [first, second],
    clock = systemClock,
  } = options;
  const [a, b] = [connectEnd(first, clock), connectEnd(second, clock)];
  const lanes = [
    new Lane(options, first.client.endpoint.url, [a, b]),
    new Lane(options, second.client.endpoint.url, [b, a]),
  ];
  const { attach } = clock;
  const unfollow = attach
    ? lanes.map((lane) => attach(createWorker(lane)))
    : wakeOnBlocks(options, lanes);
  const halt = (): void => {
    for (const stop of unfollow) stop();
    for (const lane of lanes) lane.stop();
  };
  const done = Promise.all(lanes.map((lane) => lane.run().finally(halt))).then(() => undefined);
  return {
    done,
    stop() {
      halt();
      return done;
    },
  };
}
