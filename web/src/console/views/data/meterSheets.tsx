// The dialogs of a private grid's meters: binding a gateway's meter, replacing one, and correcting
// a reading.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { listMoments } from '../../../../../bills/src/calendar.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Sheet } from '../../../kit/sheet.js';
import { selectWords } from '../../../show/language.js';
import { clock, energy, unit, WH_DECIMALS, writeAmount } from '../../../show/numbers.js';
import { call, Failure, type ResultOf } from '../../kit/api.js';
import { type Column, Field, Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, Select, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { memberWords } from '../members/words.js';

export const meterWords = selectWords(consolePart, 'meterSheets');

type Meter = ResultOf<'data_meters'>[number];
type Reading = ResultOf<'meters_readings'>['readings'][number];

export interface MeterSheetProps {
  readonly meter: Meter & { readonly member: number };
  readonly onClose: () => void;
}

const readKwh = (text: string | undefined): string => readDecimal(text, WH_DECIMALS) ?? '0';
const readRegisters = (values: Values) => ({
  import: readKwh(values.import),
  export: readKwh(values.export),
});

const Registers = (props: { importValue?: string; exportValue?: string }): JSX.Element => (
  <div class="fields">
    <Input
      label={meterWords().import}
      name="import"
      type="decimal"
      value={props.importValue}
      isRequired
    />
    <Input
      label={meterWords().export}
      name="export"
      type="decimal"
      value={props.exportValue}
      isRequired
    />
  </div>
);

export function BindSheet({ onClose }: Pick<MeterSheetProps, 'onClose'>): JSX.Element {
  const words = meterWords();
  const markets = useQuery('meters_markets', {}).data ?? [];
  const query = useQuery('members_list', {});
  const free = (query.data ?? []).filter(
    ({ id, state }) => id !== undefined && ['notJoined', 'noMeter', 'movedOut'].includes(state),
  );
  const [chosen, setChosen] = useState('');
  const isNew = free.find(({ id }) => String(id) === chosen)?.account === '';
  const bind = (values: Values) => {
    const publicKey = (values.publicKey ?? '').trim().toLowerCase();
    if (!/^[0-9a-f]{64}$/.test(publicKey)) throw new Failure('USAGE', words.noKey);
    return call('meters_bind', {
      id: Number(chosen),
      publicKey,
      number: values.number ?? '',
      market: values.market,
      maxImport: readDecimal(values.maxImport, WH_DECIMALS),
      maxExport: readDecimal(values.maxExport, WH_DECIMALS),
      ...readRegisters(values),
    });
  };
  return (
    <FormSheet title={words.bind} verb={words.bindNow} onSubmit={bind} onClose={onClose}>
      <p>{words.bindHint}</p>
      <Notice of={query} />
      <Field label={words.member} hint={query.data && free.length === 0 ? words.nobody : undefined}>
        <select required onChange={({ currentTarget }) => setChosen(currentTarget.value)}>
          <option value="">–</option>
          {free.map(({ id, name, number }) => (
            <option key={id} value={id}>
              {name} ({number})
            </option>
          ))}
        </select>
      </Field>
      <Input label={words.number} name="number" isRequired />
      <Input label={words.publicKey} name="publicKey" hint={words.keyHint} isRequired />
      <Registers />
      {isNew && (
        <div class="fields">
          <Input label={words.maxImport} name="maxImport" type="decimal" isRequired />
          <Input label={words.maxExport} name="maxExport" type="decimal" hint={words.isFixed} />
        </div>
      )}
      {markets.length > 1 && (
        <Select
          label={words.market}
          name="market"
          options={Object.fromEntries(markets.map((id) => [id, id]))}
          isRequired
        />
      )}
    </FormSheet>
  );
}

/** `text` is written as 2026-12-22T10:40, on the community's clocks. */
function parseLocalTime(text: string): number {
  const [ms] = listMoments(unit.value.timeZone, Date.parse(`${text}Z`));
  if (ms === undefined) throw new Failure('USAGE', meterWords().noSuchTime);
  return ms;
}

export function ReplaceSheet({ meter, onClose }: MeterSheetProps): JSX.Element {
  const words = meterWords();
  const replace = (values: Values) =>
    call('meters_replace', {
      id: meter.member,
      number: values.number ?? '',
      atMs: values.at ? parseLocalTime(values.at) : undefined,
      oldImport: readKwh(values.oldImport),
      oldExport: readKwh(values.oldExport),
      ...readRegisters(values),
    });
  const last = {
    time: formatTime(meter.lastMs),
    import: energy(meter.importWh, WH_DECIMALS),
    export: energy(meter.exportWh, WH_DECIMALS),
  };
  const title = `${words.replace}: ${meter.name}`;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={replace} onClose={onClose}>
      <p>{words.replaceHint(last)}</p>
      <Field label={words.at} hint={words.atHint}>
        <input type="datetime-local" name="at" />
      </Field>
      <div class="fields">
        <Input label={words.oldImport} name="oldImport" type="decimal" isRequired />
        <Input label={words.oldExport} name="oldExport" type="decimal" isRequired />
      </div>
      <Input label={words.newNumber} name="number" hint={words.resetHint} isRequired />
      <Registers />
    </FormSheet>
  );
}

function CorrectSheet({ meter, reading, onClose }: MeterSheetProps & { reading: Reading }) {
  const words = meterWords();
  const correct = (values: Values) =>
    call('meters_correct', { id: meter.member, endMs: reading.endMs, ...readRegisters(values) });
  const title = `${words.correctReading}: ${meter.name}`;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={correct} onClose={onClose}>
      <p>{words.correctHint({ time: formatTime(reading.shownMs) })}</p>
      <Registers
        importValue={writeAmount(reading.importWh, WH_DECIMALS)}
        exportValue={writeAmount(reading.exportWh, WH_DECIMALS)}
      />
    </FormSheet>
  );
}

export function ReadingsSheet({ meter, onClose }: MeterSheetProps): JSX.Element {
  const words = meterWords();
  const [day, setDay] = useState<string>();
  const [wrong, setWrong] = useState<Reading>();
  const query = useQuery('meters_readings', { id: meter.member, day });
  if (wrong !== undefined)
    return <CorrectSheet meter={meter} reading={wrong} onClose={() => setWrong(undefined)} />;
  const renderTime = ({ shownMs, isSpread }: Reading): JSX.Element => (
    <>
      {clock(shownMs)}
      {isSpread && <small class="quiet below">{words.spread}</small>}
    </>
  );
  const renderButton = (reading: Reading): JSX.Element => (
    <button
      type="button"
      class="soft"
      aria-label={`${words.correct} ${clock(reading.shownMs)}`}
      onClick={() => setWrong(reading)}
    >
      {words.correct}
    </button>
  );
  const columns: Column<Reading>[] = [
    { title: words.time, render: renderTime },
    { title: words.importColumn, render: (one) => energy(one.importWh, 3), isNumber: true },
    { title: words.exportColumn, render: (one) => energy(one.exportWh, 3), isNumber: true },
    { title: words.action, render: renderButton, isNumber: true },
  ];
  return (
    <Sheet title={`${words.readings}: ${meter.name}`} onClose={onClose}>
      <Field label={words.day}>
        <input
          type="date"
          value={day ?? query.data?.day}
          onChange={({ currentTarget }) => setDay(currentTarget.value || undefined)}
        />
      </Field>
      <Notice of={query} />
      {query.data && (
        <Table
          label={words.readings}
          rows={query.data.readings}
          columns={columns}
          findKey={({ endMs }) => endMs}
          empty={words.noReadings}
        />
      )}
    </Sheet>
  );
}
