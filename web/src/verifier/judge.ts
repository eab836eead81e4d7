// Decides an invoice's verdict from its own check and from the invoices that the browser has seen.
import {
  type Continuity,
  compareHistories,
  extendHistory,
} from '../../../bills/src/document/history.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { decideVerdict, type Verdict } from '../../../bills/src/document/verify.js';
import type { KnownInvoice, Memory } from './memory.js';
import type { InvoiceResult, Result } from './results.js';

function listPrices({ side, corrects, lines }: BillingDocument): string[] {
  if (side !== 'charges' || corrects.length > 0) return [];
  const prices = lines.flatMap(({ unit, unitPrice }) => (unit === 'kWh' && unitPrice) || []);
  return [...new Set(prices)].sort();
}

/** Undefined for a file that proves no history. */
export function describeInvoice(result: Result): KnownInvoice | undefined {
  if (result.kind !== 'invoice' || result.faults.length > 0) return undefined;
  const { community, history, document, chainId, printedMs } = result;
  if (community === undefined || history === undefined) return undefined;
  const { number, member, cancels, replaces = [] } = document;
  return {
    chainId,
    number,
    member: member.number,
    printedMs,
    iban: document.community.iban,
    prices: listPrices(document),
    cancels: [...(cancels ? [cancels] : []), ...replaces].map((one) => one.number),
    history: { ...history, checkpoints: [...history.checkpoints] },
  };
}

/** Two downloads of one invoice prove the same, under different blocks. */
const identify = ({ chainId, number, history: { checkpoints } }: KnownInvoice): string =>
  `${chainId} ${number} ${checkpoints.map((one) => [one.seal, one.sealedMs, one.block])}`;

/** Of equal invoices, the first stays. */
function dropRepeats(invoices: readonly KnownInvoice[]): KnownInvoice[] {
  const seen = new Set<string>();
  return invoices.filter((one) => seen.size < seen.add(identify(one)).size);
}

export const areInConflict = (a: KnownInvoice, b: KnownInvoice): boolean =>
  a.chainId === b.chainId && compareHistories(a.history, b.history) === 'rewritten';

/** Keeps each invoice that agrees with those kept before it. */
export function keepConsistent(invoices: readonly KnownInvoice[]): KnownInvoice[] {
  const kept: KnownInvoice[] = [];
  for (const one of dropRepeats(invoices))
    if (!kept.some((other) => areInConflict(one, other))) kept.push(one);
  return kept;
}

export interface Comparison {
  readonly other: KnownInvoice;
  readonly continuity: Continuity;
}

/** In the order of the seals. */
function compareWithAll(own: KnownInvoice, all: readonly KnownInvoice[]): Comparison[] {
  const histories = all.map(({ history }) => history);
  const extended = extendHistory(own.history, histories);
  return all
    .map((other) => ({
      other,
      continuity:
        other.history.seal <= own.history.seal
          ? compareHistories(other.history, extended)
          : compareHistories(own.history, extendHistory(other.history, histories)),
    }))
    .filter((one) => one.continuity === 'rewritten' || one.other.history.seal !== own.history.seal)
    .sort((a, b) => a.other.history.seal - b.other.history.seal);
}

/**
 * An operator who has rewritten the chain would leave out the proof that gives it away. So an
 * invoice must prove that it continues its member's last one, unless both are of release 0.8.0.
 */
function lacksLink(own: KnownInvoice, comparisons: readonly Comparison[]): boolean {
  const last = comparisons.findLast(
    ({ other, continuity }) =>
      continuity !== 'rewritten' &&
      other.member === own.member &&
      other.history.seal < own.history.seal,
  );
  if (last === undefined || last.continuity === 'continued') return false;
  const { isLegacy } = last.other.history;
  return !(isLegacy && (own.history.isLegacy || last.continuity === 'sealKept'));
}

export interface Judgement {
  /** `noGenesis`: nothing shows yet who made the file. */
  readonly status: Verdict | 'otherCommunity' | 'rewritten' | 'noGenesis';
  /** The member has compared the community's fingerprint. */
  readonly isCompared: boolean;
  readonly comparisons: readonly Comparison[];
  /** The number of a document that cancels or replaces it. */
  readonly cancelledBy: string | undefined;
  /** The last earlier invoice, if it had another account of the community. */
  readonly otherAccount: KnownInvoice | undefined;
  /** The member's last earlier invoice, if it had other prices, and the prices of this one. */
  readonly otherPrices: readonly [KnownInvoice, readonly string[]] | undefined;
}

function findChanges(
  own: KnownInvoice | undefined,
  all: readonly KnownInvoice[],
): Pick<Judgement, 'otherAccount' | 'otherPrices'> {
  // A cancellation repeats the account and the prices of an old invoice.
  const earlier = all
    .filter((one) => one.chainId === own?.chainId && one.history.seal < own.history.seal)
    .filter(({ cancels }) => cancels.length === 0)
    .sort((a, b) => a.history.seal - b.history.seal);
  const paid = earlier.findLast(({ iban }) => iban);
  const priced = earlier.findLast(({ member, prices }) => member === own?.member && prices?.[0]);
  const prices = own?.prices ?? [];
  const isRepriced = priced !== undefined && prices[0] && `${priced.prices}` !== `${prices}`;
  return {
    otherAccount: own?.iban && paid?.iban !== own.iban ? paid : undefined,
    otherPrices: isRepriced ? [priced, prices] : undefined,
  };
}

/** `shown`: the invoices on the page, of which the browser remembers none that is in conflict. */
export function judgeInvoice(
  result: InvoiceResult,
  memory: Memory,
  shown: readonly KnownInvoice[],
): Judgement {
  const community = memory.communities.find(({ chainId }) => chainId === result.chainId);
  const all = dropRepeats([...memory.invoices, ...shown]).filter(
    ({ chainId }) => chainId === result.chainId,
  );
  const own = describeInvoice(result);
  const comparisons = own === undefined ? [] : compareWithAll(own, all);
  const decide = (): Judgement['status'] => {
    const verdict = decideVerdict(result);
    if (verdict === 'invalid') return verdict;
    if (community === undefined && memory.communities.length > 0) return 'otherCommunity';
    if (result.community === undefined) return 'noGenesis';
    if (own === undefined) return verdict;
    const isRemembered = memory.invoices.some((one) => identify(one) === identify(own));
    // The remembered history stands against an invoice that came after it.
    const isLatecomer = (other: KnownInvoice): boolean =>
      memory.invoices.some((one) => one.printedMs < other.printedMs && areInConflict(one, other));
    const isContradicted = comparisons.some(
      ({ other, continuity }) =>
        continuity === 'rewritten' && !(isRemembered && isLatecomer(other)),
    );
    if (isContradicted) return 'rewritten';
    return lacksLink(own, comparisons) ? 'partly-verified' : verdict;
  };
  const cancelling =
    result.cancelledBy ?? all.find(({ cancels }) => cancels.includes(result.document.number));
  const isCompared = community?.isCompared === true;
  const changes = findChanges(result.document.cancels ? undefined : own, [
    ...memory.invoices,
    ...shown,
  ]);
  return { status: decide(), isCompared, comparisons, cancelledBy: cancelling?.number, ...changes };
}
