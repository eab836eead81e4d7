// What every ending looks for in the end: blocks that are final in their first round.
import type { Town } from '../town/town.js';
import { expect } from './ending.js';

/** Blocks that show that the chain goes on as it should. */
const ENOUGH = 8;

export const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

/** Each of the next blocks needs one round. */
export function goesOn(town: Town): string {
  const late = town.blocks(ENOUGH).filter(({ header }) => header.round > 0);
  expect(late.length === 0, `block ${late[0]?.header.height} needed another round`);
  return `the next ${ENOUGH} blocks needed one round each`;
}
