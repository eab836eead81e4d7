// A bug at any write of a transaction costs that transaction and nothing else (consensus 5b.1b).
// Each kind is checked once in a process, in the first block that accepts it; the coverage of kinds
// therefore also says that every kind was checked.
import { equalBytes } from '../../../core/src/bytes.js';
import type { Tx, TxKind } from '../../../core/src/tx.js';
import type { OnWrite } from '../../src/containment/supervisor.js';
import type { Built } from '../../src/transition.js';
import { ensure } from './history.js';

const checkedKinds = new Set<TxKind>();

/** `rebuild` builds the block again from other candidates, or with one more bug. */
export function checkContainment(
  { txs }: Built,
  rebuild: (candidates: readonly Tx[], onWrite?: OnWrite) => Built,
): void {
  for (const [position, tx] of txs.entries()) {
    if (checkedKinds.has(tx.kind)) continue;
    const without = rebuild(txs.slice(0, position)).block.hash;
    for (let failing = 0; ; failing++) {
      const built = rebuild(txs.slice(0, position + 1), (unit, { index }) => {
        if (unit.kind === 'tx' && unit.tx === tx && index === failing)
          throw new TypeError('injected');
      });
      // The transaction has fewer writes than that.
      if (built.txs.includes(tx)) break;
      ensure(
        built.refused[0]?.code === 'EXECUTION_FAULT' && equalBytes(built.block.hash, without),
        'containment',
        () => `a bug at write ${failing} of ${tx.kind} changes the block`,
      );
    }
    checkedKinds.add(tx.kind);
  }
}
