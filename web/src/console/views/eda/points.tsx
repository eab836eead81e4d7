// Metering points with their state at the grid operator, for the view and for a member's page.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { hrefOf } from '../../../source/route.js';
import { call } from '../../kit/api.js';
import { Badge, type Tone } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatTime } from '../../kit/format.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { SHORT_PAGE_ROWS, usePage } from '../../kit/paging.js';
import { Button } from '../bank/parts.js';
import { AdoptSheet, RemoveSheet, RequestSheet, type Row } from './pointSheets.js';
import { words } from './words.js';

const SHEETS = { request: RequestSheet, adopt: AdoptSheet, remove: RemoveSheet };
const TONES: Partial<Record<Row['state'], Tone>> = { active: 'good', refused: 'alarm' };

/** The rows that need the operator, and the others. */
export const splitByNeed = (rows: readonly Row[] = []): [Row[], Row[]] => [
  rows.filter((row) => row.needsOperator),
  rows.filter((row) => !row.needsOperator),
];

export function RequestLine({ row }: { readonly row: Row['requests'][number] }): JSX.Element {
  const action = useAction();
  const { id, what, outcome, state, sentMs, isTroubled } = row;
  return (
    <div class="eda-request">
      <p class={isTroubled ? 'alarm' : undefined}>
        <b>
          <Explained text={what} />
        </b>{' '}
        {sentMs && <small class="quiet">{formatTime(sentMs)}</small>}
        <small class="below">
          <Explained text={outcome} />
        </small>
      </p>
      {(state === 'queued' || isTroubled) && (
        <Button
          action={action}
          text={isTroubled ? words().dismiss : words().withdraw}
          work={() => call('eda_dismiss', { id })}
        />
      )}
      <Notice of={action} />
    </div>
  );
}

function Controls({ row }: { readonly row: Row }): JSX.Element {
  const [sheet, open] = useState<keyof typeof SHEETS>();
  const [[offer], Dialog] = [row.offers, sheet && SHEETS[sheet]];
  const renderButton = (name: keyof typeof SHEETS, text: string, isMain = false): JSX.Element => (
    <button
      type="button"
      class={isMain ? undefined : 'soft'}
      aria-label={`${text}: ${row.point}`}
      onClick={() => open(name)}
    >
      {text}
    </button>
  );
  return (
    <div class="actions">
      {offer?.isDue && renderButton('request', words().kinds[offer.kind], true)}
      {row.difference?.canAdopt && renderButton('adopt', words().adopt, !offer?.isDue)}
      {offer?.isDue === false && renderButton('request', words().otherRequest)}
      {row.isPending && renderButton('remove', words().remove)}
      {Dialog && <Dialog row={row} onClose={() => open(undefined)} />}
    </div>
  );
}

function PointItem({
  row,
  hasName,
}: {
  readonly row: Row;
  readonly hasName: boolean;
}): JSX.Element {
  const { point, member, name, state, text, isPending, difference, consentHelp } = row;
  const holder = member ? <a href={hrefOf('members', [`${member}`])}>{name}</a> : words().noMember;
  return (
    <li data-point={point}>
      <div>
        <b>{hasName ? holder : point}</b>{' '}
        <Badge tone={TONES[state] ?? 'open'}>{words().states[state]}</Badge>
        {hasName && <small class="quiet below">{point}</small>}
        <p>
          <Explained text={text} /> {isPending && words().notBilled}
        </p>
        {difference && (
          <p>
            <Explained text={difference.text} />
          </p>
        )}
        {row.question && row.needsOperator && (
          <p>
            <Explained text={row.question.text} />
          </p>
        )}
        {consentHelp && (
          <details>
            <summary>{words().consentText}</summary>
            <p>
              <Explained text={consentHelp.text} /> {consentHelp.url}
            </p>
            <p class="quiet">{words().consentHint}</p>
          </details>
        )}
        {row.requests.map((request) => (
          <RequestLine key={request.id} row={request} />
        ))}
      </div>
      <Controls row={row} />
    </li>
  );
}

interface ListProps {
  readonly title: string;
  readonly rows: readonly Row[];
  /** Whether each row names its member. */
  readonly hasNames?: boolean;
  readonly children?: ComponentChildren;
}

export function PointList({
  title,
  rows,
  hasNames = false,
  children,
}: ListProps): JSX.Element | null {
  const [shown, pager] = usePage(rows, SHORT_PAGE_ROWS);
  if (rows.length === 0) return null;
  return (
    <Section title={title}>
      {children}
      <ul class="rows action-rows">
        {shown.map((row) => (
          <PointItem key={row.point} row={row} hasName={hasNames} />
        ))}
      </ul>
      {pager}
    </Section>
  );
}
