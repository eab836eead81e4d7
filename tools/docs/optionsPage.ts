// Reference page of the options of a node, from the schema that reads them.
import { z } from 'zod';
import { optionsSchema } from '../../node/src/config.js';
import { code, type Page, table } from './markdown.js';

interface Schema {
  readonly description?: string;
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly required?: readonly string[];
}

type Row = readonly string[];

/** Tables of the file are named with a point, lists with brackets. */
function rowsOf({ properties = {}, required = [] }: Schema, prefix = ''): readonly Row[] {
  return Object.entries(properties).flatMap(([name, schema]): readonly Row[] => {
    const path = `${prefix}${name}`;
    if (schema.properties !== undefined) return rowsOf(schema, `${path}.`);
    const usual = schema.default === undefined ? '' : code(JSON.stringify(schema.default));
    const standard = required.includes(name) ? 'needed' : usual;
    const row = [code(path), standard, schema.description ?? ''];
    return schema.items?.properties === undefined
      ? [row]
      : [row, ...rowsOf(schema.items, `${path}[].`)];
  });
}

export function options(): Page {
  const schema = z.toJSONSchema(optionsSchema, { io: 'input' }) as Schema;
  const body = [
    '`busbar start --config FILE` reads these options from a TOML file, which `busbar init` ' +
      'writes.',
    'Unknown options are rejected. Settings of the chain are in the genesis file (parameters.md).',
    '',
    ...table(['option', 'default', 'what'], rowsOf(schema)),
  ];
  return { file: 'options.md', title: 'Node options', source: 'node/src/config.ts', body };
}
