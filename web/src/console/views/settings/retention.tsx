// How long the machines keep households' data, and the proposal of other periods.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { SETUP_RETENTION } from '../../../../../core/src/retention.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { Explained } from '../../kit/explained.js';
import { Notice } from '../../kit/notice.js';
import { type ParamsOf, type ResultOf, call } from '../../kit/api.js';
import { Section } from '../../../kit/section.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { formatDate } from '../../kit/format.js';
import { hrefOf } from '../../../source/route.js';
import { selectWords } from '../../../show/language.js';
import { session } from '../../kit/session.js';
import { useQuery } from '../../kit/hooks.js';

const words = selectWords(consolePart, 'retention');

type Periods = ParamsOf<'retention_propose'>;

interface ProposalProps {
  readonly current: Periods;
  readonly onClose: () => void;
}

export function RetentionSheet({ current, onClose }: ProposalProps): JSX.Element {
  const [shown, setShown] = useState<{ given: Periods; effect: ResultOf<'retention_preview'> }>();
  const submit = async (values: Values): Promise<unknown> => {
    if (shown !== undefined) return call('retention_propose', shown.given);
    const read = (name: keyof Periods): number => Number(readDecimal(values[name], 0));
    const given = { centreDays: read('centreDays'), nodeDays: read('nodeDays') };
    setShown({ given, effect: await call('retention_preview', given) });
    return false;
  };
  const fields = (['centreDays', 'nodeDays'] as const).map((name) => (
    <Input
      key={name}
      name={name}
      type="decimal"
      label={words()[name]}
      hint={words().zero}
      value={String(current[name])}
      isRequired
    />
  ));
  const verb = shown ? words().propose : words().preview;
  return (
    <FormSheet title={words().title} verb={verb} onSubmit={submit} onClose={onClose}>
      {shown ? (
        <p role="status">
          <Explained text={shown.effect} />
        </p>
      ) : (
        fields
      )}
    </FormSheet>
  );
}

export function Retention(): JSX.Element {
  const query = useQuery('retention_get', {});
  const isProposed = useQuery('votes_list', {}).data?.some(({ kind }) => kind === 'retention');
  const [isEditing, setEditing] = useState(false);
  const { data } = query;
  if (data === undefined) return <Notice of={query} />;
  const { nodeDays, firstDay, delay } = data;
  return (
    <Section title={words().title}>
      {delay && <p class="note alarm">{words().delay({ ...delay, day: formatDate(delay.day) })}</p>}
      <p>
        {words().kept(data)}{' '}
        {firstDay ? words().begins({ day: formatDate(firstDay) }) : words().whole}
      </p>
      <p class="small quiet">{session.value?.isSharing ? words().sharing : words().prepaid}</p>
      {isProposed && (
        <p class="note">
          <a href={hrefOf('tariffs')}>{words().proposed}</a>
        </p>
      )}
      <div class="actions">
        <button type="button" class="soft" onClick={() => setEditing(true)}>
          {words().change}
        </button>
      </div>
      {isEditing && (
        <RetentionSheet
          current={nodeDays === 0 ? SETUP_RETENTION : data}
          onClose={() => setEditing(false)}
        />
      )}
    </Section>
  );
}
