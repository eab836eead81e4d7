// Homes that trade on a chain in this process: no sockets, no files, time as the test says. Each
// can be killed where it writes or sends, and begins again with what was on its disk.
import { knownMarket, leavesAt } from '../../rpc/src/methods/read.js';
import { served } from '../../rpc/src/methods/serve.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import type { Tx } from '../../core/src/tx.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { Session } from '../../rpc/src/server/access.js';
import type { Methods } from '../../rpc/src/server/method.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { LISTINGS } from '../../state/src/markets/bilateral/tables.js';
import { LIMITS } from '../../state/src/markets/metered/tables.js';
import { CONTRACTS } from '../../state/src/markets/reputation/tables.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { readSourcing } from '../../rpc/src/methods/leaves/account.js';
import { ACCOUNTS } from '../../state/src/schema.js';
import { TIE_POSITIONS } from '../../state/src/ties/tables.js';
import { readerOf } from '../../state/src/world.js';
import { extractSourcing } from '../src/agent/chain.js';
import { Agent } from '../src/agent/agent.js';
import type { AgentEvent } from '../src/agent/events.js';
import type { HomeOptions } from '../src/agent/home.js';
import type { Keep } from '../src/agent/keep.js';
import { MemoryMeeting, type Place } from '../src/agent/meeting.js';
import { addMissedBid } from '../src/agent/missedBid.js';
import { type Caller, fetchPeriod } from '../src/agent/news.js';
import { Outbox, type Parcel, type Submitted } from '../src/agent/outbox.js';
import { MeterPast } from '../src/agent/past.js';
import { ownStrategy } from '../src/agent/strategy.js';
import { DEFAULT_TERMS } from '../src/agent/terms.js';
import { type Wallet, walletOf } from '../src/agent/wallet.js';
import { periodOf } from '../src/trading/period.js';
import { NodeMeeting } from '../src/trading/meeting.js';

/** Of most markets. */
export const PERIOD_MS = 900_000;

export const createSession = (account: string): Session =>
  ({ scopes: new Set(['read', 'trade']), accounts: new Set([account]) }) as never;

/** Thrown where a home is killed. */
export class Killed extends Error {}

/** Told at each write and each sending; true: the home is killed there. */
export type Fuse = (point: 'before write' | 'after write' | 'send') => boolean;

/** What is on the disk of a home, and a way to it that can be cut. */
class Disk {
  readonly values = new Map<string, string>();

  open(fuse: Fuse): Keep {
    const { values } = this;
    return {
      entries: () => [...values],
      put(name, value) {
        if (fuse('before write')) throw new Killed();
        values.set(name, value);
        if (fuse('after write')) throw new Killed();
      },
      drop(names) {
        for (const name of names) values.delete(name);
      },
    };
  }
}

export interface Villager {
  readonly name: string;
  /** Wh fed in less Wh taken in every period. */
  readonly netWh: number;
  /** That settles its meter; absent: the first. */
  readonly market?: string;
  /** Where it differs from the others. */
  readonly change?: Partial<HomeOptions>;
  /** Finds the others over the chain and its node, as a home of its own does. */
  readonly isAlone?: boolean;
}

interface Life {
  readonly agent: Agent;
  readonly meeting: NodeMeeting;
  readonly outbox: Outbox;
}

export class Village {
  readonly view: FakeView;
  readonly told: (AgentEvent & { readonly home: string })[] = [];
  /** Everything that was handed over to be sent. */
  readonly sent: Parcel[] = [];
  /** Whether a home's transaction is lost on its way. */
  isLost: (home: string, parcel: Parcel) => boolean = () => false;
  kills = 0;
  nowMs = 0;
  readonly #villagers: readonly Villager[];
  readonly #fuseOf: (home: string) => Fuse;
  readonly #disks = new Map<string, Disk>();
  readonly #lives = new Map<string, Life>();
  readonly #wallets = new Map<string, Wallet>();
  readonly #meeting = new MemoryMeeting();
  #methods: Methods | undefined;

  /** The first market settles the meters. `fuseOf`: asked for each life of a home. */
  constructor(
    markets: readonly object[] | { readonly genesis: object },
    villagers: readonly Villager[],
    fuseOf: (home: string) => Fuse = () => () => false,
  ) {
    const names = villagers.map(({ name }) => name);
    this.view = new FakeView(
      'genesis' in markets ? markets.genesis : testGenesis(names, { markets }),
    );
    this.#villagers = villagers;
    this.#fuseOf = fuseOf;
  }

  readonly client = this.#connect({ scopes: new Set(['operate']) });

  /** Gets what a node gives to that household. */
  clientOf(name: string): Caller {
    return this.#connect(createSession(this.accountOf(name)));
  }

  #connect(session: Pick<Session, 'scopes'>): Caller {
    const call = async (name: string, asked: object): Promise<unknown> => {
      this.#methods ??= served(this.view).methods;
      const method = present(this.#methods[name], name);
      return toJson(await method.call({ session } as never, method.params.parse(asked) as never));
    };
    return { call } as never;
  }

  accountOf(name: string): string {
    return this.walletOf(name).account;
  }

  /** The one that runs: begun where it was killed. */
  agentOf(name: string): Agent {
    const villager = present(
      this.#villagers.find((one) => one.name === name),
      name,
    );
    const life = this.#lives.get(name) ?? this.#begin(villager);
    this.#lives.set(name, life);
    return life.agent;
  }

  kill(name: string): void {
    this.#lives.delete(name);
    this.kills++;
  }

  /** Does it until the home was not killed at it. */
  insist<T>(name: string, deed: (agent: Agent) => T): T {
    for (;;)
      try {
        return deed(this.agentOf(name));
      } catch (error) {
        if (!(error instanceof Killed)) throw error;
        this.#lives.delete(name);
        this.kills++;
      }
  }

  /** A block at that time, and a turn of every home; who is killed begins again at the next one. */
  async step(nowMs: number): Promise<void> {
    this.nowMs = nowMs;
    const { txs } = this.view.block(BigInt(nowMs) + 1n, [
      ...listBallots(this.view),
      ...listSignatures(this.view),
    ]);
    for (const villager of this.#villagers) {
      const life = this.#lives.get(villager.name);
      for (const { id } of txs) life?.outbox.onFinal(toHex(id));
      try {
        await this.#turn(villager);
      } catch (error) {
        if (!(error instanceof Killed)) throw error;
        this.#lives.delete(villager.name);
        this.kills++;
      }
    }
  }

  async #turn(villager: Villager): Promise<void> {
    const { nowMs } = this;
    const life = this.#lives.get(villager.name) ?? this.#begin(villager);
    this.#lives.set(villager.name, life);
    const { agent, meeting, outbox } = life;
    await meeting.turn(nowMs);
    agent.turn(nowMs);
    const periodMs = Number(present(this.view.genesis.markets[0], 'a market').periodMs);
    const endMs = Math.floor(nowMs / periodMs) * periodMs;
    const flown = BigInt(Math.abs(villager.netWh) * (endMs / periodMs));
    const [importWh, exportWh] = villager.netWh < 0 ? [flown, 0n] : [0n, flown];
    agent.count({ endMs, importWh, exportWh }, nowMs);
    const account = this.accountOf(villager.name);
    const client = villager.isAlone === true ? this.clientOf(villager.name) : this.client;
    for (const at of agent.watched(nowMs)) {
      const market = knownMarket(this.view, at.market);
      const own = { period: at.period, account: this.walletOf(villager.name).id };
      const { order } = periodOf(leavesAt(this.view), market, own).news;
      const news = { ...(await fetchPeriod(client, { ...at, account })), order };
      const view = agent.inspect(at as Place);
      agent.see(
        await addMissedBid(news, { ask: (query) => query(client), account, market, view }),
        nowMs,
      );
    }
    for (const period of agent.listAwaitedOffers(nowMs)) {
      const key = { market: villager.market ?? 'spot', account: this.walletOf(villager.name).id };
      const position = this.view.world().get(TIE_POSITIONS, { ...key, period: period as never });
      agent.seeTies({ period, position, timeMs: this.view.tip().timeMs }, nowMs);
    }
    await outbox.flush(nowMs);
  }

  #begin({ name, netWh, change, isAlone, market: own }: Villager): Life {
    const { genesis } = this.view;
    const fuse = this.#fuseOf(name);
    const disk = this.#disks.get(name) ?? new Disk();
    this.#disks.set(name, disk);
    const keep = disk.open(fuse);
    const outbox = new Outbox({
      now: () => this.nowMs,
      submit: async (all) =>
        Promise.all(
          all.map(async (bytes) => (await this.client.call('tx_submit', { bytes })) as Submitted),
        ),
    });
    const market = own ?? present(genesis.markets[0], 'a market').id;
    const send = (parcel: Parcel): void => {
      if (fuse('send')) throw new Killed();
      this.sent.push(parcel);
      if (!this.isLost(name, parcel)) outbox.add(parcel);
    };
    const wallet = this.walletOf(name);
    const meeting = new NodeMeeting({
      ...{ wallet, send, markets: genesis.markets },
      ask: (question) => question(this.clientOf(name)),
      tellAll: async (message) => void (await message(this.clientOf(name))),
    });
    const agent = new Agent({
      ...{ keep, market, past: new MeterPast(keep), strategy: ownStrategy },
      chain: { ...genesis, startMs: 0 },
      wallet,
      forecast: () => ({ low: netWh, likely: netWh, high: netWh }),
      terms: () => DEFAULT_TERMS,
      account: () => this.#accountNow(name),
      meeting: isAlone === true ? meeting : this.#meeting,
      send,
      tell: (event) => this.told.push({ ...event, home: name }),
      ...change,
    });
    return { agent, meeting, outbox };
  }

  #accountNow(name: string) {
    const { available } = this.view.test.balance(person(name));
    const account = this.walletOf(name).id;
    const market = present(this.view.genesis.markets[0], 'a market').id;
    const limits = this.view.world().get(LIMITS, { market, account })?.terms.at(-1);
    const world = this.view.world();
    const leaves = { read: readerOf(world), chain: this.view.chain };
    const sourcing = extractSourcing(readSourcing(leaves, account, world.get(ACCOUNTS, account)));
    return { available, limits, sourcing, pMaxImportW: 17_000n, pMaxExportW: 17_000n };
  }

  walletOf(name: string): Wallet {
    const known = this.#wallets.get(name);
    if (known !== undefined) return known;
    const secretOf = ({ seed, key }: ReturnType<typeof person>) => ({ seed, publicKey: key });
    const keys = { name, owner: secretOf(person(name)), meter: secretOf(person(`${name} meter`)) };
    const wallet = walletOf(keys, { chainId: this.view.chain.chainId, backend: nodeBackend() });
    this.#wallets.set(name, wallet);
    return wallet;
  }
}

/** The grid company signs what was matched. */
function listSignatures(view: FakeView): readonly Tx[] {
  const waiting = view
    .world()
    .entries(CONTRACTS)
    .filter(({ value }) => value.state === 'PROPOSED' && !value.signedGrid);
  return waiting.map(({ key: { id }, value: { market, period } }) =>
    view.test.tx(person('grid'), 'sign', { market, period, contracts: [id] }),
  );
}

/** The committee of negotiated contracts is one validator here. */
function listBallots(view: FakeView): readonly Tx[] {
  const waiting = view
    .world()
    .entries(LISTINGS)
    .filter(({ value }) => value.state === 'LISTED' && value.ballots.length === 0);
  return waiting.map(({ key, value: { market, period } }) =>
    view.test.tx(person('v1'), 'ballot', {
      ...{ market, period, phase: 'A', contract: key.id, bits: 1, readings: undefined },
    }),
  );
}

export const listApprovals = (view: FakeView): readonly Tx[] => [
  ...listSignatures(view),
  ...listBallots(view),
];
