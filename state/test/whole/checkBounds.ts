// No block exceeds its bounds: steps and bytes as the chain's parameters say, and receipt lines in
// proportion to accounts, orders, contracts and debts. The amounts involved must not matter.
import { MAX_LISTING_PERIODS } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { ACCOUNTS, ARREARS, PERIODS } from '../../src/schema.js';
import { roomIn } from '../../src/transition.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

/** Most lines that one account, order, contract or debt adds to one receipt. */
const LINES_PER_ITEM = 16;

export class BoundsCheck implements Check {
  #itemsBefore = 0;

  checkBlock({ built: { block }, chain, world, receipts }: Observed): void {
    const steps = block.systemTxs.length;
    ensure(steps <= chain.consensus.maxBoundarySteps, 'bounds', () => `${steps} steps in a block`);
    const bytes = block.txs.reduce((sum, tx) => sum + tx.length, 0);
    ensure(bytes <= roomIn(chain, block.head.round), 'bounds', () => `${bytes} bytes in a block`);

    const open = world
      .entries(PERIODS)
      .reduce((sum, { value }) => sum + value.sealed + value.trades, 0);
    const items = world.entries(ACCOUNTS).length + world.entries(ARREARS).length + open;
    const most = LINES_PER_ITEM * (MAX_LISTING_PERIODS + items + this.#itemsBefore);
    this.#itemsBefore = items;
    // Older rules send money round a cycle of debts, and their blocks have to keep their roots.
    const setsOffDebts = supports(chain.version, 'setsOffDebts');
    for (const { tx, lines } of receipts) {
      // Each 1,000 kWh of clean energy become a certificate with a line of its own.
      const count = lines.filter(
        ({ kind, fields }) =>
          kind !== 'certificate' && (setsOffDebts || fields.type !== 'arrears-paid'),
      ).length;
      ensure(
        count <= most,
        'bounds',
        () => `${tx?.kind ?? 'a step'} has ${count} receipt lines; the bound is ${most}`,
      );
    }
  }
}
