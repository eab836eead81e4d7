// The reference page of the console's API. test/released/promises.ts reads its stable methods.
import { type ConsoleMethod, FILE_LINK } from '../../community/src/console/discover.js';
import { INTEGER_TEXT, type Schema } from '../../rpc/src/methods/openrpc.js';
import { joinParams } from '../consoleApi/consoleSources.js';
import { code, type Page, table } from './markdown.js';

const SUBJECTS = {
  members: 'Members',
  data: 'Meter data',
  billing: 'Prices, invoices and mail',
  bank: 'Bank and ledger',
  read: 'Reports, audit log and explorer',
  settings: 'Settings, backups and machines',
};

const listOptions = (schema: Schema): readonly Schema[] => schema.anyOf ?? schema.oneOf ?? [schema];

function describeForm(schema: Schema): string {
  const { type, items, propertyNames } = schema;
  const constants = schema.const === undefined ? schema.enum : [schema.const];
  const options = listOptions(schema);
  if (schema.title === FILE_LINK) return 'file';
  if (constants !== undefined) return constants.map((one) => code(String(one) || '""')).join(', ');
  if (options.length > 1) return [...new Set(options.map(describeForm))].join(' or ');
  if (items !== undefined) return `list of ${describeForm(items)}`;
  if (propertyNames?.enum !== undefined) return `strings by ${describeForm(propertyNames)}`;
  if (schema.pattern === INTEGER_TEXT.pattern) return 'integer string';
  return schema.format === 'date' ? 'date' : [type ?? 'any value'].flat().join(' or ');
}

type Row = readonly [path: string, form: string, isRequired: string, description: string];

/** A row for each field, at any depth. A form that comes again refers to its first place. */
function listFields(schema: Schema, path = '', seen = new Map<string, string>()): Row[] {
  if (schema.title === FILE_LINK) return [];
  if (schema.items !== undefined) return listFields(schema.items, `${path}[]`, seen);
  const options = listOptions(schema);
  if (options.length > 1) return mergeRows(options.map((one) => listFields(one, path, seen)));
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]): Row[] => {
    const at = path === '' ? name : `${path}.${name}`;
    const parts = JSON.stringify((field.items ?? field).properties);
    const first = seen.get(parts);
    if (parts !== undefined && first === undefined) seen.set(parts, at);
    const about = [field.description ?? '', first === undefined ? '' : `As ${code(first)}.`];
    const isRequired = schema.required?.includes(name) ? 'yes' : '';
    const row: Row = [code(at), describeForm(field), isRequired, about.join(' ').trim()];
    return [row, ...(first === undefined ? listFields(field, at, seen) : [])];
  });
}

/** Of a choice between objects, a field is required only if each of them requires it. */
function mergeRows(options: readonly (readonly Row[])[]): Row[] {
  const objects = options.filter((rows) => rows.length > 0);
  return [...new Set(objects.flat().map(([path]) => path))].map((path) => {
    const rows = objects.flat().filter(([other]) => other === path);
    const isRequired = rows.filter((row) => row[2] !== '').length === objects.length;
    const forms = [...new Set(rows.map(([, form]) => form))].join(', ');
    return [path, forms, isRequired ? 'yes' : '', rows[0]?.[3] ?? ''];
  });
}

function printStable(method: ConsoleMethod): string[] {
  const { name, summary, description, result } = method;
  return [
    `### ${name}`,
    '',
    `${summary} ${description} Returns: ${describeForm(result.schema)}.`,
    '',
    ...table(['param', 'form', 'needed', 'what'], listFields(joinParams(method))),
    ...table(['result', 'form', 'always', 'what'], listFields(result.schema)),
  ];
}

function printOthers(methods: readonly ConsoleMethod[]): string[] {
  const rows = methods.map(({ name, summary, description, params }) => [
    code(name),
    `${summary} ${description}`,
    params.map((one) => code(`${one.name}${one.required ? '' : '?'}`)).join(', '),
  ]);
  return ['### Methods that may change', '', ...table(['method', 'what', 'params'], rows)];
}

export function createConsolePage(methods: readonly ConsoleMethod[]): Page {
  const body = [
    '[The console API](../developers/console-api.md) explains calls, files and amounts.',
    'A method with a section of its own is stable: later releases only add optional parameters,',
    'fields and values of a choice. The others serve the views of the console, and a release may',
    'change them; `rpc.discover` and the types of `busbar/sdk` describe them in full.',
    '',
    ...Object.entries(SUBJECTS).flatMap(([scope, subject]) => {
      const own = methods.filter(({ tags }) => tags[0].name === scope);
      return [
        `## ${subject}`,
        '',
        ...own.filter((one) => one['x-stable']).flatMap(printStable),
        ...printOthers(own.filter((one) => !one['x-stable'])),
      ];
    }),
  ];
  const source = 'community/src/console/routes';
  return { file: 'console.md', title: 'JSON-RPC methods of the console', source, body };
}
