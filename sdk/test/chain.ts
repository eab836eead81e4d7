// A stepped chain in this process behind the real RPC server. Its clock moves once its clients have
// had a turn, so a busy machine slows the chain down as much as them.
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { accountIdOf, type PublicKey, parseAccount, printAccount } from '../../core/src/ids.js';
import { KEY_NOTICE_MS } from '../../core/src/limits.js';
import type { Tx } from '../../core/src/tx.js';
import type { Stepper } from '../../lab/src/stepping/stepper.js';
import { FakeView } from '../../node/test/fakeView.js';
import { describeSteppedChain, stepView } from '../../node/test/steppedView.js';
import { signerOf } from '../../client/src/sending/transactions.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer, type RpcServer } from '../../rpc/src/server/server.js';
import { stillTiming } from '../../rpc/test/server/fixture.js';
import { LISTINGS } from '../../state/src/markets/bilateral/tables.js';
import { CONTRACTS } from '../../state/src/markets/reputation/tables.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { connectNode, type NodeClient, type NodeOptions, type Signer } from '../src/sdk.js';

const STEP_MS = 30_000;
/** Real ms: the pause of the SDK between two turns on a stepped chain. */
const TURN_MS = 50;
/** Between two requests of its turn, a client waits for fewer turns of the event loop. */
const IDLE_TURNS = 3;
/** Clients whose turns overlap are never idle together. This allows each about two turns. */
const MAX_REQUESTS = 40;
const START_MS = Date.UTC(2026, 5, 1, 12);
const NAMES = ['ann', 'bob'];

/** Like a hardware module, it answers later. */
export function createSlowSigner(name: string): Signer {
  const { publicKey, sign } = signerOf(person(name).seed);
  const wait = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  return { publicKey, sign: (message) => wait().then(() => sign(message)) };
}

export class TestChain {
  readonly view: FakeView;
  readonly #stepper: Stepper;
  readonly #running: Promise<void>;
  #isClosed = false;
  #openRequests = 0;
  #requests = 0;
  readonly #server: Promise<RpcServer>;
  readonly #clients: NodeClient[] = [];

  constructor(market: object = { mechanism: 'call' }) {
    const { params = {}, periodMs = 900_000 }: { params?: object; periodMs?: number } = market;
    const markets = [
      { id: 'spot', ...market, params: { feedIn: '0.08', retail: '0.30', ...params } },
    ];
    this.view = new FakeView(testGenesis(NAMES, { ...describeSteppedChain(START_MS), markets }));
    this.#stepper = stepView(this.view, () => this.#listDuties());
    // The next period's bidding opens soon.
    this.#skipTo(START_MS + periodMs - 300_000);
    const tokens = NAMES.map((name) => ({
      token: name,
      scopes: ['read', 'trade'] as const,
      accounts: [this.findAccount(name)],
    }));
    const onBug = (bug: unknown): never => {
      throw bug;
    };
    this.#server = createRpcServer({ ...served(this.view), tokens, onBug, timing: stillTiming() });
    this.#running = this.#run();
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      await sleep(TURN_MS);
      this.#requests = 0;
      for (let idle = 0; idle < IDLE_TURNS && this.#requests < MAX_REQUESTS; await nextTurn())
        idle = this.#openRequests === 0 ? idle + 1 : 0;
      await this.#stepper.advanceTo(this.#stepper.nowMs + STEP_MS, { endsWithBlock: true });
    }
  }

  /** Sets the clock and makes one block, without stopping at the boundaries in between. */
  #skipTo(timeMs: number): void {
    this.#stepper.setTime(timeMs);
    this.view.block(BigInt(timeMs));
  }

  findAccount(name: string): string {
    return printAccount(accountIdOf(this.view.chain.chainId, person(name).key));
  }

  /** The centre announces the key, and activates it after the notice period. */
  replaceKey(name: string, publicKey: PublicKey): void {
    const { view } = this;
    const body = { market: '', account: parseAccount(this.findAccount(name)), publicKey };
    for (const skipMs of [KEY_NOTICE_MS, 2n]) {
      view.block(view.tip().timeMs + 1n, [view.test.tx(person('centre'), 'replaceKey', body)]);
      this.#skipTo(Number(view.tip().timeMs + skipMs));
    }
  }

  /** The DSO signs matched contracts, and the one validator approves listings. */
  #listDuties(): Tx[] {
    const { test } = this.view;
    const world = this.view.world();
    const signatures = world
      .entries(CONTRACTS)
      .filter(({ value }) => value.state === 'PROPOSED' && !value.signedGrid)
      .map(({ key, value: { market, period } }) =>
        test.tx(person('grid'), 'sign', { market, period, contracts: [key.id] }),
      );
    const ballots = world
      .entries(LISTINGS)
      .filter(({ value }) => value.state === 'LISTED' && value.ballots.length === 0)
      .map(({ key, value: { market, period } }) => {
        const vote = { phase: 'A', contract: key.id, bits: 1, readings: undefined } as const;
        return test.tx(person('v1'), 'ballot', { market, period, ...vote });
      });
    return [...signatures, ...ballots];
  }

  readonly fetch: typeof fetch = async (_, init) => {
    const { app } = await this.#server;
    this.#openRequests++;
    this.#requests++;
    const { statusCode, body } = await app.inject({
      method: 'POST',
      url: '/',
      headers: { ...(init?.headers as object), host: '127.0.0.1:1' },
      payload: String(init?.body),
    });
    this.#openRequests--;
    return new Response(body, { status: statusCode });
  };

  async connect(name: string, more: Partial<NodeOptions> = {}): Promise<NodeClient> {
    const signer = createSlowSigner(name);
    const options = { url: 'http://127.0.0.1:1', token: name, fetch: this.fetch, signer };
    const client = await connectNode({ ...options, ...more });
    this.#clients.push(client);
    return client;
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    this.#isClosed = true;
    await this.#running;
    await (await this.#server).close();
  }
}
