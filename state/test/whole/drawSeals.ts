// A centre seals documents, and anybody signs an audit. Roots repeat, so that some are refused.
import { u64be } from '../../../core/src/bytes.js';
import { sha256 } from '../../../core/src/hash.js';
import { SHARING_BOOKS } from '../../src/markets/sharing/tables.js';
import { SEAL_COUNT } from '../../src/seals/tables.js';
import type { Generators } from './scene.js';

export const SEAL_GENERATORS: Generators<'sealDocuments' | 'signAudit' | 'feeList'> = {
  feeList: {
    rate: 0.03,
    draw(scene) {
      const { random } = scene;
      const rates = Array.from({ length: random.pick([0, 1, 2, 3]) }, () => ({
        fee: random.pick([1, 2]),
        per: 'month' as const,
        isPerPoint: false,
        firstDay: 0,
        lastDay: 30,
        cents: random.pick([200n, -100n]),
        vatPpm: random.chance(0.05) ? 2_000_000n : 0n,
      }));
      const sender = random.chance(0.1) ? scene.pickAccount() : scene.pickCentre();
      return [[sender, { market: '', rates }]];
    },
  },
  sealDocuments: {
    rate: 0.03,
    draw(scene) {
      const root = sha256(u64be(scene.random.amount(0n, 20n)));
      const count = Number(scene.random.amount(1n, 600n));
      return [[scene.pickCentre(), { market: '', root, count }]];
    },
  },
  signAudit: {
    rate: 0.03,
    draw(scene) {
      const { random, world } = scene;
      const market = scene.pickMarket();
      const runs = world.get(SHARING_BOOKS, market)?.runs ?? 0;
      const seals = (world.get(SEAL_COUNT, '')?.seals ?? 0) + Number(random.chance(0.1));
      const auditor = random.chance(0.1) ? scene.pickCentre() : scene.pickAccount();
      return [[auditor, { market, runs, seals, faults: random.pick([0, 0, 2]), unchecked: 0 }]];
    },
  },
};
