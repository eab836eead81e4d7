// `npm run build` replaces the compiled form of this file by the output of tools/codecs.ts. After
// `tsc` alone the maps may be empty or lack a changed schema, which costs only speed.
import type { GeneratedReader, GeneratedWriter } from '../../../core/src/codec/generated.js';

/** By `formatShape` of the shape from which they were generated. */
export const READERS: ReadonlyMap<string, GeneratedReader> = new Map();
export const WRITERS: ReadonlyMap<string, GeneratedWriter> = new Map();
