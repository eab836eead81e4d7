// Generators for governance proposals and votes, and for the conduct of validators and centres.
import { BEACON_KEY_BYTES, BEACON_SIGNATURE_BYTES } from '../../../core/src/beaconBytes.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { findEarliestStartMs } from '../../../core/src/leastNotice.js';
import { UPGRADE_NOTICE_BLOCKS } from '../../../core/src/limits.js';
import {
  CHAIN_MECHANISMS,
  usesParam,
  PARAM_NAMES,
  type ParamName,
} from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import type { TxKind } from '../../../core/src/tx.js';
import { readLeastNotice } from '../../src/changes/leastNotice.js';
import { firstFreeMs, mayChange } from '../../src/changes/markets.js';
import { CHANGES, PLANNED } from '../../src/changes/tables.js';
import { looksAtLines } from '../../src/markets/reputation/network.js';
import { ACCOUNTS } from '../../src/schema.js';
import { findLayout } from '../../src/sheets/layout.js';
import { drawBranches } from './drawFeeder.js';
import { drawMarket, isDrawn, varyMarket } from './markets.js';
import type { Body, Generator, Generators, Scene } from './scene.js';

const market = '';
const SIGNATURE = new Uint8Array(64);
const NO_BEACON_KEY = { beaconKey: new Uint8Array(0), beaconProof: new Uint8Array(0) };

export const pickProposer = (scene: Scene) =>
  scene.random.pick([scene.pickCentre(), ...scene.validators]);

export const listOpenProposals = ({ world }: Scene) =>
  world.entries(CHANGES).filter(({ value }) => value.status === 'open');

const drawBeaconKey = ({ random }: Scene) => ({
  beaconKey: random.bytes(BEACON_KEY_BYTES),
  beaconProof: random.bytes(BEACON_SIGNATURE_BYTES),
});

const drawOptionalBeaconKey = (scene: Scene) =>
  scene.random.chance(0.5) ? drawBeaconKey(scene) : NO_BEACON_KEY;

const isFeederFree = ({ chain }: Scene): boolean => !chain.markets.some(looksAtLines);

const awaitsFirstFeeder = ({ chain }: Scene): boolean =>
  supports(chain.version, 'addsFirstFeeder') && chain.grids.size === 0;

function drawNewMarket(scene: Scene): Body<'terms'> {
  const { random, memory } = scene;
  const style = { ...memory.setup.style, version: scene.chain.version };
  const drawn = drawMarket(
    style,
    isFeederFree(scene) && random.chance(0.8)
      ? 'reputation'
      : random.pick(CHAIN_MECHANISMS.filter((one) => supports(style.version, one))),
    `new-${memory.serial++}`,
  );
  const { config } = drawn;
  memory.markets.set(config.id, drawn);
  return {
    market: config.id,
    period: scene.timeMs / config.periodMs + random.amount(1n, 4n),
    config,
  };
}

function drawNewParameters(scene: Scene): readonly Body<'terms'>[] {
  const { random, memory, chain, timeMs } = scene;
  const before = memory.markets.get(scene.pickMarket());
  if (before === undefined) return [];
  const names = PARAM_NAMES.filter(
    (name) =>
      mayChange(name, chain.version) &&
      usesParam(before.config, name) &&
      isDrawn(memory.setup.style, name, chain.version),
  );
  // Only the first graph of a market is accepted.
  const addsGraph =
    supports(chain.version, 'addsFirstFeeder') &&
    usesParam(before.config, 'edges') &&
    (before.config.params.edges.length === 0 || random.chance(0.05));
  const changed: readonly ParamName[] = [
    ...random.some(names, 0.2),
    ...(addsGraph ? (['edges'] as const) : []),
  ];
  const drawn = varyMarket(memory.setup.style, before, changed);
  const { config } = drawn;
  memory.markets.set(config.id, drawn);
  const freeMs = firstFreeMs(chain.markets, config, timeMs);
  const noticeMs = findEarliestStartMs(readLeastNotice(scene), timeMs);
  const fromMs = noticeMs > freeMs && random.chance(0.6) ? noticeMs : freeMs;
  const period = fromMs / config.periodMs + random.amount(0n, 2n);
  return [{ market: config.id, period, config }];
}

const upgrade: Generator<'upgrade'> = {
  rate: 0.04,
  draw(scene) {
    const { chain, memory, random, world } = scene;
    const isPlanned = (world.get(PLANNED, '')?.height ?? 0n) >= scene.height;
    if (chain.version >= memory.highestVersion || (isPlanned && random.chance(0.9))) return [];
    // To name the running version calls off a planned upgrade.
    const version = random.between(
      isPlanned ? chain.version : chain.version + 1,
      memory.highestVersion,
    );
    const height = scene.height + UPGRADE_NOTICE_BLOCKS + random.amount(0n, 15n);
    return [[pickProposer(scene), { market, version, height }]];
  },
};

const join: Generator<'join'> = {
  rate: 0.006,
  draw(scene) {
    const { random } = scene;
    const credit = random.chance(0.5)
      ? { creditOf: scene.pickHome().id, consent: SIGNATURE }
      : { creditOf: undefined, consent: undefined };
    const names = { name: `joined ${scene.memory.serial++}`, organisation: 'street' };
    const sender = random.pick([
      scene.pickHome().id,
      scene.pickCentre(),
      ...scene.listRole('full'),
    ]);
    return [[sender, { market, ...names, ...drawOptionalBeaconKey(scene), ...credit }]];
  },
};

const evidence: Generator<'evidence'> = {
  rate: 0.006,
  draw(scene) {
    const { random } = scene;
    const publicKey = scene.world.get(ACCOUNTS, pickProposer(scene))?.publicKey ?? scene.takeKey();
    const drawStatement = () => ({
      blockHash: random.bytes(32),
      validRound: 0,
      signature: SIGNATURE,
    });
    const step = random.pick(['proposal', 'prevote', 'precommit'] as const);
    const at = { height: random.amount(1n, scene.height), round: 0, step };
    return [
      [
        scene.pickHome().id,
        { market, publicKey, ...at, first: drawStatement(), second: drawStatement() },
      ],
    ];
  },
};

const handOver: Generator<'handOver'> = {
  rate: 0.008,
  draw(scene) {
    const { random, world } = scene;
    const id = random.pick([...scene.validators, ...scene.listRole('full')]);
    const known = random.chance(0.7) ? world.get(ACCOUNTS, id)?.publicKey : undefined;
    const from = scene.pickCentre();
    const isSeated = scene.validators.some((one) => equalBytes(one, from));
    const body = {
      market,
      from,
      publicKey: known ?? scene.takeKey(),
      name: `centre ${scene.memory.serial++}`,
      gridKey: random.chance(0.5) ? scene.takeKey() : undefined,
      takesSeat: random.chance(isSeated ? 0.6 : 0.05),
    };
    return [[known && random.chance(0.5) ? id : pickProposer(scene), body]];
  },
};

export const GOVERNANCE_GENERATORS = {
  upgrade,
  join,
  promote: {
    rate: 0.02,
    draw(scene) {
      const accounts = scene.random
        .some(scene.listRole('full'), 0.7)
        .slice(-scene.random.between(1, 3));
      const names = accounts.map(() => `promoted ${scene.memory.serial++}`);
      return [[pickProposer(scene), { market, accounts, names }]];
    },
  },
  replace: {
    rate: 0.01,
    draw: (scene) =>
      scene.random.one([...scene.listRole('full'), scene.pickCentre()]).map((account) => {
        const validator = scene.random.pick(scene.validators);
        const name = `swapped ${scene.memory.serial++}`;
        return [pickProposer(scene), { market, validator, account, name }];
      }),
  },
  handOver,
  evidence,
  approve: {
    rate: 0.6,
    finishes: true,
    draw: (scene) =>
      listOpenProposals(scene)
        // A proposal that can no longer be carried out stays open for 30 days.
        .filter(({ value }) =>
          scene.random.chance(value.votes.length < scene.validators.length - 1 ? 1 : 0.4),
        )
        .slice(-3)
        .flatMap(({ key }) =>
          scene.random
            .some(scene.validators, 0.7)
            .map((id) => [id, { market, change: key.id, yes: scene.random.chance(0.9) }] as const),
        ),
  },
  terms: {
    rate: 0.025,
    draw: (scene) =>
      (scene.random.chance(isFeederFree(scene) ? 0.8 : 0.4)
        ? [drawNewMarket(scene)]
        : drawNewParameters(scene)
      ).map((body) => [pickProposer(scene), body]),
  },
  leastNotice: {
    rate: 0.008,
    draw: (scene) => [[pickProposer(scene), { market, days: scene.random.pick([0, 0, 1, 2, 93]) }]],
  },
  withdrawTerms: {
    rate: 0.1,
    draw: (scene) =>
      scene.random
        .one(scene.chain.terms.filter(({ fromMs }) => fromMs > scene.timeMs))
        .map(({ fromMs, market: { id, periodMs } }) => [
          pickProposer(scene),
          { market: id, period: fromMs / periodMs },
        ]),
  },
  withdrawProposal: {
    rate: 0.04,
    draw: (scene) =>
      scene.random
        .one(listOpenProposals(scene))
        .map(({ key, value }) => [value.proposer, { market, change: key.id }]),
  },
  closeMarket: {
    rate: 0.01,
    draw(scene) {
      const { chain, random, timeMs } = scene;
      const left = chain.markets.filter(
        ({ id }) =>
          !scene.markets.some((one) => one.id === id) &&
          scene.homes.some(({ meter }) => meter?.previousMarket === id),
      );
      const config = random.pick(left.length > 0 ? left : chain.markets);
      const period =
        firstFreeMs(chain.markets, config, timeMs) / config.periodMs + random.amount(0n, 2n);
      return [[pickProposer(scene), { market: config.id, period }]];
    },
  },
  leave: {
    rate: 0.005,
    draw(scene) {
      const validator = scene.random.pick(scene.validators);
      return [
        [
          pickProposer(scene),
          { market, validator, reason: 'test', allowSmall: scene.random.chance(0.7) },
        ],
      ];
    },
  },
  newKey: {
    rate: 0.005,
    draw: (scene) => [
      [
        scene.random.pick(scene.validators),
        { market, publicKey: scene.takeKey(), ...drawOptionalBeaconKey(scene), consent: SIGNATURE },
      ],
    ],
  },
  beaconKey: {
    rate: 0.006,
    draw: (scene) => [[scene.random.pick(scene.validators), { market, ...drawBeaconKey(scene) }]],
  },
  reinstate: {
    rate: 0.05,
    draw: (scene) => [[pickProposer(scene), { market, centre: scene.pickCentre() }]],
  },
  feeder: {
    rate: 0.1,
    draw(scene) {
      if (!scene.random.chance(isFeederFree(scene) || awaitsFirstFeeder(scene) ? 0.5 : 0.05))
        return [];
      const branches = drawBranches({ ...scene.memory.setup.style, random: scene.random });
      const lines = scene.random.chance(0.9) ? branches : [...branches, ...branches];
      return [[pickProposer(scene), { market, lines }]];
    },
  },
  appoint: {
    rate: 0.01,
    draw(scene) {
      const role = scene.random.pick(['regulator', 'grid'] as const);
      return [[pickProposer(scene), { market, role, publicKey: scene.takeKey() }]];
    },
  },
  layout: {
    // Below 0.5, some seeds would never send it.
    rate: 0.5,
    draw(scene) {
      const { memory, random, world } = scene;
      const chance = findLayout(world) === 'tree' ? (memory.switchRate ?? 0) : 0.01;
      return random.chance(chance) ? [[pickProposer(scene), { market, layout: 'sheets' }]] : [];
    },
  },
  reclaim: { rate: 0.03, draw: (scene) => [[pickProposer(scene), { market }]] },
  election: {
    rate: 0.02,
    draw(scene) {
      const [hours, minKwh] = [scene.random.pick([0, 1, 1, 2]), scene.random.pick([1, 1, 100])];
      return [[pickProposer(scene), { market, hours, minKwh }]];
    },
  },
} satisfies Partial<Generators<TxKind>>;
