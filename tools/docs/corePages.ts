// Reference pages from the core room: error codes, transactions, lines, parameters, limits.
import { readdirSync, readFileSync } from 'node:fs';
import type { Field } from '../../core/src/codec/codec.js';
import { CODES, type CodeEntry } from '../../core/src/errors.js';
import * as coreLimits from '../../core/src/limits.js';
import * as countersigningLimits from '../../core/src/countersigningLimits.js';
import * as linkLimits from '../../core/src/linkLimits.js';
import * as memoryLimits from '../../core/src/memoryLimits.js';
import * as programLimits from '../../core/src/programLimits.js';
import {
  CHAIN_MECHANISMS,
  DEFAULT_PERIOD_MS,
  defaultOf,
  hasParam,
  MARKET_PARAMS,
  type Mechanism,
  OFFSETS,
  type Param,
  PARAM_NAMES,
  TRADING_MECHANISMS,
} from '../../core/src/markets.js';
import { CONSENSUS_RANGES, isIdleIn, type Range } from '../../core/src/params.js';
import { LINE_KINDS } from '../../core/src/receipt.js';
import { NEWEST_VERSION, VERSIONS } from '../../core/src/rules.js';
import { BODIES, ROLES } from '../../core/src/tx.js';
import * as netLimits from '../../node/src/net/limits.js';
import { docstrings, headings } from './docstrings.js';
import { fieldRows } from './fields.js';
import { code, type Page, table } from './markdown.js';

const ERRORS = 'core/src/codes';
const MENDERS: Readonly<Record<CodeEntry['mender'], string>> = {
  sender: 'whoever sent it',
  operator: 'operator of the node',
  centre: 'the centre',
  peer: 'the peer that sent it',
  nobody: 'nobody; a person decides',
};

export function errors(): Page {
  const groups = new Map(
    ['input', 'ties', 'node'].flatMap((name) => [
      ...headings(`${ERRORS}/${name}.ts`, '_CODES = {'),
    ]),
  );
  const names = Object.keys(CODES) as (keyof typeof CODES)[];
  const body = [...new Set(groups.values())].flatMap((group) => [
    `## ${group}`,
    '',
    ...table(
      ['code', 'meaning', 'who can mend it'],
      names
        .filter((name) => groups.get(name) === group)
        .map((name) => [code(name), CODES[name].meaning, MENDERS[CODES[name].mender]]),
    ),
  ]);
  return { file: 'errors.md', title: 'Error codes', source: ERRORS, body };
}

const TX = 'core/src/tx.ts';
const BODY_FILES = readdirSync('core/src')
  .filter((name) => name.endsWith('.ts'))
  .map((name) => ({ path: `core/src/${name}`, text: readFileSync(`core/src/${name}`, 'utf8') }))
  .filter(({ text }) => text.includes('_BODIES = '));

const fileOf = (kind: string): string =>
  BODY_FILES.find(({ text }) => text.includes(`\n  ${kind}: {`))?.path ?? TX;

export function transactions(): Page {
  const kinds = Object.entries(BODIES as Readonly<Record<string, unknown>>);
  const body = [
    'A transaction is encoded as `[kind, sender, validFrom, validUntil, salt, body, signature]`.',
    'Its id is SHA-256 of `["tx", chainId, kind, sender, validFrom, validUntil, salt, body]`, and',
    'the signature covers the same bytes. Amounts are in base units: energy in Wh, prices in 10^-p',
    'currency per kWh, and money in 10^-(p+3) currency, where p is `priceDecimals`.',
    '',
    `Roles: ${ROLES.map(code).join(', ')}.`,
    '',
    ...kinds.flatMap(([kind, field]) => [
      `## ${kind}`,
      '',
      ...table(
        ['field', 'type', 'what'],
        fieldRows(field as Field<unknown>, docstrings(fileOf(kind), `\n  ${kind}: {`, '},\n')),
      ),
    ]),
  ];
  return { file: 'transactions.md', title: 'Transactions', source: TX, body };
}

export function lines(): Page {
  const body = [
    'An event (`line`) is `[kind, account, n, ...fields, availableBefore, lockedBefore,',
    "availableAfter, lockedAfter, creditAfter]`. A receipt's events are sorted by kind, account",
    'and n (light-clients 4.2). The number of a kind is never reused.',
    '',
    ...table(
      ['kind', 'name', 'fields'],
      Object.entries(LINE_KINDS).map(([name, { kind, fields }]) => [
        String(kind),
        name,
        fields.map(code).join(', '),
      ]),
    ),
  ];
  return { file: 'lines.md', title: 'Events in receipts', source: 'core/src/receipt.ts', body };
}

const PARAMS = 'core/src/params.ts';

const KIND_TEXT: { readonly [kind in Param['kind']]: string } = {
  flag: 'true or false',
  word: 'word',
  count: 'whole number',
  ms: 'chain ms',
  ratio: 'decimal, kept in ppm',
  price: 'currency/kWh',
  money: 'currency',
  energy: 'kWh, kept in Wh',
  edges: 'pairs of nodes',
  names: 'list of ids',
  tariffs: 'list of bands',
};

/** Default by mechanism, in base units. */
function defaultText(name: (typeof PARAM_NAMES)[number]): string {
  const { derived } = MARKET_PARAMS[name] as Param;
  if (derived !== undefined) return derived;
  const of = CHAIN_MECHANISMS.filter((mechanism) => hasParam(mechanism, name));
  const texts = of.map((mechanism) => String(defaultOf(mechanism, name) ?? 'none') || 'none');
  const [first] = texts;
  if (texts.every((text) => text === first)) return first ?? '';
  return of.map((mechanism, i) => `${mechanism}: ${texts[i]}`).join('; ');
}

function rangeText({ min, max, words, kind }: Param): string {
  if (words !== undefined) return words.join(', ');
  if (kind === 'flag' || (min === undefined && max === undefined)) return '';
  return `${min ?? 0}..${max ?? ''}`;
}

const paramRows = (): readonly (readonly string[])[] =>
  PARAM_NAMES.map((name) => {
    const param = MARKET_PARAMS[name] as Param;
    const of = CHAIN_MECHANISMS.filter((mechanism) => hasParam(mechanism, name));
    return [
      code(param.file),
      code(name),
      KIND_TEXT[param.kind],
      defaultText(name),
      rangeText(param),
      of.length === TRADING_MECHANISMS.length ? 'all' : of.join(', '),
      param.module ? 'modules' : 'params',
    ];
  });

const offsetRows = (mechanism: Mechanism): readonly (readonly string[])[] =>
  OFFSETS[mechanism].map(({ name, default: def, demo }) => [
    mechanism,
    code(name),
    String(def),
    String(demo),
  ]);

/** Defaults that another version of the rules has, by the names of files. */
const changedDefaults = (): readonly (readonly string[])[] =>
  PARAM_NAMES.flatMap((name) => {
    const of = CHAIN_MECHANISMS.find((mechanism) => hasParam(mechanism, name));
    const values = VERSIONS.map((version) => String(of && defaultOf(of, name, version)));
    return new Set(values).size > 1 ? [[code(MARKET_PARAMS[name].file), ...values]] : [];
  });

/** What files of format 1 may name without an effect. */
const idleNames = (): string =>
  [
    ...Object.entries<Range>(CONSENSUS_RANGES).map(
      ([name, of]) => [name, { isIdle: isIdleIn(1, of) }] as const,
    ),
    ...PARAM_NAMES.map((name) => [MARKET_PARAMS[name].file, MARKET_PARAMS[name] as Param] as const),
    ...Object.values(OFFSETS).flatMap((offsets) => offsets.map((one) => [one.name, one] as const)),
  ]
    .flatMap(([name, { isIdle }]) => (isIdle === true ? [code(name)] : []))
    .join(', ');

export function parameters(): Page {
  const body = [
    '## Formats',
    '',
    'The `format` of a genesis file is the rules version with which its chain starts.',
    `\`busbar genesis\` writes ${NEWEST_VERSION}.`,
    'A file in a released format always produces the same chain. These defaults, in base units,',
    'differ between formats:',
    '',
    ...table(['parameter', ...VERSIONS.map((version) => `format ${version}`)], changedDefaults()),
    `Chains of formats 1 to 4 ignore these parameters: ${idleNames()}.`,
    'A format 1 file may set them, with no effect; formats 2 to 4 reject them.',
    '',
    '## Consensus',
    '',
    ...table(
      ['parameter', 'default', 'least', 'most', 'unit'],
      Object.entries<Range>(CONSENSUS_RANGES).map(([name, range]) => [
        code(name),
        String(range.default),
        String(range.min),
        String(range.max),
        range.unit + (range.broughtBy === 1 ? '' : `; from format ${range.broughtBy} on`),
      ]),
    ),
    '`fallbackProposers` is true or false, true by default. `voteTimeoutMs` <=',
    '`proposeTimeoutMs` <= `timeoutCapMs`; `driftMs` < `proposeTimeoutMs` + `minBlockMs`.',
    '',
    '## Mechanisms of a market',
    '',
    ...table(
      ['mechanism', 'period, chain ms'],
      CHAIN_MECHANISMS.map((mechanism) => [code(mechanism), String(DEFAULT_PERIOD_MS[mechanism])]),
    ),
    '## Offsets',
    '',
    'Offsets are chain ms from the start of the period before delivery, or for `continuous` ' +
      'from the',
    'start of delivery. For `bilateral` they are periods before delivery, and ms after the ' +
      'reading\ndeadline.',
    '',
    ...table(
      ['mechanism', 'offset', 'default', '`demo` and `dev`'],
      CHAIN_MECHANISMS.flatMap((mechanism) => offsetRows(mechanism)),
    ),
    '## Parameters and modules of a market',
    '',
    'The genesis file uses decimals. The defaults and ranges below are in base units, as in the',
    'state and in `chain_parameters`, and assume prices with three decimals.',
    '"all" means every mechanism except `sharing`, which has no market parameters.',
    'A market with `residualSharing` also has `price`, `fixedPrice` and `netting`; there,',
    '`netting` is off by default.',
    '',
    ...table(
      ['in files', 'in the state', 'unit', 'default', 'range', 'mechanisms', 'part of'],
      paramRows(),
    ),
  ];
  return { file: 'parameters.md', title: 'Parameters', source: PARAMS, body };
}

function limitRows(limits: object, file: string): readonly (readonly string[])[] {
  const docs = docstrings(file);
  return Object.entries(limits)
    .filter(([, value]) => typeof value === 'number' || typeof value === 'bigint')
    .map(([name, value]) => [code(name), String(value), docs.get(name) ?? '']);
}

export function limits(): Page {
  const file = 'core/src/limits.ts';
  const titles = ['limit', 'value', 'what'];
  const body = [
    'These limits are the same on every node. Values that a chain can choose are in parameters.md.',
    '',
    ...table(titles, limitRows(coreLimits, file)),
    "## A client's memory",
    '',
    ...table(titles, limitRows(memoryLimits, 'core/src/memoryLimits.ts')),
    "## A home's link",
    '',
    ...table(titles, limitRows(linkLimits, 'core/src/linkLimits.ts')),
    "## A member's programs",
    '',
    ...table(titles, limitRows(programLimits, 'core/src/programLimits.ts')),
    '## Countersignatures and tallies',
    '',
    ...table(titles, limitRows(countersigningLimits, 'core/src/countersigningLimits.ts')),
    '## Network layer',
    '',
    ...table(titles, limitRows(netLimits, 'node/src/net/limits.ts')),
  ];
  return { file: 'limits.md', title: 'Limits', source: file, body };
}
