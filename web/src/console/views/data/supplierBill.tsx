// Checks the bill of a private grid's supplier against what the members were charged.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { DAY_MS } from '../../../../../core/src/time.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { energy, money, unit, WH_DECIMALS } from '../../../show/numbers.js';
import { call, type Progress, type ResultOf } from '../../kit/api.js';
import { type Column, Table } from '../../kit/controls.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { session } from '../../kit/session.js';

export const supplierWords = selectWords(consolePart, 'supplierBill');

type Check = ResultOf<'supplier_compare'>;
type Row = Check['rows'][number];

const ITEMS = ['import', 'export', 'charged', 'credited', 'fees'] as const;
const isEnergy = (item: Row['item']): boolean => item === 'import' || item === 'export';
const formatFigure = ({ item }: Row, units: bigint | undefined): string =>
  units === undefined ? '–' : isEnergy(item) ? energy(units) : money(units);

function Verdict({ rows, cause, netted, isClosed, forgotten }: Check): JSX.Element {
  const words = supplierWords();
  const renderBilled = (row: Row): JSX.Element => (
    <span class={row.differs ? 'alarm' : undefined}>
      {formatFigure(row, row.bill)}
      {row.differs && <small class="below">{words.differs}</small>}
    </span>
  );
  const columns: Column<Row>[] = [
    { title: words.item, render: ({ item }) => <span class="wraps">{words.items[item]}</span> },
    { title: words.booked, render: (row) => formatFigure(row, row.chain), isNumber: true },
    { title: words.billed, render: renderBilled, isNumber: true },
  ];
  const isCompared = rows.some(({ bill }) => bill !== undefined);
  const sentences = [
    isCompared ? words.causes[cause] : words.nothingGiven,
    netted.length > 0 && words.netted,
    forgotten > 0 && words.forgotten({ count: forgotten }),
    !isClosed && words.notSettled,
  ];
  return (
    <div ref={(element) => element?.scrollIntoView({ block: 'start' })}>
      <p class={cause === 'none' ? 'note' : 'note alarm'} role="status">
        {sentences.filter(Boolean).join(' ')}
      </p>
      <Table
        label={words.title}
        rows={rows}
        columns={columns}
        findKey={({ item }) => item}
        empty=""
      />
    </div>
  );
}

export function SupplierBillSheet({ onClose }: { readonly onClose: () => void }): JSX.Element {
  const words = supplierWords();
  const [check, setCheck] = useState<Check>();
  const monthMs = Date.parse(`${session.value?.today.slice(0, 8)}01`);
  const lastDay = new Date(monthMs - DAY_MS).toISOString().slice(0, 10);
  const compare = async (values: Values, onProgress: (progress: Progress) => void) => {
    setCheck(undefined);
    const figures = ITEMS.map((item) => [
      item,
      readDecimal(values[item], isEnergy(item) ? WH_DECIMALS : 2),
    ]);
    const days = { from: values.from ?? '', to: values.to ?? '' };
    setCheck(
      await call('supplier_compare', { ...days, ...Object.fromEntries(figures) }, onProgress),
    );
    return false;
  };
  return (
    <FormSheet
      title={words.title}
      verb={words.compare}
      onSubmit={compare}
      onClose={onClose}
      isReading
    >
      <p>{words.hint}</p>
      <div class="fields">
        <Input
          label={words.from}
          name="from"
          type="date"
          value={`${lastDay.slice(0, 8)}01`}
          isRequired
        />
        <Input label={words.to} name="to" type="date" value={lastDay} isRequired />
        {ITEMS.map((item) => (
          <Input
            key={item}
            label={`${words.items[item]} (${isEnergy(item) ? 'kWh' : unit.value.currency})`}
            name={item}
            type="decimal"
          />
        ))}
      </div>
      {check && <Verdict {...check} />}
    </FormSheet>
  );
}
