// Reference pages from state, node and rpc: kinds of leaves, metrics, JSON-RPC methods.
import type { z } from 'zod';
import type { Field } from '../../core/src/codec/codec.js';
import { METRICS, type MetricRow } from '../../node/src/health/metrics.js';
import { METHODS } from '../../rpc/src/methods/table.js';
import {
  type Described,
  type Descriptor,
  openRpc,
  type Schema,
  schemaOf,
  wordsOf,
} from '../../rpc/src/methods/openrpc.js';
import { EVENT_FORMS } from './eventForms.js';
import { myEvent } from '../../client/src/my/programMethods.js';
import { HOME_METHODS, NODE_METHODS } from '../../home/src/serve/household.js';
import { TABLES } from '../../state/src/schema.js';
import { headings, recordDocs } from './docstrings.js';
import { fieldRows } from './fields.js';
import { code, type Page, table } from './markdown.js';
import type { Visibility } from '../../state/src/table.js';

const SCHEMA = 'state/src/schema.ts';

const READERS: Readonly<Record<Visibility, string>> = {
  public: 'everybody',
  trading:
    'everybody; if a market is anonymous, only its owners, the DSO, the regulator and tokens ' +
    'that name no account',
  home: 'its owners, and tokens that name no account',
  meter: 'its owners',
  operator: 'the operator alone',
};
const OWNERS = {
  key: ' Only the household in the key owns it.',
  trade: ' The parties of the trade own it.',
  tally: " The verifiers of the period's tally own it.",
} as const;

export function state(): Page {
  const body = [
    "The state is a Merkle tree. A leaf's path is SHA-256(0x02, kind, key) (light-clients " +
      '2.1). In a',
    'key, text is preceded by its length and a number takes 8 bytes. A kind is never reused.',
    '',
    'A node gives every leaf to a token with the scope `operate` or `oversee`. Each table says',
    "who else gets one. A leaf's *owners* are the households whose account or meter it names.",
    '',
    ...TABLES.flatMap(({ kind, name, about, value, visibility, ownedBy, isAbsencePublic }) => {
      const field = value as Field<unknown>;
      return [
        `## ${kind} ${name}`,
        '',
        about,
        '',
        `Visible to ${READERS[visibility]}.${ownedBy ? OWNERS[ownedBy] : ''}` +
          (isAbsencePublic ? ' Everybody may see that a key is absent.' : ''),
        '',
        ...table(['field', 'type', 'what'], fieldRows(field, recordDocs(SCHEMA, field.name))),
      ];
    }),
  ];
  return { file: 'state.md', title: 'State', source: SCHEMA, body };
}

export function metrics(): Page {
  const file = 'node/src/health/metrics.ts';
  const groups = headings(file, 'export const METRICS = {');
  const rows = Object.entries(METRICS) as [string, MetricRow][];
  const body = [...new Set(groups.values())].flatMap((group) => [
    `## ${group}`,
    '',
    ...table(
      ['metric', 'type', 'labels', 'what'],
      rows
        .filter(([name]) => groups.get(name) === group)
        .map(([name, { type, labels = [], help }]) => [
          code(name),
          type,
          labels.map(code).join(', '),
          help,
        ]),
    ),
  ]);
  return { file: 'metrics.md', title: 'Metrics', source: file, body };
}

/** The form of a value in words. */
function formOf(schema: Schema): string {
  const { type, pattern = '', enum: words, items, anyOf } = schema;
  if (schema.const !== undefined) return code(schema.const);
  if (words !== undefined) return words.map(String).map(code).join(', ');
  if (anyOf !== undefined) return anyOf.map(formOf).join(' or ');
  if (items !== undefined) return `list of ${formOf(items)}`;
  if (pattern.startsWith('^(0|[1-9]')) return 'whole number as a decimal string';
  if (pattern.startsWith('^(0|-?[1-9]')) return 'integer, also negative';
  if (pattern.includes('[0-9a-f]')) {
    const digits = /\{(\d+)\}\$$/.exec(pattern)?.[1];
    return digits === undefined ? 'hex' : `hex, ${Number(digits) / 2} bytes`;
  }
  if (pattern.startsWith('^bb1')) return 'account id (bb1...)';
  return type ?? 'value';
}

/** Said once, at the top of the page. */
const EVERYWHERE = new Set(['at', 'cursor']);

/** A row for each value of an answer, at any depth; of forms that come again only the first. */
function answerRows(answer: Schema, omitted = EVERYWHERE): readonly (readonly string[])[] {
  const first = new Map<string, string>();
  const rowsOf = ({ properties = {}, required = [] }: Schema, path: string): string[][] =>
    Object.entries(properties).flatMap(([name, schema]) => {
      if (path === '' && omitted.has(name)) return [];
      const [one = schema] = schema.anyOf?.filter(({ type }) => type !== 'null') ?? [];
      const inner = one.items ?? one;
      const at = `${path}${name}`;
      const parts = JSON.stringify(inner.properties);
      const known = first.get(parts);
      if (parts !== undefined && known === undefined) first.set(parts, at);
      const about = [schema.description ?? one.description ?? one.items?.description];
      if (known !== undefined) about.push(`as ${code(known)}`);
      const form = formOf(schema).replace('whole number as a decimal string', 'integer');
      const isMaybe = !required.includes(name);
      const row = [
        code(at),
        isMaybe ? `${form}; may be missing` : form,
        about.filter((words) => words).join('; '),
      ];
      return [row, ...(known ? [] : rowsOf(inner, `${at}${one.items ? '[]' : ''}.`))];
    });
  return rowsOf(answer, '');
}

type Methods = Readonly<Record<string, Described & { readonly household?: true }>>;

const printEvent = (form: z.ZodType): readonly string[] =>
  table(['field', 'form', 'what'], answerRows(schemaOf(form), new Set()));

/** Says who besides a node serves one of its methods. */
function markMethod(name: string, { household }: Methods[string]): string {
  if (name in NODE_METHODS || name === 'rpc.discover') return '; *home*';
  return household === true ? '; *link*' : '';
}

function methodsOf(methods: Methods): readonly string[] {
  const document = openRpc(methods) as {
    readonly methods: readonly { readonly name: string; readonly params: readonly Descriptor[] }[];
  };
  return document.methods.flatMap(({ name, params }) => {
    const method = methods[name] as Methods[string];
    const { scope, summary, hidden, result } = method;
    return [
      `## ${name}`,
      '',
      `${summary} Scope: ${code(scope)}${markMethod(name, method)}.`,
      ...(hidden === undefined ? [] : ['', hidden]),
      '',
      ...table(
        ['param', 'form', 'needed', 'what'],
        params.map((param) => [
          code(param.name),
          formOf(param.schema),
          param.required ? 'yes' : '',
          param.description ?? '',
        ]),
      ),
      ...table(['answer', 'form', 'what'], answerRows(schemaOf(result))),
      `Result: ${wordsOf(method)}.`,
      '',
    ];
  });
}

export function home(): Page {
  const body = [
    'A running `busbar home` serves these methods to its owner as JSON-RPC 2.0 over HTTP POST `/`,',
    'with the token in `state/token`. Energy is in Wh, prices and money are in base units, and ' +
      'times',
    'are in chain ms. It also serves the node methods marked *home* in rpc.md; such a response has',
    '`proved` if the home program verified it, or else the name of the node in `toldBy`.',
    "A [program's token](../developers/tokens.md) may call only some of these methods.",
    '',
    ...methodsOf(HOME_METHODS),
    '## Events',
    '',
    'A home has no `events_subscribe`. Its method [my_events](#my_events) returns these events.',
    '',
    ...myEvent.options.flatMap((form) => [`### ${form.shape.type.value}`, '', ...printEvent(form)]),
  ];
  return {
    file: 'home.md',
    title: 'JSON-RPC methods of the home program',
    source: 'client/src/my/my.ts',
    body,
  };
}

export function rpc(): Page {
  const body = [
    'A node serves JSON-RPC 2.0 over HTTP POST `/` and WebSocket `/ws`. Parameters are passed by',
    'name, integers as decimal strings in base units, and bytes as lower-case hex. A token',
    '(`Authorization: Bearer`) has one or more of the scopes `read`, `trade` and `operate`. Errors',
    'other than protocol errors have the code -32000, with a code from errors.md in `data.code`.',
    '',
    'A token that lists `accounts` in the file `rpc.tokens` belongs to a household. Of other ' +
      'homes it',
    'sees only what the market publishes: no meter, load, name or money. A token that lists no',
    'accounts and lacks `operate` sees no meter or load data at all (decision 0021).',
    '',
    '`at` gives the height and status (`final`, `confirmed`) of the block that a response ' +
      'refers to.',
    'A long list comes in pages, which may be empty; pass the returned `cursor` to get the next.',
    '',
    'A node serves every method on this page, and none of [home.md](home.md). A home also serves',
    'those marked *home*. It does not serve those marked *link*, but may call them itself over its',
    'link to a node. [Events](#events) lists the topics of `events_subscribe` and their data.',
    '',
    ...methodsOf(METHODS),
    '## Events',
    '',
    'After [events_subscribe](#events_subscribe), a node sends notifications with the method',
    '`event`. Their parameters are `subscription`, `cursor`, `topic` and `data`. These are the',
    'topics, each with the fields of its `data`.',
    '',
    ...Object.entries(EVENT_FORMS).flatMap(([topic, { summary, forms }]) => [
      `### ${topic}`,
      '',
      summary,
      '',
      ...forms.flatMap(printEvent),
    ]),
  ];
  return { file: 'rpc.md', title: 'JSON-RPC', source: 'rpc/src/methods/table.ts', body };
}
