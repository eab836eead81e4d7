// Compares a released type with today's, in the compiler. Plain assignability would refuse what the
// interface promise allows, such as a new error code, and accept a lost optional parameter.

/** `out`: the library gives the value to the program. `in`: the program gives it to the library. */
type Side = 'in' | 'out';
type Flip<S extends Side> = S extends 'in' ? 'out' : 'in';

type Primitive = string | number | bigint | boolean | null | undefined;
/** Their signatures depend on a name, so `types.ts` compares them name by name. */
type KeyedByName = 'call' | 'batch' | 'send' | 'signTx';

/** The brands of two builds are different symbols. */
type Unbrand<T> = T extends Uint8Array
  ? Uint8Array
  : T extends object
    ? T extends Primitive
      ? Widen<T>
      : T
    : T;

type Widen<T> = T extends string
  ? string
  : T extends number
    ? number
    : T extends bigint
      ? bigint
      : T extends boolean
        ? boolean
        : T extends object
          ? object
          : T;

type IsSame<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
type ReportAny<Found, Message> = [Found] extends [never] ? never : Message;
type Literal<T> = T extends string ? (string extends T ? never : T) : never;

type Signatures<F> = F extends { (...a: infer A): infer R; (...b: infer B): infer S }
  ? { parameters: A; result: R } | { parameters: B; result: S }
  : never;

/** Turns functions, lists and wrappers into objects, of which each overload is an alternative. */
type Open<T> = T extends (...all: never) => unknown
  ? Signatures<T>
  : T extends readonly unknown[]
    ? { [K in keyof T as K extends `${number}` ? K : never]: T[K] } & {
        item: number extends T['length'] ? T[number] : never;
      }
    : T extends Promise<infer Value>
      ? { awaited: Value }
      : T extends AsyncIterableIterator<infer Value>
        ? { yielded: Value }
        : T;

type RequiredKeys<T> = { [K in keyof T]-?: undefined extends T[K] ? never : K }[keyof T];

type MemberChanges<Old, Now, S extends Side, Path extends string> =
  | {
      [K in Exclude<keyof Old, symbol>]-?: [Old[K]] extends [never]
        ? never
        : K extends keyof Now
          ? K extends KeyedByName
            ? never
            : Changes<Old[K], Now[K], K extends 'parameters' ? Flip<S> : S, `${Path}.${K}`>
          : `${Path}.${K} is gone`;
    }[Exclude<keyof Old, symbol>]
  | (S extends 'in'
      ? `${Path}.${Exclude<RequiredKeys<Now>, keyof Old> & string} is required`
      : never);

/** One element for each of today's alternatives. */
type Attempts<Old, Now, S extends Side, Path extends string> = Now extends unknown
  ? [MemberChanges<Old, Now, S, Path>]
  : never;

type ObjectChanges<Old, Now, S extends Side, Path extends string> = Old extends unknown
  ? [Now] extends [never]
    ? `${Path} is no longer an object`
    : Attempts<Old, Now, S, Path> extends infer All extends [unknown]
      ? [Extract<All, [never]>] extends [never]
        ? All[0]
        : never
      : never
  : never;

type LostValues<Old, Now, S extends Side> = Exclude<
  S extends 'in' ? Extract<Old, Primitive> : Literal<Old>,
  Now
>;

type ValueChanges<Old, Now, S extends Side, Path extends string> =
  | `${Path} lost ${LostValues<Old, Now, S> & Primitive}`
  | (S extends 'out' ? ReportAny<Exclude<Widen<Now>, Widen<Old>>, `${Path} has a new type`> : never)
  | ObjectChanges<Open<Extract<Old, object>>, Open<Extract<Now, object>>, S, Path>;

/** A message for each change that can break a program; `never` if there is none. */
export type Changes<Old, Now, S extends Side, Path extends string> =
  IsSame<Old, Now> extends true
    ? never
    : unknown extends (S extends 'in' ? Now : Old)
      ? never
      : ValueChanges<Unbrand<Old>, Unbrand<Now>, S, Path>;
