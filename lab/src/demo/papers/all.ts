// The five published designs, by their numbers.
import { ProtocolError } from '../../../../core/src/errors.js';
import { createBilateralPaper } from './bilateral.js';
import { createCallPaper } from './call.js';
import { createNeighbourhoodPaper } from './neighbourhood.js';
import type { Paper } from './paper.js';
import { createReputationPaper } from './reputation.js';
import { createTwoRoundPaper } from './twoRound.js';

const PAPERS: ReadonlyMap<string, (seed: number) => Paper> = new Map([
  ['000', createCallPaper],
  ['001', createTwoRoundPaper],
  ['002', createReputationPaper],
  ['003', createNeighbourhoodPaper],
  ['004', createBilateralPaper],
]);

/** `id` may lack its leading zeros. Throws USAGE. */
export function createPaper(id: string, seed: number): Paper {
  const create = id === '' ? undefined : PAPERS.get(id.padStart(3, '0'));
  if (create !== undefined) return create(seed);
  throw new ProtocolError('USAGE', `--paper: expected one of ${[...PAPERS.keys()].join(', ')}`);
}
