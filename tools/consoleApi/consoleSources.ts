// What follows from the console's routes: the schemas of their results, and the SDK's types, which
// must not refer to the declarations of `community`.
import {
  type ConsoleMethod,
  FILE_LINK,
  listPublicRoutes,
} from '../../community/src/console/discover.js';
import { assert } from '../../core/src/assert.js';
import { INTEGER_TEXT, type Schema } from '../../rpc/src/methods/openrpc.js';
import { readTypeSchemas } from './typeSchemas.js';

const HEADER = '// Generated from community/src/console/routes by the build. Do not edit.';

const FILE: Schema = {
  title: FILE_LINK,
  type: 'object',
  properties: {
    name: { type: 'string' },
    type: { type: 'string', description: 'The media type.' },
    size: { type: 'number', description: 'In bytes.' },
    url: { type: 'string', description: "Relative to the console's address; needs the token." },
  },
  required: ['name', 'type', 'size', 'url'],
};

const HAS_UNIT = /(^cents|Cents|Wh|W|Ppm|MicroKwh|^height)$/;

const isBigInteger = ({ pattern, items, anyOf = [] }: Schema): boolean =>
  pattern === INTEGER_TEXT.pattern || [...anyOf, ...(items ? [items] : [])].some(isBigInteger);

/** Adds a route's `units` to its result, and refuses a `bigint` whose unit nothing states. */
function addUnits(schema: Schema, units: Readonly<Record<string, string>>, path: string): Schema {
  const { properties, items, anyOf } = schema;
  if (anyOf !== undefined) return { ...schema, anyOf: anyOf.map((s) => addUnits(s, units, path)) };
  if (items !== undefined) return { ...schema, items: addUnits(items, units, path) };
  if (properties === undefined) return schema;
  const fields = Object.entries(properties).map(([name, field]) => {
    const [unit, at] = [units[name], `${path}.${name}`];
    if (unit !== undefined && field.type !== 'array' && field.type !== 'object')
      return [name, { ...field, description: [unit, field.description ?? []].flat().join(' ') }];
    assert(!isBigInteger(field) || HAS_UNIT.test(name), `${at}: name its unit in \`units\``);
    return [name, addUnits(field, units, at)];
  });
  return { ...schema, properties: Object.fromEntries(fields) };
}

export function deriveResultSchemas(): Record<string, Schema> {
  const source = {
    project: 'tools/consoleApi/tsconfig.routes.json',
    file: 'community/src/console/routeTable.ts',
    name: 'Results',
  };
  const named = { Explanation: { type: 'string' }, Download: FILE, FileDownload: FILE };
  const schemas = readTypeSchemas(source, { named, bigint: INTEGER_TEXT });
  return Object.fromEntries(
    listPublicRoutes().map(([name, { units = {} }]) => {
      const schema = schemas.get(name);
      assert(schema !== undefined, `${name} has no type in Results`);
      return [name, addUnits(schema, units, name)];
    }),
  );
}

const printComment = (text: string | undefined): string[] => (text ? [`/** ${text} */`] : []);
const indent = (lines: readonly string[]): string =>
  lines.map((line) => `  ${line.replaceAll('\n', '\n  ')}\n`).join('');

function printObject({ properties = {}, required = [] }: Schema): string {
  const lines = Object.entries(properties).flatMap(([name, field]) => [
    ...printComment(field.description),
    required.includes(name)
      ? `readonly ${name}: ${printType(field)};`
      : `readonly ${name}?: ${printType(field)} | undefined;`,
  ]);
  return lines.length === 0 ? 'Record<string, never>' : `{\n${indent(lines)}}`;
}

function printType(schema: Schema): string {
  const { type, items, propertyNames, additionalProperties: values } = schema;
  const constants = schema.const === undefined ? schema.enum : [schema.const];
  const options = schema.anyOf ?? schema.oneOf;
  if (schema.title === FILE_LINK) return FILE_LINK;
  if (constants !== undefined) return constants.map((one) => JSON.stringify(one)).join(' | ');
  if (options !== undefined) return options.map(printType).join(' | ');
  if (items !== undefined) return `ReadonlyArray<${printType(items)}>`;
  if (schema.properties === undefined && typeof values === 'object') {
    const keys = propertyNames === undefined ? 'string' : printType(propertyNames);
    return `{ readonly [Key in ${keys}]?: ${printType(values)} }`;
  }
  if (type === 'object') return printObject(schema);
  return [type ?? 'unknown'].flat().join(' | ').replace('integer', 'number');
}

/** OpenRPC lists the parameters one by one. */
export const joinParams = ({ params }: ConsoleMethod): Schema => ({
  type: 'object',
  properties: Object.fromEntries(
    params.map(({ name, description, schema }) => [name, { ...schema, description }]),
  ),
  required: params.filter(({ required }) => required).map(({ name }) => name),
});

function printMethod(method: ConsoleMethod): string[] {
  const warning = method['x-stable'] ? '' : ' Not stable: a release may change it.';
  const parts = [
    `readonly params: ${printType(joinParams(method))};`,
    `readonly result: ${printType(method.result.schema)};`,
  ];
  return [
    ...printComment(`${method.summary} ${method.description}${warning}`),
    `readonly ${method.name}: {\n${indent(parts)}};`,
  ];
}

export const printSdkTypes = (methods: readonly ConsoleMethod[]): string =>
  `${HEADER}\n\nexport interface ${FILE_LINK} ${printObject(FILE)}\n\n` +
  `export interface ConsoleMethods {\n${indent(methods.flatMap(printMethod))}}\n`;
