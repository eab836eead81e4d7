// No table has the bytes of a forgotten household, and no event names it (forgetting 3).
import { keyText } from '../../../core/src/bytes.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import { ACCOUNTS, METERS, TABLES } from '../../src/schema.js';
import type { AnyTable } from '../../src/table.js';
import type { Coverage } from './coverage.js';
import type { World } from '../../src/world.js';
import { encode } from '../../../core/src/codec/codec.js';
import { findLayout } from '../../src/sheets/layout.js';

/** The names of the tables in whose bytes one of the texts occurs. */
export function searchState(world: World, texts: readonly string[]): string[] {
  const found = (TABLES as readonly unknown[] as readonly AnyTable[]).filter((table) =>
    world.entries(table).some(({ keyBytes, value }) => {
      const bytes = Buffer.concat([keyBytes, encode(table.value, value)]).toString('latin1');
      return texts.some((text) => bytes.includes(text));
    }),
  );
  return found.map(({ name }) => name);
}

export class ForgetCheck implements Check {
  readonly #coverage: Coverage;
  /** The household that last had each account, key and meter number. */
  readonly #owners = new Map<string, string>();
  readonly #forgotten = new Set<string>();

  constructor(coverage: Coverage) {
    this.#coverage = coverage;
  }

  checkBlock(block: Observed): void {
    const { built, world, receipts } = block;
    for (const { account } of this.#forgotten.size === 0 ? [] : receipts.flatMap((r) => r.lines))
      ensure(!this.#forgotten.has(keyText(account)), 'forget', () => 'an event names the account');
    if (this.#owners.size === 0 || built.txs.some(({ kind }) => /admit|Meter|Key/.test(kind)))
      for (const { key, value } of world.entries(ACCOUNTS)) {
        const meter = world.get(METERS, key);
        const owner = keyText(meter?.participant ?? key);
        this.#owners.set(keyText(key), owner).set(keyText(value.publicKey), owner);
        // A number that passes to another household is no longer that of one.
        const isOwn = meter && (this.#owners.get(meter.number) ?? owner) === owner;
        if (meter) this.#owners.set(meter.number, isOwn ? owner : '');
      }
    const before = this.#forgotten.size;
    for (const tx of built.txs)
      if (tx.kind === 'forget' && world.get(ACCOUNTS, tx.body.account) === undefined)
        this.#forgotten.add(keyText(tx.body.account));
    if (this.#forgotten.size === before) return;
    this.#coverage.count(`household forgotten on ${findLayout(world)}`);
    this.checkEnd(block);
  }

  checkEnd({ world }: Observed): void {
    const texts = [...this.#owners].flatMap(([text, of]) => (this.#forgotten.has(of) ? text : []));
    const tables = texts.length === 0 ? [] : searchState(world, texts);
    ensure(tables.length === 0, 'forget', () => `a forgotten household is in: ${tables}`);
  }
}
