// A member's check of a whole document against its proof and its seal
// (docs/households/sharing-bill.md). Whether a page shows that document is the caller's check.
import { isValidIBAN } from 'ibantools';
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { headerHash } from '../../../core/src/header.js';
import { supports } from '../../../core/src/rules.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { FEE_LIST } from '../../../state/src/seals/tables.js';
import { listBillTariffs } from '../sharing/books.js';
import type { PriceRaise } from '../sharing/raises.js';
import { type CheckedBill, verifyBill } from '../sharing/verify.js';
import {
  type Checked,
  checkStatement,
  type KnownGenesis,
  type KnownHeader,
} from '../statement/check.js';
import { bytesOf, type Statement } from '../statement/form.js';
import { type Anchor, type Audit, listAudits } from './audits.js';
import { addsUp, compareWithBill, compareWithStatement, hasRightVat } from './compare.js';
import { splitBill } from './fromBill.js';
import { findSealVersion, type History } from './history.js';
import { computeCarriedCents } from './letter.js';
import { isTransfer } from './plan.js';
import type { BillingDocument, Printable } from './model.js';
import { type CheckedFees, checkFees, computeLineGross } from './publishedFees.js';
import { type CheckedSeal, encodeSorted, verifySeal } from './seal.js';
import { listAllFeeLines, removeFeeLines } from './feeLines.js';

export type Trust = KnownGenesis | KnownHeader;

export interface Findings {
  /** The document is not valid if there is one. */
  readonly faults: readonly Explanation[];
  /** The document is only partly verified if there is one. */
  readonly unchecked: readonly Explanation[];
}

export type Verdict = 'valid' | 'partly-verified' | 'invalid';

export const decideVerdict = ({ faults, unchecked }: Findings): Verdict => {
  if (faults.length > 0) return 'invalid';
  return unchecked.length > 0 ? 'partly-verified' : 'valid';
};

/** How far the total of one document is proved. Each amount includes VAT, and has no sign. */
export interface DocumentSums extends Pick<BillingDocument, 'number' | 'currency'> {
  readonly totalCents: bigint;
  readonly unprovedCents: bigint;
  /** What prices that changed after their days began cost the member. */
  readonly raisedCents: bigint;
}

export interface CheckedDocument extends Findings {
  /** One entry for each document of the file. */
  readonly sums: readonly DocumentSums[];
  /** What stands beside the verdict and does not change it, such as the carried balance. */
  readonly notes: readonly Explanation[];
  /** What release 0.7.0 left open in its documents and on its chains. It changes no verdict. */
  readonly limits: readonly Explanation[];
  readonly anchor: Anchor;
  readonly audits: readonly Audit[];
  readonly bill?: CheckedBill | undefined;
  readonly statement?: Checked | undefined;
  /** Undefined without a seal. */
  readonly history?: History | undefined;
  /** The cancellation that the file carries. */
  readonly cancelledBy?: Pick<BillingDocument, 'number' | 'date'> | undefined;
}

/** Anybody can make up a chain whose proofs hold under its own last header. */
export function createSelfTrust({ hops }: Pick<Statement['proof'], 'hops'>): KnownHeader {
  const last = hops.at(-1);
  if (last !== undefined) return { header: headerHash(bytesOf(last.header, 'proof.hops')) };
  throw new ProtocolError('BAD_PROOF', 'proof.hops: no block header is included');
}

const MAX_IBAN_CHARS = 34;

/**
 * An IBAN has no known end within a text, so each end of a word is tried. The check digits alone
 * would take a VAT id or an invoice number with its next words for an IBAN once in 97 tries.
 */
function listAccounts(text: string): string[] {
  const words =
    text
      .normalize('NFKC')
      .toUpperCase()
      .match(/[A-Z0-9]+/g) ?? [];
  return words.flatMap((word, i) => {
    if (!/^[A-Z]{2}\d\d/.test(word)) return [];
    let joined = '';
    for (const next of words.slice(i, i + MAX_IBAN_CHARS)) {
      joined += next;
      if (joined.length > MAX_IBAN_CHARS) break;
      if (isValidIBAN(joined)) return [joined];
    }
    return [];
  });
}

/** The operator's own sentences could ask for payment to an account that is not the payee's. */
function listOtherAccounts({ document, footer }: DocumentInputs): string[] {
  const { community, member, remarks, lines, reason = '' } = document;
  const texts = [footer, reason, ...remarks, ...lines.map(({ text }) => text)];
  const known = [community.iban, member.iban];
  return [...new Set(texts.flatMap(listAccounts))].filter((iban) => !known.includes(iban));
}

/** What netting the two documents of one bill sets off on each. */
function computeNetting({ document, proof }: DocumentInputs): bigint {
  const parts = proof?.kind === 'bill' ? splitBill(proof.bill.invoice) : [];
  const [own, other] = [document.dueCents, parts.find((one) => one.side !== document.side)];
  if (other === undefined || own * other.grossCents >= 0n) return 0n;
  return magnitude(own) < magnitude(other.grossCents) ? own : -other.grossCents;
}

/** Amounts on the page that come from the member's account, which is not on the chain. */
function listAccountAmounts(inputs: DocumentInputs): Explanation[] {
  const { arrearsCents, payment, currency } = inputs.document;
  const { offsetCents = 0n } = payment;
  const format = (cents: bigint) => ({ amount: `${printFixed(magnitude(cents), 2)} ${currency}` });
  const isProved = offsetCents === 0n || offsetCents === computeNetting(inputs);
  return [
    ...(arrearsCents > 0n ? [explain('errors.verify.arrears', format(arrearsCents))] : []),
    ...(isProved ? [] : [explain('errors.verify.setOff', format(offsetCents))]),
    ...(payment.total ? [explain('errors.verify.total', format(payment.total.cents))] : []),
  ];
}

interface CheckedAmounts extends Findings, Pick<CheckedDocument, 'bill' | 'statement'> {
  readonly added: BillingDocument['lines'];
}

function checkAmounts({ document, proof }: DocumentInputs, trust?: Trust): CheckedAmounts {
  if (proof?.kind === 'bill') {
    const bill = verifyBill({ json: proof.bill }, trust ?? createSelfTrust(proof.bill.proof));
    const faults = [
      ...bill.faults.map(({ explanation }) => explanation),
      ...compareWithBill(document, proof.bill.invoice, listBillTariffs(bill.books)),
    ];
    // The document's own seal is checked in its place.
    const unchecked = bill.unchecked
      .filter(({ reason }) => reason !== 'errors.verify.reissue')
      .filter((one) => !bill.raises.some(({ explanation }) => explanation === one));
    return { bill, faults, unchecked, added: [] };
  }
  const vat = hasRightVat(document) || document.corrects.length > 0;
  const wrongVat = vat ? [] : [explain('errors.verify.otherVat')];
  if (proof === undefined)
    return { faults: wrongVat, unchecked: [explain('errors.verify.noProof')], added: [] };
  const given = proof.statement;
  const statement = checkStatement(given, trust ?? createSelfTrust(given.proof));
  const { faults, added } = compareWithStatement(document, statement.proved);
  const differences = statement.faults.map(({ row = '', field, proved }) =>
    explain('errors.verify.otherFigure', { field: `${row} ${field}`.trim(), proved }),
  );
  return { statement, faults: [...differences, ...faults, ...wrongVat], unchecked: [], added };
}

export interface SealedInputs
  extends Pick<Printable, 'document' | 'letter' | 'footer' | 'logo' | 'seal'> {
  /** The document as the file holds it, with the fields that this release does not draw. */
  readonly json: unknown;
}

export interface DocumentInputs extends SealedInputs, Pick<Printable, 'proof' | 'genesis'> {
  readonly cancellation?: SealedInputs | undefined;
}

const checkSeal = ({ json, letter, footer, logo, seal }: SealedInputs, trust: Trust | undefined) =>
  seal &&
  verifySeal({ document: json, letter, footer, logo }, seal, trust ?? createSelfTrust(seal));

/** A cancellation is sealed like any document, and names the one that it cancels. */
function checkCancellation({ document, cancellation }: DocumentInputs, trust?: Trust): Findings {
  if (cancellation === undefined) return { faults: [], unchecked: [] };
  const { number, cancels } = cancellation.document;
  const seal = checkSeal(cancellation, trust);
  const isFalse = cancels?.number !== document.number || (seal !== undefined && !seal.sealed);
  return {
    faults: isFalse ? [explain('errors.verify.otherCancellation', { number })] : [],
    unchecked: seal ? [] : [explain('errors.verify.unsealedCancellation', { number })],
  };
}

function checkListedFees(inputs: DocumentInputs, seal?: CheckedSeal, trust?: Trust): CheckedFees {
  const { document, proof } = inputs;
  const lines = listAllFeeLines(document);
  const own = proof?.kind === 'bill' ? proof.bill : proof?.statement.community;
  const aheadMs = BigInt((trust && 'genesis' in trust ? trust.community : own)?.aheadMs ?? 0);
  const rates = (seal?.sealed && seal.leaves.find(FEE_LIST, '')?.rates) || [];
  return checkFees({ ...document, lines }, { rates, aheadMs });
}

/** Releases up to 0.9.0 called such a document valid, and a new print keeps that verdict. */
function listTariffRaises(inputs: DocumentInputs, bill?: CheckedBill, history?: History) {
  const { document, letter, seal } = inputs;
  if (bill === undefined || document.cancels !== undefined) return [];
  const sealed = history && findSealVersion(history, seal?.ancestors ?? []);
  if (letter === undefined && !supports(sealed ?? bill.header.version, 'feeList')) return [];
  // A side without an amount has no document, as when producers now get nothing.
  const sides = splitBill(bill.books.bill.invoice).map(({ side }) => side);
  return bill.raises.filter(({ side }) => side === document.side || !sides.includes(side));
}

interface Unproved {
  /** Whether the proof leaves the amounts for energy open. */
  readonly isWhole: boolean;
  readonly lines: BillingDocument['lines'];
  readonly raises: readonly PriceRaise[];
}

function sumDocument(document: BillingDocument, unproved: Unproved): DocumentSums {
  const { number, currency, grossCents } = document;
  const lines = unproved.lines.map(computeLineGross);
  const energy = unproved.isWhole ? [removeFeeLines(document).grossCents] : [];
  return {
    number,
    currency,
    totalCents: magnitude(grossCents),
    unprovedCents: sumOf([...energy, ...lines].map(magnitude)),
    raisedCents: sumOf(unproved.raises.map(({ cents }) => cents)),
  };
}

function listCarried({ letter, document }: DocumentInputs): Explanation[] {
  const cents = letter === undefined ? 0n : computeCarriedCents(letter);
  const amount = `${printFixed(magnitude(cents), 2)} ${document.currency}`;
  return cents === 0n ? [] : [explain('errors.verify.carried', { amount, isOwed: cents > 0n })];
}

/**
 * Without `trust` the inputs are compared only with each other. Throws FILE_FORMAT, WRONG_CHAIN,
 * BAD_PROOF and the codes of light-clients 3.4.
 */
export function verifyDocument(inputs: DocumentInputs, trust?: Trust): CheckedDocument {
  const { document } = inputs;
  const { bill, statement, added, ...amounts } = checkAmounts(inputs, trust);
  const seal = checkSeal(inputs, trust);
  const cancellation = checkCancellation(inputs, trust);
  const way = bill ?? statement ?? seal;
  if (way === undefined) throw new ProtocolError('FILE_FORMAT', 'this document has no proof');
  const fees = checkListedFees(inputs, seal, trust);
  const raises = [...listTariffRaises(inputs, bill, seal?.history), ...fees.raises];
  // A document of fees alone has no proof but the published list.
  const isFees = document.source === 'fees' && inputs.proof === undefined;
  const open = isFees && fees.unproved.length < document.lines.length ? [] : amounts.unchecked;
  const faults = [...amounts.faults, ...cancellation.faults];
  if (!addsUp(document)) faults.push(explain('errors.verify.sums'));
  const isSameChain = toHex(way.header.chainId) === inputs.seal?.chainId;
  if (seal && !(seal.sealed && isSameChain)) faults.push(explain('errors.verify.otherSeal'));
  const isBooked = bill?.booking !== undefined && document.cancels === undefined;
  const missing = [
    ...(seal === undefined ? [explain('errors.verify.noSeal', { isBooked })] : []),
    ...added.map(({ text, netCents }) =>
      explain('errors.verify.addedLine', { text, amount: printFixed(netCents, 2) }),
    ),
  ];
  // Release 0.7.0 called such documents valid on its chains, which can seal nothing.
  const isReleased =
    !supports(way.header.version, 'sealDocuments') &&
    (isBooked || (statement !== undefined && !document.cancels && !document.replaces));
  const asksForMoney = document.dueCents > 0n || inputs.letter?.parts.some(isTransfer);
  const accounts = asksForMoney ? listOtherAccounts(inputs) : [];
  const fromAccount = inputs.letter === undefined ? listAccountAmounts(inputs) : [];
  // Only the documents of that release lack this field, and an upgrade keeps their verdict.
  const keepsVerdict =
    (isReleased || document.payment.offsetCents === undefined) && !document.payment.total;
  // Without the genesis file no price is proved, which the verdict says already.
  const markets = trust !== undefined && 'genesis' in trust ? statement?.unpriced : undefined;
  const unpriced = markets?.map((market) => explain('errors.verify.unpriced', { market }));
  const limits = [
    ...(isReleased ? missing : []),
    ...(keepsVerdict ? fromAccount : []),
    ...(unpriced ?? []),
  ];
  const unchecked = [
    ...raises.map(({ explanation }) => explanation),
    ...accounts.map((iban) => explain('errors.verify.otherAccount', { iban })),
    ...(isReleased ? [] : missing),
    ...open,
    ...(isFees && open.length > 0 ? [] : fees.unproved).map(({ text, netCents }) =>
      explain('errors.verify.feeLine', { text, amount: printFixed(netCents, 2) }),
    ),
    ...(keepsVerdict ? [] : fromAccount),
    ...cancellation.unchecked,
  ];
  const anchor = { way, seal: seal?.sealed, booking: bill?.booking };
  const leaves = seal?.leaves ?? (isBooked ? bill?.books.leaves : undefined);
  const audits = leaves === undefined ? [] : listAudits(leaves, anchor);
  const by = inputs.cancellation?.document;
  const cancelledBy = by && { number: by.number, date: by.date };
  const lines = [...added, ...fees.unproved];
  const sums = [sumDocument(document, { isWhole: !isFees && open.length > 0, lines, raises })];
  const notes = [...listCarried(inputs), ...fees.notes];
  const proofs = { anchor, audits, bill, statement, history: seal?.history };
  return { faults, unchecked, limits, sums, notes, cancelledBy, ...proofs };
}

function dropRepeats<T>(all: readonly T[]): T[] {
  return [...new Map(all.map((one) => [encodeSorted(one), one])).values()];
}

/** The findings of a file's main document and of those that it encloses. */
export function mergeChecked(
  main: CheckedDocument,
  enclosed: readonly CheckedDocument[],
): CheckedDocument {
  const join = <T>(read: (one: CheckedDocument) => readonly T[]): T[] =>
    dropRepeats([main, ...enclosed].flatMap(read));
  return {
    ...main,
    faults: join(({ faults }) => faults),
    unchecked: join(({ unchecked }) => unchecked),
    limits: join(({ limits }) => limits),
    sums: join(({ sums }) => sums),
    notes: join(({ notes }) => notes),
  };
}

/** Says how much of a partly verified file is unproved. A raised price names its own amount. */
export function describeUnproved(sums: readonly DocumentSums[]): Explanation | undefined {
  const [first] = sums;
  const add = (field: keyof DocumentSums & `${string}Cents`): bigint =>
    sumOf(sums.map((one) => one[field]));
  if (first === undefined || (add('unprovedCents') === 0n && add('raisedCents') > 0n))
    return undefined;
  const format = (cents: bigint): string => `${printFixed(cents, 2)} ${first.currency}`;
  const [amount, total] = [format(add('unprovedCents')), format(add('totalCents'))];
  if (add('unprovedCents') === 0n) return explain('errors.verify.totalProved', { total });
  return explain('errors.verify.unprovedSum', { amount, total });
}
