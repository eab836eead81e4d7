// The fees by month, by year and once: what holds from when, and the form that adds or changes one.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { unit } from '../../../show/numbers.js';
import { call, type ResultOf } from '../../kit/api.js';
import { type Column, Table } from '../../kit/controls.js';
import { formatDate } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, Select, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { readSigned, writeSigned, writeCents } from '../../kit/signed.js';
import { PERCENT_DECIMALS } from '../tariffs/tariffTable.js';
import { describeFee, type Fee, feeWords } from './words.js';

/** The first day of a fee that has held since billing began. */
const ALWAYS = '1970-01-01';

interface SheetProps {
  readonly list: ResultOf<'fees_list'>;
  /** Undefined adds one. */
  readonly fee: Fee | undefined;
  readonly onClose: () => void;
}

const saveFee = (values: Values, id: number | undefined) =>
  call('fees_save', {
    id,
    changesFrom: values.changesFrom || undefined,
    name: values.name ?? '',
    amount: readSigned(values.amount, 2),
    per: values.per as Fee['per'],
    each: values.each as Fee['each'],
    vatPercent: readDecimal(values.vat, PERCENT_DECIMALS),
    members: values.members as Fee['members'],
    group: values.group,
    from: values.from ?? '',
    until: values.until || undefined,
  });

/** Parts of a year or month count by days, so a fee from a later day would be an odd amount. */
function proposeFirstDay({ firstOpenDay, closedUntil }: SheetProps['list'], per: string): string {
  if (per === 'month' && closedUntil === undefined) return `${firstOpenDay.slice(0, 7)}-01`;
  if (per !== 'year') return firstOpenDay;
  // In January, December may still be open, and its year must not be charged in arrears.
  const today = session.value?.today ?? '';
  return `${(today > firstOpenDay ? today : firstOpenDay).slice(0, 4)}-01-01`;
}

function FeeSheet({ list, fee, onClose }: SheetProps): JSX.Element {
  const words = feeWords();
  const [per, setPer] = useState<string>(fee?.per ?? 'year');
  const names = [...new Set([...list.groups, fee?.group ?? ''])].filter(Boolean);
  const groups = Object.fromEntries([['', words.allGroups], ...names.map((name) => [name, name])]);
  return (
    <FormSheet
      title={fee ? words.change : words.add}
      verb={words.save}
      onSubmit={(values) => saveFee(values, fee?.id)}
      onClose={onClose}
    >
      <Input label={words.name} name="name" value={fee?.name} hint={words.nameHint} />
      {fee && (
        <Input label={words.changesFrom} name="changesFrom" type="date" hint={words.changeHint} />
      )}
      <div class="fields price-fields">
        <Input
          label={words.amountIn({ currency: unit.value.currency })}
          name="amount"
          type="decimal"
          value={fee && writeCents(fee.cents)}
          isRequired
        />
        <Input
          label={words.vat}
          name="vat"
          type="decimal"
          value={fee && writeSigned(fee.vatPpm, PERCENT_DECIMALS)}
        />
        <Select label={words.period} name="per" value={per} options={words.per} onChange={setPer} />
        <Select label={words.counted} name="each" value={fee?.each} options={words.each} />
        <Select label={words.payers} name="members" value={fee?.members} options={words.members} />
        {(names.length > 1 || fee?.group) && (
          <Select label={words.group} name="group" value={fee?.group ?? ''} options={groups} />
        )}
        <Input
          label={words.from}
          name="from"
          type="date"
          value={fee?.from ?? proposeFirstDay(list, per)}
          isRequired
        />
        <Input label={words.until} name="until" type="date" value={fee?.until} />
      </div>

      <p class="note">
        {words.rules} {list.closedUntil && words.closed({ day: formatDate(list.closedUntil) })}{' '}
        {list.closedUntil && words.backdated}
      </p>
    </FormSheet>
  );
}

function RemoveSheet({ fee, onClose }: { fee: Fee; onClose: () => void }): JSX.Element {
  const words = feeWords();
  return (
    <FormSheet
      title={fee.name || words.unnamed}
      verb={words.remove}
      onSubmit={() => call('fees_remove', { id: fee.id })}
      onClose={onClose}
    >
      <p>{words.removeHint}</p>
    </FormSheet>
  );
}

function describeScope({ members, group, from, until }: Fee): string {
  const words = feeWords();
  const parts = [
    from !== ALWAYS && words.since({ day: formatDate(from) }),
    until && words.ends({ day: formatDate(until) }),
    words.members[members],
    group && `${words.group}: ${group}`,
  ];
  return parts.filter(Boolean).join(' · ');
}

export function FeeList(): JSX.Element {
  const words = feeWords();
  const query = useQuery('fees_list', {});
  const [sheet, setSheet] = useState<{ fee?: Fee; removes?: boolean }>();
  const list = query.data;
  const close = (): void => setSheet(undefined);
  const columns: Column<Fee>[] = [
    {
      title: words.name,
      render: (fee) => (
        <span class="wraps">
          {fee.name || words.unnamed}
          <small class="quiet below">{describeScope(fee)}</small>
        </span>
      ),
    },
    { title: words.amount, render: (fee) => <span class="wraps">{describeFee(fee)}</span> },
    {
      title: words.actions,
      isNumber: true,
      render: (fee) => (
        <div class="row-actions">
          <button type="button" class="soft" onClick={() => setSheet({ fee })}>
            {words.edit}
          </button>
          <button type="button" class="soft" onClick={() => setSheet({ fee, removes: true })}>
            {words.remove}
          </button>
        </div>
      ),
    },
  ];
  if (list === undefined) return <Notice of={query} />;
  return (
    <Section title={words.title}>
      <Table
        label={words.title}
        rows={list.fees}
        columns={columns}
        findKey={({ id }) => id}
        empty={words.empty}
      />
      <div class="actions">
        <button type="button" class="soft" onClick={() => setSheet({})}>
          {words.add}
        </button>
      </div>
      {sheet?.fee && sheet.removes && <RemoveSheet fee={sheet.fee} onClose={close} />}
      {sheet && !sheet.removes && <FeeSheet list={list} fee={sheet.fee} onClose={close} />}
    </Section>
  );
}
