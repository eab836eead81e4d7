// The open items by member, those that need attention first, and settling one outside the bank.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Badge, type Column, Table, Field } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Reminded } from './reminded.js';
import { describeReturn, hindranceWords } from './reasons.js';
import { FormSheet, Input, Select, type Values } from '../../kit/formSheet.js';
import { readCents, writeCents } from '../../kit/signed.js';
import { groupByMember } from '../../kit/byMember.js';
import { magnitude, sumOf } from '../../../../../core/src/amount.js';

const words = selectWords(consolePart, 'bankOpenItems');

type Item = ResultOf<'bank_items'>[number];
/** The open items of one member. */
type Row = readonly [Item, ...Item[]];

const needsAttention = ({ state }: Item): boolean => state === 'returned' || state === 'overdue';

/** The item that speaks for a member's row has the sign of their balance. */
function selectMain(all: Row): Item {
  const balance = sumOf(all.map(({ cents }) => cents));
  const items = all.filter(({ cents }) => cents * balance >= 0n);
  const free = items.find(({ state }) => state !== 'inFile');
  return items.find(needsAttention) ?? free ?? items[0] ?? all[0];
}

type Kind = ParamsOf<'bank_settle'>['kind'];

/** The first is proposed. */
function listKinds({ kind, hindrance }: Item): Kind[] {
  if (kind === 'payout') return ['cash', 'offset'];
  return hindrance === 'owes' || hindrance === 'netted'
    ? ['offset', 'cash', 'writeOff']
    : ['cash', 'writeOff', 'offset'];
}

const nameItem = ({ kind, label, number }: Item): string =>
  kind === 'credit' ? words().credit : label || number;

function Settle({
  items,
  onClose,
}: {
  readonly items: Row;
  readonly onClose: () => void;
}): JSX.Element {
  const w = words();
  const free = items.filter(({ state }) => state !== 'inFile');
  const [item, choose] = useState(selectMain(items));
  const book = ({ kind, amount }: Values) =>
    call('bank_settle', { number: item.number, kind: kind as Kind, cents: readCents(amount) });
  const kinds = Object.fromEntries(listKinds(item).map((kind) => [kind, w[kind]]));
  const open = writeCents(magnitude(item.cents));
  return (
    <FormSheet
      title={`${item.name} · ${nameItem(item)}`}
      verb={w.book}
      onSubmit={book}
      onClose={onClose}
    >
      {free.length > 1 && (
        <Field label={w.number}>
          <select
            onChange={({ currentTarget }) => choose(free[currentTarget.selectedIndex] ?? item)}
          >
            {free.map((one) => (
              <option key={one.number} selected={one === item}>
                {nameItem(one)}: {formatCents(one.cents)}
              </option>
            ))}
          </select>
        </Field>
      )}
      <div key={item.number}>
        <Select label={w.how} name="kind" options={kinds} />
        <Input label={w.sum} hint={w.undo} name="amount" type="decimal" value={open} isRequired />
      </div>
    </FormSheet>
  );
}

function State(item: Item): JSX.Element {
  const { state, cents, hindrance, returnCode } = item;
  const why = state === 'returned' ? describeReturn(returnCode) : '';
  return (
    <>
      <Badge tone={needsAttention(item) ? 'alarm' : 'open'}>
        {words()[state === 'open' && cents < 0n ? 'payable' : state]}
      </Badge>{' '}
      <Reminded level={item.reminderLevel} />
      <small class="quiet bank-why">
        {why || (state !== 'inFile' && hindrance && hindranceWords()[hindrance])}
      </small>
    </>
  );
}

function Numbers(items: Row): JSX.Element | string {
  if (items.length === 1) return nameItem(items[0]);
  return (
    <details>
      <summary>{words().several({ n: items.length })}</summary>
      {items.map((item) => (
        <div key={item.number}>
          {nameItem(item)}: {formatCents(item.cents)} <State {...item} />
        </div>
      ))}
    </details>
  );
}

function listColumns(onSettle: (items: Row) => void): Column<Row>[] {
  const w = words();
  const offerSettling = (items: Row): JSX.Element | false =>
    selectMain(items).state !== 'inFile' && (
      <button type="button" class="soft" onClick={() => onSettle(items)}>
        {w.settle}
      </button>
    );
  return [
    { title: w.member, render: ([{ name }]) => <bdi>{name}</bdi> },
    { title: w.number, render: Numbers, isMinor: true, isCaption: true },
    { title: w.due, render: (items) => formatDate(selectMain(items).dueDate), isMinor: true },
    { title: w.state, render: (items) => <State {...selectMain(items)} /> },
    {
      title: w.amount,
      render: (items) => formatCents(sumOf(items.map(({ cents }) => cents))),
      isNumber: true,
    },
    { title: w.byHand, render: offerSettling, isNumber: true },
  ];
}

const FIRST_ROWS = 50;

export function OpenItems(): JSX.Element {
  const query = useQuery('bank_items', {});
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(FIRST_ROWS);
  const [settling, setSettling] = useState<Row>();
  if (query.data === undefined) return <Notice of={query} />;
  if (query.data.length === 0) return <p class="quiet">{words().empty}</p>;
  const isFound = ({ name, number, label, memberNumber, reference }: Item): boolean =>
    `${name} ${number} ${label} ${memberNumber} ${reference}`
      .toLowerCase()
      .includes(search.trim().toLowerCase());
  const rows = groupByMember(query.data)
    .filter((items) => items.some(isFound))
    .sort((a, b) => Number(b.some(needsAttention)) - Number(a.some(needsAttention)));
  return (
    <>
      <input
        type="search"
        aria-label={words().search}
        placeholder={words().search}
        onInput={({ currentTarget }) => setSearch(currentTarget.value)}
      />
      <Table
        label={words().items}
        rows={rows.slice(0, limit)}
        columns={listColumns(setSettling)}
        findKey={([{ member }]) => member}
        empty={words().none}
      />
      {rows.length > limit && (
        <button type="button" class="soft" data-reads onClick={() => setLimit(Infinity)}>
          {words().all} ({rows.length})
        </button>
      )}
      {settling && <Settle items={settling} onClose={() => setSettling(undefined)} />}
    </>
  );
}
