// New prices of a sharing community, from a form or a file, with a preview before publishing.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import {
  SHARING_PRICE_DECIMALS,
  type SharingTariff,
} from '../../../../../core/src/sharingTariff.js';
import { Section } from '../../../kit/section.js';
import { wordsOf } from '../../../show/language.js';
import { unit, writeAmount } from '../../../show/numbers.js';
import { call, type ParamsOf, type ResultOf, uploadFile } from '../../kit/api.js';
import { FileDrop, Form } from '../../kit/controls.js';
import { formatDate } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Effect } from './effect.js';
import { PERCENT_DECIMALS, priceWords, TariffTable } from './tariffTable.js';

export const tariffWords = wordsOf({
  en: {
    title: 'New prices',
    from: 'From',
    monthlyFee: 'Monthly fee',
    vat: 'VAT (%)',
    creditVat: 'VAT on credits (%)',
    creditHint: 'Only for producers who are liable for VAT.',
    net: 'Enter all prices before VAT.',
    preview: 'Preview',
    publish: 'Publish',
    file: 'Price groups, times of day or an index need a tariff file',
    drop: 'Drop a tariff file here (TOML), or choose it',
    flattens: 'The present prices have groups, times or fees that this form would replace.',
    pricesFrom: (day: string) => `Prices from ${day}`,
    retroactive: 'This day has begun, so the invoices will say that the prices are retroactive.',
    closed: (day: string) => `The days up to ${day} are closed and keep their prices.`,
    ungrouped: 'These prices lack the price group of these members, who could not be billed:',
  },
  de: {
    title: 'Neue Preise',
    from: 'Ab',
    monthlyFee: 'Monatsbeitrag',
    vat: 'Umsatzsteuer (%)',
    creditVat: 'Umsatzsteuer auf Gutschriften (%)',
    creditHint: 'Nur für steuerpflichtige Erzeuger.',
    net: 'Geben Sie alle Preise netto an.',
    preview: 'Vorschau',
    publish: 'Veröffentlichen',
    file: 'Preisgruppen, Tageszeiten oder ein Index brauchen eine Tarifdatei',
    drop: 'Tarifdatei (TOML) hier ablegen oder auswählen',
    flattens:
      'Die jetzigen Preise haben Gruppen, Zeiten oder Gebühren, die dieses Formular ersetzt.',
    pricesFrom: (day) => `Preise ab ${day}`,
    retroactive:
      'Dieser Tag hat schon begonnen. Die Rechnungen nennen die Preise daher rückwirkend.',
    closed: (day) => `Die Tage bis ${day} sind abgeschlossen und behalten ihre Preise.`,
    ungrouped: 'Es fehlt die Preisgruppe dieser Mitglieder; sie ließen sich nicht abrechnen:',
  },
  zh: {
    title: '新价格',
    from: '生效日',
    monthlyFee: '月费',
    vat: '增值税（%）',
    creditVat: '付款的增值税（%）',
    creditHint: '仅适用于须缴增值税的发电方。',
    net: '所有价格均填写税前金额。',
    preview: '预览',
    publish: '发布',
    file: '价格组、分时电价或指数价格需要使用价格文件',
    drop: '将价格文件（TOML）拖到这里，或点击选择',
    flattens: '现行价格含有分组、时段或费用，使用此表单会将其替换。',
    pricesFrom: (day) => `${day} 起的价格`,
    retroactive: '该日期已经开始，账单上会注明价格为追溯生效。',
    closed: (day) => `${day} 及之前的日期已结算，价格不变。`,
    ungrouped: '新价格缺少以下成员所在的价格组，将无法为其出账：',
  },
});

type Source = ParamsOf<'tariffs_preview'>;
type Preview = ResultOf<'tariffs_preview'>;

function fitsForm({ groups }: SharingTariff): boolean {
  const [group, other] = groups;
  if (group === undefined || other || group.restBuy || group.restSell) return false;
  const bands = [...group.buy, ...group.sell];
  const isFlat = bands.length === 2 && bands.every(({ index }) => index === undefined);
  return isFlat && group.fees.every(({ per }, i) => per === 'month' && i === 0);
}

export function findNextMonth(): string {
  const date = new Date(`${session.value?.today.slice(0, 'YYYY-MM'.length)}-01`);
  date.setUTCMonth(date.getUTCMonth() + 1);
  return date.toISOString().slice(0, 'YYYY-MM-DD'.length);
}

function readForm(values: Values): Source {
  const readPrice = (name: string) => readDecimal(values[name], SHARING_PRICE_DECIMALS) ?? '0';
  const readRate = (name: string) => readDecimal(values[name], PERCENT_DECIMALS);
  const vat = readRate('vat') ?? '0';
  return {
    form: {
      from: values.from ?? '',
      buy: readPrice('buy'),
      sell: readPrice('sell'),
      monthlyFee: readPrice('monthlyFee'),
      vat,
      creditVat: readRate('creditVat') ?? vat,
    },
  };
}

function PreviewSheet(props: {
  source: Source;
  preview: Preview;
  onClose: () => void;
}): JSX.Element {
  const { source, preview, onClose } = props;
  const words = tariffWords();
  const title = words.pricesFrom(formatDate(preview.from));
  const publish = () => call('tariffs_publish', source);
  return (
    <FormSheet title={title} verb={words.publish} onSubmit={publish} onClose={onClose}>
      <TariffTable tariff={preview.tariff} />
      {preview.ungrouped.length > 0 && (
        <p class="note alarm">
          <b>{words.ungrouped}</b> {preview.ungrouped.join(', ')}
        </p>
      )}
      {preview.isRetroactive && (
        <p class="note">
          {words.retroactive} {preview.closedUntil && words.closed(formatDate(preview.closedUntil))}
        </p>
      )}
      <Effect effect={preview.effect} />
    </FormSheet>
  );
}

export function NewTariff({ old, from }: { old: SharingTariff | undefined; from: string }) {
  const words = tariffWords();
  const action = useAction();
  const [shown, setShown] = useState<{ source: Source; preview: Preview }>();
  const show = (read: () => Source | Promise<Source>) =>
    action.run(async (onProgress) => {
      const source = await read();
      setShown({ source, preview: await call('tariffs_preview', source, onProgress) });
    });
  const group = old?.groups[0];
  const bind = (name: string, units: bigint | undefined, decimals = SHARING_PRICE_DECIMALS) => {
    const value = units === undefined || units < 0n ? '' : writeAmount(units, decimals);
    return { name, value, type: 'decimal' } as const;
  };
  const { currency } = unit.value;
  const label = (side: 'buy' | 'sell') => `${priceWords()[side]} (${currency}/kWh)`;
  const fee = group?.fees.find(({ per }) => per === 'month')?.amount;
  const upload = async ([file]: readonly File[]) => ({ upload: await uploadFile(file as File) });
  return (
    <Section title={words.title}>
      <p class="quiet">{words.net}</p>
      {old && !fitsForm(old) && <p class="note">{words.flattens}</p>}
      <Form onSubmit={(values) => show(() => readForm(values))}>
        <div class="fields price-fields">
          <Input label={label('buy')} {...bind('buy', group?.buy.at(-1)?.base)} isRequired />
          <Input label={label('sell')} {...bind('sell', group?.sell.at(-1)?.base)} isRequired />
          <Input label={`${words.monthlyFee} (${currency})`} {...bind('monthlyFee', fee)} />
          <Input label={words.from} name="from" type="date" value={from} isRequired />
          <Input label={words.vat} {...bind('vat', old?.chargeVatPpm, PERCENT_DECIMALS)} />
          <Input
            {...{ label: words.creditVat, hint: words.creditHint }}
            {...bind('creditVat', old?.creditVatPpm, PERCENT_DECIMALS)}
          />
        </div>
        <div class="actions">
          <button type="submit" disabled={action.isBusy}>
            {words.preview}
          </button>
        </div>
      </Form>
      <details class="field">
        <summary>{words.file}</summary>
        <FileDrop label={words.drop} onFiles={(files) => show(() => upload(files))} />
      </details>
      <Notice of={action} />
      {shown && <PreviewSheet {...shown} onClose={() => setShown(undefined)} />}
    </Section>
  );
}
