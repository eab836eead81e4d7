// A member's bill file, `busbar-bill/1` (docs/households/sharing-bill.md): one invoice or one
// correction, the values behind it, and the proofs. Every value is text, and amounts are whole
// numbers in the units of market/src/sharing/model.ts. assemble.ts makes one; verify.ts checks it.
import { fromHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { DIRECTIONS, type InvoiceEntry } from '../../../core/src/sharing.js';
import {
  commitDay,
  commitInvoice,
  deriveOpeningKey,
  expandBlinding,
  hashSalted,
  type InvoiceOpening,
  isBlinding,
} from '../../../core/src/sharingCommitments.js';
import { COARSEST_RESOLUTION, computeMeasured } from '../../../market/src/sharing/allocate.js';
import {
  type Invoice,
  type InvoicePoint,
  VAT_STATUSES,
  type VatStatus,
} from '../../../market/src/sharing/invoice.js';
import type { PointSettings, SharingKey } from '../../../market/src/sharing/model.js';
import { bytesOf, HOPS } from '../statement/form.js';
import { type Shaped, shaped } from '../statement/shape.js';
import { formatDay, parseDay } from './calendar.js';

export const BILL_FORM = 'busbar-bill/1';

const BILLED = {
  /** Each entry is one point over consecutive days with the same settings. */
  points: [
    'list',
    {
      id: 'text',
      direction: 'text',
      from: 'text',
      to: 'text',
      group: 'text',
      fractionPpm: 'text',
      rank: 'text',
      factorPpm: 'text',
    },
  ],
  lines: [
    'list',
    {
      kind: 'text',
      name: 'text',
      group: 'text',
      tariffFrom: 'text',
      quantity: 'text',
      unit: 'text',
      amount: 'text',
      cents: 'text',
      vatPpm: 'text',
    },
  ],
  vatLines: ['list', { on: 'text', ratePpm: 'text', netCents: 'text', cents: 'text' }],
  boughtMicroKwh: 'text',
  soldMicroKwh: 'text',
  netCents: 'text',
  /** Positive: the member pays. */
  totalCents: 'text',
} as const;

/** The member's VAT status from each day. `ratePpm` is an own rate on credits. */
const VAT_DAYS = ['list', { from: 'text', vat: 'text', ratePpm: ['maybe', 'text'] }] as const;

/** All that one run bills a member at one time. */
const STATE = {
  /** How many of the published versions price it. */
  tariffs: 'text',
  vatDays: VAT_DAYS,
  /** Present where values or shares are not the committed ones, so only the audit can check it. */
  hasOtherShares: ['maybe', 'text'],
  ...BILLED,
} as const;

/** The canonical data of an invoice or a correction. Its salted hash is on the chain. */
const INVOICE = {
  /** "invoice", "correction" or "reissue". A reissue replaces a cancelled bill; no run has it. */
  kind: 'text',
  chainId: 'text',
  market: 'text',
  run: 'text',
  /** The first and the last day of the run. Days are written as 2026-04-01. */
  from: 'text',
  to: 'text',
  number: 'text',
  date: 'text',
  currency: 'text',
  issuer: { name: 'text', address: 'text', vatId: 'text', iban: 'text' },
  member: { number: 'text', name: 'text', address: 'text', vatId: 'text', vat: 'text' },
  ...BILLED,
  /** Absent where the member's status held on all days, at the tariff's rate. */
  vatDays: ['maybe', VAT_DAYS],
  /** The runs that a correction or a reissue changes. Those of release 0.7.0 have none. */
  revisions: ['maybe', ['list', { run: 'text', before: ['maybe', STATE], after: STATE }]],
  /** Of a reissue: how corrections that cannot be cancelled have changed its run. */
  deducted: ['maybe', ['list', { number: 'text', before: STATE, after: STATE }]],
  remarks: ['list', 'text'],
} as const;

export const LEAVES = [
  'list',
  { kind: 'text', key: 'text', value: 'text', proof: 'text' },
] as const;

/** One direction's references for all intervals whose sums a run withholds (withheld.ts). */
const WITHHELD_SIDE = {
  run: 'text',
  direction: 'text',
  salt: 'text',
  days: ['list', { day: 'text', references: 'text' }],
} as const;

const BILL = {
  form: 'text',
  invoice: INVOICE,
  /**
   * The blindings and the salt of this invoice alone follow from it. A bill does not list them,
   * because the operator could then show one commitment to two members with equal values.
   */
  openingKey: 'text',
  /** How far wall clocks are ahead of chain time. */
  aheadMs: 'text',
  /** One entry for each point and day; the values of its intervals are separated by spaces. */
  values: [
    'list',
    {
      day: 'text',
      id: 'text',
      direction: 'text',
      metered: 'text',
      shared: 'text',
      /** Only on a day whose values were rounded for the public sums. */
      resolution: ['maybe', 'text'],
    },
  ],
  /** Of a correction or a reissue: the member's points as the revised runs first committed them. */
  committed: [
    'maybe',
    [
      'list',
      {
        run: 'text',
        day: 'text',
        id: 'text',
        direction: 'text',
        metered: 'text',
        shared: 'text',
        resolution: ['maybe', 'text'],
        group: 'text',
        fractionPpm: 'text',
        rank: 'text',
        factorPpm: 'text',
        /** Absent where it follows from `openingKey`. It opens this one day. */
        blinding: ['maybe', 'text'],
      },
    ],
  ],
  withheld: ['maybe', ['list', WITHHELD_SIDE]],
  /** Against the member's own supplier. Nothing proves it. */
  savingCents: ['maybe', 'text'],
  /** In how many intervals the public sums show the member, by the operator's count. */
  exposedIntervals: ['maybe', 'text'],
  proof: {
    hops: HOPS,
    leaves: LEAVES,
  },
} as const;

export type InvoiceData = Shaped<typeof INVOICE>;
export type PointSpan = InvoiceData['points'][number];
export type BilledState = Shaped<typeof STATE>;
export type VatDay = BilledState['vatDays'][number];
export type Revision = NonNullable<InvoiceData['revisions']>[number];
export type Deduction = NonNullable<InvoiceData['deducted']>[number];
export type WithheldSide = Shaped<typeof WITHHELD_SIDE>;
export type Bill = Shaped<typeof BILL>;

/** One direction of one of the member's points on one day. */
export interface BillPoint extends Omit<InvoicePoint, 'measured'>, PointSettings {
  /** Its commitment, where the caller has it: `assembleBill` then need not compute it again. */
  readonly commitment?: Uint8Array | undefined;
  /** Where it does not follow from the opening key, as on a day of the previous holder. */
  readonly givenBlinding?: Uint8Array | undefined;
}

export interface BillDay {
  /** Days since 1970-01-01 in the local calendar. */
  readonly day: number;
  readonly points: readonly BillPoint[];
}

export interface InvoiceFacts {
  readonly kind: 'invoice' | 'correction' | 'reissue';
  /** In hex. */
  readonly chainId: string;
  readonly market: string;
  readonly run: number;
  readonly firstDay: number;
  readonly lastDay: number;
  readonly number: string;
  /** The day of issue, as 2026-05-04. */
  readonly date: string;
  readonly currency: string;
  /** What is not known is the empty string. */
  readonly issuer: InvoiceData['issuer'];
  readonly member: InvoiceData['member'] & { readonly vat: VatStatus };
  /** The member's days in the run; none for a correction. */
  readonly days: readonly BillDay[];
  /** Of a correction: the differences. Its lines and VAT must add up to its total. */
  readonly amounts: Invoice;
  readonly vatDays?: readonly VatDay[] | undefined;
  readonly revisions?: readonly Revision[] | undefined;
  /** Sentences to print, such as which invoice is corrected or which values were missing. */
  readonly remarks?: readonly string[] | undefined;
}

export function listSpans(days: readonly BillDay[]): PointSpan[] {
  const spans: { -readonly [F in keyof PointSpan]: string }[] = [];
  const open = new Map<string, (typeof spans)[number]>();
  for (const { day, points } of [...days].sort((a, b) => a.day - b.day))
    for (const { id, direction, group, fractionPpm, rank, factorPpm } of points) {
      const settings = {
        group: String(group),
        fractionPpm: String(fractionPpm),
        rank: String(rank),
        factorPpm: String(factorPpm),
      };
      const name = JSON.stringify([id, direction, settings]);
      const span = open.get(name);
      if (span?.to === formatDay(day - 1)) span.to = formatDay(day);
      else {
        const next = { id, direction, from: formatDay(day), to: formatDay(day), ...settings };
        open.set(name, next);
        spans.push(next);
      }
    }
  const order = ({ id, direction, from }: PointSpan): string => `${id} ${direction} ${from}`;
  return spans.sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

/** The amounts of an invoice as its canonical data hold them. */
export const formatAmounts = (amounts: Invoice) => ({
  lines: amounts.lines.map((line) => ({
    kind: line.kind,
    name: line.name,
    group: line.group,
    tariffFrom: formatDay(line.tariffFromDay),
    quantity: String(line.quantity),
    unit: line.unit,
    amount: String(line.amount),
    cents: String(line.cents),
    vatPpm: String(line.vatPpm),
  })),
  vatLines: amounts.vatLines.map(({ on, ratePpm, netCents, cents }) => ({
    on,
    ratePpm: String(ratePpm),
    netCents: String(netCents),
    cents: String(cents),
  })),
  boughtMicroKwh: String(amounts.boughtMicroKwh),
  soldMicroKwh: String(amounts.soldMicroKwh),
  netCents: String(amounts.netCents),
  totalCents: String(amounts.totalCents),
});

/** The result is plain JSON, and the order of days and points does not matter. */
export function createInvoiceData(facts: InvoiceFacts): InvoiceData {
  const { kind, chainId, market, number, date, currency, issuer, member } = facts;
  return {
    kind,
    chainId,
    market,
    run: String(facts.run),
    from: formatDay(facts.firstDay),
    to: formatDay(facts.lastDay),
    number,
    date,
    currency,
    issuer: { name: issuer.name, address: issuer.address, vatId: issuer.vatId, iban: issuer.iban },
    member: {
      number: member.number,
      name: member.name,
      address: member.address,
      vatId: member.vatId,
      vat: member.vat,
    },
    points: listSpans(facts.days),
    ...formatAmounts(facts.amounts),
    ...(facts.vatDays && { vatDays: facts.vatDays }),
    ...(facts.revisions && { revisions: facts.revisions }),
    remarks: facts.remarks ?? [],
  };
}

export const sortFields = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** The bytes that are hashed: JSON without spaces and with sorted fields, as in RFC 8785. */
export const encodeInvoice = (invoice: InvoiceData): Uint8Array =>
  utf8ToBytes(JSON.stringify(invoice, sortFields));

export interface SealedInvoice extends InvoiceEntry {
  readonly opening: InvoiceOpening;
  readonly blinding: Uint8Array;
}

export const deriveInvoiceKey = (invoice: InvoiceData, secret: Uint8Array): Uint8Array =>
  deriveOpeningKey(secret, {
    chainId: bytesOf<Hash>(invoice.chainId, 'invoice.chainId'),
    kind: invoice.kind === 'correction' ? 'correction' : 'invoice',
    run: Number(invoice.run),
  });

/** What `sharingInvoices` publishes of an invoice, and what the run's totals add up. */
export const sealInvoice = (invoice: InvoiceData, secret: Uint8Array): SealedInvoice =>
  sealInvoiceWithKey(invoice, deriveInvoiceKey(invoice, secret));

export function sealInvoiceWithKey(invoice: InvoiceData, openingKey: Uint8Array): SealedInvoice {
  const isCorrection = invoice.kind === 'correction';
  const opening = {
    boughtMicroKwh: isCorrection ? 0n : BigInt(invoice.boughtMicroKwh),
    soldMicroKwh: isCorrection ? 0n : BigInt(invoice.soldMicroKwh),
    totalCents: BigInt(invoice.totalCents),
  };
  const blinding = expandBlinding(openingKey, {
    chainId: bytesOf<Hash>(invoice.chainId, 'invoice.chainId'),
    kind: isCorrection ? 'correction' : 'invoice',
    point: '',
    day: parseDay(invoice.from),
    run: Number(invoice.run),
    values: opening,
  });
  const hash = hashSalted(blinding, encodeInvoice(invoice));
  return { commitment: commitInvoice(opening, blinding), hash, isCorrection, opening, blinding };
}

interface PointDayContext {
  readonly invoice: Pick<InvoiceData, 'chainId' | 'run'>;
  readonly openingKey: Uint8Array;
  readonly day: number;
  readonly key: SharingKey;
  /** The intervals whose sums are withheld. */
  readonly withheld: readonly number[];
}

/** The commitment that `sharingPoints` must hold for a point's day. */
export function sealPointDay(point: BillPoint, context: PointDayContext): Uint8Array {
  const { invoice, openingKey, day, key, withheld } = context;
  const { direction, fractionPpm, rank, factorPpm, group, shared } = point;
  const measured = computeMeasured(point, key);
  const values = { day, direction, key, fractionPpm, rank, factorPpm, group, measured, shared };
  if (point.givenBlinding !== undefined) return commitDay(values, point.givenBlinding, withheld);
  const blinding = expandBlinding(openingKey, {
    chainId: bytesOf<Hash>(invoice.chainId, 'invoice.chainId'),
    kind: 'day',
    point: point.id,
    day,
    run: Number(invoice.run),
    values,
  });
  return commitDay(values, blinding, withheld);
}

function isDay(text: string): boolean {
  try {
    return parseDay(text) >= 0;
  } catch {
    return false;
  }
}

type Grammar = readonly [expected: string, fits: (text: string) => boolean];

const matching = (expected: string, pattern: RegExp): Grammar => [expected, (t) => pattern.test(t)];
const oneOf = (...words: readonly string[]): Grammar => [
  words.join(' or '),
  (text) => words.includes(text),
];
const DAY: Grammar = ['a date such as 2026-04-01', isDay];
const BYTES_32: Grammar = ['64 hex digits', (text) => fromHex(text, 32) !== undefined];
const COUNT = matching('a small whole number', /^(0|[1-9]\d{0,8})$/);
const ENERGY = matching('a whole number', /^(0|-?[1-9]\d{0,17})$/);
const MONEY = matching('a whole number', /^(0|-?[1-9]\d{0,29})$/);
const VALUES: Grammar = [
  'whole numbers separated by spaces',
  (text) => text.split(' ').every((value) => /^(0|[1-9]\d{0,14})$/.test(value)),
];

const REFERENCES: Grammar = [
  'entries such as 48:9731, separated by spaces',
  (text) => text.split(' ').every((entry) => /^\d{1,3}:(\d{1,4}|10000)(:\d{1,15})?$/.test(entry)),
];

const RESOLUTION: Grammar = [
  `a divisor of ${COARSEST_RESOLUTION}`,
  (text) => /^[1-9]\d{0,4}$/.test(text) && COARSEST_RESOLUTION % BigInt(text) === 0n,
];

/** By the end of a field's path, or else by its name. Any other field is free text. */
const GRAMMARS: ReadonlyMap<string, Grammar> = new Map(
  Object.entries({
    form: oneOf(BILL_FORM),
    openingKey: BYTES_32,
    salt: BYTES_32,
    chainId: BYTES_32,
    'invoice.kind': oneOf('invoice', 'correction', 'reissue'),
    'lines.kind': oneOf('bought', 'sold', 'rest-bought', 'rest-sold', 'fee'),
    direction: oneOf(...DIRECTIONS),
    vat: oneOf(...VAT_STATUSES),
    unit: oneOf('microKwh', 'day'),
    on: oneOf('charges', 'credits'),
    from: DAY,
    to: DAY,
    date: DAY,
    day: DAY,
    tariffFrom: DAY,
    run: COUNT,
    rank: COUNT,
    'points.group': COUNT,
    'committed.group': COUNT,
    blinding: ['a scalar in hex', (text) => isBlinding(fromHex(text, 32) ?? new Uint8Array(0))],
    tariffs: COUNT,
    exposedIntervals: COUNT,
    fractionPpm: COUNT,
    factorPpm: COUNT,
    vatPpm: COUNT,
    ratePpm: COUNT,
    quantity: ENERGY,
    boughtMicroKwh: ENERGY,
    soldMicroKwh: ENERGY,
    amount: MONEY,
    cents: MONEY,
    netCents: MONEY,
    totalCents: ENERGY,
    savingCents: MONEY,
    aheadMs: matching('a whole number', /^-?\d{1,14}$/),
    metered: VALUES,
    shared: VALUES,
    resolution: RESOLUTION,
    references: REFERENCES,
  }),
);

function checkTexts(value: unknown, path: readonly string[]): void {
  if (typeof value === 'object' && value !== null) {
    for (const [name, inner] of Object.entries(value)) checkTexts(inner, [...path, name]);
    return;
  }
  const names = path.filter((name) => !/^\d/.test(name));
  const grammar = GRAMMARS.get(names.slice(-2).join('.')) ?? GRAMMARS.get(names.at(-1) ?? '');
  if (typeof value !== 'string' || grammar === undefined || grammar[1](value)) return;
  const field = path.join('.');
  throw new ProtocolError('FILE_FORMAT', `${field}: expected ${grammar[0]}`, { field });
}

export const isBill = (json: unknown): boolean =>
  String((json as { form?: unknown } | null)?.form).startsWith('busbar-bill/');

/** Throws FILE_FORMAT with the field that is wrong. */
export function readBill(json: unknown): Bill {
  const bill = shaped(BILL, json);
  checkTexts(bill, []);
  return bill;
}
