// Money is conserved: balances follow from the journal entries alone, their sum changes only by
// `issue` and `redeem` transactions, and nothing stays locked at the end.
import { keyText, toHex } from '../../../core/src/bytes.js';
import type { NamedLine } from '../../../core/src/line.js';
import type { BalancePair } from '../../../core/src/receipt.js';
import { ARREARS, BALANCES } from '../../src/schema.js';
import { TIES } from '../../src/ties/tables.js';
import type { World } from '../../src/world.js';
import { ensure } from './history.js';
import { addTo, type Check, type Observed } from './observed.js';

const EMPTY: BalancePair = { available: 0n, locked: 0n };

const isSame = (a: BalancePair, b: BalancePair): boolean =>
  a.available === b.available && a.locked === b.locked;

export class MoneyCheck implements Check {
  readonly #balances = new Map<string, BalancePair>();

  constructor(genesis: World) {
    for (const { keyBytes, value } of genesis.entries(BALANCES))
      this.#balances.set(keyText(keyBytes), value);
  }

  checkBlock({ receipts, world, chain }: Observed): void {
    for (const { tx, lines } of receipts) {
      const moved = lines.reduce(
        (sum, line) => sum + (line.kind === 'entry' ? this.#post(line) : 0n),
        0n,
      );
      const expected =
        tx?.kind === 'issue' ? tx.body.amount : tx?.kind === 'redeem' ? -tx.body.amount : 0n;
      ensure(moved === expected, 'money', () => `${tx?.kind ?? 'a step'} creates ${moved}`);
    }
    const grid = keyText(chain.system.grid);
    for (const { key, keyBytes, value } of world.entries(BALANCES)) {
      const name = keyText(keyBytes);
      const floor = name === grid ? -chain.gridCreditLimit : 0n;
      // checkTies.ts holds the account of a tie to its limit.
      const isCovered = value.available >= floor || world.get(TIES, key) !== undefined;
      const isRight = isSame(value, this.#balances.get(name) ?? EMPTY) && isCovered;
      ensure(
        isRight,
        'money',
        () => `the balance of ${toHex(keyBytes)} does not follow from its entries`,
      );
    }
  }

  /** Applies a journal entry and returns what the account gained. */
  #post({ account, before, after, fields }: NamedLine): bigint {
    const known = this.#balances.get(keyText(account)) ?? EMPTY;
    const [available, locked] = [fields.available as bigint, fields.locked as bigint];
    const next = { available: known.available + available, locked: known.locked + locked };
    const follows = isSame(before, known) && isSame(after, next);
    ensure(follows, 'money', () => `an entry of ${toHex(account)} does not follow the one before`);
    this.#balances.set(keyText(account), next);
    return available + locked;
  }

  checkEnd({ world }: Observed): void {
    const debts = new Map<string, bigint>();
    for (const { value } of world.entries(ARREARS)) addTo(debts, toHex(value.debtor), value.amount);
    for (const { keyBytes, value } of world.entries(BALANCES)) {
      const name = toHex(keyBytes);
      ensure(value.locked === 0n, 'locks', () => `${name} still has ${value.locked} locked`);
      ensure(
        value.arrears === (debts.get(name) ?? 0n),
        'money',
        () => `the arrears of ${name} are not the sum of its debts`,
      );
    }
  }
}
