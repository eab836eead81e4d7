// The subcommands of `busbar members`: each opens the register, calls it and prints.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { prepareConsole } from '../../../community/src/console/prepareViews.js';
import { countHolders } from '../../../community/src/recovery/status.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { readJson } from '../../../operator/src/connection/networkPaths.js';
import { writeText } from '../../../formats/src/files/write.js';
import {
  printDiagnostic,
  printFound,
  printJson,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import { locateRegister, type Register } from '../../../community/src/register/database.js';
import { editMember, selectMember } from '../../../community/src/office/editMember.js';
import {
  previewErasure,
  type Erasure,
  eraseMember,
  listBackups,
  listObstacles,
} from '../../../community/src/office/erase.js';
import {
  computeErasureMark,
  findErasures,
  locateBackupErasures,
} from '../../../community/src/register/erasureList.js';
import { describeMember, exportMember } from '../../../community/src/office/exportMember.js';
import {
  checkRegister,
  type MemberImport,
} from '../../../community/src/importing/importMembers.js';
import { applyList } from '../../../community/src/office/memberLists.js';
import { saveMapping } from '../../../community/src/importing/listColumns.js';
import {
  type ListOptions,
  type MemberList,
  readListContext,
  readMemberList,
} from '../../../community/src/importing/memberList.js';
import { listMembers, type Member } from '../../../community/src/register/members.js';
import { normaliseName } from '../../../community/src/register/normaliseName.js';
import { useRegister } from '../../../community/src/office/openRegister.js';
import { computeKeptDays } from '../../../community/src/office/retention.js';
import { fetchAccountObstacles } from '../../../community/src/prepaid/balances.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { deleteSetAside, listSetAside } from '../../../community/src/office/setAside.js';
import {
  type Retention,
  readRetention,
  writeRetention,
} from '../../../community/src/register/settings.js';
import { forgetMember } from './forgetMember.js';
import { formatCount } from '../../../core/src/plural.js';

interface Options {
  readonly dir: string;
  readonly json?: boolean;
}

const INVITATIONS = z.object({
  invitations: z.array(z.object({ number: z.coerce.string(), name: z.string() })),
});

function printPreview({ columns, profile, isRemembered }: MemberList, result: MemberImport): void {
  if (profile !== undefined) printLine(`Recognised as ${profile.name}`);
  if (isRemembered) printLine('The columns are read as you confirmed; --column changes that.');
  printTable('Columns', columns, [
    { title: 'in the list', of: ({ title }) => title },
    { title: 'read as', of: ({ field }) => field ?? 'left out' },
  ]);
  const changed = result.members.filter(({ status }) => status !== 'unchanged');
  printTable('Members', changed, [
    { title: 'number', of: ({ number }) => number },
    { title: 'name', of: ({ name }) => name },
    { title: 'change', of: ({ status, changes }) => changes.join(', ') || status },
  ]);
  for (const note of result.notes) printLine(`note: ${formatEnglish(note)}`);
  for (const question of result.questions) printLine(`note: ${formatEnglish(question)}`);
  for (const warning of result.warnings) printLine(`warning: ${formatEnglish(warning)}`);
  for (const error of result.errors) printLine(`error: ${formatEnglish(error)}`);
  const counts = ['new', 'changed', 'unchanged'].map(
    (name) => `${result.members.filter(({ status }) => status === name).length} ${name}`,
  );
  printLine(counts.join(', '));
}

interface ImportOptions extends Options, Pick<ListOptions, 'column' | 'dates'> {
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly remember?: boolean;
}

export async function runMemberImport(file: string, options: ImportOptions): Promise<void> {
  // A list that cannot be read leaves no empty register behind.
  const hasRegister = existsSync(locateRegister(options.dir).database);
  const context = hasRegister ? await useRegister(options.dir, readListContext) : {};
  const list = readMemberList(file, { ...options, ...context });
  const merge = (register: Register) =>
    register.transact(() => {
      const preview = register.rehearse(() => applyList(register, list));
      const isAccepted = preview.warnings.length === 0 || options.yes === true;
      const imported = preview.errors.length === 0 && isAccepted && options.dryRun !== true;
      if (imported && (options.remember ?? options.column !== undefined))
        saveMapping(register, list);
      return { imported, ...(imported ? applyList(register, list) : preview) };
    });
  const result = await useRegister(options.dir, merge, { create: true });
  if (options.json === true)
    printJson({
      columns: list.columns.map(({ title, field }) => ({ title, field })),
      profile: list.profile?.id ?? null,
      remembered: list.isRemembered,
      ...result,
      omitted: result.omitted.map(({ column, ...rest }) => ({ column: column.title, ...rest })),
      notes: result.notes.map(formatEnglish),
      questions: result.questions.map(formatEnglish),
      warnings: result.warnings.map(formatEnglish),
      errors: result.errors.map(formatEnglish),
    });
  else printPreview(list, result);
  if (result.imported) return;
  if (result.errors.length > 0)
    throw new ReportedFailure('FILE_FORMAT', `${file}: nothing was imported; correct the errors`);
  if (options.dryRun === true) return printDiagnostic('preview only: nothing was imported');
  const advice = 'correct the list, name columns with --column, or accept the warnings with --yes';
  throw new ReportedFailure('CHECK_FAILED', `${file}: nothing was imported; ${advice}`);
}

export const runMemberList = ({ dir, json }: Options): Promise<void> =>
  useRegister(dir, (register) => {
    const members = listMembers(register).map((member) => describeMember(register, member));
    if (json === true) return printJson({ members });
    printFound('Members', members, [
      ...(['number', 'name', 'group', 'mail'] as const).map((title) => ({
        title,
        of: (member: (typeof members)[number]) => member[title],
      })),
      {
        title: 'metering points',
        of: ({ points }) => [...new Set(points.map(({ id }) => id))].join(', '),
      },
      { title: 'account', of: ({ account }) => account },
    ]);
  });

function printMember(register: Register, member: Member, { json }: Options): void {
  const { points, ...details } = describeMember(register, member);
  if (json === true) {
    printJson({ ...details, points });
    return;
  }
  for (const [name, value] of Object.entries(details))
    if (value !== '') printLine(`${name.padEnd(12)} ${value.replaceAll('\n', ', ')}`);
  const titles = ['id', 'direction', 'from', 'to', 'factor', 'fraction', 'rank'] as const;
  printFound(
    'Metering points',
    points,
    titles.map((title) => ({ title, of: (point) => String(point[title] ?? '') })),
  );
}

export const runMemberShow = (who: string, options: Options): Promise<void> =>
  useRegister(options.dir, (register) =>
    printMember(register, selectMember(register, who), options),
  );

export function runMemberEdit(
  who: string,
  pairs: readonly string[],
  options: Options & { readonly removePoint?: boolean },
): Promise<void> {
  const isNew = who === 'new';
  const edit = (register: Register): void => {
    const edited = register.transact(() => {
      const member = isNew ? undefined : selectMember(register, who);
      return editMember(register, { member, pairs, removePoint: options.removePoint });
    });
    for (const warning of checkRegister(register).warnings)
      printDiagnostic(`warning: ${formatEnglish(warning)}`);
    printMember(register, edited, options);
  };
  return useRegister(options.dir, edit, { create: isNew });
}

export const runMemberExport = (who: string, options: Options & { readonly out?: string }) =>
  useRegister(options.dir, (register) => {
    const { out } = options;
    const data = exportMember(register, selectMember(register, who));
    if (out === undefined) return printJson(data);
    writeText(out, `${JSON.stringify(data)}\n`, { flag: 'wx', mode: 0o600 });
    if (options.json === true) return printJson({ file: out });
    printLine(`written to ${out}; it holds the member's secret, so give it to nobody else`);
  });

/** Only the node may change its invitations, so an erasure can only point to them. */
function listInvitations({ dir }: Register, { name }: Member): string[] {
  return [dir, join(dir, 'centre')].flatMap((nodeDir) => {
    const file = INVITATIONS.safeParse(readJson(join(nodeDir, 'data', 'invitations.json')));
    return (file.data?.invitations ?? [])
      .filter((invitation) => normaliseName(invitation.name) === normaliseName(name))
      .map(
        ({ number }) => `an invitation: if it stays, run \`busbar invite --withdraw ${number}\``,
      );
  });
}

function listCopies({ dir }: Register): string[] {
  const configs = [dir, join(dir, 'centre')].map((nodeDir) => join(nodeDir, 'node.toml'));
  const config = configs.find((path) => existsSync(path));
  const count = config === undefined ? 0 : countHolders(config);
  const copies =
    `the encrypted copies on neighbours' machines (${count}), until each fetches the next one, ` +
    'which busbar recovery-code shows; a removed machine keeps its copy';
  return count === 0 ? [] : [copies];
}

/** What an erasure does not reach, one sentence each. */
async function listRemains(register: Register, member: Member, erasure: Erasure, isDone: boolean) {
  const onChain = await forgetMember(register.dir, member, isDone);
  const list = locateRegister(register.dir).erasures;
  const isMarked = (backup: string): boolean =>
    !isDone || findErasures(locateBackupErasures(backup)).includes(computeErasureMark(member));
  const backups = listBackups(register).map(({ path, made, exists }) => {
    const why = exists ? 'nothing can be written beside it' : 'it is no longer there';
    const advice =
      exists && isMarked(path)
        ? `keep ${locateBackupErasures(path)} with it, so that a restore erases again`
        : `${why}; restore it only with --erasures ${list}`;
    return `the backup ${path} of ${made.slice(0, 10)} (UTC), until you delete it: ${advice}`;
  });
  return [
    ...erasure.retained,
    ...(erasure.sourceFiles === 0
      ? []
      : ["the other members' values in the source files, as extracts"]),
    ...backups,
    ...listSetAside(register).map(
      (folder) => `the folder ${folder}, which was set aside: --delete-set-aside deletes it`,
    ),
    ...listCopies(register),
    ...listInvitations(register, member),
    ...erasure.originals.map((path) => `the imported file ${path}, until you delete it`),
    ...onChain,
    'member lists, bills and exports that were saved outside the register',
    ...(erasure.days === 0
      ? []
      : [
          "the community's sums of closed days: until retention deletes the days for everybody, " +
            "the erased curve can be recomputed from the sums and the other members' values",
        ]),
  ];
}

export const runMemberErase = (
  who: string,
  options: Options & Partial<Record<'yes' | 'force' | 'deleteSetAside', boolean>>,
): Promise<void> =>
  useRegister(options.dir, async (register) => {
    const member = selectMember(register, who);
    const erased = options.yes === true;
    const onChain = await fetchAccountObstacles(register, member, () => openClient(options));
    const obstacles = listObstacles(register, member, onChain).map(({ reason }) =>
      formatEnglish(reason),
    );
    const erasure = erased
      ? eraseMember(register, member, options.force, onChain)
      : previewErasure(register, member);
    if (erased && options.deleteSetAside === true) deleteSetAside(register);
    const { points, days, sourceFiles, profiles } = erasure;
    const remains = await listRemains(register, member, erasure, erased);
    const { number } = member;
    if (options.json === true)
      printJson({ number, erased, points, days, sourceFiles, profiles, obstacles, remains });
    else {
      printLine(`${erased ? 'Erased' : 'To be erased'}: member ${number}, ${member.name}`);
      printLine(
        `  metering points: ${points}, days of values: ${days}, source files: ${sourceFiles}`,
      );
      if (profiles.length > 0) printLine(`  saved profiles: "${profiles.join('", "')}"`);
      for (const reason of obstacles) printLine(`warning: ${reason}`);
      printLine('What remains:');
      for (const line of remains) printLine(`  - ${line}`);
    }
    if (!erased)
      throw new ReportedFailure('CHECK_FAILED', 'nothing was erased; add --yes to erase for good');
    prepareConsole(register);
  });

function refuseRetention(register: Register, retention: Retention): never {
  const { expiryDay, invoicesBeforeDay } = computeKeptDays(new Date(register.now()), retention);
  const describe = (rows: string, day: number, unit: string): string => {
    const { length } = register.all(`SELECT ${rows} WHERE day < ?`, day);
    return `before ${formatDay(day)} (${formatCount(length, unit)})`;
  };
  const values = describe('DISTINCT day FROM deliveries', expiryDay, 'day');
  const books = describe('id FROM documents', invoicesBeforeDay, 'document');
  throw new ReportedFailure(
    'CHECK_FAILED',
    `nothing was changed: this deletes for good the values ${values}, with their files and ` +
      `former members, and the books ${books}, unless unbilled or unpaid. Add --yes to agree`,
  );
}

export const runRetention = (
  options: Options & Partial<Retention & { yes: boolean }>,
): Promise<void> =>
  useRegister(options.dir, (register) => {
    const old = readRetention(register);
    const { valueMonths = old.valueMonths, invoiceYears = old.invoiceYears } = options;
    if ((valueMonths < old.valueMonths || invoiceYears < old.invoiceYears) && options.yes !== true)
      refuseRetention(register, { valueMonths, invoiceYears });
    if ((options.valueMonths ?? options.invoiceYears) !== undefined)
      writeRetention(register, { valueMonths, invoiceYears });
    if (options.json === true) return printJson({ valueMonths, invoiceYears });
    printLine(`interval values  ${formatCount(valueMonths, 'month')} after the end of their month`);
    printLine(`invoices         ${formatCount(invoiceYears, 'year')} after the end of their year`);
  });
