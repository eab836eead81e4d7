// Kinds of leaves of the state tree: a table says under which number its leaves stand, which fields
// their keys are made of and what they hold. All tables: schema.ts; who reads and writes: world.ts.
import { concatBytes, keyText, readU64be, u64be, utf8ToBytes } from '../../core/src/bytes.js';
import { type Field, type RecordOf, u32, u64 } from '../../core/src/codec/codec.js';
import type { Version } from '../../core/src/rules.js';

export interface Entry<K, V> {
  readonly key: K;
  readonly keyBytes: Uint8Array;
  readonly value: V;
}

/**
 * Who may read a leaf, besides tokens with the scope `operate` or `oversee` (decision 0021).
 * - `public`: everybody.
 * - `trading`: everybody while no market is anonymous; then as `home`, and the DSO and regulator.
 * - `home`: the leaf's owners, and tokens that name no account.
 * - `meter`: the leaf's owners.
 * - `operator`: nobody.
 */
export type Visibility = 'public' | 'trading' | 'home' | 'meter' | 'operator';

/** One kind of leaf. */
export interface Table<K, V> {
  /** Number in the path of the leaf; once used it keeps its meaning. */
  readonly kind: number;
  /** The first rules version whose blocks may write the table. */
  readonly broughtBy: Version;
  readonly visibility: Visibility;
  /**
   * A leaf's owners are the households whose account or meter is in its key or value. With `key`,
   * the value does not count. With `trade`, the parties of the trade with the same key count too.
   * With `tally`, the owners are the verifiers of the tally with the same key.
   */
  readonly ownedBy?: 'key' | 'trade' | 'tally' | undefined;
  /** The keys name nobody, so everybody may learn that one has no leaf. */
  readonly isAbsencePublic?: boolean | undefined;
  readonly name: string;
  readonly keyBytes: (key: K) => Uint8Array;
  /** `keyText` of those bytes, without making them. */
  readonly keyText: (key: K) => string;
  /** The key of a stored leaf; with a second parameter where the bytes do not say all of it. */
  readonly readKey: (bytes: Uint8Array, value: V) => K;
  /** Throws where `keyText` would, and makes no text. */
  readonly checkKey: (key: K) => void;
  /** The fields of a key in their order; none for a key that is an id; undefined for any other. */
  readonly keyFields: readonly (readonly [string, Field<unknown>])[] | undefined;
  readonly value: Field<V>;
  /** Name of the group a key belongs to, for iteration. */
  readonly group?: ((key: K) => string) | undefined;
  /** The hashes, one after the other, by which a leaf is looked for in place of its key. */
  readonly members?: ((value: V) => Uint8Array) | undefined;
  /** What the reference page says. */
  readonly about: string;
}
export type AnyTable = Table<unknown, unknown>;
export type KeyOf<T> = T extends Table<infer K, infer _> ? K : never;

type Key<K, V = unknown> = Pick<Table<K, V>, 'keyBytes' | 'readKey'> &
  Partial<Pick<Table<K, V>, 'keyText' | 'checkKey' | 'keyFields'>>;
interface Described<K, V> extends Omit<Table<K, V>, 'name' | keyof Key<K, V>> {
  /** That of its record unless given. */
  readonly name?: string;
  readonly key: Key<K, V>;
}

/** Every table has its fields in one order: they are read all the time. */
export const table = <K, V>({ key, ...of }: Described<K, V>): Table<K, V> => ({
  kind: of.kind,
  broughtBy: of.broughtBy,
  visibility: of.visibility,
  ownedBy: of.ownedBy,
  isAbsencePublic: of.isAbsencePublic,
  name: of.name ?? of.value.name,
  keyBytes: key.keyBytes,
  keyText: key.keyText ?? ((of) => keyText(key.keyBytes(of))),
  readKey: key.readKey,
  checkKey: key.checkKey ?? key.keyText ?? key.keyBytes,
  keyFields: key.keyFields,
  value: of.value,
  group: of.group,
  members: of.members,
  about: of.about,
});

/** A kind of which there is one leaf, or none: it has no key. */
export const single = <V>(
  declared: Pick<AnyTable, 'kind' | 'broughtBy' | 'visibility'>,
  name: string,
  value: Field<V>,
  about: string,
): Table<'', V> => table({ name, key: NO_KEY, value, about, ...declared });

const NO_BYTES = new Uint8Array(0);
const NO_KEY: Key<''> = { keyBytes: () => NO_BYTES, keyText: () => '', readKey: () => '' };

/** How a field stands in a key: in `size` bytes, or preceded by their number. */
interface Form {
  readonly size?: number;
  readonly write: (value: never) => Uint8Array;
  /** Takes no view: that would move a short key out of V8's heap, which costs far more. */
  readonly read: (bytes: Uint8Array, from: number, to: number) => unknown;
}

/** Nearly always the market of the key before. */
let lastText = { text: '', bytes: utf8ToBytes('') };
function textBytes(text: string): Uint8Array {
  if (text !== lastText.text) lastText = { text, bytes: utf8ToBytes(text) };
  return lastText.bytes.slice();
}

function formOf(field: Field<unknown>): Form {
  const { length, words } = field;
  if (length !== undefined)
    return {
      size: length,
      write: (bytes) => bytes,
      read: (bytes, from, to) => bytes.slice(from, to),
    };
  if (words !== undefined)
    return {
      size: 1,
      write: (word) => Uint8Array.of(words.indexOf(word)),
      read: (bytes, from) => words[bytes[from] ?? 0],
    };
  if (field === u32)
    return {
      size: 8,
      write: (count) => u64be(BigInt(count)),
      read: (bytes, from, to) =>
        bytes.slice(from + 4, to).reduce((sum, byte) => sum * 256 + byte, 0),
    };
  return field === u64
    ? { size: 8, write: u64be, read: readU64be }
    : { write: textBytes, read: (bytes, from, to) => keyText(bytes.slice(from, to)) };
}

/** A field of a key as text. Market, period and time are nearly always those of the key before. */
function makeTextWriter({ size, write }: Form): (value: unknown) => string {
  let [last, text]: [unknown, string] = [undefined, ''];
  return (value) => {
    if (typeof value === 'object') return keyText(value as Uint8Array);
    if (value !== last) {
      const bytes = write(value as never);
      text = keyText(size === undefined ? concatBytes(Uint8Array.of(bytes.length), bytes) : bytes);
      last = value;
    }
    return text;
  };
}

type Parts = Readonly<Record<string, unknown>>;

/** A key of several fields, in their order. */
export function keyOf<const F extends Parts>(fields: F): Key<RecordOf<F>> {
  const parts = Object.entries(fields as Readonly<Record<string, Field<unknown>>>).map(
    ([name, field]) => ({ name, ...formOf(field), writeText: makeTextWriter(formOf(field)) }),
  );
  // The same string again has its hash already.
  const texts = parts.map(() => '');
  let whole: string | undefined;
  return {
    keyFields: Object.entries(fields as Readonly<Record<string, Field<unknown>>>),
    checkKey(key) {
      for (const { name, writeText } of parts) {
        const value = key[name];
        if (!(value instanceof Uint8Array)) writeText(value);
      }
    },
    keyText(key) {
      for (let i = 0; i < parts.length; i++) {
        const { name, writeText } = parts[i] as (typeof parts)[number];
        const text = writeText(key[name]);
        // At once, because a later field may be out of range and throw.
        if (text !== texts[i]) whole = undefined;
        texts[i] = text;
      }
      whole ??= texts.join('');
      return whole;
    },
    keyBytes(key) {
      const all: Uint8Array[] = [];
      for (const { name, size, write } of parts) {
        const bytes = write(key[name] as never);
        if (size === undefined) all.push(Uint8Array.of(bytes.length));
        all.push(bytes);
      }
      return concatBytes(...all);
    },
    readKey(bytes) {
      const key: Record<string, unknown> = {};
      let at = 0;
      for (const { name, size, read } of parts) {
        const from = size === undefined ? at + 1 : at;
        at = from + (size ?? (bytes[at] as number));
        key[name] = read(bytes, from, at);
      }
      return key as RecordOf<F>;
    },
  };
}

/** A key that is one field. */
export function keyIs<K>(field: Field<K>): Key<K> {
  const { write, read } = formOf(field as Field<unknown>);
  const readKey = (bytes: Uint8Array): unknown => read(bytes, 0, bytes.length);
  const key = { keyBytes: write, readKey } as unknown as Key<K>;
  if (field.length === undefined) return key;
  const idText = keyText as (key: K) => string;
  const checkKey = (id: K): unknown => id instanceof Uint8Array || idText(id);
  return { ...key, keyText: idText, checkKey, keyFields: [] };
}

/**
 * A key that has more than its bytes: `more` is read from the value, for who asks for a group. A
 * leaf is found by `fields` alone.
 */
export function keyWith<const F extends Parts, const M extends Parts>(
  fields: F,
  more: M,
): Key<RecordOf<F & M>, RecordOf<M>> {
  const { keyBytes, readKey } = keyOf(fields);
  const names = Object.keys(more) as (keyof M)[];
  return {
    keyBytes: keyBytes as Key<RecordOf<F & M>>['keyBytes'],
    readKey: (bytes, value) => {
      const key = readKey(bytes, value) as Partial<RecordOf<F & M>>;
      return { ...key, ...Object.fromEntries(names.map((name) => [name, value[name]])) } as never;
    },
  };
}
