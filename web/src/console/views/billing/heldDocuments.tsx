// Documents that were issued outside a close and still wait for a backup.
import type { JSX } from 'preact';
import { call } from '../../kit/api.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import type { Status } from './checklist.js';
import { words } from './words.js';

export function HeldDocuments({ status }: { readonly status: Status }): JSX.Element | null {
  const action = useAction();
  // The checklist of a newly closed run offers the backup itself.
  if (status.held.length === 0 || status.runs.some(({ stage }) => stage === 'closed')) return null;
  const backUp = () => action.run((onProgress) => call('backups_create', {}, onProgress));
  return (
    <div class="section">
      <p class="note alarm" role="alert">
        {words().documentsHeld}
      </p>
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={backUp}>
          {words().backUp}
        </button>
      </div>
      <Notice of={action} />
    </div>
  );
}
