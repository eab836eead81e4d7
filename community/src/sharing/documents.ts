// The documents of a `sharing` run: each bill's parts, worded in the member's language.
import { listChartDays } from '../../../bills/src/document/chart.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import { type BillPart, type PartLine, splitBill } from '../../../bills/src/document/fromBill.js';
import {
  completeDrafts,
  type Draft,
  type Issued,
  listPostings,
  selectLanguage,
} from '../invoices/issue.js';
import type { DocumentLine } from '../../../bills/src/document/model.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import { sharingBillMessages } from '../../../messages/generated/all/sharingBill.js';
import type { Language } from '../../../messages/generated/languages.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import { draftFees, type FeeChoice, type RunFees } from '../fees/issue.js';
import { openNumbering } from '../invoices/numbering.js';
import { noteReplacements } from '../invoices/replacements.js';
import { postLostDocuments } from '../ledger/lostItems.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { readSettings } from '../register/settings.js';
import { findSavingCents } from './bills.js';
import { type FrozenBill, freezeRun, type RunFindings, type RunPlan } from './freeze.js';
import { findSupplier } from './invoices.js';
import { explainMarketErrors } from './marketErrors.js';
import { listRunDoubts } from './priceDoubts.js';
import { recordDeferral } from './revisions.js';
import { type PointNames, openPointNames } from '../register/pointNames.js';

export function wordLines(
  lines: readonly PartLine[],
  language: Language,
  pointNames: PointNames,
): DocumentLine[] {
  const words = invoiceMessages[language];
  const titles: Readonly<Record<string, string>> = sharingBillMessages[language].lines;
  const hasPriceChange = new Set(lines.map(({ tariffFrom }) => tariffFrom)).size > 1;
  return lines.map(({ kind, name, group: _, tariffFrom, ...amounts }) => {
    const details = [
      kind === 'fee' || name === '' ? '' : words.point({ id: name }),
      hasPriceChange ? words.tariffFrom({ day: dayWritten(language, tariffFrom) }) : '',
    ];
    const title = [titles[kind], pointNames(name)].filter(Boolean).join(' · ');
    const text = (kind === 'fee' && name) || title;
    return { text, detail: details.filter(Boolean).join(' · '), ...amounts };
  });
}

type Wording = Pick<Draft, 'corrects' | 'from' | 'to' | 'remarks'>;

function describeInvoice({ days, remarkKinds }: FrozenBill, language: Language): Wording {
  const [from, to] = [formatDay(days[0]?.day ?? 0), formatDay(days.at(-1)?.day ?? 0)];
  return {
    corrects: [],
    from,
    to,
    remarks: remarkKinds.map((kind) => invoiceMessages[language][kind]),
  };
}

/** A correction names the document of its own side, or else the member's other one. */
function describeCorrection(bill: FrozenBill, { side }: BillPart, language: Language): Wording {
  const words = invoiceMessages[language];
  const all = bill.corrected.map(({ run, invoice, adopted, isRepriced }) => {
    const parts = invoice === undefined ? [] : splitBill(invoice);
    const number = (parts.find((part) => part.side === side) ?? parts[0])?.number;
    const [from, to] = [formatDay(run.firstDay), formatDay(run.lastDay)];
    const days = spanWritten(language, from, to);
    if (adopted !== undefined)
      return { from, to, corrects: [], remark: words.adopted[adopted]({ days }) };
    if (invoice === undefined || number === undefined)
      return { from, to, corrects: [], remark: words.addsDays({ days }) };
    const corrects = [{ number, date: invoice.date }];
    const remark = (isRepriced ? words.repriced : words.corrects)({ number, days });
    return { from, to, corrects, remark };
  });
  return {
    from: all[0]?.from ?? bill.data.from,
    to: all.at(-1)?.to ?? bill.data.to,
    corrects: all.flatMap(({ corrects }) => corrects),
    remarks: all.map(({ remark }) => remark),
  };
}

export interface FrozenDocuments extends RunFindings, Pick<RunFees, 'assumed'> {
  readonly issued: readonly Issued[];
  readonly doubts: readonly Explanation[];
  /** Records the fees that were billed and the prices that were accepted. A close calls it. */
  record(): void;
}

/** Freezes the run, and returns its documents without storing them. Throws as `freezeRun`. */
export function freezeWithDocuments(
  register: Register,
  plan: RunPlan & FeeChoice,
): FrozenDocuments {
  const community = readCommunity(register);
  const { currency } = readSettings(register);
  const issuing = { register, community, currency, run: plan.run, day: plan.issueDay };
  const issued: Issued[] = [];
  const onBill = (bill: FrozenBill): void => {
    const { member, data, days } = bill;
    const language = selectLanguage(community, member);
    const isCorrection = data.kind === 'correction';
    const supplier = isCorrection ? undefined : findSupplier(register, member.id);
    const saving = supplier && findSavingCents({ ...plan.prices, days, vat: member.vat }, supplier);
    const drafts = splitBill(data, plan.prices.tariffs).map(
      (part, place): Draft => ({
        ...part,
        lines: wordLines(part.lines, language, openPointNames(register, member.id)),
        prepaidCents: 0n,
        ...(isCorrection
          ? describeCorrection(bill, part, language)
          : describeInvoice(bill, language)),
        ...(place === 0 && saving !== undefined && { savingCents: saving }),
      }),
    );
    const documents = completeDrafts(issuing, { member, isCorrection }, drafts);
    issued.push({ member, isCorrection, documents, days: listChartDays(days) });
  };
  const { takeNumber = openNumbering(register, issuing) } = plan;
  const { doubts, accept } = listRunDoubts(register, plan.prices.tariffs, plan);
  const found = explainMarketErrors(() => freezeRun(register, { ...plan, takeNumber, onBill }));
  const fees = draftFees(issuing, { ...plan, takeNumber, earlier: issued });
  const record = (): void => {
    fees.record();
    postLostDocuments(register, listPostings(fees.assumed));
    recordDeferral(register, plan.run, plan.skipsCorrections === true);
    accept();
  };
  const noted = noteReplacements(register, plan.lastDay, fees.issued);
  return { issued: noted, assumed: fees.assumed, doubts, record, ...found };
}
