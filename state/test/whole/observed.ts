// A block as the checks see it: its transactions, its decoded receipts and the state after it.
import { keyText } from '../../../core/src/bytes.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import type { Tx } from '../../../core/src/tx.js';
import type { Chain } from '../../src/chain.js';
import type { Built, StateAt } from '../../src/transition.js';
import { World } from '../../src/world.js';
import { ensure } from './history.js';

export interface ObservedReceipt {
  /** undefined: the receipt of a boundary step. */
  readonly tx: Tx | undefined;
  readonly lines: readonly NamedLine[];
}

export interface Observed {
  readonly built: Built;
  readonly chain: Chain;
  readonly world: World;
  readonly timeMs: bigint;
  readonly receipts: readonly ObservedReceipt[];
}

export interface Check {
  checkBlock(block: Observed): void;
  /** Called once nothing is left to settle. */
  checkEnd?(last: Observed): void;
}

function decodeLine(bytes: Uint8Array): NamedLine {
  const line = readLine(bytes);
  ensure(line !== undefined, 'receipts', () => 'a receipt line does not decode');
  return line;
}

export function observe(built: Built, after: StateAt): Observed {
  const txs = new Map(built.txs.map((tx) => [keyText(tx.id), tx]));
  const receipts = built.receipts.map(({ id, lines }) => ({
    tx: txs.get(keyText(id)),
    lines: lines.map(decodeLine),
  }));
  const { chain, base, parent } = after;
  return { built, chain, world: new World(base), timeMs: parent.timeMs, receipts };
}

export function addTo(sums: Map<string, bigint>, name: string, amount: bigint): void {
  sums.set(name, (sums.get(name) ?? 0n) + amount);
}
