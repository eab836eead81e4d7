// Adds a field to a record that a release has stored. Values without it keep their bytes.
import { type Field, MISFIT } from './codec.js';

/** Values that have `name` use the longer record, and all others the one that was released. */
export function extendRecord<Old extends object, New extends object, Name extends keyof New>(
  old: Field<Old>,
  longer: Field<New>,
  name: Name,
): Field<Old & { readonly [N in Name]?: New[N] | undefined }> {
  type Either = Old & { readonly [N in Name]?: New[N] | undefined };
  return {
    ...longer,
    parts: { ...old.parts, ...longer.parts },
    toWire: (value) =>
      value[name] === undefined ? old.toWire(value) : longer.toWire(value as unknown as New),
    fromWire(wire) {
      const value = old.fromWire(wire);
      return (value === MISFIT ? longer.fromWire(wire) : value) as Either | typeof MISFIT;
    },
  };
}
