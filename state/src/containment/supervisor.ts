// Runs the transactions and steps of one block as units: bounds their work, checks what they wrote,
// and names the unit in which a bug was met (consensus 5b.1, 5b.2).
import { assert } from '../../../core/src/assert.js';
import {
  BASE_STATE_OPERATIONS,
  MAX_LEAF_BYTES,
  MAX_LINE_BYTES,
  MAX_RECEIPT_LINES,
  MAX_WASTED_OPERATIONS,
} from '../../../core/src/limits.js';
import { sortLines } from '../../../core/src/receipt.js';
import { supports, type Version } from '../../../core/src/rules.js';
import type { BaseState } from '../base.js';
import type { Chain } from '../chain.js';
import { assertInvariants } from '../invariants.js';
import type { Cause, Ledger } from '../ledger/ledger.js';
import { TABLES } from '../schema.js';
import type { AnyTable } from '../table.js';
import { type ChangeSet, type LeafWrite, type Monitor, World } from '../world.js';
import { attributeTo, type Unit } from './fault.js';
import { computeWorkBound } from './workBound.js';

/** Called before each write; `index` counts the writes of the unit from 0. It may throw. */
export type OnWrite = (
  unit: Unit,
  write: { readonly table: string; readonly index: number },
) => void;

export interface Supervision {
  /**
   * Checks each unit's writes before the unit ends, where it can still be undone. Otherwise only
   * the whole block is checked, which is faster and cannot say which unit is at fault.
   */
  readonly checksUnits: boolean;
  /** Bounds the work of transactions also under rules that have no bound: a proposer's policy. */
  readonly boundsTxs: boolean;
  readonly onWrite?: OnWrite | undefined;
}

const TABLE_VERSIONS = new Map<number, Version>(TABLES.map((one) => [one.kind, one.broughtBy]));

/** Asserts the invariants and encodes the changed leaves. Throws where either fails. */
export function checkChanges(changes: ChangeSet, version: Version): readonly LeafWrite[] {
  assertInvariants(changes);
  const writes = changes.leafWrites();
  const maxBytes = supports(version, 'parksSteps') ? MAX_LEAF_BYTES : Number.POSITIVE_INFINITY;
  for (const { kind, value } of writes) {
    if (value === undefined) continue;
    const broughtBy = TABLE_VERSIONS.get(kind);
    assert(broughtBy !== undefined && broughtBy <= version, 'the rules version has the table');
    assert(value.length <= maxBytes, 'a leaf is small enough to be read again');
  }
  return writes;
}

/** The lines of a receipt. They are checked here because they are stored only after finality. */
export function collectLines(ledger: Ledger): Uint8Array[] {
  assert(ledger.lines.length <= MAX_RECEIPT_LINES, 'a receipt has few enough lines to be stored');
  return sortLines(ledger.lines).map(({ bytes }) => {
    assert(bytes.length <= MAX_LINE_BYTES, 'a receipt line is short enough to be stored');
    return bytes;
  });
}

export function findCause(unit: Unit): Pick<Cause, 'market' | 'period'> {
  if (unit.kind === 'step') return unit.due;
  if (unit.kind === 'block') return { market: '', period: 0n };
  const { body } = unit.tx;
  return { market: body.market, period: 'period' in body ? body.period : 0n };
}

export class Supervisor implements Monitor {
  readonly world: World;
  readonly options: Supervision;
  /** Reads and writes of the transactions that have failed. */
  private wasted = 0;
  private readonly base: BaseState;
  private readonly chain: Chain;
  private unit: Unit = { kind: 'block', phase: 'open' };
  private operations = 0;
  private writes = 0;

  constructor(
    at: { readonly base: BaseState; readonly chain: Chain; readonly world?: World },
    options: Supervision,
  ) {
    this.base = at.base;
    this.chain = at.chain;
    this.world = at.world ?? new World(at.base, { isOfBlock: true });
    this.options = options;
  }

  /** Runs a unit. Throws Fault for a bug, and leaves undoing to the caller's `World.attempt`. */
  run<T>(unit: Unit, action: () => T, isChecked = false): T {
    this.unit = unit;
    this.operations = 0;
    this.writes = 0;
    this.world.monitor = this;
    try {
      const result = action();
      if (isChecked) checkChanges(this.world.collectAttempt(), this.chain.version);
      return result;
    } catch (cause) {
      if (unit.kind === 'tx') this.wasted += this.operations;
      throw attributeTo(unit, cause);
    } finally {
      this.world.monitor = undefined;
    }
  }

  /** Failed transactions have cost so much that no more are tried for this block. */
  get isExhausted(): boolean {
    return this.wasted >= MAX_WASTED_OPERATIONS;
  }

  onRead(operations: number): void {
    const before = Math.floor(this.operations / BASE_STATE_OPERATIONS);
    this.operations += operations;
    if (this.operations >= (before + 1) * BASE_STATE_OPERATIONS) this.checkWork();
  }

  onWrite(table: AnyTable): void {
    this.options.onWrite?.(this.unit, { table: table.name, index: this.writes });
    this.writes += 1;
    this.onRead(1);
  }

  /** Computing the bound takes time, so it is checked once in BASE_STATE_OPERATIONS operations. */
  private checkWork(): void {
    const { unit, chain } = this;
    const isPolicy = unit.kind === 'tx' && this.options.boundsTxs;
    if (unit.kind === 'block' || !(isPolicy || supports(chain.version, 'parksSteps'))) return;
    const bound = computeWorkBound(new World(this.base), chain, findCause(unit));
    assert(BigInt(this.operations) <= bound, `the work stays within ${bound} reads and writes`);
  }
}
