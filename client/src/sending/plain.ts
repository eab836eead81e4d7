// Values as other programs have them. Inside, an amount of money is not an amount of energy and an
// account is not a hash; the compiler holds that by marks on the types, which nobody outside can
// make.

/** T without the marks. */
export type Plain<T> = T extends bigint
  ? bigint
  : T extends Uint8Array
    ? Uint8Array
    : T extends string | number | boolean | undefined
      ? T
      : T extends readonly (infer U)[]
        ? readonly Plain<U>[]
        : { readonly [K in keyof T]: Plain<T[K]> };
