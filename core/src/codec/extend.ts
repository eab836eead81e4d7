// Adds a field to a record that a release has stored. Values without it keep their bytes.
import { type Field, MISFIT, noteOrigin } from './codec.js';

/**
 * Values that have `name` use the longer record, and all others the one that was released. No
 * bytes may fit both records.
 */
export function extendRecord<
  Old extends object,
  New extends object,
  Name extends keyof New & string,
>(
  old: Field<Old>,
  longer: Field<New>,
  name: Name,
): Field<Old & { readonly [N in Name]?: New[N] | undefined }> {
  type Either = Old & { readonly [N in Name]?: New[N] | undefined };
  const made: Field<Either> = {
    ...longer,
    parts: { ...old.parts, ...longer.parts },
    toWire: (value) =>
      value[name] === undefined ? old.toWire(value) : longer.toWire(value as unknown as New),
    fromWire(wire) {
      const value = old.fromWire(wire);
      return (value === MISFIT ? longer.fromWire(wire) : value) as Either | typeof MISFIT;
    },
  };
  return noteOrigin({ type: 'extended', old, longer, added: name }, made);
}
