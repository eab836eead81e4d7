// Generators for disputes in any market, and for the corrections with which the regulator answers.
import { type ChainMs, largest } from '../../../core/src/amount.js';
import { contractIdOf } from '../../../core/src/listing.js';
import type { TxKind } from '../../../core/src/tx.js';
import { marketOf } from '../../src/chain.js';
import { SHARES } from '../../src/markets/metered/tables.js';
import { CONTRACTS } from '../../src/markets/reputation/tables.js';
import { DEDUCTIONS } from '../../src/oversight/tables.js';
import {
  ACCOUNTS,
  CLOSED,
  periodGroup,
  type PeriodKey,
  REGISTERS,
  SETTLEMENTS,
  TRADES,
} from '../../src/schema.js';
import { DISPUTES } from '../../src/verification/tables.js';
import { listContracts } from './drawDeals.js';
import type { Draft, Generators, Scene } from './scene.js';

/** The contracts or pairs of a period, whichever its market has. */
function listDeals({ world, chain }: Scene, { market, period }: PeriodKey) {
  const key = { market, period };
  const group = periodGroup(key);
  return [
    ...[...world.entries(TRADES, group), ...world.entries(SHARES, group)].map((entry) => {
      const { index } = entry.key;
      return { id: contractIdOf(chain.chainId, entry.key), key, index, value: entry.value };
    }),
    ...world
      .entries(CONTRACTS, group)
      .map(({ key: { id }, value }) => ({ id, key, index: value.number, value })),
  ];
}

const pickDisputed = (scene: Scene) =>
  scene.random
    .one(scene.world.entries(DISPUTES))
    .flatMap(({ key }) => listDeals(scene, key).filter(({ index }) => index === key.index));

const pickJudge = (scene: Scene) =>
  scene.random.pick([scene.chain.regulator, scene.chain.regulator, scene.pickCentre()]);

/** Raises the register of a party to a dispute, or of a home that defaulted, by its shortfall. */
export function drawRemedies(scene: Scene): readonly Draft<'correct'>[] {
  const { random, world, chain } = scene;
  const disputing = pickDisputed(scene).map(({ key, value }) => ({
    account: random.pick([value.seller, value.buyer]),
    ...key,
  }));
  const defaulting = random.one(world.entries(DEDUCTIONS)).map(({ key }) => key);
  return [...disputing, ...defaulting].flatMap((key): Draft<'correct'>[] => {
    const { market, period, account } = key;
    const meter = world.get(ACCOUNTS, account)?.partner;
    const endMs = ((period + 1n) * (marketOf(chain, market)?.periodMs ?? 0n)) as ChainMs;
    const old = meter && world.get(REGISTERS, { meter, endMs });
    const line = world.get(SETTLEMENTS, key);
    if (meter === undefined || old === undefined || line === undefined) return [];
    const moreWh = largest<bigint>(line.shortfallWh, 1n);
    const importWh = old.importWh + (line.side === 'sell' ? 0n : moreWh);
    const exportWh = old.exportWh + (line.side === 'sell' ? moreWh : 0n);
    return [[pickJudge(scene), { market, meter, endMs, importWh, exportWh, reason: 'dispute' }]];
  });
}

export const DISPUTE_GENERATORS = {
  dispute: {
    rate: 0.15,
    draw(scene) {
      const { random, world } = scene;
      const settled = random
        .one(world.entries(CLOSED).filter(({ value }) => value.trades > 0))
        .flatMap(({ key }) => random.one(listDeals(scene, key)));
      return [...listContracts(scene, ['DELIVERED'], 0.4), ...settled].map(({ id, key, value }) => [
        random.pick([value.buyer, value.seller]),
        { ...key, contracts: [id] },
      ]);
    },
  },
  resolve: {
    rate: 0.15,
    finishes: true,
    draw: (scene) =>
      [...listContracts(scene, ['DISPUTED'], 0.7), ...pickDisputed(scene)].map(({ id, key }) => [
        pickJudge(scene),
        { ...key, contract: id, settled: scene.random.chance(0.6) },
      ]),
  },
} satisfies Partial<Generators<TxKind>>;
