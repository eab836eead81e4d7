// Reads JSON that anybody may have written, by an example of its form. For pages that check files:
// a schema library would be larger than the check itself.
import { ProtocolError } from '../../../core/src/errors.js';

/** A text; a list of one form; one that may be missing; an object of named forms. */
export type Shape =
  | 'text'
  | readonly ['list', Shape]
  | readonly ['maybe', Shape]
  | { readonly [name: string]: Shape };

type Maybe = readonly ['maybe', Shape];
export type Shaped<S> = S extends 'text'
  ? string
  : S extends readonly ['list' | 'maybe', infer I]
    ? S extends Maybe
      ? Shaped<I>
      : readonly Shaped<I>[]
    : { readonly [N in keyof S as S[N] extends Maybe ? never : N]: Shaped<S[N]> } & {
        readonly [N in keyof S as S[N] extends Maybe ? N : never]?: Shaped<S[N]> | undefined;
      };

const isList = (shape: Shape): shape is readonly ['list' | 'maybe', Shape] => Array.isArray(shape);

function check(shape: Shape, value: unknown, path: string): void {
  const refuse = (what: string): never => {
    throw new ProtocolError('FILE_FORMAT', `${path || 'the file'}: ${what}`, { field: path });
  };
  if (shape === 'text') {
    if (typeof value !== 'string') refuse('expected text');
    return;
  }
  if (isList(shape)) {
    const [kind, inner] = shape;
    if (kind === 'maybe') return value === undefined ? undefined : check(inner, value, path);
    if (!Array.isArray(value)) return refuse('expected a list');
    for (const [place, item] of value.entries()) check(inner, item, `${path}.${place}`);
    return;
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return refuse('expected an object');
  const under = (name: string): string => (path === '' ? name : `${path}.${name}`);
  for (const name of Object.keys(value))
    if (!Object.hasOwn(shape, name)) refuse(`${name.slice(0, 40)} is an unknown field`);
  for (const [name, inner] of Object.entries(shape))
    check(inner, (value as Readonly<Record<string, unknown>>)[name], under(name));
}

/** Throws FILE_FORMAT with the field. */
export function shaped<const S extends Shape>(shape: S, value: unknown): Shaped<S> {
  check(shape, value, '');
  return value as Shaped<S>;
}
