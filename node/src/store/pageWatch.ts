// Checks all stored pages of sheets again and again while the node runs (reliability D17). Only a
// late correction reads an old page, and then a missing one stops the node: this warns before.
import { PAGE_ROWS } from '../../../state/src/sheets/page.js';
import type { StateAt } from '../../../state/src/transition.js';
import type { Timers } from '../ports.js';
import type { BlockStore } from './store.js';
import { computePauseMs } from './watch.js';

export interface PageWatchNeeds {
  readonly store: Pick<BlockStore, 'sheets'>;
  readonly executor: { readonly at: StateAt };
  readonly timers: Timers;
  /** Damage ends the round. */
  readonly onDamage: (error: Error) => void;
}

/** Returns the function that stops it. */
export function startPageWatch({ store, executor, timers, onDamage }: PageWatchNeeds): () => void {
  let cancel: () => void;
  function startRound(): void {
    const { sheets } = executor.at.base;
    let pages = 0;
    for (const { leaf } of sheets.bySerial.values()) pages += Math.ceil(leaf.rows / PAGE_ROWS);
    const steps = store.sheets.checkPages(sheets);
    const checkNext = (): void => {
      try {
        if (steps.next().done) startRound();
        else cancel = timers.after(computePauseMs(pages), checkNext);
      } catch (cause) {
        onDamage(cause as Error);
        startRound();
      }
    };
    cancel = timers.after(computePauseMs(pages), checkNext);
  }
  startRound();
  return () => cancel();
}
