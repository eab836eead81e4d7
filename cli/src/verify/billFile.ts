// Checks a member's bill file, compares it with their DSO download, and prints the result
// (docs/households/sharing-bill.md).
import { printMinimal } from '../../../core/src/decimal.js';
import { listAudits } from '../../../bills/src/document/audits.js';
import {
  compareBill,
  type ComparedSeries,
  dropCompared,
} from '../../../bills/src/sharing/compare.js';
import { formatNotice } from '../../../bills/src/sharing/notices.js';
import {
  type CheckedBill,
  findBill,
  type FoundBill,
  verifyBill,
} from '../../../bills/src/sharing/verify.js';
import type { KnownGenesis, KnownHeader } from '../../../bills/src/statement/check.js';
import type { DataOptions } from '../../../formats/src/portal/options.js';
import { readIntervalFiles } from '../../../formats/src/intervals/read.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { readBytes, readText } from '../../../formats/src/files/read.js';
import { MAX_STATEMENT_BYTES } from '../../../operator/src/files/statementFile.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import {
  type AskOptions,
  decideOutcome,
  describeIssued,
  findStanding,
  NOT_KNOWN,
  printSome,
  printStanding,
  refuseUnlessValid,
} from './verdict.js';
import { formatCount } from '../../../core/src/plural.js';

/** undefined: the file is something else. */
export const findBillFile = (file: string): FoundBill | undefined =>
  findBill(readText(file, MAX_STATEMENT_BYTES));

export const isPdfFile = (file: string): boolean =>
  new TextDecoder().decode(readBytes(file, MAX_STATEMENT_BYTES).subarray(0, 5)) === '%PDF-';

export interface BillOptions extends DataOptions, AskOptions {
  /** The member's own download from the DSO. */
  readonly against?: string;
  /** An earlier invoice as a PDF. */
  readonly previous?: string;
}

export interface Comparison {
  readonly series: readonly ComparedSeries[];
  /** What the reader of the download left out or assumed. */
  readonly notes: readonly string[];
}

/** Times without an offset are those of the community, unless the options say otherwise. */
export function compareFile(
  { books }: CheckedBill,
  path: string,
  options: DataOptions,
): Comparison {
  const timezone = options.timezone ?? books.run.zone;
  const files = [...readIntervalFiles([path], { ...options, timezone, allowsPlants: true })];
  const series = compareBill(
    books,
    files.flatMap((file) => file.series),
  );
  return { series, notes: files.flatMap((file) => file.notes.map(formatEnglish)) };
}

export const countDiffering = (against: Comparison | undefined): number =>
  against?.series.flatMap((one) => one.differences).length ?? 0;

export function printComparison({ series, notes }: Comparison): void {
  for (const {
    point,
    direction,
    quantity,
    filePoint,
    intervals,
    compared,
    differences,
  } of series) {
    const as = filePoint === undefined || filePoint === point ? '' : ` with "${filePoint}"`;
    const count =
      `${compared} of ${formatCount(intervals, 'interval')}, of which ` +
      formatCount(differences.length, 'differs', 'differ');
    const result = compared === 0 ? 'not in your file, so not compared' : count;
    printLine(`compared   ${point} (${direction}, ${quantity})${as}: ${result}`);
    printSome(
      'differs',
      differences.map(
        ({ interval, billKwh, fileKwh }) =>
          `${interval}: the bill has ${billKwh} kWh, your file ${fileKwh} kWh`,
      ),
    );
  }
  printSome('your file', notes);
}

function printChecked({ books, header, signers }: CheckedBill): void {
  const { kind, number, member, issuer, from, to, currency, ...sums } = books.bill.invoice;
  const isCorrection = kind === 'correction';
  const title = isCorrection ? 'Correction' : 'Invoice';
  printLine(`${title} ${number} from ${issuer.name} to ${member.name}, ${from} to ${to}`);
  printLine(`total      ${describeIssued(BigInt(sums.totalCents), currency)}`);
  const [bought, sold] = [sums.boughtMicroKwh, sums.soldMicroKwh].map((microKwh) =>
    printMinimal(BigInt(microKwh), 6),
  );
  if (!isCorrection) printLine(`shared     ${bought} kWh bought, ${sold} kWh sold`);
  const by = `${signers} ${signers === 1 ? 'validator' : 'validators'}`;
  printLine(
    `chain      run ${sums.run} of ${sums.market}, block ${header.height}, signed by ${by}`,
  );
}

const WITHOUT_GENESIS =
  'which prices are retroactive, since the clock of the chain is in the genesis file';

/** Throws as `refuseUnlessValid` does. */
export async function reportBill(
  found: FoundBill,
  known: KnownGenesis | KnownHeader,
  options: BillOptions,
): Promise<void> {
  const checked = verifyBill(found, known);
  const { notices, books, header, signers, booking } = checked;
  const { against: path, json } = options;
  const against = path === undefined ? undefined : compareFile(checked, path, options);
  const anchor = { way: checked, booking };
  const audits = listAudits(books.leaves, anchor);
  const standing = await findStanding({ anchor, audits }, known, options);
  const ofNode = standing.faults.map((explanation) => ({ check: 'node', explanation }));
  const faults = [...checked.faults, ...ofNode];
  const outcome = {
    what: 'bill',
    faults: faults.map(({ explanation }) => explanation),
    unchecked: dropCompared(checked.unchecked, against?.series),
    differing: countDiffering(against),
  } as const;
  const verdict = decideOutcome(outcome);
  const unproved = outcome.unchecked.map(formatEnglish);
  if (json === true) {
    const time = new Date(Number(header.time)).toISOString();
    printJson({
      valid: verdict === 'valid',
      verdict,
      faults: faults.map(({ check, explanation }) => ({
        check,
        message: formatEnglish(explanation),
      })),
      unproved,
      invoice: books.bill.invoice,
      against,
      notices: notices.map((notice) => ({ ...notice, message: formatNotice(notice) })),
      proved: { height: String(header.height), time, signed: String(signers) },
      audits: standing.audits,
      node: standing.node,
    });
  } else {
    printChecked(checked);
    printStanding(standing);
    printLine(`not known  ${NOT_KNOWN}`);
    for (const notice of notices) printLine(`note       ${formatNotice(notice)}`);
    printSome('wrong', outcome.faults.map(formatEnglish));
    printSome('not proved', 'genesis' in known ? unproved : [...unproved, WITHOUT_GENESIS]);
    if (against !== undefined) printComparison(against);
    if (verdict === 'valid') printLine(describeValid(checked, against));
  }
  refuseUnlessValid(outcome, options);
}

function describeValid({ books }: CheckedBill, against: Comparison | undefined): string {
  const { kind, revisions } = books.bill.invoice;
  if (kind === 'correction' && revisions === undefined)
    return 'valid      its money total is on the chain';
  const valid = 'valid      it follows from the values and tariffs on the chain';
  if (kind === 'correction') return valid;
  if (against === undefined) return `${valid}; --against FILE compares the values with your DSO's`;
  const isWhole = against.series.every((one) => one.compared === one.intervals);
  return `${valid}, and agrees with your file${isWhole ? '' : ' as far as that covers it'}`;
}
