// Whatever changes on a chain, a node that begins with the leaves of its state makes the same next
// block as one that never stopped (consensus 8.2).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { consentBytes } from '../../core/src/changes.js';
import { statementBytes } from '../../core/src/conduct.js';
import { type Hash, sha256 } from '../../core/src/hash.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import type { Tx } from '../../core/src/tx.js';
import { SEED, SEEDS } from '../../test/seed.js';
import type { Chain } from '../src/chain.js';
import { CHANGES } from '../src/changes/tables.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { genesisState } from '../src/genesis/start.js';
import { restoreState } from '../src/restore.js';
import { buildBlock, type Built, type BuildRequest } from '../src/transition.js';
import { unanswered } from '../src/verification/deliveries.js';
import { chainIn } from '../src/versions/versions.js';
import { World } from '../src/world.js';
import { Audit } from './audit.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { readingOf } from './trade.js';

const VALIDATORS = ['v1', 'v2', 'v3', 'v4'];
const HOMES = ['ann', 'bob', 'cid'];
const CENTRES = ['centre', 'standby'];
const SPOT = { id: 'spot', mechanism: 'uniform', params: { feedIn: '0.08', retail: '0.30' } };
const NONE = new Uint8Array(0);

const named = (name: string) => ({ name, publicKey: toHex(person(name).key) });
const fileOf = (format: number): object =>
  testGenesis(HOMES, {
    ...{ format, centres: CENTRES.map(named), validators: VALIDATORS.map(named) },
    markets: [SPOT],
    // The whole state is then in the leaves.
    layout: 'tree',
  });

const rulesIn = ({ version, upgrades }: Chain) => ({ version, upgrades });

/** Each block is made twice: by the chain, and by a node that has nothing but its leaves. */
class Restarting extends TestChain {
  readonly #file: object;

  constructor(file: object) {
    super(file, QUICK);
    this.#file = file;
  }

  override build(timeMs: bigint, txs: readonly Tx[] = [], more: Partial<BuildRequest> = {}): Built {
    const built = super.build(timeMs, txs, more);
    const restored = restoreState(this.leaves.values()) ?? assert.fail('unknown leaves');
    const fresh = genesisState(readGenesis(this.#file, { checkedBefore: this.#id })).chain;
    const known = chainIn(new World(restored.base), fresh) ?? assert.fail('unknown rules');
    // An upgrade that begins with this block is noted in it.
    const { chain: own } = this.at;
    const chain = known.version === own.version ? known : { ...known, ...rulesIn(own) };
    assert.deepEqual(chain, own);
    const { round, proposer } = built.block.head;
    const again = buildBlock(
      { ...restored, chain, parent: this.at.parent },
      {
        ...{ round, proposer, timeMs: built.block.head.time, candidates: txs },
        ...{ parentCertificate: NONE, verify: this.verify, ...more },
      },
    );
    assert.deepEqual(again.block.head, built.block.head);
    return built;
  }

  get #id(): string {
    return toHex(this.at.chain.chainId);
  }
}

/** The same numbers in each run. */
function* numbers(seed: number): Generator<number, never> {
  for (let i = 0; ; i++) {
    const bytes = sha256(new TextEncoder().encode(`${seed}/${i}`));
    for (let at = 0; at < 32; at += 4) yield new DataView(bytes.buffer).getUint32(at);
  }
}

class Days {
  readonly chain: Restarting;
  readonly #audit: Audit;
  readonly #numbers: Generator<number, never>;
  readonly counts = new Map<string, number>();
  #keys = 0;
  readonly #read = new Map<string, bigint>();

  constructor(seed: number, format: number) {
    this.chain = new Restarting(fileOf(format));
    this.#audit = new Audit(this.chain);
    this.#numbers = numbers(seed);
  }

  #below(limit: number): number {
    return this.#numbers.next().value % limit;
  }
  #one<T>(of: readonly T[]): T {
    return of[this.#below(of.length)] as T;
  }
  get #now(): bigint {
    return this.chain.at.parent.timeMs;
  }

  block(afterMs: bigint): void {
    const { chain } = this;
    const txs = Array.from({ length: this.#below(6) }, () => this.#any());
    const votes = chain
      .world()
      .entries(CHANGES)
      .filter(({ value }) => value.status === 'open')
      .flatMap(({ key }) => this.#everybody().map((who) => this.#vote(who, key.id)));
    chain.proposer = person(this.#one([...CENTRES, 'centre', 'v2'])).key;
    const built = chain.block(this.#now + afterMs, [...txs, ...this.#duties(), ...votes]);
    this.#audit.check(built);
    for (const { kind } of built.txs) this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
  }

  #everybody = (): readonly string[] => [
    ...VALIDATORS,
    ...HOMES,
    ...Array.from({ length: this.#keys }, (_, i) => `key ${i + 1}`),
  ];

  #vote(who: string, change: Hash): Tx {
    const yes = this.#below(4) > 0;
    return this.chain.tx(person(who), 'approve', { market: '', change, yes });
  }

  /** What meters and nodes send by themselves. */
  #duties(): readonly Tx[] {
    const { chain } = this;
    const end = (this.#now / PERIOD) * PERIOD;
    const readings = HOMES.filter((home) => (this.#read.get(home) ?? 0n) < end).map((home, i) => {
      this.#read.set(home, end);
      const wh = (500n * end) / PERIOD;
      return readingOf(chain, home, { end, imp: i === 0 ? 0n : wh, exp: i === 0 ? wh : 0n });
    });
    const answers = this.#everybody().flatMap((who) =>
      unanswered(chain.world(), { id: chain.id(person(who)), timeMs: this.#now + 1n }).map(
        ({ market, period, result }) => chain.tx(person(who), 'verify', { market, period, result }),
      ),
    );
    return [...readings, ...answers];
  }

  #any(): Tx {
    const { chain } = this;
    const acts = [
      () => this.#order(),
      () => this.#order(),
      () => this.#join(),
      () => this.#newKey(),
      () => this.#leave(),
      () => this.#terms(),
      () => this.#close(),
      () => this.#evidence(),
      () => chain.tx(person(this.#one(CENTRES)), 'reclaim', { market: '' }),
      () => this.#reinstate(),
      () => this.#standing(),
      () => chain.tx(person(this.#one(HOMES)), 'enrol', { market: this.#market().id, node: '' }),
    ];
    return this.#one(acts)();
  }

  #market = (): MarketConfig => this.#one(this.chain.at.chain.markets);

  #order(): Tx {
    const who = this.#one(HOMES);
    return this.chain.tx(person(who), 'order', {
      ...{ market: this.#market().id, period: (this.#now / PERIOD + 1n) as PeriodIndex, type: '' },
      ...{ side: who === 'ann' ? 'sell' : 'buy', energyWh: 500n as WattHour, price: 200n as Price },
      ...{ reserve: undefined, right: undefined },
    });
  }

  #join(): Tx {
    const who = this.#one(this.#everybody());
    const given = { beaconKey: NONE, beaconProof: NONE, creditOf: undefined, consent: undefined };
    return this.chain.tx(person(who), 'join', {
      market: '',
      name: who,
      organisation: '',
      ...given,
    });
  }

  #newKey(): Tx {
    const { chain } = this;
    const who = this.#one(this.#everybody());
    this.#keys += 1;
    const next = person(`key ${this.#keys}`);
    const message = consentBytes(chain.at.chain.chainId, 'newKey', chain.id(person(who)));
    const body = { publicKey: next.key, beaconKey: NONE, beaconProof: NONE };
    const consent = chain.signBytes(next, message);
    return chain.tx(person(who), 'newKey', { market: '', ...body, consent });
  }

  #leave(): Tx {
    const validator = this.chain.id(person(this.#one(VALIDATORS)));
    const body = { market: '', validator, reason: '', allowSmall: this.#below(2) > 0 };
    return this.chain.tx(person('centre'), 'leave', body);
  }

  #terms(): Tx {
    const id = this.#one(['spot', 'street', 'alley']);
    const mechanism = this.#one(['uniform', 'metered']);
    const retail = `0.${30 + this.#below(20)}`;
    const market = { id, mechanism, params: { feedIn: '0.08', retail } };
    const genesis = readGenesis({ ...testGenesis([]), accounts: [], markets: [market] });
    const period = (this.#now / PERIOD + 1n + BigInt(this.#below(4))) as PeriodIndex;
    const config = genesis.markets[0] as MarketConfig;
    return this.chain.tx(person('standby'), 'terms', { market: id, period, config });
  }

  #close(): Tx {
    const period = (this.#now / PERIOD + 2n) as PeriodIndex;
    return this.chain.tx(person('v1'), 'closeMarket', { market: this.#market().id, period });
  }

  #evidence(): Tx {
    const { chain } = this;
    const who = person(this.#one([...CENTRES, ...this.#everybody()]));
    const height = BigInt(this.#below(Number(chain.at.parent.height) + 1) + 1);
    const at = { step: 'prevote', height, round: 0 } as const;
    const [first, second] = [1, 2].map((n) => {
      const said = { blockHash: sha256(Uint8Array.of(n)), validRound: 0 };
      const bytes = statementBytes(chain.at.chain.chainId, at, said);
      return { ...said, signature: chain.signBytes(who, bytes) };
    });
    assert.ok(first && second);
    const body = { market: '', publicKey: who.key, ...at, first, second };
    return chain.tx(person('bob'), 'evidence', body);
  }

  #reinstate(): Tx {
    const centre = person(this.#one(CENTRES));
    return this.chain.tx(centre, 'reinstate', { market: '', centre: this.chain.id(centre) });
  }

  #standing(): Tx {
    const { chain } = this;
    const [centre, account] = [this.#one(CENTRES), chain.id(person(this.#one(this.#everybody())))];
    return this.#below(3) === 0
      ? chain.tx(person(centre), 'suspend', { market: '', account, reason: '' })
      : chain.tx(person(centre), 'readmit', { market: '', account });
  }

  /** Some days, with a few blocks of each period. */
  run(blocks: number): void {
    for (let i = 0; i < blocks; i++) {
      const isLong = this.#below(20) === 0;
      this.block(isLong ? 86_400_000n : BigInt(this.#below(600_000) + 1000));
    }
  }
}

for (const seed of SEEDS)
  test(`a restart between any two blocks changes nothing (seed ${seed})`, () => {
    const days = new Days(seed, 4);
    days.run(5);
    days.chain.upgrade(NEWEST_VERSION);
    days.run(60);
    if (seed !== SEED) return;
    const needed = ['join', 'newKey', 'leave', 'terms', 'evidence', 'approve', 'order'];
    for (const kind of needed) assert.ok(days.counts.has(kind), `no ${kind} was tried`);
  });
