// Whether an invoice, as the page shows it, follows from its proof.
import { divHalfAway, sumOf } from '../../../../core/src/amount.js';
import { toHex } from '../../../../core/src/bytes.js';
import { splitBill } from '../../../../bills/src/document/fromBill.js';
import type { DocumentProof } from '../../../../bills/src/document/model.js';
import type { Bill } from '../../../../bills/src/sharing/bill.js';
import { isRaise } from '../../../../bills/src/sharing/raises.js';
import { verifyBill } from '../../../../bills/src/sharing/verify.js';
import {
  checkStatement,
  type KnownGenesis,
  type Way,
} from '../../../../bills/src/statement/check.js';
import type { FigureName } from '../../../../bills/src/statement/figures.js';
import type { Statement } from '../../../../bills/src/statement/form.js';
import { digitsOf } from '../../../../bills/src/statement/numbers.js';
import type { Explanation } from '../../../../messages/src/explanation.js';
import type { InvoiceFacts, KnownHeader } from './memory.js';

/** The header under which a proof holds, and the prices that changed after their days began. */
export interface Proved extends Pick<KnownHeader, 'height' | 'hash'> {
  readonly raises: readonly Explanation[];
}

type CheckedWay = Way & { readonly unchecked?: readonly Explanation[] };

/** The findings that leave a revised amount without any check. */
const NOT_RECOMPUTED: readonly string[] = [
  'errors.verify.otherShares',
  'errors.verify.valuesDeleted',
];

function checkBill(
  facts: InvoiceFacts,
  bill: Bill,
  known: KnownGenesis,
): CheckedWay | 'unproved' | undefined {
  const checked = verifyBill({ json: bill }, known);
  const { invoice } = checked.books.bill;
  const part = splitBill(invoice).find(({ number }) => number === facts.number);
  // A correction names the days that it corrects, which lie before those of its run.
  const isInRun = invoice.kind === 'correction' || facts.from >= invoice.from;
  const fits =
    part?.grossCents === BigInt(facts.grossCents) - BigInt(facts.feeCents ?? 0) &&
    facts.date === invoice.date &&
    isInRun &&
    facts.to <= invoice.to;
  if (!fits || checked.faults.length > 0) return undefined;
  // No run holds the total of a reissue, so only its recomputation proves it.
  const isRecomputed = !checked.unchecked.some(({ reason }) => NOT_RECOMPUTED.includes(reason));
  if (checked.booking === undefined && !isRecomputed) return 'unproved';
  const isOthers = (one: Explanation): boolean =>
    checked.raises.some(({ side, explanation }) => explanation === one && side !== part.side) &&
    splitBill(invoice).length > 1;
  return { ...checked, unchecked: checked.unchecked.filter((one) => !isOthers(one)) };
}

/** The figures of a statement that each side settles, with the sign of what the member pays. */
const SETTLED = {
  charges: { boughtMoney: 1n, gridCharge: 1n, fees: 1n, penalties: 1n, rewards: -1n },
  credits: { soldMoney: -1n, gridCredit: -1n },
} as const;

/** Only what was paid from the balance is on the chain, and not the fees that the operator adds. */
function checkPrepaid(facts: InvoiceFacts, given: Statement, known: KnownGenesis): Way | undefined {
  const checked = checkStatement(given, known);
  const { sum, span, community } = checked.proved;
  const scale = 10n ** BigInt(community.moneyDecimals);
  const cents = Object.entries(SETTLED[facts.side]).map(([name, sign]) =>
    divHalfAway(sign * digitsOf(sum[name as FigureName]) * 100n, scale),
  );
  const fits =
    String(sumOf(cents)) === facts.prepaidCents && span.from <= facts.from && facts.to <= span.to;
  return fits && checked.faults.length === 0 ? checked : undefined;
}

/**
 * Returns the header under which the proof holds. Throws ProtocolError where the proof is damaged
 * or is not signed by this chain's validators.
 */
export function verifyInvoice(
  facts: InvoiceFacts,
  proof: DocumentProof,
  known: KnownGenesis,
): Proved | 'unproved' | 'broken' {
  // A chain of older rules keeps no totals, so its statements have no proofs.
  if (proof.kind === 'statement' && proof.statement.proof.marks.length === 0) return 'unproved';
  const way: CheckedWay | 'unproved' | undefined =
    proof.kind === 'bill'
      ? checkBill(facts, proof.bill, known)
      : checkPrepaid(facts, proof.statement, known);
  if (way === 'unproved') return way;
  if (way === undefined) return 'broken';
  const raises = way.unchecked?.filter(isRaise) ?? [];
  return { height: String(way.header.height), hash: toHex(way.hash), raises };
}
