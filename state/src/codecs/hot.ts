// The schemas that get generated codecs: those that each home uses in each period (decision 0017).
import { describeField, type Shape } from '../../../core/src/codec/shape.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import { ROW_FORMS } from '../../../core/src/sheets.js';
import { BODIES, envelope, type TxKind } from '../../../core/src/tx.js';
import { BATCH_TABLES } from '../boundary/tables.js';
import { TALLY_ROWS } from '../confirmation/tables.js';
import { TABLES } from '../schema.js';
import type { AnyTable } from '../table.js';

/** Their readers are tried in this order. */
export const HOT_TX_KINDS: readonly TxKind[] = [
  'reading',
  'sealBid',
  'revealBid',
  'transfer',
  'order',
];

export const HOT_TABLES = (TABLES as readonly unknown[] as readonly AnyTable[]).filter(
  ({ kind }) => ROW_FORMS.has(kind) && kind !== TALLY_ROWS.kind,
);

/** Batches get only a writer, because a running node keeps them as objects. */
export const WRITTEN_TABLES = [...HOT_TABLES, ...BATCH_TABLES] as readonly AnyTable[];

/** The shape of a whole transaction of one kind, as `decodeTx` reads it. */
export function describeTx(kind: TxKind): Shape {
  const own: Readonly<Record<string, Shape>> = {
    kind: { type: 'words', words: [kind] },
    body: describeField(BODIES[kind]),
    signature: { type: 'view', length: SIGNATURE_BYTES },
  };
  const parts = Object.entries(envelope.parts ?? {});
  return {
    type: 'record',
    parts: parts.map(([name, part]) => [name, own[name] ?? describeField(part)]),
  };
}
