// Validators vote on short retention periods, and a centre marks any time as invoiced.
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { pickProposer } from './drawGovernance.js';
import type { Generators } from './scene.js';

export const RETENTION_GENERATORS: Generators<'retention' | 'markInvoiced' | 'forget'> = {
  forget: {
    rate: 0.05,
    draw: (scene) => [[scene.pickCentre(), { market: '', account: scene.pickAccount() }]],
  },
  retention: {
    rate: 0.02,
    draw(scene) {
      const least = Math.max(...scene.chain.markets.map(({ params }) => params.correctionDays));
      const nodeDays = least + scene.random.pick([-1, 0, 0, 0, 15]);
      const centreDays = scene.random.pick([0, nodeDays, 400]);
      return [[pickProposer(scene), { market: '', centreDays, nodeDays }]];
    },
  },
  markInvoiced: {
    rate: 0.05,
    draw(scene) {
      const untilMs = scene.timeMs + scene.random.pick([-2n, 0n, 0n, 1000n]) * CHAIN_DAY_MS;
      return [[scene.pickCentre(), { market: '', untilMs }]];
    },
  },
};
