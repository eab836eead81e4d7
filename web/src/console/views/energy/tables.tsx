// The tables of the views "Energy" and "Annual accounts".
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { language } from '../../../show/language.js';
import { writeAmount } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import { type Column, Table } from '../../kit/controls.js';
import { formatCents, formatDate, formatMonth } from '../../kit/format.js';
import { type Energy, formatEnergy, formatShare, type Report } from './charts.js';
import { words } from './words.js';
import { PERCENT_DECIMALS } from '../tariffs/tariffTable.js';

const FIRST_ROWS = 12;

function listEnergyColumns<Row extends Energy>(): Column<Row>[] {
  return (['used', 'bought', 'generated', 'sold'] as const).map((field) => ({
    title: words().energy[field],
    render: (row) => (row[field] === 0 ? '–' : formatEnergy(row[field])),
    isNumber: true,
    isMinor: field === 'used' || field === 'generated',
  }));
}

/** Shows the first rows, and the others on request. */
function LongTable<Row>(props: Parameters<typeof Table<Row>>[0]): JSX.Element {
  const [showsAll, showAll] = useState(false);
  const { rows } = props;
  return (
    <>
      <Table {...props} rows={showsAll ? rows : rows.slice(0, FIRST_ROWS)} />
      {!showsAll && rows.length > FIRST_ROWS && (
        <button type="button" class="soft show-all" data-reads onClick={() => showAll(true)}>
          {words().view.showAll({ count: rows.length })}
        </button>
      )}
    </>
  );
}

export function Months({ energy: { months } }: Report): JSX.Element {
  const texts = words().energy;
  const columns: Column<(typeof months)[number]>[] = [
    { title: texts.month, render: ({ date }) => formatMonth(date) },
    ...listEnergyColumns(),
    {
      title: texts.covered,
      render: (row) => formatShare(row.bought, row.used),
      isNumber: true,
      isMinor: true,
    },
  ];
  return (
    <Section title={texts.byMonth}>
      <Table
        label={texts.byMonth}
        rows={months}
        columns={columns}
        findKey={({ date }) => date}
        empty={words().view.nothingBilled}
      />
    </Section>
  );
}

const MemberName = ({ id, name }: { id: number; name: string }): JSX.Element =>
  name === '' ? (
    <span class="quiet wraps">{words().energy.nobody}</span>
  ) : (
    <a class="member-name" href={hrefOf('members', [String(id)])}>
      {name}
    </a>
  );

export function Members({ members }: Report): JSX.Element {
  const texts = words().energy;
  const { compare } = new Intl.Collator(language.value, { numeric: true });
  const rows = [...members].sort(
    (a, b) => Number(a.id === 0) - Number(b.id === 0) || compare(a.name, b.name),
  );
  const columns: Column<(typeof rows)[number]>[] = [
    {
      title: texts.member,
      render: (row) => <MemberName id={row.id} name={row.name || row.number} />,
    },
    ...listEnergyColumns(),
    { title: texts.billed, render: ({ grossCents }) => formatCents(grossCents), isNumber: true },
  ];
  return (
    <Section title={texts.byMember}>
      <LongTable
        label={texts.byMember}
        rows={rows}
        columns={columns}
        findKey={({ id }) => id}
        empty={words().view.nothingBilled}
      />
      <p class="small quiet">{texts.billedHint}</p>
    </Section>
  );
}

type Amount = readonly [label: string, cents: bigint, isSum?: boolean];

const Amounts = ({ rows }: { readonly rows: readonly Amount[] }): JSX.Element => (
  <ul class="rows amounts">
    {rows.map(([label, cents, isSum]) => (
      <li key={label} class={isSum ? 'sum' : undefined}>
        <span>{label}</span>
        <span>{formatCents(cents)}</span>
      </li>
    ))}
  </ul>
);

export function Income({ money }: Report): JSX.Element {
  const texts = words().money;
  const undeducted: Amount[] = [[texts.undeductedVat, -money.undeductedVatCents]];
  const others: Amount[] = [
    [texts.writeOffs, -money.writeOffCents],
    [texts.bankCharges, -money.bankChargesCents],
    ...money.categories.map(
      ({ category, cents }): Amount => [
        category === 'other' ? texts.other : words().categories[category],
        cents,
      ],
    ),
  ];
  return (
    <Amounts
      rows={[
        [texts.sales, money.salesCents],
        [texts.purchases, money.undeductedVatCents - money.purchasesCents],
        ...undeducted.filter(([, cents]) => cents !== 0n),
        [texts.margin, money.marginCents, true],
        [texts.fees, money.feesCents],
        ...others.filter(([, cents]) => cents !== 0n),
        [texts.result, money.resultCents, true],
      ]}
    />
  );
}

export function Vat({ money: { vat, undeductedVatCents } }: Report): JSX.Element {
  const texts = words().money;
  const columns: Column<(typeof vat)[number]>[] = [
    { title: texts.side, render: ({ side }) => <span class="wraps">{texts.sides[side]}</span> },
    {
      title: texts.rate,
      render: ({ category, ratePpm }) => (
        <span class="wraps">
          {category === 'S'
            ? `${writeAmount(ratePpm, PERCENT_DECIMALS)}\u00a0%`
            : texts.categories[category]}
        </span>
      ),
    },
    { title: texts.netAmount, render: ({ netCents }) => formatCents(netCents), isNumber: true },
    { title: texts.vatAmount, render: ({ vatCents }) => formatCents(vatCents), isNumber: true },
  ];
  return (
    <Section title={texts.vat}>
      <Table
        label={texts.vat}
        rows={vat}
        columns={columns}
        findKey={({ side, category, ratePpm }) => `${side} ${category} ${ratePpm}`}
        empty={words().view.nothingBilled}
      />
      {undeductedVatCents !== 0n && (
        <p class="small quiet">
          {texts.undeductedHint({ amount: formatCents(undeductedVatCents) })}
        </p>
      )}
    </Section>
  );
}

/** Opening assets plus result equal closing assets. */
export function Change({ assets, money, balanceDate }: Report): JSX.Element {
  const texts = words().assets;
  const broughtIn: Amount[] = [[`+ ${texts.broughtIn}`, assets.broughtInCents]];
  const terms: Amount[] = [
    [texts.netOn({ day: formatDate(assets.openingDate) }), assets.openingCents],
    ...broughtIn.filter(([, cents]) => cents !== 0n),
    [`+ ${words().money.result}`, money.resultCents],
    [`= ${texts.netOn({ day: formatDate(balanceDate) })}`, assets.closingCents],
  ];
  return (
    <dl class="energy-figures asset-change">
      {terms.map(([label, cents]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{formatCents(cents)}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Assets({ assets, balanceDate }: Report): JSX.Element {
  const texts = words().assets;
  const { openingCents, closingCents } = assets;
  const total = { label: texts.net, openingCents, closingCents };
  const rows = assets.rows.map((row) => ({ ...row, label: texts.positions[row.position] }));
  const show = (row: typeof total, text: string) => (row === total ? <b>{text}</b> : text);
  const createColumn = (date: string, field: 'openingCents' | 'closingCents') => ({
    title: formatDate(date),
    render: (row: typeof total) => show(row, formatCents(row[field])),
    isNumber: true,
  });
  return (
    <Section title={texts.title}>
      <Table
        label={texts.title}
        rows={[...rows, total]}
        columns={[
          {
            title: texts.position,
            render: (row) => <span class="wraps">{show(row, row.label)}</span>,
          },
          createColumn(assets.openingDate, 'openingCents'),
          createColumn(balanceDate, 'closingCents'),
        ]}
        findKey={({ label }) => label}
        empty=""
      />
      <p class="small quiet">{texts.hint}</p>
    </Section>
  );
}

export function OpenItems({ openItems, balanceDate }: Report): JSX.Element {
  const texts = words().balances;
  const title = texts.openItems({ day: formatDate(balanceDate) });
  const columns: Column<(typeof openItems)[number]>[] = [
    {
      title: words().energy.member,
      render: ({ member, name }) =>
        member < 0 ? texts.tie : <MemberName id={member} name={name} />,
    },
    { title: texts.item, render: ({ label }) => label || texts.credit },
    { title: texts.date, render: ({ date }) => formatDate(date), isMinor: true },
    { title: texts.open, render: ({ openCents }) => formatCents(openCents), isNumber: true },
  ];
  return (
    <Section title={title}>
      <LongTable
        label={title}
        rows={openItems}
        columns={columns}
        findKey={({ item }) => item}
        empty={texts.nothingOpen}
      />
    </Section>
  );
}
