// Whether the fees of an invoice, as the page shows it, follow from the published list.
import { checkFees, computeLineGross } from '../../../../bills/src/document/publishedFees.js';
import { Leaves, verifyLeaves } from '../../../../bills/src/sharing/leaves.js';
import { type KnownGenesis, verifyHeaders } from '../../../../bills/src/statement/check.js';
import { magnitude, sumOf } from '../../../../core/src/amount.js';
import { toHex } from '../../../../core/src/bytes.js';
import { FEE_LIST } from '../../../../state/src/seals/tables.js';
import type { ResultOf } from '../../console/kit/api.js';
import type { Proved } from './invoice.js';
import type { InvoiceFacts } from './memory.js';

export type GivenFees = NonNullable<ResultOf<'member_proof'>['fees']>;

/** `isWhole`: no line is left unproved. Throws as `verifyInvoice` does. */
export function verifyFees(
  facts: InvoiceFacts,
  { lines, language, hops, leaves }: GivenFees,
  known: KnownGenesis,
): Proved & { readonly isWhole: boolean } {
  const way = verifyHeaders({ what: 'invoice', chainId: toHex(known.chainId), hops }, known);
  verifyLeaves(leaves, way.header.stateRoot);
  const rates = new Leaves().add(leaves).find(FEE_LIST, '')?.rates ?? [];
  const { currency, aheadMs } = known.community;
  const document = { date: facts.date, language, currency, lines };
  const { unproved, raises } = checkFees(document, { rates, aheadMs: BigInt(aheadMs) });
  // VAT is rounded once for each rate, and not for each line.
  const rest = sumOf(lines.map(computeLineGross)) - BigInt(facts.feeCents ?? facts.grossCents);
  return {
    height: String(way.header.height),
    hash: toHex(way.hash),
    raises: raises.map(({ explanation }) => explanation),
    isWhole: unproved.length === 0 && magnitude(rest) <= BigInt(lines.length),
  };
}
