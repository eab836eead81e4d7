// The view "Inbox": what waits for the operator, the sources, and the other background jobs.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { type Action, useAction, useLiveQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Button } from '../bank/parts.js';
import { FileRows } from './files.js';
import { type Source, SourceSheet } from './sourceSheet.js';
import { words } from './words.js';

type Job = ResultOf<'jobs_list'>['jobs'][number];

const MINUTE_MS = 60_000;

interface JobProps {
  readonly job: Job;
  readonly renderMore?: (action: Action) => ComponentChildren;
}

function JobRow({ job, renderMore }: JobProps): JSX.Element {
  const action = useAction();
  const { name, kind, title, everyMs, lastMs, result, failingSinceMs, nextMs } = job;
  const facts = [
    lastMs && words().last({ time: formatTime(lastMs) }),
    words().next({ time: formatTime(nextMs) }),
    everyMs > 0 && words().every({ minutes: everyMs / MINUTE_MS, hours: everyMs / MINUTE_MS / 60 }),
  ];
  return (
    <li data-job={name}>
      <div>
        <b>
          <Explained text={title} />
        </b>
        {result && (
          <p class={failingSinceMs === undefined ? undefined : 'alarm'}>
            <Explained text={result} />
          </p>
        )}
        <small class="quiet below">{facts.filter(Boolean).join(' · ')}</small>
      </div>
      <div class="actions">
        <Button
          action={action}
          text={kind === 'source' ? words().fetch : words().run}
          work={(onProgress) => call('jobs_run', { name }, onProgress)}
        />
        {renderMore?.(action)}
      </div>
      {/* A failure of the job itself stands in its row. */}
      {(action.isBusy || failingSinceMs === undefined) && <Notice of={action} />}
    </li>
  );
}

function SourceRow(props: { job: Job; source: Source; onEdit: () => void }): JSX.Element {
  const { id, label, lacksPassword } = props.source;
  const [isRemoving, setRemoving] = useState(false);
  const renderMore = (action: Action): JSX.Element => (
    <>
      <button type="button" class={lacksPassword ? undefined : 'soft'} onClick={props.onEdit}>
        {lacksPassword ? words().enterPassword : words().edit}
      </button>
      <Button
        action={action}
        text={words().reread}
        work={(onProgress) => call('inbox_rereadSource', { id }, onProgress)}
      />
      <button type="button" class="soft" onClick={() => setRemoving(true)}>
        {words().remove}
      </button>
      {isRemoving && (
        <FormSheet
          title={label}
          verb={words().remove}
          onSubmit={() => call('inbox_removeSource', { id })}
          onClose={() => setRemoving(false)}
        >
          <p>{words().removeHint}</p>
        </FormSheet>
      )}
    </>
  );
  return <JobRow job={props.job} renderMore={renderMore} />;
}

interface PagingProps {
  readonly inbox: ResultOf<'inbox_get'>;
  readonly before: number | undefined;
  readonly onTurn: (before: number | undefined) => void;
}

const Paging = ({ inbox, before, onTurn }: PagingProps): JSX.Element => (
  <div class="actions">
    {before !== undefined && (
      <button type="button" class="soft" data-reads onClick={() => onTurn(undefined)}>
        {words().newest}
      </button>
    )}
    {inbox.hasOlder && (
      <button type="button" class="soft" data-reads onClick={() => onTurn(inbox.recent.at(-1)?.id)}>
        {words().older}
      </button>
    )}
  </div>
);

export function InboxView(): JSX.Element {
  const [before, setBefore] = useState<number>();
  const query = useLiveQuery('inbox_get', { before });
  const jobs = useLiveQuery('jobs_list', {}).data?.jobs;
  const [sheet, setSheet] = useState<{ kinds: ResultOf<'inbox_get'>['kinds']; source?: Source }>();
  const { data } = query;
  return (
    <>
      <Heading title={words().title}>
        <button type="button" onClick={() => data && setSheet({ kinds: data.kinds })}>
          {words().add}
        </button>
      </Heading>
      {data === undefined || jobs === undefined ? (
        <Notice of={query} />
      ) : (
        <>
          {data.waiting.length === 0 && (
            <p class="intro">{data.sources.length === 0 ? words().intro : words().nothingWaits}</p>
          )}
          {Object.values(data.counts).some(Boolean) && <p>{words().counts(data.counts)}</p>}
          {data.waiting.length > 0 && (
            <Section title={words().waiting}>
              <FileRows rows={data.waiting} />
            </Section>
          )}
          <Section title={words().jobs}>
            <ul class="rows action-rows">
              {jobs.map((job) => {
                const source = data.sources.find((one) => one.job === job.name);
                if (source === undefined) return <JobRow key={job.name} job={job} />;
                const edit = (): void => setSheet({ kinds: data.kinds, source });
                return <SourceRow key={job.name} job={job} source={source} onEdit={edit} />;
              })}
            </ul>
          </Section>
          {(['strangers', 'recent', 'dismissed'] as const)
            .filter((list) => data[list].length > 0)
            .map((list) => (
              <details key={list} class="section" open={list !== 'dismissed'}>
                <summary>{words()[list]}</summary>
                <FileRows rows={data[list]} sources={data.sources} />
                {list === 'recent' && <Paging inbox={data} before={before} onTurn={setBefore} />}
              </details>
            ))}
        </>
      )}
      {sheet && (
        <SourceSheet
          kinds={sheet.kinds}
          source={sheet.source}
          onClose={() => setSheet(undefined)}
        />
      )}
    </>
  );
}
