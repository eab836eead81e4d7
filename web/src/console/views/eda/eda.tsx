// The view "Grid operator": the set-up of EDA, the metering points' states, and the requests.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatTime } from '../../kit/format.js';
import { useAction, useLiveQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Button, PagedRows } from '../bank/parts.js';
import { PointList, RequestLine, splitByNeed } from './points.js';
import type { Row } from './pointSheets.js';
import { SetUpSheet, TurnOffSheet } from './setUpSheet.js';
import { words } from './words.js';

function BulkActions({ rows }: { readonly rows: readonly Row[] }): JSX.Element {
  const action = useAction();
  const requests = rows
    .filter(
      ({ state, question, offers: [offer] }) =>
        state !== 'refused' && !question && offer?.isDue && offer.kind === 'register',
    )
    .map(({ point }) => ({ point, kind: 'register' as const }));
  const points = rows
    .filter(({ difference, offers: [offer] }) => difference?.needsMember === false && !offer?.isDue)
    .map(({ point }) => ({ point }));
  return (
    <>
      <div class="actions">
        {requests.length > 1 && (
          <Button
            action={action}
            text={words().registerAll({ count: requests.length })}
            work={(onProgress) => call('eda_request', { requests }, onProgress)}
          />
        )}
        {points.length > 1 && (
          <Button
            action={action}
            text={words().adoptAll({ count: points.length })}
            work={(onProgress) => call('eda_adopt', { points }, onProgress)}
          />
        )}
      </div>
      <Notice of={action} />
    </>
  );
}

function Conversation({ data }: { readonly data: ResultOf<'eda_get'> }): JSX.Element {
  const [query, jobs] = [useLiveQuery('eda_points', {}), useLiveQuery('jobs_list', {}).data?.jobs];
  const [due, others] = splitByNeed(query.data?.points);
  const names = new Map(query.data?.points.map(({ point, name }) => [point, name]));
  const job = jobs?.find(({ name }) => name === data.job);
  const requests = data.requests.toSorted((a, b) => Number(b.isTroubled) - Number(a.isTroubled));
  return (
    <>
      {job?.failingSinceMs && job.result && (
        <p class="note alarm" role="alert">
          <Explained text={job.result} />
        </p>
      )}
      <p class="quiet eda-list">
        {data.listMs ? words().listed({ time: formatTime(data.listMs) }) : words().noList}
      </p>
      {query.data === undefined && <Notice of={query} />}
      <PointList title={words().needs} rows={due} hasNames>
        <BulkActions rows={due} />
      </PointList>
      <PointList title={words().points} rows={others} hasNames />
      <Section title={words().requests}>
        <PagedRows all={requests}>
          {(row) => (
            <li key={row.id}>
              <div class="eda-entry">
                <small class="quiet wraps">
                  {names.get(row.point)} {row.point}
                </small>
                <RequestLine row={row} />
              </div>
            </li>
          )}
        </PagedRows>
      </Section>
    </>
  );
}

export function EdaView(): JSX.Element {
  const [query, action] = [useLiveQuery('eda_get', {}), useAction()];
  const [sheet, open] = useState<'setUp' | 'turnOff'>();
  const { data } = query;
  const close = (): void => open(undefined);
  return (
    <>
      <Heading title={words().title}>
        {data?.settings && (
          <Button
            action={action}
            text={words().requestList}
            work={(onProgress) => call('eda_requestList', {}, onProgress)}
          />
        )}
        {data && (
          <button type="button" class={data.settings && 'soft'} onClick={() => open('setUp')}>
            {data.settings ? words().edit : words().setUp}
          </button>
        )}
      </Heading>
      <Notice of={data ? action : query} />
      {data && !data.settings && <p class="intro">{words().intro}</p>}
      <p class="note">
        <b>{words().untried}</b> {words().wayBack}
      </p>
      {data?.settings && (
        <>
          <Conversation data={data} />
          <div class="actions">
            <button type="button" class="soft" onClick={() => open('turnOff')}>
              {words().turnOff}
            </button>
          </div>
        </>
      )}
      {sheet === 'setUp' && <SetUpSheet settings={data?.settings} onClose={close} />}
      {sheet === 'turnOff' && <TurnOffSheet onClose={close} />}
    </>
  );
}
