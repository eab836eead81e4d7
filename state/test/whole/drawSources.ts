// The centre changes sources and households change their green preference, also in the middle of
// a period; no buyer who requires green energy may be given any other.
import { ENERGY_SOURCES, GREEN_PREFERENCES } from '../../../core/src/sources.js';
import { marketOf } from '../../src/chain.js';
import { SHARES } from '../../src/markets/metered/tables.js';
import { CONTRACTS } from '../../src/markets/reputation/tables.js';
import { TRADES } from '../../src/schema.js';
import { refusesSeller } from '../../src/sources/lookUp.js';
import { keyText } from '../../../core/src/bytes.js';
import type { World } from '../../src/world.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import type { Generators } from './scene.js';

export const SOURCE_GENERATORS: Generators<'source' | 'greenPreference'> = {
  source: {
    rate: 0.02,
    draw(scene) {
      const source = scene.random.pick([...ENERGY_SOURCES, 'other' as const]);
      return [[scene.pickCentre(), { market: '', account: scene.pickHome().id, source }]];
    },
  },
  greenPreference: {
    rate: 0.04,
    draw: (scene) => [
      [scene.pickHome().id, { market: '', preference: scene.random.pick(GREEN_PREFERENCES) }],
    ],
  },
};

const listPairs = (world: World) => [
  ...[...world.entries(TRADES), ...world.entries(SHARES)].map(({ key, value }) => ({
    ...key,
    ...value,
  })),
  ...world.entries(CONTRACTS).map(({ value }) => value),
];

/** A pair is judged in the block that makes it; later changes leave it standing. */
export class GreenCheck implements Check {
  readonly #seen = new Set<string>();

  checkBlock({ world, chain, built }: Observed): void {
    // A pair may have been made just before a change in the same block.
    const isChanged = built.txs.some(({ kind }) => kind === 'source' || kind === 'greenPreference');
    for (const pair of listPairs(world)) {
      const { period, seller, buyer } = pair;
      const name = `${pair.market}/${period}/${keyText(seller)}/${keyText(buyer)}`;
      if (this.#seen.has(name)) continue;
      this.#seen.add(name);
      const market = marketOf(chain, pair.market, period);
      // The pool's shares do not say whose energy they are.
      if (market === undefined || isChanged || 'cleanWh' in pair) continue;
      ensure(
        !refusesSeller({ world, market, period }, pair),
        'green',
        () => `a buyer who requires green energy got other energy in ${pair.market}/${period}`,
      );
    }
  }
}
