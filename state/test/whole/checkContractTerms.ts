// A contract has the source in its signed terms (energy-sources 7) and the losses of its path
// (market-reputation 1.18), and neither record outlives its contract.
import { least, PPM } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { meetsSource } from '../../../core/src/sources.js';
import { usesOf } from '../../../market/src/grid/tree.js';
import { marketOf } from '../../src/chain.js';
import { listingOf, periodsOf } from '../../src/markets/bilateral/listing.js';
import { LISTING_SOURCES } from '../../src/markets/bilateral/tables.js';
import { checkedGrid, onGrid } from '../../src/markets/reputation/network.js';
import { CONTRACTS, LOSSES } from '../../src/markets/reputation/tables.js';
import { findSource } from '../../src/sources/lookUp.js';
import type { Coverage } from './coverage.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

export class ContractTermsCheck implements Check {
  readonly #coverage: Coverage;
  /** A contract is judged in the block that makes it. */
  readonly #seen = new Set<string>();

  constructor(coverage: Coverage) {
    this.#coverage = coverage;
  }

  checkBlock(block: Observed): void {
    this.#checkSources(block);
    this.#checkLosses(block);
  }

  #isNew(id: Uint8Array): boolean {
    const { size } = this.#seen;
    return this.#seen.add(keyText(id)).size > size;
  }

  #checkSources({ world, chain, built }: Observed): void {
    // A contract may have been made just before a change in the same block.
    const isChanged = built.txs.some(({ kind }) => kind === 'source');
    for (const { key, value } of world.entries(LISTING_SOURCES)) {
      const listing = listingOf(world, key.id);
      ensure(listing !== undefined, 'green', () => 'a source has outlived its listing');
      if (listing.state !== 'CONTRACT' || !this.#isNew(key.id) || isChanged) continue;
      this.#coverage.count('contract with a source');
      const market = present(marketOf(chain, listing.market), 'a listing has a market');
      for (const period of periodsOf(listing))
        ensure(
          meetsSource(findSource({ world, market, period }, listing.seller), value.source),
          'green',
          () => `a seller in ${market.id}/${period} lacks the agreed source ${value.source}`,
        );
    }
  }

  #checkLosses({ world, chain }: Observed): void {
    for (const { key } of world.entries(LOSSES))
      ensure(
        world.get(CONTRACTS, key) !== undefined,
        'payment',
        () => `losses in ${key.market}/${key.period} have outlived their contract`,
      );
    for (const { key, value } of world.entries(CONTRACTS)) {
      if (!this.#isNew(key.id)) continue;
      const market = present(marketOf(chain, key.market, key.period), 'a contract has a market');
      const grid = checkedGrid(chain, market, key.period);
      const branches = grid === undefined ? 0 : usesOf(grid, onGrid(grid, value)).length;
      const expectedPpm = least(PPM, BigInt(branches) * market.params.branchLossPpm);
      const { lossPpm = 0n, fee = 0n } = world.get(LOSSES, key) ?? {};
      const error = 2n * (fee * PPM - expectedPpm * market.params.retail);
      ensure(
        lossPpm === expectedPpm && -PPM < error && error <= PPM && fee <= value.congestion,
        'payment',
        () => `${branches} branches in ${key.market}/${key.period}: ${lossPpm} ppm cost ${fee}`,
      );
      if (fee > 0n) this.#coverage.count('contract with losses');
    }
  }
}
