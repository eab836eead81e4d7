// The steps of the first start in the browser (docs/first-start.md). A choice is written to the
// draft, its work runs as a job, and the draft goes once the user has seen the result.
import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { createRecoveryFile, readPassphrase } from '../../../home/src/recovery/save.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { isRestoreUnfinished } from '../../../community/src/backups/claim.js';
import { putBackNewest, renameUnused } from '../server/setAside.js';
import type { FirstStart, Launcher, Step, StepContext } from '../server/steps.js';
import { type Draft, findDraft, removeDraft, writeDraft } from './draft.js';
import {
  foundingAnswers,
  type RestoreDecisions,
  restoreAnswers,
  restoreDecisions,
} from './forms.js';
import {
  checkKind,
  draftJoining,
  inspectInvitation,
  joinAsHousehold,
  joiningAnswers,
  pastedText,
  readRecoveryFile,
  recoveryText,
  restoreHome,
} from './household.js';
import { Job, type Work } from './job.js';
import { removeUploads, saveBackup } from './uploads.js';

// A home runs in this process afterwards, and should not keep a community's code in memory.
const loadFounding = () => import('./found.js');
const loadRestoring = () => import('./restore.js');
const loadNeighbour = () => import('../setup/join.js');

/** What is not written to the draft, and so has to be given again after a restart. */
interface Secrets extends RestoreDecisions {
  readonly recoveryFile?: string;
  readonly passphrase?: string | undefined;
}

interface Session {
  job?: Job | undefined;
  secrets: Secrets;
  /** Steps that change something run one after the other. */
  queue: Promise<unknown>;
}

const sessions = new Map<string, Session>();

function findSession({ folders }: Launcher): Session {
  const session = sessions.get(folders.dir) ?? { secrets: {}, queue: Promise.resolve() };
  sessions.set(folders.dir, session);
  return session;
}

function refuseStep(): never {
  throw new ExplainedError('CONFLICT', explain('errors.firstStart.otherStep'));
}

function failInterrupted(): never {
  throw new ExplainedError('NOT_READY', explain('errors.firstStart.interrupted'));
}

/** Whether the folder holds something that may have run, and must never be deleted. */
function isFinal(launcher: Launcher, draft: Draft): boolean {
  if (launcher.findRole() === null) return false;
  if (draft.task === 'found') return draft.isConfirmed === true;
  return draft.task !== 'restoreCommunity' || !isRestoreUnfinished(launcher.folders.community);
}

/** Where a neighbour's key waits after "Start over", because it may have claimed the invitation. */
async function locateKeptKey({ folders }: Launcher, invitation: string): Promise<string> {
  const { identifyInvitation, readInvitation } = await loadNeighbour();
  const id = identifyInvitation(readInvitation(invitation));
  return `${folders.community}.unused-${id.slice(0, 16)}`;
}

async function runTask(job: Job, draft: Draft, secrets: Secrets): Promise<void> {
  const { launcher, signal } = job;
  if (draft.task === 'found')
    return draft.isConfirmed ? (await loadFounding()).startCommunity(job) : failInterrupted();
  if (draft.task === 'restoreCommunity')
    return (await loadRestoring()).restoreAndStart(job, draft, secrets);
  if (launcher.findRole() === null) {
    if (draft.task === 'join') await joinAsHousehold(job, draft);
    else if (draft.task === 'neighbour') {
      job.begin('connecting');
      const { findNeighbourPorts, joinCommunity, readInvitation } = await loadNeighbour();
      const ports = await findNeighbourPorts(launcher.port === 0 ? 0 : undefined);
      const dir = launcher.folders.community;
      const kept = await locateKeptKey(launcher, draft.invitation);
      if (existsSync(kept)) renameSync(kept, dir);
      await joinCommunity(readInvitation(draft.invitation), { dir, signal, ...ports });
    } else await restoreHome(job, secrets.recoveryFile ?? failInterrupted(), secrets.passphrase);
  }
  await job.startRole();
}

function startJob(launcher: Launcher, work: Work): void {
  const session = findSession(launcher);
  session.job = new Job(launcher, work, session.job?.status.notes);
}

function startTask(launcher: Launcher, draft: Draft, secrets: Secrets = {}): void {
  writeDraft(launcher.folders, draft);
  findSession(launcher).secrets = secrets;
  startJob(launcher, (job) => runTask(job, draft, secrets));
}

function readProgress(launcher: Launcher) {
  const draft = findDraft(launcher.folders);
  if (draft === undefined) return { task: null };
  return {
    task: draft.task,
    review: draft.task === 'found' ? draft.review : undefined,
    /** For correcting the meter's details with the same invitation. */
    invitation: draft.task === 'join' ? draft.invitation : undefined,
    meterNumber: draft.task === 'join' ? draft.number : undefined,
    canTakeBack: !isFinal(launcher, draft),
    status: findSession(launcher).job?.status,
  };
}

function clearSession(launcher: Launcher): void {
  removeUploads(launcher.folders);
  removeDraft(launcher.folders);
  Object.assign(findSession(launcher), { job: undefined, secrets: {} });
}

async function takeBack(launcher: Launcher, draft: Draft): Promise<void> {
  if (isFinal(launcher, draft)) refuseStep();
  await findSession(launcher).job?.stop();
  // The work may have succeeded while it was being stopped.
  if (isFinal(launcher, draft)) refuseStep();
  const { community, home } = launcher.folders;
  const remove = (path: string): void => rmSync(path, { recursive: true, force: true });
  if (draft.task === 'restoreHome') remove(home);
  else if (draft.task === 'neighbour') {
    if (existsSync(community))
      renameSync(community, await locateKeptKey(launcher, draft.invitation));
  } else if (draft.task === 'unknown') renameUnused(community);
  else if (draft.task !== 'join') for (const path of [community, `${community}.part`]) remove(path);
  clearSession(launcher);
}

/** Taking a choice back deletes this folder, so it must hold nothing from before. */
function checkEmpty({ folders: { community: folder } }: Launcher): void {
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new ExplainedError('CONFLICT', explain('errors.firstStart.folderInUse', { folder }));
}

const none = z.strictObject({});
const typedCode = restoreDecisions.pick({ recoveryCode: true });
/** `today` confirms the machine's date after the restore of an old backup. */
const ending = z.strictObject({ today: z.iso.date().optional() });
const confirmation = z.strictObject({ isSure: z.boolean().refine((isSure) => isSure) });

const defineStep = <Form extends z.ZodType, Result>(step: Step<Form, Result>): Step<Form, Result> =>
  step;

function enqueue<Result>(launcher: Launcher, work: () => Result | Promise<Result>) {
  const session = findSession(launcher);
  const result = session.queue.then(work);
  session.queue = result.catch(() => undefined);
  return result;
}

/** A step that applies only while nothing is chosen. */
const defineChoice = <Form extends z.ZodType>(
  params: Form,
  run: (context: StepContext, params: z.output<Form>) => void | Promise<void>,
) =>
  defineStep({
    params,
    run: (context, given) =>
      enqueue(context, async () => {
        if (findDraft(context.folders) !== undefined || context.findRole() !== null) refuseStep();
        await run(context, given);
        return readProgress(context);
      }),
  });

/** A step that applies only to an unfinished choice. */
const defineFollowUp = <Form extends z.ZodType>(
  params: Form,
  run: (context: StepContext, draft: Draft, params: z.output<Form>) => void | Promise<void>,
) =>
  defineStep({
    params,
    run: (context, given) =>
      enqueue(context, async () => {
        await run(context, findDraft(context.folders) ?? refuseStep(), given);
        return readProgress(context);
      }),
  });

const steps = {
  progress: defineStep({ params: none, appliesLater: true, run: readProgress }),
  foundingDefaults: defineStep({
    params: none,
    run: async (context) => (await loadFounding()).listFoundingDefaults(context),
  }),
  found: defineChoice(foundingAnswers, async (context, answers) => {
    const { createFolder } = await loadFounding();
    checkEmpty(context);
    writeDraft(context.folders, { task: 'found' });
    try {
      writeDraft(context.folders, { task: 'found', review: await createFolder(context, answers) });
    } catch (error) {
      await takeBack(context, { task: 'found' });
      throw error;
    }
  }),
  confirmFounding: defineFollowUp(typedCode, async (context, draft, { recoveryCode }) => {
    if (draft.task !== 'found' || draft.review === undefined) refuseStep();
    const { backups } = draft.review;
    if (backups !== undefined)
      await (await loadFounding()).moveBackups(context.folders.community, backups, recoveryCode);
    startTask(context, { task: 'found', isConfirmed: true });
  }),
  inspectInvitation: defineStep({
    params: z.strictObject({ invitation: pastedText }),
    run: (context, { invitation }) => inspectInvitation(context, invitation),
  }),
  join: defineChoice(joiningAnswers, (context, answers) =>
    startTask(context, draftJoining(context, answers)),
  ),
  joinAsNeighbour: defineChoice(
    z.strictObject({ invitation: pastedText }),
    async (context, { invitation }) => {
      checkKind(invitation, 'neighbour');
      (await loadNeighbour()).readInvitation(invitation);
      checkEmpty(context);
      startTask(context, { task: 'neighbour', invitation });
    },
  ),
  restoreHome: defineChoice(
    z.strictObject({
      recoveryFile: recoveryText,
      passphrase: z.string().max(100).optional(),
      isOldMachineOff: z.boolean(),
    }),
    (context, { recoveryFile, passphrase, isOldMachineOff }) => {
      if (!isOldMachineOff)
        throw new ExplainedError('USAGE', explain('errors.firstStart.oldMachine'));
      readRecoveryFile(recoveryFile, passphrase);
      renameUnused(context.folders.home);
      startTask(context, { task: 'restoreHome' }, { recoveryFile, passphrase });
    },
  ),
  uploadBackup: {
    ...defineChoice(none, ({ folders, body }) => saveBackup(folders, body)),
    isUpload: true,
  },
  restoreCommunity: defineChoice(restoreAnswers, async (context, answers) => {
    const { draftRestore } = await loadRestoring();
    checkEmpty(context);
    const { recoveryCode } = answers;
    startTask(context, draftRestore(context, answers), { recoveryCode });
  }),
  tryAgain: defineFollowUp(restoreDecisions, async (context, draft, decisions) => {
    if (decisions.recoveryCode !== undefined)
      (await import('../../../community/src/recovery/code.js')).readRecoveryCode(
        decisions.recoveryCode,
      );
    const { job, secrets } = findSession(context);
    if (job?.status.failure === undefined) refuseStep();
    startTask(context, draft, { ...secrets, ...decisions });
  }),
  takeBack: defineFollowUp(none, takeBack),
  setAside: defineStep({
    params: confirmation,
    appliesLater: true,
    run: (context) =>
      enqueue(context, async () => {
        await context.setRoleAside();
        clearSession(context);
        return readProgress(context);
      }),
  }),
  putBack: defineChoice(confirmation, (context) => {
    putBackNewest(context.folders);
    if (context.findRole() === null) refuseStep();
    // The launcher's page shows why, if it fails again.
    context.startRole().catch(() => undefined);
  }),
  recoveryFile: defineStep({
    params: none,
    run(context) {
      if (context.findRole() !== 'home') refuseStep();
      const { folders, password } = context;
      const passphrase = readPassphrase(folders.home, password);
      return { ...createRecoveryFile(folders.home, passphrase, password), passphrase };
    },
  }),
  finish: defineFollowUp(ending, async (context, draft, { today }) => {
    if (findSession(context).job?.status.isDone !== true) refuseStep();
    if (today !== undefined) {
      if (draft.task !== 'restoreCommunity') refuseStep();
      const { confirmDate } = await import('../../../community/src/register/trustedDate.js');
      confirmDate(join(context.folders.community, 'node.toml'), today, Date.now());
    }
    clearSession(context);
  }),
};

export type Steps = typeof steps;

async function resume(launcher: Launcher): Promise<void> {
  const draft = findDraft(launcher.folders);
  if (draft === undefined || (draft.task === 'found' && draft.review !== undefined)) return;
  const { job: earlier } = findSession(launcher);
  if (earlier !== undefined && earlier.status.failure === undefined) return;
  // The recovery code was not stored, and a restore must not go on without it unasked.
  const mustAsk = draft.task === 'restoreCommunity' && !isFinal(launcher, draft);
  startJob(launcher, async (job) => (mustAsk ? failInterrupted() : runTask(job, draft, {})));
}

export const firstStart: FirstStart = { steps, resume };
