// What a sole validator can change in the blocks that it builds. Each lie alters one write of the
// state machine, so that everything after it follows from the wrong value and is signed as usual.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { TERMS } from '../../../state/src/markets/neighbourhood/tables.js';
import { CONTRACTS as SIGNED } from '../../../state/src/markets/reputation/tables.js';
import { BALANCES, SETTLEMENTS, TRADES } from '../../../state/src/schema.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { World } from '../../../state/src/world.js';

export interface Target {
  readonly victim: AccountId;
  /** Gets what the victim loses. */
  readonly grid: AccountId;
  readonly amount: bigint;
}

// biome-ignore lint/suspicious/noExplicitAny: a lie handles the rows of any table
type Row = any;
export interface Write {
  readonly world: World;
  readonly table: unknown;
  readonly key: Row;
  readonly value: Row;
}
/** Returns the wrong value, or undefined if this write is not the one to change. */
export type Lie = (write: Write, target: Target) => Row;

const inRecord =
  (change: (record: Row, amount: bigint) => Row): Lie =>
  ({ world, table, key, value }, { victim, amount }) => {
    const isFirst = table === SETTLEMENTS && world.get(SETTLEMENTS, key) === undefined;
    if (!isFirst || !equalBytes(key.account, victim) || value.quality === 'substitute') return;
    const changed = change(value, amount);
    return changed && { ...value, ...changed };
  };

export const LIES = {
  price: inRecord(({ gridCharge, gridCredit }) =>
    gridCharge + gridCredit > 1n
      ? { gridCharge: 2n * gridCharge, gridCredit: gridCredit / 2n }
      : undefined,
  ),
  energy: inRecord(({ importWh }, amount) => ({ importWh: importWh + amount })),
  fee: inRecord(({ fees }, amount) => ({ fees: fees + amount })),
  penalty: inRecord(({ penalty }, amount) => ({ penalty: 2n * penalty + amount })),
  /** One unit less for the seller, on each Wh. */
  trade({ world, table, key, value }, { victim }) {
    const isNew =
      (table === TRADES || table === SIGNED || table === TERMS) &&
      world.get(table as typeof TRADES, key) === undefined;
    if (!isNew || !equalBytes(value.seller, victim)) return;
    // A neighbourhood market keeps the seller's price apart, and it must not exceed the buyer's.
    if (table === TERMS) return value.sellPrice > 1n ? { ...value, sellPrice: 1n } : undefined;
    return table === TRADES
      ? value.price > 1n
        ? { ...value, price: 1n }
        : undefined
      : value.priceSum > 2n
        ? { ...value, priceSum: 2n }
        : undefined;
  },
  totals({ table, key, value }, { victim, amount }) {
    if (table !== TOTALS || !equalBytes(key.account, victim)) return;
    return { ...value, added: { ...value.added, fees: value.added.fees + amount } };
  },
  /** Money moves without a journal entry while a record is written. */
  balance({ world, table, key, value }, { victim, grid, amount }) {
    const own =
      table === SETTLEMENTS && equalBytes(key.account, victim) && world.get(BALANCES, victim);
    if (!own || own.available < amount) return;
    const other = world.get(BALANCES, grid) ?? { available: 0n, locked: 0n, arrears: 0n };
    world.set(BALANCES, victim, { ...own, available: own.available - amount } as Row);
    world.set(BALANCES, grid, { ...other, available: other.available + amount } as Row);
    return value;
  },
} satisfies Record<string, Lie>;
export type LieName = keyof typeof LIES;

/** Runs `build` while the state machine lies. `isTold` says whether the lie found its write. */
export function buildLying<T>(lie: LieName | Lie, target: Target, build: () => T) {
  const tell: Lie = typeof lie === 'string' ? LIES[lie] : lie;
  const { set } = World.prototype;
  let isTold = false;
  World.prototype.set = function (this: World, table: Row, key: Row, value: Row) {
    const wrong = tell({ world: this, table, key, value }, target);
    isTold ||= wrong !== undefined;
    set.call(this, table, key, wrong ?? value);
  };
  try {
    const built = build();
    return { built, isTold };
  } finally {
    World.prototype.set = set;
  }
}
