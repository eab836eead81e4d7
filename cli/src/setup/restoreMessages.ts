// What `busbar restore` and `busbar setup --restore` say while they work.
import { locateBackupErasures } from '../../../community/src/register/erasureList.js';
import type { RestoreEvent } from '../../../community/src/setup/restore.js';
import { printDiagnostic } from '../../../operator/src/print.js';

function describeEvent(event: RestoreEvent): string {
  switch (event.kind) {
    case 'register':
      return event.erasureLists.length > 0
        ? 'the member register is restored, without the members erased in ' +
            event.erasureLists.join(' and ')
        : `the member register is restored. There is no ${locateBackupErasures(event.file)}: if ` +
            'members were erased after this backup, erase them again, or restore with ' +
            '--erasures FILE';
    case 'portChanged':
      return `Port ${event.from} is in use, so ${event.purpose} must connect to ${event.to}.`;
    case 'noBackupFolder':
      return `This machine has no ${event.folder}: name a folder for backups with --backups.`;
    case 'waiting':
      return "Waiting up to three minutes for the neighbours' nodes, which may have newer blocks.";
    case 'nodeError':
      return event.logLine;
  }
}

export const printRestoreEvent = (event: RestoreEvent): void =>
  printDiagnostic(describeEvent(event));
