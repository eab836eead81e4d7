// Imports a file from the bank and plans the points for its top-ups in one step, for
// `busbar points topups`. The console does the same in `importStatement` and `issueDueTopups`.
import { referencesIn } from '../../../bills/src/payment/reference.js';
import { selectCells } from '../../../formats/src/bank/mapping.js';
import type { Register } from '../register/database.js';
import { type Entry, findEntry, listParts, saveOutcome } from './entries.js';
import { type ImportOptions, recordFile } from './importStatement.js';
import { createMatcher, type Homes } from './match.js';
import { type Cashier, planTopups, readTopupFacts } from './prepaid.js';
import type { BankFileContents, ReportedEntry } from './statementFile.js';

export interface FilePayment {
  /** The file's entry, of which the payment may be a part. */
  readonly reported: ReportedEntry;
  readonly isOwnAccount: boolean;
  /** Undefined if the register keeps none, as for a day that retention has deleted. */
  readonly entry: Entry | undefined;
  /** The top-up references that it quotes. */
  readonly references: readonly string[];
}

export interface TopupWish extends ImportOptions {
  /** The operator says that a payment which resembles one of another day is a second one. */
  readonly allowsSimilar: boolean;
  readonly isDryRun: boolean;
}

function listSingles(register: Register, entry: Entry): Entry[] {
  if (entry.state !== 'split') return [entry];
  return listParts(register, entry.id).flatMap((part) => listSingles(register, part));
}

/** Each once, however many reports of the file have it. `ids` are those of `onEntry`. */
function listPayments(
  register: Register,
  { reports }: BankFileContents,
  ids: ReadonlyMap<ReportedEntry, number>,
): FilePayment[] {
  const payments = new Map<number | ReportedEntry, FilePayment>();
  const all = reports.flatMap(({ entries }) =>
    entries.toSorted((a, b) => a.whole.line - b.whole.line),
  );
  for (const reported of all) {
    const whole = findEntry(register, ids.get(reported) ?? 0);
    for (const entry of whole === undefined ? [whole] : listSingles(register, whole)) {
      const sources = entry === whole ? [whole, reported.whole, ...reported.parts] : [entry];
      const references = referencesIn(sources.map((one) => one?.text).join(' / '));
      const isOwnAccount = ids.has(reported);
      payments.set(entry?.id ?? reported, { reported, isOwnAccount, entry, references });
    }
  }
  return [...payments.values()];
}

/** It waits because an equal payment was reported or issued for another day. */
const isSimilar = (register: Register, { state, reason, twin, day }: Entry): boolean =>
  state === 'unmatched' &&
  (reason === 'issued' || (reason === 'repeat' && findEntry(register, twin ?? 0)?.day !== day));

function allowSimilar(register: Register, payments: readonly FilePayment[], homes: Homes): void {
  const match = createMatcher(register, homes);
  for (const { entry, references } of payments) {
    if (entry === undefined || !references.some((one) => homes.has(one))) continue;
    const outcome = isSimilar(register, entry) ? match(entry) : entry;
    if (outcome.state === 'due' && outcome.reason !== 'unissued')
      saveOutcome(register, entry.id, { ...outcome, reason: 'chosen' });
    else if (outcome !== entry) saveOutcome(register, entry.id, outcome);
  }
}

const listDue = (payments: readonly FilePayment[]): Entry[] =>
  payments.flatMap(({ entry }) => (entry?.state === 'due' ? entry : []));

/** Release 0.6.0 put some dates into an issue's reference as the file spelled them. */
function listDateCells({ table }: BankFileContents, payments: readonly FilePayment[]) {
  const columns = table?.mapping.columns ?? [];
  const cells = new Map(table?.rows.map((row) => [row.line, selectCells(columns, row, 'date')[0]]));
  return new Map(
    payments.map(({ entry, reported }) => [entry?.id ?? 0, cells.get(reported.whole.line) ?? '']),
  );
}

/** The plan has only this file's top-ups. Throws CONFLICT, HISTORY_PRUNED. */
export async function importTopups(cashier: Cashier, contents: BankFileContents, wish: TopupWish) {
  const { register } = cashier;
  const ids = new Map<ReportedEntry, number>();
  const list = (): FilePayment[] => listPayments(register, contents, ids);
  const record = (): FilePayment[] => {
    recordFile(register, contents, { ...wish, onEntry: (reported, id) => ids.set(reported, id) });
    if (wish.allowsSimilar) allowSimilar(register, list(), wish.homes);
    return list();
  };
  const expected = listDue(register.rehearse(record));
  const facts = await readTopupFacts(cashier, expected);
  const work = () => {
    const payments = record();
    // The facts say nothing about another day, whose top-up the console has made due meanwhile.
    const days = new Set(expected.map(({ day }) => day));
    const due = listDue(payments).filter(({ day }) => days.has(day));
    const dateCells = listDateCells(contents, payments);
    const plan = planTopups(register, due, { ...facts, dateCells });
    const described = list().map((one) => ({
      ...one,
      isSimilar: one.entry !== undefined && isSimilar(register, one.entry),
    }));
    return { plan, payments: described };
  };
  return wish.isDryRun ? register.rehearse(work) : register.transact(work);
}
