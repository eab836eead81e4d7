// The figures and tables of the five papers that show results.
import { convergence } from './convergence.js';
import { FEEDER_FIGURES } from './feeder.js';
import type { Figure } from './figure.js';
import { incomes } from './incomes.js';
import { lossRate } from './lossRate.js';
import { confirmation, forks, sizing } from './network.js';
import { PAPER_TABLES } from './paperTables.js';
import { penaltyByCredit, penaltyByFactors, verificationReward } from './penalties.js';
import { subsidyGame } from './subsidyGame.js';

export const FIGURES: readonly Figure[] = [
  lossRate,
  incomes,
  subsidyGame,
  ...[convergence, forks, confirmation, sizing, ...FEEDER_FIGURES],
  ...[penaltyByFactors, verificationReward, penaltyByCredit],
  ...PAPER_TABLES,
];
