// The member list that was imported last, and withdrawing it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call } from '../../kit/api.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';

const words = selectWords(consolePart, 'membersListImport');

export function LastList(): JSX.Element | null {
  const last = useQuery('members_lastList', {}).data?.last;
  const [isOpen, setOpen] = useState(false);
  if (last === undefined) return null;
  const { importedMs, added, changed } = last;
  return (
    <div class="section">
      <p>
        {words().last({
          time: formatTime(importedMs),
          added: added.length,
          changed: changed.length,
        })}
      </p>
      <div class="actions">
        <button type="button" class="soft" onClick={() => setOpen(true)}>
          {words().withdraw}
        </button>
      </div>
      {isOpen && (
        <FormSheet
          title={words().withdraw}
          verb={words().withdraw}
          onSubmit={() => call('members_withdrawList', { importedMs })}
          onClose={() => setOpen(false)}
        >
          {added.length > 0 && <p>{words().removes({ names: added.join(', ') })}</p>}
          {changed.length > 0 && <p>{words().restores({ names: changed.join(', ') })}</p>}
        </FormSheet>
      )}
    </div>
  );
}
