// The phones that may open this page in the network at home. Where no home answers, as on the page
// of a node, there is nothing to set.
import { useState } from 'preact/hooks';
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import { Section } from '../../kit/section.js';
import { refusalOf } from '../../kit/refusal.js';
import { language } from '../../show/language.js';
import { my, type Refused } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { session } from '../../source/session.js';
import { AddPhone } from './addPhone.js';
import { phoneWords } from './phoneWords.js';

type Phone = MyMethods['my_phones']['result']['phones'][number];

const dayOf = (ms: string): string =>
  new Intl.DateTimeFormat(language.value, { dateStyle: 'medium' }).format(Number(ms));

interface RowProps {
  readonly phone: Phone;
  readonly onRemove: () => void;
}

function Row({ phone: { id, name, seen }, onRemove }: RowProps) {
  const { thisOne, used, remove, removeNamed } = phoneWords();
  return (
    <li>
      <span>
        <bdi>{name}</bdi>
        <br />
        <small class="quiet">
          {id === session.value.phone ? thisOne : used({ day: dayOf(seen) })}
        </small>
      </span>
      <button class="soft" aria-label={removeNamed({ name })} onClick={onRemove}>
        {remove}
      </button>
    </li>
  );
}

export function Phones() {
  const { value, again } = useMy('my_phones', {});
  const [known, add] = useState<readonly string[]>();
  const [said, say] = useState('');
  if (value === undefined) return null;
  const { title, none, add: addPhone, removed, warning, warns } = phoneWords();
  const remove = async ({ id }: Phone): Promise<void> => {
    try {
      say(removed({ name: (await my('my_phone_remove', { id })).name }));
    } catch (error) {
      say(refusalOf(error as Refused));
    }
    again();
  };
  return (
    <Section title={title}>
      {value.phones.length === 0 && <p class="quiet">{none}</p>}
      <ul class="rows">
        {value.phones.map((phone) => (
          <Row key={phone.id} phone={phone} onRemove={() => void remove(phone)} />
        ))}
      </ul>
      <p role="status">{said}</p>
      {value.fingerprint !== null && value.phones.length > 0 && (
        <details>
          <summary>{warning}</summary>
          <p class="small">
            {warns} <b>{value.fingerprint}</b>
          </p>
        </details>
      )}
      <div class="actions">
        <button class="soft" onClick={() => add(value.phones.map(({ id }) => id))}>
          {addPhone}
        </button>
      </div>
      {known !== undefined && <AddPhone known={known} onClose={() => add(undefined)} />}
    </Section>
  );
}
