// The dialogs of a member's page: moving out, the own supplier, a top-up, and erasure.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { SHARING_PRICE_DECIMALS } from '../../../../../core/src/sharingTariff.js';
import { wordsOf } from '../../../show/language.js';
import { unit, writeAmount } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import { call } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { formatDate } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import type { Page } from './standing.js';
import { memberWords } from './words.js';

export const sheetWords = wordsOf({
  en: {
    moveOut: 'Moves out',
    successor: 'Who takes over the metering points?',
    nobody: 'Nobody',
    newMember: 'A new member',
    newName: 'Name of the new member',
    moveHint: 'The member is billed up to and including this day.',
    closed: (day: string) =>
      `The days up to ${day} are closed. After an earlier move, the next invoices correct them.`,
    endHint: 'The household is billed up to these readings. Left empty, the newest ones count.',
    import: 'Meter reading, import (kWh)',
    export: 'Meter reading, export (kWh)',
    supplier: 'Own supplier',
    supplierHint: 'With these prices, including VAT, the invoices show what the member saves.',
    buy: 'The supplier charges per kWh',
    sell: 'The supplier pays per kWh',
    noSupplier: 'Leave it empty to show no saving.',
    topUp: 'Top up',
    amount: 'Amount',
    topUpHint: 'For money that you received outside the bank statements, such as cash.',
    erase: 'Erase',
    eraseNow: 'Erase for good',
    force: 'Erase anyway',
    deleted: (days: number, files: number) =>
      `This deletes the member’s details, meters and personal link, ${days} days of values ` +
      `and ${files} source files. It cannot be undone.`,
    remains:
      'Invoices stay as long as the law requires, and so does all that is on the chain. ' +
      'Delete your own lists and files yourself.',
    backups: (count: number) =>
      `Backups that still hold the member until you delete them: ${count}.`,
  },
  de: {
    moveOut: 'Zieht aus',
    successor: 'Wer übernimmt die Zählpunkte?',
    nobody: 'Niemand',
    newMember: 'Ein neues Mitglied',
    newName: 'Name des neuen Mitglieds',
    moveHint: 'Das Mitglied wird bis einschließlich zu diesem Tag abgerechnet.',
    closed: (day) =>
      `Die Tage bis ${day} sind abgeschlossen. Liegt der Auszug davor, korrigieren die ` +
      'nächsten Rechnungen das.',
    endHint: 'Der Haushalt wird bis zu diesen Ständen abgerechnet. Leer gelten die neuesten.',
    import: 'Zählerstand Bezug (kWh)',
    export: 'Zählerstand Einspeisung (kWh)',
    supplier: 'Eigener Stromlieferant',
    supplierHint: 'Mit diesen Bruttopreisen zeigen die Rechnungen, was das Mitglied spart.',
    buy: 'Der Lieferant verlangt je kWh',
    sell: 'Der Lieferant zahlt je kWh',
    noSupplier: 'Leer: keine Ersparnis anzeigen.',
    topUp: 'Aufladen',
    amount: 'Betrag',
    topUpHint: 'Für Geld, das Sie außerhalb der Kontoauszüge erhalten haben, etwa in bar.',
    erase: 'Löschen',
    eraseNow: 'Endgültig löschen',
    force: 'Trotzdem löschen',
    deleted: (days, files) =>
      `Gelöscht werden Angaben, Zähler und persönlicher Link, Messwerte von ${days} Tagen ` +
      `und ${files} Quelldateien. Das lässt sich nicht rückgängig machen.`,
    remains:
      'Rechnungen bleiben so lange, wie das Gesetz es verlangt; was auf der Blockchain ' +
      'steht, bleibt ebenfalls. Eigene Listen und Dateien löschen Sie bitte selbst.',
    backups: (count) => `Sicherungen, die das Mitglied enthalten, bis Sie sie löschen: ${count}.`,
  },
  zh: {
    moveOut: '迁出',
    successor: '由谁接手计量点？',
    nobody: '无人接手',
    newMember: '新成员',
    newName: '新成员姓名',
    moveHint: '该成员的费用结算到这一天（含）。',
    closed: (day) => `${day} 及之前的日期已结算。如果迁出日更早，将在下一期账单中更正。`,
    endHint: '该住户的费用结算到这些读数。留空则使用最新读数。',
    import: '用电读数（kWh）',
    export: '上网读数（kWh）',
    supplier: '自己的供电商',
    supplierHint: '填写含税价格后，账单会显示该成员节省了多少。',
    buy: '供电商每 kWh 收取',
    sell: '供电商每 kWh 支付',
    noSupplier: '留空则不显示节省金额。',
    topUp: '充值',
    amount: '金额',
    topUpHint: '用于银行对账单之外收到的款项，例如现金。',
    erase: '删除',
    eraseNow: '永久删除',
    force: '仍然删除',
    deleted: (days, files) =>
      `将删除该成员的资料、电表和个人链接，以及 ${days} 天的数据和 ${files} 个源文件。此操作无法撤销。`,
    remains: '账单按法律要求的期限保留，链上的内容也会保留。您自己的名单和文件请自行删除。',
    backups: (count) => `在您删除之前，仍有 ${count} 个备份包含该成员。`,
  },
});

export interface SheetProps {
  readonly page: Page;
  readonly onClose: () => void;
}

export function MoveOutSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const others = useQuery('members_list', {}).data?.filter(({ id }) => id !== page.id) ?? [];
  const [choice, setChoice] = useState('');
  const move = ({ day = '', name }: Values) => {
    const successor = name ?? (choice === '' ? undefined : Number(choice));
    return call('members_moveOut', { id: page.id, day, successor });
  };
  const title = `${words.moveOut}: ${page.details.name}`;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={move} onClose={onClose}>
      <Input
        label={memberWords().fields.to}
        name="day"
        type="date"
        hint={words.moveHint}
        isRequired
      />
      <Field label={words.successor}>
        <select onChange={({ currentTarget }) => setChoice(currentTarget.value)}>
          <option value="">{words.nobody}</option>
          <option value="new">{words.newMember}</option>
          {others.map(({ id, name, number }) => (
            <option key={id} value={id}>
              {name} ({number})
            </option>
          ))}
        </select>
      </Field>
      {choice === 'new' && <Input label={words.newName} name="name" isRequired />}
      {page.closedUntil && <p class="note">{words.closed(formatDate(page.closedUntil))}</p>}
    </FormSheet>
  );
}

export function EndMeterSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const end = (values: Values) =>
    call('members_endMeter', {
      id: page.id,
      import: readDecimal(values.import, 3),
      export: readDecimal(values.export, 3),
    });
  const title = `${words.moveOut}: ${page.details.name}`;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={end} onClose={onClose}>
      <p>{words.endHint}</p>
      <Input label={words.import} name="import" type="decimal" />
      <Input label={words.export} name="export" type="decimal" />
    </FormSheet>
  );
}

export function SupplierSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const save = (values: Values) => {
    const [buy, sell = '0'] = [values.buy, values.sell].map((text) =>
      readDecimal(text, SHARING_PRICE_DECIMALS),
    );
    const prices = buy === undefined ? undefined : { buy, sell };
    return call('members_setSupplier', { id: page.id, prices });
  };
  const bind = (name: 'buy' | 'sell') => {
    const base = page.supplier?.[name].at(-1)?.base;
    const value = base === undefined ? '' : writeAmount(base, SHARING_PRICE_DECIMALS);
    return { name, value, label: `${words[name]} (${unit.value.currency})` };
  };
  return (
    <FormSheet title={words.supplier} verb={memberWords().save} onSubmit={save} onClose={onClose}>
      <p>{words.supplierHint}</p>
      <Input {...bind('buy')} type="decimal" hint={words.noSupplier} />
      <Input {...bind('sell')} type="decimal" />
    </FormSheet>
  );
}

const createReference = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');

export function TopUpSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  // Pressing the button again after a lost answer must not issue the points twice.
  const [reference] = useState(createReference);
  const topUp = ({ amount }: Values) =>
    call('members_topUp', { id: page.id, reference, amount: readDecimal(amount, 2) ?? '0' });
  const title = `${words.topUp}: ${page.details.name}`;
  const label = `${words.amount} (${unit.value.currency})`;
  return (
    <FormSheet title={title} verb={words.topUp} onSubmit={topUp} onClose={onClose}>
      <Input label={label} name="amount" type="decimal" hint={words.topUpHint} isRequired />
    </FormSheet>
  );
}

export function EraseSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const query = useQuery('members_previewErasure', { id: page.id });
  const { data } = query;
  const erase = async ({ force }: Values): Promise<void> => {
    await call('members_erase', { id: page.id, force: force !== undefined });
    location.hash = hrefOf('members');
  };
  const isPossible = data?.obstacles.every(({ canForce }) => canForce) === true;
  return (
    <FormSheet
      {...{ title: `${words.erase}: ${page.details.name}`, verb: words.eraseNow, onClose }}
      isDisabled={!isPossible}
      onSubmit={erase}
    >
      {data === undefined && <Notice of={query} />}
      {data && <p>{words.deleted(data.days, data.sourceFiles)}</p>}
      <p class="note">
        {words.remains} {data !== undefined && data.backups > 0 && words.backups(data.backups)}
      </p>
      {data?.obstacles.map(({ reason }) => (
        <p key={reason} class="note alarm" lang="en">
          {reason}
        </p>
      ))}
      {isPossible && data.obstacles.length > 0 && (
        <label class="switch field">
          <input type="checkbox" name="force" required />
          {words.force}
        </label>
      )}
    </FormSheet>
  );
}
