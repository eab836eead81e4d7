// A member's offline check of a bill (docs/households/sharing-bill.md). It trusts only the genesis
// file or one header. revised.ts checks the amounts of a correction.
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { supports } from '../../../core/src/rules.js';
import { countParts } from '../../../core/src/sharing.js';
import { computeExpectedShare } from '../../../market/src/sharing/allocate.js';
import { formatInterval } from '../../../market/src/sharing/dates.js';
import { computeInvoice, type VatStatus } from '../../../market/src/sharing/invoice.js';
import {
  computeReferenceTolerance,
  expandReference,
} from '../../../market/src/sharing/references.js';
import { SHARING_INVOICES, SHARING_POINTS } from '../../../state/src/markets/sharing/tables.js';
import {
  type KnownGenesis,
  type KnownHeader,
  verifyHeaders,
  type Way,
} from '../statement/check.js';
import { bytesOf } from '../statement/form.js';
import { embeddedIn } from '../statement/markup.js';
import { comparePage } from '../statement/pageFaults.js';
import { listIndexCorrections } from '../templates/v2/notices.js';
import { readPageTemplate } from '../templates/versions.js';
import {
  BILL_FORM,
  formatAmounts,
  isBill,
  readBill,
  sealInvoiceWithKey,
  sealPointDay,
} from './bill.js';
import { type BillBooks, type BookDay, type BookPoint, namePoint, openBooks } from './books.js';
import { formatDay } from './calendar.js';
import {
  type BillLeaf,
  countFrom,
  nameLeaf,
  readIndexes,
  readTariffs,
  type RunKey,
  verifyLeaves,
} from './leaves.js';
import { findMissingPrice } from './missingPrice.js';
import { listNotices, type Notice } from './notices.js';
import { BILL_TEMPLATES } from './page.js';
import { listRaises, type PriceRaise } from './raises.js';
import { addVatDays } from './revision.js';
import { checkRevisions, type RevisionFindings } from './revised.js';
import { checkWithheld } from './withheld.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

export interface BillFault {
  /** Which check failed. */
  readonly check: 'run' | 'invoice' | 'days' | 'commitment' | 'share' | 'amount' | 'page';
  readonly explanation: Explanation;
}

export interface CheckedBill extends Way {
  readonly books: BillBooks;
  /** The bill is not valid if there is one. */
  readonly faults: readonly BillFault[];
  /** The bill is only partly verified if there is one. */
  readonly unchecked: readonly Explanation[];
  /** From rules version 9, `unchecked` names them too. */
  readonly raises: readonly PriceRaise[];
  /** The leaf that holds its hash. A reissue has none. */
  readonly booking: (RunKey & { readonly leaf: BillLeaf }) | undefined;
  readonly notices: readonly Notice[];
}

/** A bill as a file holds it. */
export interface FoundBill {
  readonly json: unknown;
  /** The page that embeds it. */
  readonly html?: string | undefined;
}

/** undefined: the text is something else. Throws FILE_FORMAT for a bill that is cut or damaged. */
export function findBill(text: string): FoundBill | undefined {
  const inPage = embeddedIn(text);
  try {
    const json: unknown = JSON.parse(inPage ?? text);
    return isBill(json) ? { json, html: inPage === undefined ? undefined : text } : undefined;
  } catch {
    if (!text.includes(`"${BILL_FORM}"`)) return undefined;
    throw new ProtocolError('FILE_FORMAT', 'this bill is cut off or damaged; ask for a new copy');
  }
}

/**
 * Throws where nothing can be said of the bill: FILE_FORMAT, UNKNOWN_TEMPLATE, WRONG_CHAIN,
 * BAD_PROOF and the codes of light-clients 3.4.
 */
export function verifyBill(found: FoundBill, known: KnownGenesis | KnownHeader): CheckedBill {
  if (found.html !== undefined) readPageTemplate(found.html);
  const bill = readBill(found.json);
  const { hops, leaves } = bill.proof;
  const way = verifyHeaders({ what: 'bill', chainId: bill.invoice.chainId, hops }, known);
  verifyLeaves(leaves, way.header.stateRoot);
  const books = openBooks(bill);
  const { kind, revisions } = bill.invoice;
  const booked = kind === 'reissue' ? undefined : findBooking(books);
  const revised = kind === 'invoice' ? undefined : checkRevised(books, way);
  const opened = revised?.opened ?? [{ run: books.key.run, days: books.days }];
  const days = opened.flatMap((one) => one.days);
  const checks: readonly (readonly [BillFault['check'], readonly Explanation[]])[] = [
    ['run', checkRun(books, known)],
    ['invoice', booked?.faults ?? []],
    ['days', books.misfits],
    ['share', checkWithheld(bill, books.leaves)],
    ['commitment', opened.flatMap((one) => checkCommitments(books, one))],
    ['share', days.flatMap((day) => day.points.flatMap((one) => checkShares(day, one)))],
    ['amount', revised?.faults ?? checkAmounts(books)],
    ['page', found.html === undefined ? [] : checkPage(books, found.html)],
  ];
  const faults = checks.flatMap(([check, all]) =>
    all.map((explanation) => ({ check, explanation })),
  );
  const notices = listNotices(books);
  const isStrict = supports(way.header.version, 'sealDocuments') || revisions !== undefined;
  const keys = notices.flatMap((one) => (one.kind === 'shareNotChecked' ? [one.values.key] : []));
  const raises = faults.length > 0 ? [] : listRaises(books, opened);
  // Earlier releases called such bills valid, with a note.
  const named = supports(way.header.version, 'feeList') ? raises : [];
  const unchecked = [
    ...new Set(named.map(({ explanation }) => explanation)),
    ...(kind === 'reissue' ? [explain('errors.verify.reissue')] : []),
    ...(revised?.unchecked ?? []),
    ...(isStrict ? keys.map((key = '') => explain('errors.verify.share', { key })) : []),
  ];
  const booking = booked?.leaf && { ...books.key, leaf: booked.leaf };
  return { ...way, books, faults, unchecked, raises, notices, booking };
}

/** A correction of release 0.7.0 names no run, and that release called it valid on its chains. */
function checkRevised(books: BillBooks, { header }: Way): RevisionFindings {
  const { revisions, kind } = books.bill.invoice;
  if (revisions !== undefined || kind === 'reissue' || books.key.run === 1)
    return checkRevisions(books, revisions ?? []);
  const isStrict = supports(header.version, 'sealDocuments');
  const unchecked = isStrict ? [explain('errors.verify.unnamedRun')] : [];
  return { faults: checkCorrection(books), unchecked, opened: [] };
}

function checkRun({ bill, run }: BillBooks, known: KnownGenesis | KnownHeader): Explanation[] {
  const { from, to } = bill.invoice;
  const [first, last] = [formatDay(run.firstDay), formatDay(run.lastDay)];
  const faults = [];
  if (from !== first || to !== last)
    faults.push(explain('errors.bills.otherDays', { from, to, first, last }));
  if ('genesis' in known && known.community.aheadMs !== bill.aheadMs)
    faults.push(explain('errors.bills.otherClock'));
  if ('genesis' in known && known.community.currency !== bill.invoice.currency)
    faults.push(explain('errors.bills.otherCurrency', { currency: known.community.currency }));
  return faults;
}

function findBooking({ bill, key, run, leaves }: BillBooks) {
  const own = sealInvoiceWithKey(bill.invoice, bytesOf(bill.openingKey, 'openingKey'));
  for (const part of countFrom(0, countParts(run.invoices + run.corrections))) {
    const entry = leaves
      .find(SHARING_INVOICES, { ...key, part })
      ?.entries.find(({ commitment }) => equalBytes(commitment, own.commitment));
    if (entry?.isCorrection !== own.isCorrection) continue;
    const faults = equalBytes(entry.hash, own.hash) ? [] : [explain('errors.bills.otherHash')];
    return { faults, leaf: leaves.findLeaf(nameLeaf(SHARING_INVOICES, { ...key, part })) };
  }
  return { faults: [explain('errors.bills.notBooked')], leaf: undefined };
}

function checkCommitments(
  { bill, key, leaves }: BillBooks,
  { run, days }: RevisionFindings['opened'][number],
): Explanation[] {
  const openingKey = bytesOf(bill.openingKey, 'openingKey');
  const invoice = { chainId: bill.invoice.chainId, run: String(run) };
  return days.flatMap(({ calendar: { day }, sums, points }) =>
    points.flatMap((point) => {
      const { direction } = point;
      const withheld = [...point.references.keys()];
      const own = sealPointDay(point, { invoice, openingKey, day, key: sums.key, withheld });
      // Validators added up exactly these parts.
      const isBooked = countFrom(0, countParts(sums[direction].count)).some((part) =>
        leaves
          .find(SHARING_POINTS, { market: key.market, day, direction, part })
          ?.commitments.some((commitment) => equalBytes(commitment, own)),
      );
      const named = { day: formatDay(day), point: namePoint(point) };
      return isBooked ? [] : [explain('errors.bills.noCommitment', named)];
    }),
  );
}

const formatKwh = (microKwh: bigint): string => `${printMinimal(microKwh, 6)} kWh`;

function findShareFault({ sums }: BookDay, point: BookPoint, i: number): Explanation | undefined {
  const { direction, fractionPpm, resolution } = point;
  const read = (values: readonly bigint[]): bigint => values[i] as bigint;
  const [measured, shared] = [read(point.measured), read(point.shared)];
  const side = sums[direction];
  const published = {
    consumption: read(sums.consumption.measured),
    generation: read(sums.generation.measured),
    shared: read(side.shared),
  };
  const reference = point.references.get(i);
  // Otherwise some members would be checked against the sums, and others against the references.
  if (reference !== undefined && published.consumption + published.generation > 0n)
    return explain('errors.bills.notWithheld');
  if (reference === undefined && (measured > read(side.measured) || shared > published.shared))
    return explain('errors.bills.aboveSum');
  // A coarser step than the neighbours' would cut this member's share alone.
  if (read(side.measured) % (resolution ?? 1n) !== 0n) return explain('errors.bills.otherRounding');
  const expected = computeExpectedShare(
    sums.key,
    { direction, measured, fractionPpm, resolution },
    reference === undefined ? published : expandReference(direction, reference),
  );
  const tolerance = reference === undefined ? 1n : 1n + computeReferenceTolerance(measured);
  if (expected !== undefined && magnitude(shared - expected) > tolerance)
    return explain('errors.bills.otherShare', {
      share: formatKwh(shared),
      key: sums.key,
      expected: formatKwh(expected),
    });
  // A DSO's own figure may exceed the measured value, and is booked as it was delivered.
  if (shared > measured && sums.key !== 'as-delivered')
    return explain('errors.bills.aboveMeasured', {
      share: formatKwh(shared),
      measured: formatKwh(measured),
    });
  return undefined;
}

/** Names the first wrong interval of the day. */
function checkShares(day: BookDay, point: BookPoint): Explanation[] {
  const wrong = point.shared.flatMap((_, i) => {
    const fault = findShareFault(day, point, i);
    if (fault === undefined) return [];
    const interval = formatInterval(day.calendar, i);
    return [explain('errors.bills.inInterval', { interval, point: namePoint(point), fault })];
  });
  const [first, ...more] = wrong;
  if (first === undefined || more.length === 0) return wrong;
  return [explain('errors.bills.moreThatDay', { first, count: more.length })];
}

function listFields(value: unknown, path: string): (readonly [string, string])[] {
  if (typeof value === 'string') return [[path, value]];
  return Object.entries(value as object).flatMap(([name, inner]) =>
    listFields(inner, `${path}.${name}`),
  );
}

function checkAmounts({ bill, key, leaves, days }: BillBooks): Explanation[] {
  const { invoice } = bill;
  const [tariffs, indexes] = [readTariffs(leaves, key), readIndexes(leaves, key)];
  let due: ReturnType<typeof formatAmounts>;
  try {
    const vat = invoice.member.vat as VatStatus;
    due = formatAmounts(
      computeInvoice({ tariffs, indexes, days: addVatDays(days, invoice.vatDays), vat }),
    );
  } catch (error) {
    const missing = error instanceof ProtocolError ? findMissingPrice(error) : undefined;
    if (missing === undefined) throw error;
    return [explain('errors.bills.notCovered', { cause: missing.cause })];
  }
  const formatMoney = (cents: string): string =>
    `${printFixed(BigInt(cents), 2)} ${invoice.currency}`;
  if (invoice.totalCents !== due.totalCents) {
    const [says, is] = [formatMoney(invoice.totalCents), formatMoney(due.totalCents)];
    return [explain('errors.bills.otherTotal', { says, is })];
  }
  if (invoice.lines.length !== due.lines.length || invoice.vatLines.length !== due.vatLines.length)
    return [explain('errors.bills.otherLines')];
  const said = new Map(listFields(invoice, 'invoice'));
  return listFields(due, 'invoice')
    .filter(([field, is]) => said.get(field) !== is)
    .map(([field, is]) =>
      explain('errors.bills.otherField', { field, says: String(said.get(field)), is }),
    );
}

function checkCorrection({ bill: { invoice } }: BillBooks): Explanation[] {
  const add = (lines: readonly { cents: string }[]): bigint =>
    sumOf(lines.map(({ cents }) => BigInt(cents)));
  const net = add(invoice.lines);
  const addsUp =
    net === BigInt(invoice.netCents) && net + add(invoice.vatLines) === BigInt(invoice.totalCents);
  return addsUp ? [] : [explain('errors.bills.correctionSum')];
}

function checkPage(books: BillBooks, html: string): Explanation[] {
  const { revisions, vatDays } = books.bill.invoice;
  // Template 1 would leave out the notices of these fields, and of corrected index prices.
  const isNewer = (revisions ?? vatDays) !== undefined || listIndexCorrections(books).length > 0;
  // Likewise, no template before 5 says that sums are withheld.
  const leastTemplate = books.bill.withheld !== undefined ? 5 : isNewer ? 2 : 1;
  if (readPageTemplate(html) < leastTemplate) return [explain('errors.verify.otherPage')];
  return comparePage(html, (language, version) => [BILL_TEMPLATES[version](books, language)]).map(
    ({ field, says, proved }) => explain('errors.bills.otherPage', { field, says, proved }),
  );
}
