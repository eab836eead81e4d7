// The households that dispute a bill: what each proof shows, and how to put it right.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { DifferenceList, FindingDetails, findingWords } from '../../../kit/finding.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { download, type ResultOf } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = selectWords(consolePart, 'alarms');

function Alarm({ alarm }: { readonly alarm: ResultOf<'alarms_list'>[number] }): JSX.Element {
  const { account, member, name, sinceMs, verdict, claimed } = alarm;
  const action = useAction();
  const isRepeated = verdict !== undefined && 'height' in verdict;
  const advice = !isRepeated ? 'unproved' : verdict.status === 'bill' ? 'proved' : 'ownNotes';
  return (
    <Section
      title={name}
      aside={<span class="small">{words().since({ time: formatTime(sinceMs) })}</span>}
    >
      <div class={isRepeated ? 'note alarm' : 'note'}>
        <b>{verdict === undefined ? words().noProof : findingWords().titles[verdict.status]}</b>
        {verdict !== undefined && <FindingDetails verdict={verdict} />}
        {!isRepeated && claimed.differences.length > 0 && (
          <>
            <p class="field">{words().claimed}</p>
            <DifferenceList shown={claimed} />
          </>
        )}
      </div>
      <p class="field">{words().advice[advice]}</p>
      <Notice of={action} />
      <div class="actions">
        {member !== undefined && (
          <a class="button soft" href={hrefOf('members', [String(member)])}>
            {words().record}
          </a>
        )}
        {verdict !== undefined && (
          <button
            type="button"
            class="soft"
            disabled={action.isBusy}
            onClick={() => action.run(() => download('alarms_finding', { account }))}
          >
            {words().save}
          </button>
        )}
      </div>
    </Section>
  );
}

export function AlarmsView(): JSX.Element {
  const query = useQuery('alarms_list', {});
  return (
    <>
      <Heading title={words().title} />
      <p class="quiet">{query.data?.length === 0 ? words().none : words().about}</p>
      {query.data === undefined && <Notice of={query} />}
      {query.data?.map((alarm) => (
        <Alarm key={alarm.account} alarm={alarm} />
      ))}
    </>
  );
}
