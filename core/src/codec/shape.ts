// A schema as plain data. The generator of codecs (tools/codecs) knows a schema only by its shape,
// so a generated codec is right for every schema that has the same shape (decision 0017).
import { bool, type Field, i64, ORIGINS, u32, u64 } from './codec.js';

export type Shape =
  | { readonly type: 'u32' | 'u64' | 'i64' | 'bool' }
  | { readonly type: 'bin'; readonly min: number; readonly max: number }
  /** Bytes that are read as a view of the input, and never written. */
  | { readonly type: 'view'; readonly length: number }
  | { readonly type: 'str'; readonly max: number }
  | { readonly type: 'words'; readonly words: readonly string[] }
  | { readonly type: 'optional'; readonly inner: Shape }
  | { readonly type: 'list'; readonly inner: Shape; readonly max: number }
  | { readonly type: 'record'; readonly parts: readonly (readonly [string, Shape])[] }
  | {
      readonly type: 'extended';
      readonly old: Shape;
      readonly longer: Shape;
      readonly added: string;
    }
  /** Any other field, such as one with methods of its own. Only the general codec handles it. */
  | { readonly type: 'other' };

const SCALARS = new Map<object, Shape>([
  [u32, { type: 'u32' }],
  [u64, { type: 'u64' }],
  [i64, { type: 'i64' }],
  [bool, { type: 'bool' }],
]);

export function describeField(field: Field<unknown>): Shape {
  const origin = ORIGINS.get(field);
  switch (origin?.type) {
    case 'bin':
      return { type: 'bin', min: field.length ?? 0, max: field.length ?? origin.max };
    case 'str':
      return { type: 'str', max: origin.max };
    case 'words':
      return { type: 'words', words: field.words ?? [] };
    case 'optional':
      return { type: 'optional', inner: describeField(field.inner as Field<unknown>) };
    case 'list':
      return { type: 'list', inner: describeField(field.inner as Field<unknown>), max: origin.max };
    case 'record': {
      const parts = Object.entries(field.parts ?? {});
      return { type: 'record', parts: parts.map(([name, part]) => [name, describeField(part)]) };
    }
    case 'extended': {
      const [old, longer] = [describeField(origin.old), describeField(origin.longer)];
      return { type: 'extended', old, longer, added: origin.added };
    }
    default:
      return SCALARS.get(field) ?? { type: 'other' };
  }
}

/** The text under which the codecs that were generated from a shape are found. */
export const formatShape = (shape: Shape): string => JSON.stringify(shape);
