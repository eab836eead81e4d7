// The documents of one home in a prepaid market.
import { divHalfAway, PPM, sumOf } from '../../../core/src/amount.js';
import { describeCorrection } from '../../../bills/src/statement/correctionText.js';
import { FIGURES } from '../../../bills/src/statement/figures.js';
import { formatPartNumber, MICRO } from '../../../bills/src/document/fromBill.js';
import { type Draft, type Issuing, selectLanguage } from '../invoices/issue.js';
import type { DocumentLine } from '../../../bills/src/document/model.js';
import {
  listBreakdowns,
  selectUntaxedCategory,
  type Side,
  SIDES,
  sumBreakdowns,
  type VatParties,
} from '../../../bills/src/document/vat.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import { describeParts, describeRegisters, describeTies, formatMoney } from '../invoices/words.js';
import type { Member } from '../register/members.js';
import { listMemberTies } from './collect.js';
import { CENT_DECIMALS, computeLines, computeTax, type InvoiceLine, listTaxes } from './invoice.js';
import type { HomeMembership } from './membership.js';
import { listLineTerms, type Terms } from './terms.js';
import { computeUnitPrice } from '../../../bills/src/document/unitPrice.js';

const MICRO_KWH_PER_WH = 1000n;

const findSide = ({ of }: InvoiceLine): Side =>
  of.settled === 'soldMoney' || of.settled === 'gridCredit' ? 'credits' : 'charges';

const readRate = ({ of }: InvoiceLine): bigint => of.tax ?? 0n;

/** Included VAT is taken from a running sum, so that the lines add up to the net of their sum. */
function listNetCents(lines: readonly InvoiceLine[]): bigint[] {
  const grossByRate = new Map<bigint, bigint>();
  return lines.map((line) => {
    if (!line.of.taxIncluded) return line.amount;
    const rate = readRate(line);
    const before = grossByRate.get(rate) ?? 0n;
    grossByRate.set(rate, before + line.amount);
    const computeNet = (gross: bigint): bigint =>
      gross - computeTax({ base: gross, rate, isIncluded: true });
    return computeNet(before + line.amount) - computeNet(before);
  });
}

const readQuantity = ({ wh }: InvoiceLine): Pick<DocumentLine, 'microUnits' | 'unit'> =>
  wh === undefined
    ? { microUnits: MICRO, unit: 'piece' }
    : { microUnits: wh * MICRO_KWH_PER_WH, unit: 'kWh' };

function computeSide(
  side: Side,
  own: readonly InvoiceLine[],
  { meter, ...parties }: VatParties & { readonly meter: string },
) {
  const untaxed = selectUntaxedCategory(side, parties, own.map(readRate));
  const nets = listNetCents(own);
  const lines = own.map((line, i): DocumentLine => {
    const [vatPpm, netCents] = [readRate(line), nets[i] as bigint];
    const { microUnits, unit } = readQuantity(line);
    const exact = line.of.taxIncluded ? divHalfAway(line.exact * PPM, PPM + vatPpm) : line.exact;
    const unitPrice = computeUnitPrice({ microUnits, netCents }, exact, side);
    return {
      text: line.of.text,
      detail: line.wh === undefined ? '' : meter,
      microUnits,
      unit,
      netCents,
      vatPpm,
      vatCategory: vatPpm > 0n ? 'S' : untaxed,
      ...(unitPrice !== undefined && { unitPrice }),
    };
  });
  const taxes = listTaxes(own);
  const vat = listBreakdowns(lines, (rate) =>
    sumOf(taxes.filter((tax) => tax.rate === rate).map(({ amount }) => amount)),
  );
  const prepaidCents = sumOf(own.map(({ amount }) => amount));
  return { side, lines, vat, prepaidCents, ...sumBreakdowns(vat) };
}

export interface HomeFacts extends HomeMembership {
  readonly member: Member;
  readonly takeNumber: () => string;
  readonly terms: Terms;
  /** Of the home's sums. */
  readonly moneyDecimals: number;
  /** Households countersign on this chain, and have not confirmed these days. */
  readonly isUnconfirmed: boolean;
}

/** None if the home had neither energy nor money. */
export function draftDocuments({ community, currency }: Issuing, facts: HomeFacts): Draft[] {
  const { home, member, moneyDecimals, from, to } = facts;
  const language = selectLanguage(community, member);
  const words = invoiceMessages[language];
  const holder = { sum: home.sum, excess: home.excess, vat: member.vat };
  const lines = computeLines(holder, listLineTerms(facts.terms, language), moneyDecimals);
  const toCents = (units: bigint): bigint =>
    divHalfAway(units * 10n ** BigInt(CENT_DECIMALS), 10n ** BigInt(moneyDecimals));
  const [{ substituted }, unpaid] = [home.quality, toCents(home.arrears)];
  const remarks = [
    ...describeRegisters(language, facts.registers),
    ...describeParts(language, home.parts, currency),
    ...describeTies(language, listMemberTies(home), { currency, moneyDecimals }),
    ...(home.corrections ?? []).map((row) => describeCorrection(language, row, currency)),
    ...(substituted > 0 ? [words.estimated({ periods: substituted })] : []),
    ...(unpaid > 0n
      ? [words.unpaidPoints({ amount: formatMoney(language, unpaid, currency) })]
      : []),
    ...(facts.isUnconfirmed ? [words.unconfirmed] : []),
  ];
  const first = { remarks, savingCents: toCents(FIGURES.saved.of(home.sum)) };
  const parties = { community, member, meter: home.number && words.meter({ number: home.number }) };
  const parts = SIDES.map((side) =>
    computeSide(
      side,
      lines.filter((one) => findSide(one) === side),
      parties,
    ),
  ).filter((part) => part.lines.length > 0);
  const number = parts.length === 0 ? '' : facts.takeNumber();
  return parts.map((part, place) => ({
    ...part,
    number: formatPartNumber(number, place),
    corrects: [],
    from,
    to,
    ...(place === 0 ? first : { remarks: [] }),
  }));
}
