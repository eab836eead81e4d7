// The options of `busbar import` that take no files: earlier imports, profiles and the setting.
import { logCommand } from '../../../community/src/access/auditLog.js';
import { prepareConsole } from '../../../community/src/console/prepareViews.js';
import type { Register } from '../../../community/src/register/database.js';
import { type ImportEntry, listImports } from '../../../community/src/importing/importList.js';
import {
  deleteSavedProfile,
  listSavedProfiles,
  listSpreadFormats,
  selectSavedProfile,
} from '../../../community/src/importing/savedProfiles.js';
import { readSettings } from '../../../community/src/register/settings.js';
import { quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import {
  previewWithdrawal,
  type Withdrawal,
  withdrawImports,
} from '../../../community/src/sharing/withdrawImports.js';
import { formatProfile } from '../../../formats/src/portal/profile.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import {
  printFound,
  printJson,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import { formatLocalTime } from './importPreview.js';

export interface UpkeepOptions {
  /** How many of the newest imports; true for the default. */
  readonly list?: number | true;
  readonly withdraw?: readonly number[];
  readonly listProfiles?: boolean;
  readonly showProfile?: string;
  readonly deleteProfile?: string;
  readonly yes?: boolean;
  readonly json?: boolean;
}

export const UPKEEP_OPTIONS = [
  'list',
  'withdraw',
  'listProfiles',
  'showProfile',
  'deleteProfile',
] as const;

function printImports(register: Register, imports: readonly ImportEntry[]): void {
  const { zone } = readSettings(register);
  printFound(`Imports (times in ${zone})`, imports, [
    { title: 'number', of: ({ id }) => String(id), right: true },
    { title: 'imported', of: ({ importedMs }) => formatLocalTime(zone, importedMs) },
    { title: 'points', of: ({ points }) => String(points), right: true },
    { title: 'values', of: ({ values }) => String(values), right: true },
    {
      title: 'days',
      of: ({ withdrawnMs, days, firstDay, lastDay }) => {
        if (withdrawnMs !== undefined) return `withdrawn ${formatLocalTime(zone, withdrawnMs)}`;
        return days === 0 ? 'none' : `${days}, ${firstDay} to ${lastDay}`;
      },
    },
    { title: 'file', of: (one) => `${one.name || 'name deleted'} (${one.profile ?? one.format})` },
  ]);
}

function runList(register: Register, { list, json }: UpkeepOptions): void {
  const page = listImports(register, { limit: list === true ? undefined : list });
  if (json === true) {
    printJson(page);
    return;
  }
  printImports(register, page.imports);
  if (page.hasMore) printLine('There are older imports; give --list a larger number.');
}

function printWithdrawal(register: Register, withdrawal: Withdrawal): void {
  const { imports, points, values, closedDays, profiles, duplicates } = withdrawal;
  printImports(register, imports);
  printTable('Values that change', points, [
    { title: 'point', of: ({ id }) => id },
    { title: 'direction', of: ({ direction }) => direction },
    { title: 'restored', of: ({ restored }) => String(restored), right: true },
    { title: 'missing', of: ({ missing }) => String(missing), right: true },
    { title: 'between', of: ({ firstDay, lastDay }) => `${firstDay} and ${lastDay}` },
  ]);
  printLine(
    `${values.restored} restored from other imports, ${values.missing} missing, ` +
      `${values.unchanged} unchanged`,
  );
  if (closedDays.length > 0)
    printLine(
      closedDays.length === 1
        ? `The next close corrects the closed day ${closedDays[0]}.`
        : `The next close corrects ${closedDays.length} closed days, ` +
            `between ${closedDays[0]} and ${closedDays.at(-1)}.`,
    );
  printTable('Imports that still supply the same values; withdraw them too if wrong', duplicates, [
    { title: 'number', of: ({ id }) => String(id), right: true },
    { title: 'values', of: (one) => String(one.values), right: true },
    { title: 'file', of: ({ name }) => name || 'name deleted' },
  ]);
  for (const name of profiles) {
    const quoted = quoteForShell(name);
    printLine(`The saved profile "${name}" goes on reading such files. If it is wrong:`);
    printLine(`  delete it:   busbar import --delete-profile ${quoted}`);
    printLine(`  correct it:  busbar import FILE --review --save-profile ${quoted}`);
  }
}

function runWithdraw(register: Register, { withdraw = [], yes, json }: UpkeepOptions): void {
  const isWithdrawn = yes === true;
  const withdrawal = (isWithdrawn ? withdrawImports : previewWithdrawal)(register, withdraw);
  if (isWithdrawn) logCommand(register, 'data_withdraw', `imports ${withdraw.join()}`);
  const obstacle = withdrawal.obstacle && formatEnglish(withdrawal.obstacle);
  if (json === true) printJson({ ...withdrawal, obstacle: obstacle ?? null, isWithdrawn });
  else printWithdrawal(register, withdrawal);
  if (obstacle !== undefined) throw new ReportedFailure('CONFLICT', obstacle);
  if (!isWithdrawn)
    throw new ReportedFailure('CHECK_FAILED', 'nothing was withdrawn; add --yes to withdraw');
  if (json !== true) printLine('Withdrawn. To undo this, import the file again by its name.');
  prepareConsole(register);
}

function runListProfiles(register: Register, { json }: UpkeepOptions): void {
  const [profiles, spread] = [listSavedProfiles(register), listSpreadFormats(register)];
  if (json === true) {
    printJson({ profiles, spread });
    return;
  }
  const { zone } = readSettings(register);
  printFound(`Saved profiles (times in ${zone})`, profiles, [
    { title: 'saved', of: ({ savedMs }) => formatLocalTime(zone, savedMs) },
    { title: 'name', of: ({ name }) => name },
  ]);
  if (spread.length > 0) printLine(`Long values are spread for: ${spread.join(', ')}`);
}

export function runUpkeep(register: Register, options: UpkeepOptions): void {
  const { showProfile, deleteProfile } = options;
  const report = (json: unknown, text: string): void => {
    if (options.json === true) printJson(json);
    else for (const line of text.trimEnd().split('\n')) printLine(line);
  };
  if (options.list !== undefined) runList(register, options);
  else if (options.withdraw !== undefined) runWithdraw(register, options);
  else if (showProfile !== undefined) {
    const saved = selectSavedProfile(register, showProfile);
    report(saved, formatProfile(saved.profile));
  } else if (deleteProfile !== undefined) {
    deleteSavedProfile(register, deleteProfile);
    report({ deleted: deleteProfile }, 'Deleted. The files that it has read keep their values.');
  } else runListProfiles(register, options);
}
