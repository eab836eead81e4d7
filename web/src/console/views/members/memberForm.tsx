// Adds or edits a member and their metering points. Only what has changed is sent, so that the
// password is asked for only for what decides about money.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { LANGUAGE_NAMES } from '../../../../../messages/generated/languages.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, type ParamsOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { FormSheet, Input, Select, type Values } from '../../kit/formSheet.js';
import { session } from '../../kit/session.js';
import { factWords, findFirstOpenDay } from './facts.js';
import type { Entry, Page } from './standing.js';
import { memberWords } from './words.js';

const words = selectWords(consolePart, 'memberForm');

type PointForm = NonNullable<ParamsOf<'members_save'>['points']>[number];
/** `slot` keeps the names of its controls apart from those of the other points. */
type Draft = PointForm & { readonly slot: number };

export const NEW_POINT: PointForm = {
  id: '',
  name: '',
  direction: 'consumption',
  from: '',
  to: '',
  factor: '100',
  fraction: '0',
  rank: '0',
};
const POINT_FIELDS = Object.keys(NEW_POINT) as Exclude<keyof PointForm, 'row'>[];

const createDraft = (point: Page['points'][number], slot: number): Draft => ({
  slot,
  row: point.row,
  id: point.id,
  name: point.name,
  direction: point.direction,
  from: point.from ?? '',
  to: point.to ?? '',
  rank: String(point.rank),
  factor: point.factor.replace('%', ''),
  fraction: point.fraction.replace('%', ''),
});

function PointFields({ draft, onRemove }: { draft: Draft; onRemove: () => void }): JSX.Element {
  const { fields, directions } = memberWords();
  const bind = (field: (typeof POINT_FIELDS)[number]) => ({
    name: `${draft.slot}.${field}`,
    value: draft[field],
    label: fields[field === 'id' ? 'point' : field],
  });
  return (
    <div class="point-fields">
      <header>
        <b class="wraps">
          {draft.row === undefined ? fields.point : `${draft.id} · ${directions[draft.direction]}`}
        </b>
        <button type="button" class="plain member-action" onClick={onRemove}>
          {words().remove}
        </button>
      </header>
      <div class="fields">
        {draft.row === undefined && <Input {...bind('id')} />}
        {draft.row === undefined && <Select {...bind('direction')} options={directions} />}
        <Input {...bind('name')} label={words().pointName} />
        <Input {...bind('from')} type="date" />
        <Input {...bind('to')} type="date" />
      </div>
      <details>
        <summary>{words().shares}</summary>
        <div class="fields">
          <Input {...bind('factor')} type="decimal" />
          <Input {...bind('fraction')} type="decimal" />
          <Input {...bind('rank')} type="decimal" />
        </div>
      </details>
    </div>
  );
}

function DetailFields({ details }: { readonly details: Partial<Page['details']> }): JSX.Element {
  const { fields, vat } = memberWords();
  const bind = (name: keyof Page['details']) => ({
    name,
    label: fields[name],
    value: details[name],
  });
  const isNew = details.number === undefined;
  return (
    <>
      <div class="fields">
        <Input {...bind('name')} isRequired />
        <Input {...bind('number')} hint={isNew ? words().numberHint : ''} isRequired={!isNew} />
        <Input {...bind('mail')} type="emails" hint={words().mailHint} />
        <Select {...bind('language')} options={{ '': words().usual, ...LANGUAGE_NAMES }} />
      </div>
      <Field label={fields.address}>
        <textarea name="address" rows={2} defaultValue={details.address ?? ''} />
      </Field>
      <h3>{words().bank}</h3>
      <div class="fields">
        <Input {...bind('iban')} />
        <Input {...bind('mandate')} />
        <Input {...bind('mandateDate')} type="date" />
        <Select {...bind('vat')} options={vat} />
        <Input {...bind('vatId')} />
        {session.value?.isSharing && <Input {...bind('group')} hint={words().groupHint} />}
      </div>
    </>
  );
}

function listChangedPoints(drafts: readonly Draft[], values: Values): PointForm[] {
  return drafts.flatMap(({ slot, ...old }) => {
    const typed = POINT_FIELDS.map((field) => [field, values[`${slot}.${field}`] ?? old[field]]);
    const point: PointForm = { ...old, ...Object.fromEntries(typed) };
    return POINT_FIELDS.some((field) => point[field] !== old[field]) ? [point] : [];
  });
}

interface MemberFormProps {
  /** Undefined adds a member. */
  readonly page?: Page;
  /** A household on the chain, which becomes the new member. */
  readonly home?: Entry;
  readonly onClose: () => void;
}

export function MemberForm({ page, home, onClose }: MemberFormProps): JSX.Element {
  const isSharing = session.value?.isSharing === true;
  const [drafts, setDrafts] = useState<readonly Draft[]>(
    page?.points.map(createDraft) ?? (isSharing ? [{ ...NEW_POINT, slot: 0 }] : []),
  );
  // The page may load again meanwhile, with a point that another operator has added.
  const [rows] = useState(page?.points.map(({ row }) => row) ?? []);
  const addDraft = (): void =>
    setDrafts([...drafts, { ...NEW_POINT, slot: (drafts.at(-1)?.slot ?? 0) + 1 }]);
  const firstOpenDay = page && findFirstOpenDay(page);
  const save = async ({ since, ...values }: Values): Promise<void> => {
    const old: Values = { ...page?.details };
    const changed = Object.entries(values)
      .map(([name, value]) => [name, value.replaceAll('\r\n', '\n').trim()] as const)
      .filter(([name, value]) => !name.includes('.') && value !== (old[name] ?? ''));
    const { id } = await call('members_save', {
      id: page?.id,
      since: since || undefined,
      details: { ...Object.fromEntries(changed), ...(home && { account: home.account }) },
      points: listChangedPoints(drafts, values),
      removed: rows.filter((row) => !drafts.some((draft) => draft.row === row)),
    });
    location.hash = hrefOf('members', [String(id)]);
  };
  const title = page ? words().edit : words().add;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={save} onClose={onClose}>
      <div class="member-form">
        <DetailFields details={page?.details ?? { name: home?.name ?? '' }} />
        {drafts.map((draft) => (
          <PointFields
            key={draft.slot}
            draft={draft}
            onRemove={() => setDrafts(drafts.filter((other) => other !== draft))}
          />
        ))}
        {isSharing && (
          <button type="button" class="soft" onClick={addDraft}>
            {words().addPoint}
          </button>
        )}
        {firstOpenDay && (
          <Input
            label={factWords().since}
            name="since"
            type="date"
            value={firstOpenDay}
            hint={factWords().formHint}
            isRequired
          />
        )}
      </div>
    </FormSheet>
  );
}
