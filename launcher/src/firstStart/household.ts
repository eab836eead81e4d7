// Joins a household or restores its home, as `busbar home join` and `home recover` do.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { INVITATION, type Invitation, MACHINE_INVITATION } from '../../../core/src/joining.js';
import { hasKeys, makeKeys, readKeys, writeKeys } from '../../../home/src/folder/keys.js';
import { fetchCommunity, readHomeInvitation } from '../../../home/src/join/invitation.js';
import { joinChain } from '../../../home/src/join/join.js';
import { MAX_RECOVERY_FILE_BYTES } from '../../../core/src/limits.js';
import {
  isRecoveryFile,
  type ParsedRecovery,
  parseRecoveryFile,
} from '../../../home/src/recovery/file.js';
import { recoverHome } from '../../../home/src/recovery/recover.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { energyIn } from '../../../operator/src/arguments.js';
import type { Launcher } from '../server/steps.js';
import { meterNumberIn } from '../../../community/src/members/meterBinding.js';
import type { DraftOf } from './draft.js';
import type { Job } from './job.js';

/** An invitation's file, or a mail with it. */
export const pastedText = z.string().max(16 * 1024);

export const recoveryText = z.string().max(MAX_RECOVERY_FILE_BYTES);

const kilowattHours = z.string().regex(/^\d{1,9}(\.\d{1,3})?$/);

export const joiningAnswers = z.strictObject({
  invitation: pastedText,
  number: z.string().max(100),
  import: kilowattHours,
  export: kilowattHours,
});

type Kind = 'join' | 'neighbour' | 'restoreHome';

const KINDS: Readonly<Record<Kind, (text: string) => boolean>> = {
  join: (text) => INVITATION.read(text) !== undefined,
  neighbour: (text) => MACHINE_INVITATION.read(text) !== undefined,
  restoreHome: isRecoveryFile,
};

/** Throws USAGE, with the right choice, if the text is meant for another one. */
export function checkKind(text: string, wanted: Kind): void {
  if (KINDS[wanted](text)) return;
  const [kind] = Object.entries(KINDS).find(([, fits]) => fits(text)) ?? [];
  if (kind !== undefined)
    throw new ExplainedError('USAGE', explain('errors.firstStart.otherKind', { kind }));
}

function explainSilence({ nodes }: Pick<Invitation, 'nodes'>): Explanation {
  const [, , host = '', , port = ''] = nodes[0]?.address.split('/') ?? [];
  return explain('errors.firstStart.nodeSilent', { host, port });
}

/** A node refuses in English, and with no advice for a page. */
function explainRefusal(error: unknown, invitation: Pick<Invitation, 'nodes'>): unknown {
  const code = error instanceof ProtocolError ? error.code : undefined;
  if (code === 'INVITATION_USED')
    return new ExplainedError(code, explain('errors.firstStart.invitationUsed'));
  if (code === 'INVITATION_OVER')
    return new ExplainedError(code, explain('errors.firstStart.invitationOver'));
  return code === 'RPC_UNREACHABLE' ? new ExplainedError(code, explainSilence(invitation)) : error;
}

function readInvitation({ folders }: Launcher, text: string) {
  checkKind(text, 'join');
  return readHomeInvitation(text, hasKeys(folders.home));
}

/** Says where the invitation leads, before the household gives anything away. */
export async function inspectInvitation(launcher: Launcher, text: string) {
  const { invitation, name } = readInvitation(launcher, text);
  const community = await fetchCommunity(invitation).catch((error: unknown) => {
    const code = error instanceof ProtocolError ? error.code : undefined;
    // This very home may have used it, in an attempt that was taken back.
    if (code === 'INVITATION_USED' && hasKeys(launcher.folders.home)) return undefined;
    if (code !== 'NOT_ADMITTED') throw explainRefusal(error, invitation);
    throw new ExplainedError('INVITATION_OVER', explain('errors.firstStart.invitationOver'));
  });
  return { name, community };
}

/** Throws USAGE, FILE_FORMAT, INVITATION_OVER. */
export function draftJoining(
  launcher: Launcher,
  given: z.output<typeof joiningAnswers>,
): DraftOf<'join'> {
  readInvitation(launcher, given.invitation);
  return {
    task: 'join',
    invitation: given.invitation,
    number: meterNumberIn(given.number),
    importWh: String(energyIn(given.import)),
    exportWh: String(energyIn(given.export)),
    readMs: Date.now(),
  };
}

/** The keys of an earlier attempt are used again, because the operator may have admitted them. */
export async function joinAsHousehold(job: Job, draft: DraftOf<'join'>): Promise<void> {
  const { launcher, status, signal } = job;
  const dir = launcher.folders.home;
  job.begin('connecting');
  if (!hasKeys(dir)) writeKeys(dir, makeKeys(), undefined);
  const { invitation, name = 'home' } = readHomeInvitation(draft.invitation, true);
  const { number, importWh, exportWh, readMs } = draft;
  await joinChain({
    dir,
    name,
    invitation,
    signal,
    keys: readKeys(dir, launcher.password),
    // The operator enters the capacity of the connection, and the home's page sets up the meter.
    house: { number, maxImportW: 0n, maxExportW: 0n, green: false },
    meter: { kind: 'post' },
    read: async () => ({ importWh: BigInt(importWh), exportWh: BigInt(exportWh), readMs }),
    onWaiting({ digits }) {
      status.digits = digits;
      job.begin('admission');
    },
    onAnswer() {
      status.delay = undefined;
    },
    onTrouble() {
      status.delay = explainSilence(invitation);
    },
  }).catch((error: unknown) => {
    throw explainRefusal(error, invitation);
  });
}

/** Throws USAGE, FILE_FORMAT, KEY_FILE. */
export function readRecoveryFile(text: string, passphrase?: string): ParsedRecovery {
  checkKind(text, 'restoreHome');
  const found = parseRecoveryFile(text, passphrase);
  if (found !== undefined) return found;
  throw new ExplainedError('FILE_FORMAT', explain('errors.firstStart.noRecoveryFile'));
}

export async function restoreHome(job: Job, text: string, passphrase?: string): Promise<void> {
  job.begin('connecting');
  const dir = job.launcher.folders.home;
  const { settings } = await recoverHome({ dir, text, passphrase }).catch((error: unknown) => {
    if (error instanceof ProtocolError && error.code === 'NOT_ADMITTED')
      throw new ExplainedError(error.code, explain('errors.firstStart.keysUnknown'));
    throw explainRefusal(error, readRecoveryFile(text, passphrase).chain);
  });
  if (settings !== 'restored') job.note(explain('errors.firstStart.noSettings'));
}
