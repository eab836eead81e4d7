// Generates the codecs of the hot schemas, in place of the empty module that `tsc` has compiled
// (decision 0017). It runs after `tsc` and before the bundler.
//   node dist/tools/codecs.js
import { renameSync, writeFileSync } from 'node:fs';
import { describeField } from '../core/src/codec/shape.js';
import { describeTx, HOT_TABLES, HOT_TX_KINDS, WRITTEN_TABLES } from '../state/src/codecs/hot.js';
import { printCodecs } from './codecs/module.js';

const TARGET = new URL('../state/src/codecs/generated.js', import.meta.url);
const PARTIAL = new URL(`${TARGET}.partial`);

const rows = HOT_TABLES.map(({ value }) => describeField(value));
const written = WRITTEN_TABLES.map(({ value }) => describeField(value));
writeFileSync(PARTIAL, printCodecs([...HOT_TX_KINDS.map(describeTx), ...rows], written));
renameSync(PARTIAL, TARGET);
