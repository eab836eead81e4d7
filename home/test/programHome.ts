// The JSON-RPC of a home with programs, around an agent of a Village: the home's own methods and
// records, with time as the test says.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { createSetupMarket, type SetupMarket } from '../../operator/src/genesis/setupMarket.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { Keeper, type KeeperOptions } from '../../client/src/my/keeper.js';
import type { MyMethods } from '../src/methodTypes.js';
import { Programs, type ProgramsOptions } from '../src/programs/programs.js';
import { createProgramAccess } from '../src/programs/serve.js';
import { ProgramTokens } from '../src/programs/tokens.js';
import { type HouseholdOptions, household } from '../src/serve/household.js';
import { MeterPast } from '../../client/src/agent/past.js';
import type { Village } from '../../client/test/village.js';

export type Call = <M extends keyof MyMethods>(
  method: M,
  params: MyMethods[M]['params'],
) => Promise<MyMethods[M]['result']>;

export interface Reply {
  readonly result?: unknown;
  readonly error?: { readonly message: string; readonly data?: { readonly code?: string } };
}

export const createRequest = (method: string, params: object = {}): object => ({
  jsonrpc: '2.0',
  id: 1,
  method,
  params,
});

/** Throws a refusal as an error with its code. */
export const createCall =
  (post: (request: object) => Promise<Reply>): Call =>
  async (method, params) => {
    const { result, error } = await post(createRequest(method, params));
    if (error !== undefined) throw Object.assign(new Error(error.message), error.data);
    return result as never;
  };

/** As `busbar setup` writes it. */
export const createMarket = (mechanism: SetupMarket['mechanism']): object =>
  createSetupMarket(
    mechanism === 'sharing' ? { mechanism } : { mechanism, feedIn: '0.08', retail: '0.30' },
  );

export class ProgramHome {
  readonly #village: Village;
  readonly #name: string;
  readonly #tokenFile: string;
  readonly #keep = new MemoryKeep();
  /** The node says that it takes transfers, and drops them. */
  isDropping = false;
  #life: ReturnType<ProgramHome['open']>;

  constructor(t: TestContext, village: Village, name: string) {
    const dir = mkdtempSync(join(tmpdir(), 'busbar-programs-'));
    t.after(() => rmSync(dir, { recursive: true }));
    this.#village = village;
    this.#name = name;
    this.#tokenFile = join(dir, 'programs.json');
    this.#life = this.open();
  }

  /** Without a token's id, the member calls. */
  async post(request: object, token?: string): Promise<Reply> {
    return JSON.parse(
      String((await this.#life.respond(JSON.stringify(request), { program: token })) ?? '{}'),
    );
  }

  readonly member: Call = createCall((request) => this.post(request));

  async addProgram(name: string, dailyLimit: bigint): Promise<{ id: string; call: Call }> {
    const { program } = await this.member('my_program_add', { name, dailyLimit: `${dailyLimit}` });
    return { id: program.id, call: createCall((request) => this.post(request, program.id)) };
  }

  turn(): Promise<void> {
    return this.#life.programs.turn();
  }

  /** Only what was written survives. */
  restart(): void {
    this.#village.kill(this.#name);
    this.#life = this.open();
  }

  open() {
    const [village, name, keep] = [this.#village, this.#name, this.#keep];
    const { genesis } = village.view;
    const node = village.clientOf(name);
    // At any rate but 1, days are those of UTC.
    const clock = { rate: 2, now: () => village.nowMs, wallAt: (ms: number) => ms };
    const shared = { keep, agent: () => village.agentOf(name), market: () => genesis.markets[0] };
    const programs = new Programs({
      ...shared,
      home: { ...homeChainOf(genesis), clock },
      tokens: new ProgramTokens(this.#tokenFile),
      nodes: { ask: (question) => question(node as never) } as ProgramsOptions['nodes'],
      balance: () => undefined,
      tell: () => undefined,
    });
    const keeper = new Keeper({
      ...shared,
      clock,
      wallet: village.walletOf(name),
      markets: genesis.markets,
      maxTxWindowMs: genesis.consensus.maxTxWindowMs,
      chain: { timeZone: 'UTC' },
      past: new MeterPast(new MemoryKeep()),
      shown: () => undefined,
      aside: () => undefined,
      billed: () => [],
      findProgram: (order: string) => programs.orders.findProgram(order),
      handIn: async ({ bytes }: { bytes: string }) =>
        this.isDropping ? { status: 'accepted' } : node.call('tx_submit', { bytes }),
      tellAll: (ask: (to: typeof node) => Promise<void>) => ask(node),
    } as unknown as KeeperOptions);
    const access = createProgramAccess({
      programs,
      keeper,
      events: { tell: () => undefined },
      proveBalance: () => assert.fail(),
    });
    // The tables that these tests do not call need no implementation.
    const given: object = { account: village.walletOf(name).id, keeper, programs: access };
    const options = new Proxy(given, { get: (all, part) => Reflect.get(all, part) ?? {} });
    return { programs, respond: household(options as HouseholdOptions, assert.ifError) };
  }
}
