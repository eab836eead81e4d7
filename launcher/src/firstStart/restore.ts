// Restores a community from a folder or an uploaded file, as `busbar setup --restore` does.
import { existsSync, rmSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import type { z } from 'zod';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { createDirectories, replaceFile } from '../../../platform/src/directory.js';
import type { StepContext } from '../server/steps.js';
import { readOptionalCode } from '../../../community/src/recovery/code.js';
import { findToday } from '../../../community/src/register/community.js';
import { parseErasures } from '../../../community/src/register/erasureList.js';
import {
  finishRestore,
  hasOtherMachines,
  isRestoreUnfinished,
  listFinalityObstacles,
  restoreCommunity,
  updateRestoreFacts,
} from '../setup/restore.js';
import type { RestoreEvent } from '../setup/restoreEvents.js';
import { takeNewerCopy } from '../setup/takeCopy.js';
import type { DraftOf } from './draft.js';
import type { RestoreDecisions, restoreAnswers } from './forms.js';
import { findUsedHost, startCommunity, suggestHost } from './found.js';
import type { Job } from './job.js';
import { locateUploads, removeUploads } from './uploads.js';

/** Null where nothing shows this machine's address, so that the backup's is the best guess. */
function chooseHomesHost(context: StepContext): string | null {
  const isHidden = context.isInContainer && findUsedHost(context) === undefined;
  return isHidden || !context.isHostKnown ? null : suggestHost(context);
}

/** Throws USAGE, NOT_FOUND, FILE_FORMAT. */
export function draftRestore(
  context: StepContext,
  { path, isOldMachineOff, hadNeighbours, recoveryCode, erasures }: z.output<typeof restoreAnswers>,
): DraftOf<'restoreCommunity'> {
  const uploads = locateUploads(context.folders);
  if (!isOldMachineOff) throw new ExplainedError('USAGE', explain('errors.firstStart.oldMachine'));
  readOptionalCode(recoveryCode);
  if (path === undefined && !existsSync(uploads.backup))
    throw new ExplainedError('NOT_FOUND', explain('errors.console.uploadExpired'));
  if (path !== undefined && !(isAbsolute(path) && existsSync(path)))
    throw new ExplainedError('NOT_FOUND', explain('errors.firstStart.noBackup', { path }));
  if (erasures !== undefined && parseErasures(erasures) === undefined)
    throw new ExplainedError('FILE_FORMAT', explain('errors.firstStart.noErasures'));
  rmSync(uploads.erasures, { force: true });
  if (erasures !== undefined) {
    createDirectories(uploads.folder);
    replaceFile(uploads.erasures, erasures);
  }
  const homesHost = chooseHomesHost(context);
  return { task: 'restoreCommunity', source: path ?? uploads.backup, homesHost, hadNeighbours };
}

function reportEvent(job: Job, event: RestoreEvent): void {
  if (event.kind === 'waiting') job.begin('neighbours');
  if (event.kind === 'askingHomes') job.begin('homes');
  if (event.kind === 'nodeError') job.launcher.log(event.logLine);
  if (event.kind === 'homesHost')
    job.note(explain('errors.firstStart.homesHost', { host: event.host }));
  if (event.kind === 'copyNotAsked') job.note(explain('errors.firstStart.copyNotAsked'));
  if (event.kind === 'noCopy' || event.kind === 'copyFound')
    job.withdraw('errors.firstStart.copyNotAsked');
  if (event.kind === 'noCopy') job.note(explain('errors.firstStart.noCopy'));
  if (event.kind === 'copyFound') job.withdraw('errors.firstStart.noCopy');
  if (event.kind === 'register' && event.erasureLists.length === 0)
    job.note(explain('errors.firstStart.eraseAgain'));
  if (event.kind === 'noBackupFolder')
    job.note(explain('errors.firstStart.backupsMoved', { folder: event.folder }));
  if (event.kind === 'portChanged') {
    const [from, to] = [String(event.from), String(event.to)];
    job.note(explain('errors.firstStart.portChanged', { from, to }));
  }
}

async function unpack(
  job: Job,
  { source, homesHost }: DraftOf<'restoreCommunity'>,
  keys: ReturnType<typeof readOptionalCode>,
): Promise<void> {
  const { folders } = job.launcher;
  const { erasures, backup } = locateUploads(folders);
  job.begin('unpacking');
  await restoreCommunity(source, folders.community, {
    erasures: existsSync(erasures) ? erasures : undefined,
    keys,
    homesHost,
    report: (event) => reportEvent(job, event),
  }).catch((error: unknown) => {
    if (!(error instanceof ProtocolError) || error instanceof ExplainedError) throw error;
    if (error.code === 'NOT_FOUND')
      throw new ExplainedError(error.code, explain('errors.firstStart.noBackup', { path: source }));
    if (error.data.remedy === 'recovery-code')
      throw new ExplainedError(error.code, explain('errors.backup.needsCode'), error.data);
    if (error.code !== 'FILE_FORMAT') throw error;
    job.launcher.log(error.message);
    const isUpload = source === backup;
    throw new ExplainedError(error.code, explain('errors.firstStart.badBackup', { isUpload }));
  });
  removeUploads(folders);
}

/**
 * Acts on the operator's word that there never was a neighbour, and returns true, unless the chain
 * lists one. Call it after the search for a copy, in which a neighbour that joined after the backup
 * has had its chance to connect and to hand over the block that admitted it.
 */
async function acceptNoNeighbours(job: Job, dir: string): Promise<boolean> {
  if (await hasOtherMachines(dir)) {
    job.note(explain('errors.firstStart.hasNeighbours'));
    return false;
  }
  updateRestoreFacts(dir, { awaitsCopy: false });
  job.withdraw('errors.firstStart.noCopy');
  job.withdraw('errors.firstStart.copyNotAsked');
  return true;
}

/** It can be repeated, and goes on where it stopped. */
export async function restoreAndStart(
  job: Job,
  draft: DraftOf<'restoreCommunity'>,
  { recoveryCode, withoutNeighbours = false, acceptsLoss }: RestoreDecisions,
): Promise<void> {
  const { signal } = job;
  const dir = job.launcher.folders.community;
  const report = (event: RestoreEvent): void => reportEvent(job, event);
  const keys = readOptionalCode(recoveryCode);
  if (!existsSync(join(dir, 'node.toml'))) await unpack(job, draft, keys);
  signal.throwIfAborted();
  if (isRestoreUnfinished(dir)) {
    // A loss is accepted only after an attempt that has looked for the copy.
    if (!acceptsLoss) {
      if (keys !== undefined) job.begin('copy');
      await takeNewerCopy(dir, keys, { report });
      signal.throwIfAborted();
    }
    const isAlone = draft.hadNeighbours === false && (await acceptNoNeighbours(job, dir));
    const hasListened = isAlone && keys !== undefined;
    const options = { acceptsLoss, hasListened, report, signal };
    if (!(await finishRestore(dir, withoutNeighbours, options)))
      job.note(explain('errors.firstStart.otherValidators'));
  }
  await startCommunity(job, async ({ client, register }) => {
    const obstacles = await listFinalityObstacles(client);
    for (const { detail } of obstacles) job.launcher.log(`No block can become final: ${detail}`);
    if (obstacles[0]?.code === 'CLOCK_UNCONFIRMED')
      job.note(explain('errors.firstStart.confirmDate', { day: formatDay(findToday(register)) }));
    else if (obstacles.length > 0) job.note(explain('errors.firstStart.blocked'));
  });
}
