// The dialogs of a metering point: a request, taking over the grid operator's dates, and removal.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call, type Progress, type ResultOf } from '../../kit/api.js';
import { Explained } from '../../kit/explained.js';
import { FormSheet, Input, readDecimal, Select, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { words } from './words.js';

export type Row = ResultOf<'eda_points'>['points'][number];

interface Props {
  readonly row: Row;
  readonly onClose: () => void;
}

export function RequestSheet({ row, onClose }: Props): JSX.Element | null {
  const { point, offers, question } = row;
  const [chosen, choose] = useState<string>();
  const offer = offers.find((one) => one.kind === chosen) ?? offers[0];
  if (offer === undefined) return null;
  const { kind } = offer;
  const send = (
    { day, percent, gridOperator }: Values,
    onProgress: (progress: Progress) => void,
  ): Promise<void> => {
    const request = {
      point,
      kind,
      day,
      gridOperator,
      ...(percent && { percent: Number(readDecimal(percent, 4)) }),
    };
    return call('eda_request', { requests: [request] }, onProgress);
  };
  const options = Object.fromEntries(offers.map((one) => [one.kind, words().kinds[one.kind]]));
  return (
    <FormSheet title={words().kinds[kind]} verb={words().send} onSubmit={send} onClose={onClose}>
      <p class="wraps">{point}</p>
      <Select label={words().kind} name="kind" value={kind} options={options} onChange={choose} />
      {question && (
        <>
          <p>
            <Explained text={question.text} />
          </p>
          <Select
            label={words().fields.gridOperators}
            name="gridOperator"
            options={Object.fromEntries(question.gridOperators.map((id) => [id, id]))}
            isRequired
          />
        </>
      )}
      <div key={kind} class="fields">
        <Input label={words().days[kind]} name="day" type="date" value={offer.day} isRequired />
        {(kind === 'register' || kind === 'factor') && (
          <Input
            label={words().percent}
            name="percent"
            type="decimal"
            value={`${offer.percent}`}
            isRequired
          />
        )}
      </div>
      <p class="quiet">{words().effects[kind]}</p>
    </FormSheet>
  );
}

export function AdoptSheet({ row: { point, difference }, onClose }: Props): JSX.Element {
  const members = useQuery('members_list', difference?.needsMember ? {} : undefined).data;
  const [choice, choose] = useState<string>();
  const adopt = ({ member: id, name }: Values): Promise<void> =>
    call('eda_adopt', { points: [{ point, member: Number(id) || undefined, memberName: name }] });
  // A prefix keeps the members in their order, which keys that are numbers would lose.
  const options = Object.fromEntries([
    ['new', words().newMember],
    ...(members ?? []).map(({ id, name, number }) => [`+${id}`, `${name} (${number})`]),
  ]);
  return (
    <FormSheet title={words().adopt} verb={words().adopt} onSubmit={adopt} onClose={onClose}>
      <p class="wraps">{point}</p>
      <p>{difference && <Explained text={difference.text} />}</p>
      {members && (
        <Select
          label={words().member}
          name="member"
          value={choice ?? `+${difference?.member}`}
          options={options}
          onChange={choose}
          isRequired
        />
      )}
      {choice === 'new' && <Input label={words().newName} name="name" isRequired />}
      <p class="quiet">{words().adoptHint}</p>
    </FormSheet>
  );
}

export const RemoveSheet = ({ row: { point }, onClose }: Props): JSX.Element => (
  <FormSheet
    title={words().remove}
    verb={words().remove}
    onSubmit={() => call('eda_removePoint', { point })}
    onClose={onClose}
  >
    <p class="wraps">{point}</p>
    <p>{words().removeHint}</p>
  </FormSheet>
);
