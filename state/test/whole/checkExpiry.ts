// Under the shortest retention, and with everything marked as invoiced, no period is settled or
// corrected after a block with one of its trades or settlements has expired (retention 3).
import { largest } from '../../../core/src/amount.js';
import { CHAIN_HOUR_MS } from '../../../core/src/time.js';
import { findExpiry, readRetention } from '../../src/retention/expiry.js';
import { RETENTION } from '../../src/retention/tables.js';
import type { World } from '../../src/world.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';

export class ExpiryCheck implements Check {
  readonly #firstMs = new Map<string, bigint>();
  #expiredMs = 0n;
  #hour = 0n;

  checkBlock({ world, chain, timeMs, receipts }: Observed): void {
    for (const { kind, fields } of receipts.flatMap(({ lines }) => lines)) {
      if (kind !== 'trade' && kind !== 'deal' && kind !== 'settlement') continue;
      const name = `${fields.market} ${fields.period}`;
      const firstMs = this.#firstMs.get(name) ?? timeMs;
      this.#firstMs.set(name, firstMs);
      ensure(firstMs >= this.#expiredMs, 'expiry', () => `period ${name} expired while open`);
    }
    if (this.#hour === timeMs / CHAIN_HOUR_MS || chain.version < 8) return;
    this.#hour = timeMs / CHAIN_HOUR_MS;
    const eager = {
      ...readRetention({ world, chain }),
      votedMs: 0n,
      invoicedMs: timeMs,
      jumps: [],
    };
    const get: World['get'] = (table, key) =>
      table.kind === RETENTION.kind ? (eager as never) : world.get(table, key);
    const state = { world: { get, entries: world.entries.bind(world) }, chain };
    const { hold } = findExpiry(state, timeMs, 1);
    // The hold itself is stricter than the midnight before it.
    this.#expiredMs = largest(this.#expiredMs, hold.sinceMs);
  }
}
