// The choices that make a file of meter data readable, and giving an unknown point to a member.
import type { JSX } from 'preact';
import { wordsOf } from '../../../show/language.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { FormSheet, Input, Select, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { NEW_POINT } from '../members/memberForm.js';
import { memberWords } from '../members/words.js';

const words = wordsOf({
  en: {
    read: 'Read again',
    usual: 'As the file says',
    other: 'Other choices',
    member: 'Member',
    replaces: 'This replaces what was read from this file before.',
    timezone: 'Time zone of the file',
    unit: 'Unit',
    dates: 'Order of dates',
    dmy: 'Day, month',
    mdy: 'Month, day',
    stamps: 'A time marks',
    start: 'the start of its interval',
    end: 'the end of its interval',
    registers: 'The numbers are',
    yes: 'meter readings that keep rising',
    holds: (column: string) => `The column “${column}” holds`,
    columns: {
      time: 'Column of the time',
      home: 'Column of the metering point',
      load: 'Column of consumption',
      pv: 'Column of generation',
      net: 'Column of import minus export',
    },
    assign: 'Assign and import',
    adds:
      'The member gets this as a further metering point. If they have it under another ' +
      'number, rename the file to that number and drop it again, or the energy counts ' +
      'twice.',
  },
  de: {
    read: 'Erneut lesen',
    usual: 'Wie in der Datei',
    other: 'Weitere Angaben',
    member: 'Mitglied',
    replaces: 'Das ersetzt, was zuvor aus dieser Datei gelesen wurde.',
    timezone: 'Zeitzone der Datei',
    unit: 'Einheit',
    dates: 'Reihenfolge im Datum',
    dmy: 'Tag, Monat',
    mdy: 'Monat, Tag',
    stamps: 'Eine Uhrzeit bezeichnet',
    start: 'den Beginn des Intervalls',
    end: 'das Ende des Intervalls',
    registers: 'Die Zahlen sind',
    yes: 'fortlaufende Zählerstände',
    holds: (column) => `Die Spalte „${column}“ enthält`,
    columns: {
      time: 'Spalte der Zeit',
      home: 'Spalte des Zählpunkts',
      load: 'Spalte des Verbrauchs',
      pv: 'Spalte der Erzeugung',
      net: 'Spalte Bezug minus Einspeisung',
    },
    assign: 'Zuordnen und importieren',
    adds:
      'Das Mitglied erhält damit einen weiteren Zählpunkt. Hat es ihn schon unter anderer ' +
      'Nummer, benennen Sie die Datei nach dieser Nummer und legen Sie sie erneut ab. ' +
      'Sonst zählt die Energie doppelt.',
  },
  zh: {
    read: '重新读取',
    usual: '以文件为准',
    other: '其他选项',
    member: '成员',
    replaces: '这将替换之前从该文件读取的内容。',
    timezone: '文件的时区',
    unit: '单位',
    dates: '日期顺序',
    dmy: '日、月',
    mdy: '月、日',
    stamps: '时间表示',
    start: '时段的开始',
    end: '时段的结束',
    registers: '数字是',
    yes: '持续累加的电表读数',
    holds: (column) => `“${column}”列的内容是`,
    columns: {
      time: '时间列',
      home: '计量点列',
      load: '用电列',
      pv: '发电列',
      net: '用电减上网列',
    },
    assign: '分配并导入',
    adds: '这会为该成员新增一个计量点。如果该计量点已用其他编号登记，请把文件改名为该编号后重新拖入，否则电量会重复计算。',
  },
});

export type Reading = NonNullable<ParamsOf<'data_import'>['reading']>;
export type Outcome = ResultOf<'data_import'>[number] & { file: File; reading: Reading };

const listAsIs = (names: readonly string[]): Values =>
  Object.fromEntries(names.map((name) => [name, name]));

function createControls({ reading, column }: Outcome) {
  const text = words();
  const select = (name: Exclude<keyof Reading, 'columns'>, options: Values): JSX.Element => (
    <Select
      {...{ name, label: text[name], value: String(reading[name] ?? '') }}
      options={{ '': text.usual, ...options }}
    />
  );
  const { consumption, generation } = memberWords().directions;
  const named: Readonly<Record<string, string | undefined>> = reading.columns ?? {};
  return {
    timezone: select('timezone', listAsIs(['UTC', ...Intl.supportedValuesOf('timeZone')])),
    unit: select('unit', listAsIs(['kWh', 'Wh', 'MWh', 'kW', 'W'])),
    stamps: select('stamps', { start: text.start, end: text.end }),
    dates: select('dates', { dmy: text.dmy, mdy: text.mdy }),
    registers: select('registers', { true: text.yes }),
    columns:
      column === undefined ? (
        Object.entries(text.columns).map(([name, label]) => (
          <Input key={name} name={name} label={label} value={named[name]} />
        ))
      ) : (
        <Select
          name="kind"
          label={text.holds(column)}
          isRequired
          options={{ load: consumption, pv: generation }}
        />
      ),
  };
}

function readChoices({ column = '', reading }: Outcome, values: Values): Reading {
  const { timezone, unit, stamps, dates, registers, kind, direction: _, ...columns } = values;
  const chosen = Object.entries({ timezone, unit, stamps, dates, registers: registers === 'true' });
  return {
    ...Object.fromEntries(chosen.filter(([, value]) => value)),
    columns: kind === undefined ? columns : { ...reading.columns, [kind]: column },
  };
}

/** Enedis states no direction, so its reader looks for a word in the file's name. */
const takesDirection = ({ format, name }: Outcome): boolean =>
  /enedis/i.test(format) && !name.includes('/');

function renameFile(file: File, direction: string | undefined): File {
  if (direction === undefined) return file;
  const name = file.name.replace(/(production|injection)-?/gi, '');
  return new File([file], direction === 'generation' ? `production-${name}` : name);
}

interface ReadingSheetProps {
  readonly outcome: Outcome;
  readonly onRead: (reading: Reading, file: File) => Promise<void>;
  readonly onClose: () => void;
}

export function ReadingSheet({ outcome, onRead, onClose }: ReadingSheetProps): JSX.Element {
  const controls = Object.entries(createControls(outcome));
  const render = (areSuggested: boolean) =>
    controls
      .filter(([name]) => outcome.choices.some((choice) => choice === name) === areSuggested)
      .map(([, control]) => control);
  const read = (values: Values) =>
    onRead(readChoices(outcome, values), renameFile(outcome.file, values.direction));
  const { fields, directions } = memberWords();
  const direction = /production|injection/i.test(outcome.name) ? 'generation' : 'consumption';
  return (
    <FormSheet title={outcome.name} verb={words().read} onSubmit={read} onClose={onClose}>
      {!outcome.isRefused && <p class="quiet">{words().replaces}</p>}
      {takesDirection(outcome) && (
        <Select name="direction" label={fields.direction} options={directions} value={direction} />
      )}
      {render(true)}
      <details class="field" open={outcome.choices.length === 0}>
        <summary>{words().other}</summary>
        <div class="fields">{render(false)}</div>
      </details>
    </FormSheet>
  );
}

interface AssignSheetProps {
  readonly point: Outcome['unknown'][number];
  readonly onAssigned: () => Promise<void>;
  readonly onClose: () => void;
}

export function AssignSheet({ point, onAssigned, onClose }: AssignSheetProps): JSX.Element {
  const members = useQuery('members_list', {}).data ?? [];
  const options = members.map(({ id, name, number }) => [id, `${name} (${number})`]);
  const assign = async ({ member, from = '' }: Values): Promise<void> => {
    const points = [{ ...NEW_POINT, id: point.id, direction: point.direction, from }];
    await call('members_save', { id: Number(member), points });
    await onAssigned();
  };
  return (
    <FormSheet
      {...{ title: point.id, verb: words().assign, onClose }}
      isDisabled={members.length === 0}
      onSubmit={assign}
    >
      <Select
        name="member"
        label={words().member}
        options={Object.fromEntries(options)}
        isRequired
      />
      <Input name="from" label={memberWords().fields.from} type="date" />
      <p class="note">{words().adds}</p>
    </FormSheet>
  );
}
