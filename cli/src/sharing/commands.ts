// `busbar sharing` and `busbar audit`: opens the register and the node, calls, and prints.
import { listHeld } from '../../../community/src/invoices/held.js';
import { sumOf } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { wholeNumber } from '../../../operator/src/arguments.js';
import { type LanguageOption, languageOf } from '../../../operator/src/connection/spanOptions.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { DEFECT_TEXTS, listDefects } from '../../../community/src/invoicePdf/defects.js';
import { listDocuments } from '../../../community/src/invoices/documents.js';
import { logCommand } from '../../../community/src/access/auditLog.js';
import { backUpHeldRuns, describeClose } from '../../../community/src/billing/runs.js';
import { sealDocuments } from '../../../community/src/billing/seals.js';
import { writeRunFiles } from '../../../community/src/billing/write.js';
import { copyForAudit } from '../../../community/src/recovery/auditCopy.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import { findCentreConfig } from '../../../community/src/office/open.js';
import {
  type JsonOption,
  printDiagnostic,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import type { Register } from '../../../community/src/register/database.js';
import { selectMember } from '../../../community/src/office/editMember.js';
import { type OpenOptions, useRegister } from '../../../community/src/office/openRegister.js';
import { readSettings, type Settings } from '../../../community/src/register/settings.js';
import { openActor, openCentre, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { auditCommunity, checkAuditor, signAudit } from '../../../community/src/billing/audit.js';
import { writeBills } from '../../../community/src/sharing/bills.js';
import { openBooks } from '../../../community/src/sharing/books.js';
import {
  type CloseOptions,
  closeRun,
  type RunReport,
} from '../../../community/src/sharing/close.js';
import { saveSupplier } from '../../../community/src/sharing/invoices.js';
import { createProgress, printDifferences, printFindings, printResult } from './printFindings.js';
import { publishTariff } from '../../../community/src/sharing/publishPrices.js';
import { type SetUp, setUpSharing } from '../../../community/src/sharing/setUp.js';
import { previewMember, readStatus } from '../../../community/src/sharing/status.js';
import { readSupplierFile, readTariffFile } from '../../../formats/src/prices/tariffFile.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Adoption, explainAdoption } from '../../../community/src/invoices/adoptions.js';
import { abandonRun } from '../../../community/src/sharing/abandon.js';
import { adoptRuns } from '../../../community/src/sharing/adopt.js';
import { backUpCommunity } from '../../../community/src/backups/backUp.js';
import { releaseBlocks } from '../../../community/src/billing/expiry.js';
import { forgetErased } from '../../../community/src/members/forget.js';
import { formatCount } from '../../../core/src/plural.js';

type Options = NodeOptions & JsonOption;

export function useOwnRegister<Result>(
  { dir, config }: NodeOptions,
  work: (register: Register) => Result | Promise<Result>,
  options?: OpenOptions,
): Promise<Result> {
  const folder = findRegisterDir(
    config === undefined ? (dir === undefined ? {} : { dir }) : { config },
  );
  if (folder === undefined)
    throw new ProtocolError('USAGE', "which register? Give the centre's directory with --dir DIR");
  return useRegister(folder, work, options);
}

/** Commitments are many times faster with the native module. */
const loadNativeModule = (): unknown => openCrypto(() => undefined);

const formatKwh = (microKwh: bigint): string => printMinimal(microKwh, 6);

function printFallback({ key, fallbackKey }: Settings): void {
  if (key === 'as-delivered' && fallbackKey !== undefined)
    printLine(`Until the DSO's files carry shares, days are billed by the key ${fallbackKey}.`);
}

export async function runInit(options: Options & SetUp): Promise<void> {
  const client = openClient(options);
  const setUp = (register: Register) => setUpSharing(register, client, options);
  const settings = await useOwnRegister(options, setUp, { create: true });
  printResult(settings, options, () => {
    const { community, market, key, zone, intervalMs, currency } = settings;
    printLine(`${community} shares energy in the market ${market} by the key ${key}.`);
    printLine(
      `Days in ${zone}, intervals of ${intervalMs / 60_000} minutes, money in ${currency}.`,
    );
    printFallback(settings);
  });
}

export async function runTariff(file: string, options: SubmitOptions): Promise<void> {
  const tariff = readTariffFile(file);
  const [result, { closedDays }] = await useOwnRegister(
    options,
    async (register) =>
      [
        await publishTariff(register, await openCentre(options), tariff),
        readSettings(register),
      ] as const,
  );
  printResult(result, options, () => {
    const { number, from, isNew, isRetroactive, closedUntil, indexes } = result;
    printLine(`Tariff version ${number}, from ${from}, ${isNew ? 'is' : 'was already'} published.`);
    if (isRetroactive) printLine('It is retroactive, and the bills will say so.');
    if (isNew && closedUntil)
      printLine(
        closedDays === 'correct'
          ? `The days up to ${closedUntil} are closed. The next close corrects them.`
          : `The days up to ${closedUntil} are closed and keep their prices.`,
      );
    if (result.listedFees)
      printLine(`The register bills these fees separately: ${result.listedFees.join(', ')}.`);
    for (const name of indexes)
      printLine(`It needs the prices of: busbar sharing index ${name} FILE`);
  });
}

export async function runSupplier(who: string, file: string, options: Options): Promise<void> {
  const tariff = readSupplierFile(file);
  const member = await useOwnRegister(options, (register) => {
    const { id, number } = selectMember(register, who);
    saveSupplier(register, id, tariff);
    return number;
  });
  printResult({ member }, options, () => printLine(`The bills of ${member} will show the saving.`));
}

const STATES = {
  own: 'closed',
  lost: 'marked as closed; its documents are lost',
  unsent: 'marked as closed; billed by correction',
  abandoned: 'abandoned; billed by correction',
};

export async function runStatus(options: Options): Promise<void> {
  const status = await useOwnRegister(options, (register) =>
    readStatus(register, createProgress()),
  );
  printResult(status, options, () => {
    const { community, key, zone, runs, open, completeUntil, pendingCorrections } = status;
    printLine(`${community}: key ${key}, ${zone}`);
    printFallback(status);
    printTable('Runs', runs, [
      { title: 'run', of: ({ run }) => String(run), right: true },
      { title: 'days', of: ({ from, to }) => `${from} to ${to}` },
      {
        title: 'state',
        of: ({ isClosed, adoption }) =>
          isClosed ? STATES[adoption?.kind ?? 'own'] : 'interrupted: busbar sharing close',
      },
    ]);
    printFindings(status.findings);
    printTable(
      'Values or holders changed after closing; the next run corrects them',
      pendingCorrections,
      [
        { title: 'day', of: ({ day }) => day },
        { title: 'points', of: ({ points }) => points.join(', ') },
      ],
    );
    if (open === undefined) printLine('No open day has values.');
    else
      printLine(`Open: ${open.from} to ${open.to}; complete up to: ${completeUntil ?? 'no day'}.`);
  });
}

export async function runPreview(who: string, options: Options): Promise<void> {
  const preview = await useOwnRegister(options, (register) =>
    previewMember(register, selectMember(register, who), createProgress()),
  );
  printResult(preview, options, () => {
    const { member, name, days, forecast } = preview;
    printTable(`${name} (${member}): provisional, kWh`, days, [
      { title: 'day', of: ({ day }) => day },
      { title: 'point', of: ({ id }) => id },
      { title: 'direction', of: ({ direction }) => direction },
      { title: 'metered', of: (day) => printFixed(sumOf(day.meteredMicroKwh), 6), right: true },
      { title: 'shared, about', of: (day) => formatKwh(day.sharedMicroKwh), right: true },
    ]);
    if (forecast === undefined) return printLine(`${member} has no open day.`);
    const [bought, sold] = [forecast.consumption, forecast.generation].map(formatKwh);
    printLine(`By ${forecast.to}, at this rate: about ${bought} kWh bought and ${sold} kWh sold.`);
  });
}

const OUTCOMES: Readonly<Record<RunReport['outcome'], string>> = {
  closed: 'is closed. Next: busbar sharing bills --out DIR',
  resumed: 'had been interrupted and is now closed. Next: busbar sharing bills --out DIR',
  unchanged: 'was closed before; nothing changed',
  'dry-run': 'would close like this; nothing was stored or sent',
};

export const FLAGS: Readonly<Record<string, string>> = {
  gap: '--allow-gaps',
  provisional: '--allow-provisional',
  unvalidated: '--allow-provisional',
  difference: '--allow-differences',
  noAddress: '--allow-no-address',
  price: '--allow-unusual-prices',
  exposed: '--allow-exposure',
};

/** The console shows the same errors, so only the command names its options. */
function nameFlags(error: unknown): never {
  if (!(error instanceof ProtocolError) || error.data.findings === undefined) throw error;
  const flags = String(error.data.findings).replace(/\w+/g, (kind) => FLAGS[kind] ?? kind);
  const keyHint = String(error.data.causes).includes('otherKey')
    ? ', and `busbar sharing init --key KEY` changes the key'
    : '';
  const more = /gap|provisional/.test(String(error.data.findings))
    ? '`busbar sharing status` lists them all'
    : `--dry-run lists them all${keyHint}`;
  const hint = `To accept them, give ${flags}; ${more}`;
  throw new ProtocolError(error.code, `${error.message}. ${hint}`);
}

/** Returns why the backup failed, or undefined. */
export async function backUp(register: Register, options: Options): Promise<string | undefined> {
  const office = { register, onProgress: createProgress() };
  const failure = await backUpHeldRuns(office, () => findCentreConfig(options));
  if (failure === undefined) return undefined;
  const error = formatEnglish(failure);
  printDiagnostic(`the backup failed, so no PDF is written or mailed until one succeeds: ${error}`);
  return error;
}

export async function sealIssued(office: Parameters<typeof sealDocuments>[0]): Promise<void> {
  const failure = await sealDocuments(office);
  if (failure !== undefined) printDiagnostic(formatEnglish(failure));
}

async function release(office: Parameters<typeof releaseBlocks>[0], options: Options) {
  try {
    await releaseBlocks(office, () =>
      backUpCommunity({ ...office, config: findCentreConfig(options) }),
    );
    await forgetErased(office);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    printDiagnostic(`old blocks cannot expire until the next close: ${error.message}`);
  }
}

export async function runClose(options: SubmitOptions & CloseOptions): Promise<void> {
  loadNativeModule();
  const report = await useOwnRegister(options, async (register) => {
    const wish = { ...options, onProgress: createProgress() };
    const centre = await openCentre(options);
    const closed = await closeRun(register, centre, wish).catch(nameFlags);
    const sealer = { register, client: centre.client, openCentre: async () => centre };
    if (options.dryRun !== true) await sealIssued(sealer);
    if (options.dryRun !== true) await release(sealer, options);
    if (closed.outcome === 'closed' || closed.outcome === 'resumed')
      logCommand(register, 'billing_close', describeClose(options));
    const backupError = options.dryRun === true ? undefined : await backUp(register, options);
    const questions = closed.questions?.map(({ text }) => formatEnglish(text));
    const warnings = closed.warnings?.map(formatEnglish);
    return { ...closed, questions, warnings, backupError };
  });
  printResult(report, options, () => {
    const { run, from, to, currency, invoices, sharedMicroKwh, totalCents, correctionCents } =
      report;
    printTable(
      'Invoices; the member pays a positive amount',
      [...invoices, ...(report.fees ?? [])],
      [
        { title: 'number', of: ({ number }) => number },
        { title: 'kind', of: ({ kind }) => kind },
        { title: 'member', of: ({ member, name }) => `${member} ${name}` },
        { title: currency, of: (invoice) => printFixed(invoice.totalCents, 2), right: true },
      ],
    );
    printAdoptions(report.adopted ?? []);
    printFindings(report.findings);
    printDifferences(report.differences);
    for (const warning of report.warnings ?? []) printLine(`Warning: ${warning}.`);
    for (const question of report.questions ?? []) printLine(`Check before closing: ${question}.`);
    if (report.previewHash !== undefined)
      printLine(`To close exactly this, add: --preview-hash ${report.previewHash}`);
    const [total, corrected] = [totalCents, correctionCents].map((cents) => printFixed(cents, 2));
    const money = `invoices ${total} ${currency}, corrections ${corrected} ${currency}`;
    const feeCents = report.fees && sumOf(report.fees.map((fee) => fee.totalCents));
    const fees = feeCents === undefined ? '' : `, fees ${printFixed(feeCents, 2)} ${currency}`;
    printLine(`Shared ${formatKwh(sharedMicroKwh)} kWh; ${money}${fees}.`);
    printLine(`Run ${run}, ${from} to ${to}, ${OUTCOMES[report.outcome]}`);
  });
}

function printAdoptions(adoptions: readonly Adoption[]): void {
  for (const note of adoptions.flatMap(explainAdoption)) printLine(formatEnglish(note));
}

export async function runAdopt(
  options: Options & { readonly unsent?: string; readonly replace?: boolean },
): Promise<void> {
  loadNativeModule();
  const { unsent, replace } = options;
  const unsentFrom =
    unsent === undefined || unsent === 'none' ? unsent : Number(wholeNumber('--unsent', unsent));
  const adopted = await useOwnRegister(options, (register) =>
    adoptRuns(register, openClient(options), { unsentFrom, replace, onProgress: createProgress() }),
  );
  printResult({ adopted }, options, () => {
    printAdoptions(adopted);
    if (adopted.some(({ kind }) => kind === 'lost'))
      printLine('If the members never got those invoices, repeat this with --unsent RUN.');
    printLine('The register has all closed runs of the chain. Next: busbar sharing close');
  });
}

export async function runAbandon(options: SubmitOptions): Promise<void> {
  loadNativeModule();
  const adopted = await useOwnRegister(options, async (register) =>
    abandonRun(register, await openCentre(options)),
  );
  printResult({ adopted }, options, () => {
    printAdoptions(adopted);
    printLine('No close is interrupted any more. Next: busbar sharing close');
  });
}

type BillsOptions = Options & LanguageOption & { readonly out: string; readonly run?: string };

export async function runBills(options: BillsOptions): Promise<void> {
  loadNativeModule();
  const run = options.run === undefined ? undefined : Number(wholeNumber('--run', options.run));
  const wish = {
    out: options.out,
    run,
    language: languageOf(options),
    onProgress: createProgress(),
  };
  const written = await useOwnRegister(options, async (register) => {
    const client = openClient(options);
    await backUp(register, options);
    const bills = await writeBills(await openBooks(register, client), wish);
    if (listHeld(register).runs.includes(bills.run)) return { ...bills, pdfs: [] };
    const office = { register, client, onProgress: wish.onProgress };
    const documents = listDocuments(register, { run: bills.run }).map(({ document }) => document);
    for (const defect of listDefects(documents)) printDiagnostic(DEFECT_TEXTS[defect]);
    return { ...bills, pdfs: (await writeRunFiles(office, { ...wish, run: bills.run })).files };
  });
  printResult(written, options, () => {
    const { bills, pdfs, table, withoutBill, withoutSaving } = written;
    printLine(
      `Run ${written.run}: ${formatCount(pdfs.length, 'PDF')} and ` +
        `${formatCount(bills.length, 'bill')} in ${options.out}, ` +
        `and the table ${table}.`,
    );
    if (withoutBill.length > 0)
      printLine(`Only in the table, because their data are deleted: ${withoutBill.join(', ')}.`);
    if (withoutSaving.length > 0)
      printLine(
        `No saving, because the supplier's index lacks prices: ${withoutSaving.join(', ')}.`,
      );
    printLine("A bill holds its member's meter values: send it to that member only.");
  });
}

export async function runAudit(
  options: SubmitOptions & { readonly sign?: boolean; readonly copy?: string },
): Promise<void> {
  const { copy: folder } = options;
  if (folder !== undefined) {
    await useOwnRegister(options, (register) => copyForAudit(register, folder));
    return printResult({ folder }, options, () => printLine(`Give ${folder} to the auditor.`));
  }
  loadNativeModule();
  const client = openClient(options);
  const auditor = options.sign === true ? await openActor(options, client) : undefined;
  if (auditor !== undefined) await checkAuditor(auditor);
  // An auditor names a copy of the register with --dir, and their own node with --config.
  const copy = options.dir === undefined ? options : { dir: options.dir };
  const report = await useOwnRegister(copy, (register) =>
    auditCommunity({ register, client, onProgress: createProgress() }),
  );
  const signed = auditor && (await signAudit(auditor, report));
  const { checked, faults, unchecked } = report;
  printResult({ ok: faults.length === 0, ...report, signed }, options, () => {
    for (const fault of faults) printLine(`fault: ${fault}`);
    for (const what of unchecked) printLine(`not checked: ${what}`);
    const counts = Object.entries(checked).map(([name, count]) => `${name} ${count}`);
    printLine(`Checked: ${counts.join(', ')}. Faults: ${faults.length || 'none'}.`);
    if (signed !== undefined) printLine(`Signed on the chain in transaction ${signed}.`);
  });
  if (faults.length > 0) throw new ReportedFailure('CHECK_FAILED', 'the audit found faults');
}
