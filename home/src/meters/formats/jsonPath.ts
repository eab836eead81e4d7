// Paths into JSON: names and list positions from the outside in, joined by dots. A name may contain
// dots itself, as the OBIS code in `meter.1.8.0.value` does.

export interface Leaf {
  readonly path: string;
  readonly value: unknown;
}

/** Deeper JSON has no path within the length that settings allow. */
const MAX_DEPTH = 100;

const isContainer = (json: unknown): json is Readonly<Record<string, unknown>> =>
  typeof json === 'object' && json !== null;

function descend(json: unknown, names: readonly string[]): unknown {
  if (names.length === 0) return json;
  if (!isContainer(json)) return undefined;
  for (let count = 1; count <= names.length; count++) {
    const name = names.slice(0, count).join('.');
    const value = Object.hasOwn(json, name) ? descend(json[name], names.slice(count)) : undefined;
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Returns undefined where there is no value. If a path fits twice, the shorter name wins. */
export const findValue = (json: unknown, path: string): unknown =>
  descend(json, path === '' ? [] : path.split('.'));

export function listLeaves(json: unknown, names: readonly string[] = []): readonly Leaf[] {
  if (!isContainer(json)) return [{ path: names.join('.'), value: json }];
  if (names.length >= MAX_DEPTH) return [];
  return Object.entries(json).flatMap(([name, value]) => listLeaves(value, [...names, name]));
}
