// Puts generated codecs to use, each only for a schema that still has the shape it was made from.
import { installTxReaders } from '../../../core/src/codec/generated.js';
import { describeField, formatShape } from '../../../core/src/codec/shape.js';
import { installRowCodec } from '../sheets/rowCodec.js';
import { READERS, WRITERS } from './generated.js';
import { describeTx, HOT_TX_KINDS, WRITTEN_TABLES } from './hot.js';

export function installCodecs(): void {
  installTxReaders(
    HOT_TX_KINDS.flatMap((kind) => READERS.get(formatShape(describeTx(kind))) ?? []),
  );
  for (const table of WRITTEN_TABLES) {
    const shape = formatShape(describeField(table.value));
    installRowCodec(table, READERS.get(shape), WRITERS.get(shape));
  }
}
