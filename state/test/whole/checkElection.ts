// Whatever happens to validators, households and markets, the elected proposer is a validator that
// may propose, and no term outlasts its end by more than a block (consensus 3.9).
import { validatorsOf } from '../../src/draw.js';
import { findBookkeeper } from '../../src/election/bookkeeper.js';
import { ELECTION, TERM_COUNTS } from '../../src/election/tables.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

export class ElectionCheck implements Check {
  #parentMs = 0n;

  checkBlock({ world, chain, timeMs }: Observed): void {
    const { hours = 0, endMs = 0n } = world.get(ELECTION, '') ?? {};
    const bookkeeper = findBookkeeper(world, validatorsOf(world, chain, timeMs));
    if (hours === 0) {
      const isClear = bookkeeper === undefined && world.entries(TERM_COUNTS).length === 0;
      ensure(isClear, 'election', () => 'something is left of elections that are off');
    } else ensure(endMs > this.#parentMs, 'election', () => 'an election is overdue');
    ensure(bookkeeper?.suspended !== true, 'election', () => 'a suspended validator leads');
    this.#parentMs = timeMs;
  }
}
