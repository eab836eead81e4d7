// The page of the draws: the households that verify each period, and the validators' committees.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import { percent, whole } from '../../../show/numbers.js';
import type { ResultOf } from '../../kit/api.js';
import { Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { ConfirmedLine } from './confirmed.js';
import { PartyLink } from './parts.js';
import { words } from './words.js';

type Draws = ResultOf<'explorer_verifiers'>;
type Period = Draws['periods'][number];

const formatWeight = (weightPpm: number): string => percent(weightPpm / 1e6);

const renderDrawn = ({ verifiers, drawn }: Period): JSX.Element => (
  <span class="chain-text">
    {verifiers.map(({ party, weightPpm, hasSigned }, index) => (
      <span key={party.account} class={hasSigned ? 'draw-signed' : ''}>
        {index > 0 && ' · '}
        <PartyLink party={party} /> {formatWeight(weightPpm)}
      </span>
    ))}
    {drawn > verifiers.length && ' …'}
  </span>
);

function Committees({ validators, blocks }: Draws): JSX.Element {
  const text = words();
  const renderShare = ({ drawn }: Draws['validators'][number]): JSX.Element => (
    <>
      <meter max={blocks} value={drawn} aria-label={text.drawn} /> {whole(drawn)}
    </>
  );
  return (
    <Section title={text.committees({ blocks })}>
      <Table
        label={text.drawn}
        rows={validators}
        empty=""
        findKey={({ party }) => party.account}
        columns={[
          { title: text.validator, render: ({ party }) => <PartyLink party={party} /> },
          { title: text.weight, render: (one) => formatWeight(one.weightPpm), isNumber: true },
          { title: text.drawn, render: renderShare },
        ]}
      />
    </Section>
  );
}

export function VerifiersPage(): JSX.Element {
  const query = useQuery('explorer_verifiers', {});
  const draws = query.data;
  if (draws === undefined) return <Notice of={query} />;
  const text = words();
  return (
    <>
      <Section title={text.verifiers}>
        <ConfirmedLine hasLink={false} />
        <Table
          label={text.verifiers}
          rows={draws.periods}
          empty={text.noPeriods}
          findKey={({ number }) => number}
          columns={[
            { title: text.period, render: ({ startMs }) => formatTime(startMs) },
            {
              title: text.signed,
              render: ({ signed, drawn }) => `${signed} / ${drawn}`,
              isNumber: true,
            },
            {
              title: text.status,
              render: (one) => (one.isConfirmed ? text.confirmed : text.final),
            },
            { title: text.households, render: renderDrawn },
          ]}
        />
        <p class="quiet small">{text.confirmRule}</p>
      </Section>
      {draws.validators.length > 0 && <Committees {...draws} />}
    </>
  );
}
