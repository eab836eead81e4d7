// What `busbar restore` and `busbar setup --restore` say while they work.
import { locateBackupErasures } from '../../../community/src/register/erasureList.js';
import { listFinalityObstacles } from '../../../launcher/src/setup/restore.js';
import type { RestoreEvent } from '../../../launcher/src/setup/restoreEvents.js';
import { describeCopy } from '../../../launcher/src/setup/takeCopy.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { explainRestore } from '../../../community/src/billing/restoreReport.js';
import type { Office } from '../../../community/src/register/office.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { formatCount } from '../../../core/src/plural.js';
import { createProgressPrinter } from '../printing/progress.js';

const RECOVER_LATER =
  'If a neighbour has a newer copy of the register, take it with busbar recover.';

function describeEvent(event: RestoreEvent): string {
  switch (event.kind) {
    case 'register':
      return event.erasureLists.length > 0
        ? 'the member register is restored. Members who were erased stay erased, as listed in ' +
            event.erasureLists.join(' and ')
        : `the member register is restored. There is no ${locateBackupErasures(event.file)}: if ` +
            'members were erased after this backup, erase them again, or restore with ' +
            '--erasures FILE';
    case 'executed':
      return `Checked the blocks up to height ${event.height}.`;
    case 'portChanged':
      return `Port ${event.from} is in use, so ${event.purpose} must connect to ${event.to}.`;
    case 'noBackupFolder':
      return `This machine has no ${event.folder}: name a folder for backups with --backups.`;
    case 'homesHost':
      return `Invitations for homes now name ${event.host}. The console can correct that.`;
    case 'waiting':
      return "Waiting up to three minutes for the neighbours' nodes, which may have newer blocks.";
    case 'askingHomes':
      return (
        'Asking the homes, for up to ' +
        `${formatCount(event.seconds, 'second')}, which blocks they have seen.`
      );
    case 'nodeError':
      return event.logLine;
    case 'startingNode':
      return "Starting this machine's node.";
    case 'waitingForPeers':
      return `Waiting up to ${formatCount(event.seconds, 'second')} for the neighbours' machines.`;
    case 'peersMissing':
      return 'Not all of them are connected. One that is off may have a newer copy.';
    case 'copyFound':
      return `The code opens the copy ${describeCopy(event.copy)}.`;
    case 'otherCopy':
      return `  Also available, with --copy: ${describeCopy(event.copy)}`;
    case 'pieces':
      return `Fetched ${event.done} of ${formatCount(event.total, 'piece')}.`;
    case 'copyNotAsked':
      return RECOVER_LATER;
    case 'noCopy':
      return `No whole copy of the register is within reach. ${RECOVER_LATER}`;
    case 'copyOlder':
      return "This machine's register is at least as new as that copy, and stays.";
    case 'writingCopy':
      return 'Writing the member register.';
  }
}

const printProgress = createProgressPrinter();

export const printRestoreEvent = (event: RestoreEvent): void =>
  (event.kind === 'executed' ? printProgress : printDiagnostic)(describeEvent(event));

export const OTHER_VALIDATORS =
  'The community has other validators, so this node first fetches their blocks and votes only a ' +
  'few blocks later. Keep all of them running. If too few are left to make blocks without this ' +
  'node, run the busbar keys assert-unused command that busbar why gives';

export interface RestoreOutcome {
  /** What the restore could not bring back. */
  readonly notes: readonly string[];
  /** Why no block can become final yet; empty if blocks can. */
  readonly obstacles: readonly string[];
}

/** For the running node. */
export async function readRestoreOutcome(office: Office): Promise<RestoreOutcome> {
  const obstacles = (await listFinalityObstacles(office.client)).map(({ detail }) => detail);
  return { notes: (await explainRestore(office)).map(formatEnglish), obstacles };
}
