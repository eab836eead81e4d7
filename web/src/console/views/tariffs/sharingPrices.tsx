// The prices of a sharing community: its tariffs, their index prices, and the allocation key.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { wordsOf } from '../../../show/language.js';
import { whole } from '../../../show/numbers.js';
import { call, type ResultOf, uploadFile } from '../../kit/api.js';
import { FileDrop } from '../../kit/controls.js';
import { formatDate, formatTime } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Effect } from './effect.js';
import { findNextMonth, NewTariff, tariffWords } from './newTariff.js';
import { formatRate, TariffTable } from './tariffTable.js';

const words = wordsOf({
  en: {
    current: (day: string) => `Current prices, since ${day}`,
    past: 'Earlier prices',
    empty: 'There are no prices yet. Invoices need them.',
    uncovered: (day: string) => `No prices hold on ${day}, which is billed next. Publish some.`,
    index: (name: string) => `Index prices: ${name}`,
    until: (time: string) => `Published up to ${time}.`,
    noIndex: 'None are published yet. Invoices need them.',
    dropIndex: 'Drop a file of prices here (CSV, ENTSO-E or aWATTar), or choose it',
    prices: (count: string, span: string, range: string) =>
      `${count} prices for ${span}: ${range} per kWh.`,
    final: 'A published price never changes. Known prices are skipped.',
    key: 'How the energy is divided',
    change: 'Use this key',
    keyHint: 'The key holds for all days that are not closed yet.',
    fallback: (key: string) => `Until its files carry shares, the key is “${key}”.`,
    keys: {
      dynamic: ['By consumption', 'In proportion to what each member uses at that moment.'],
      static: [
        'By fixed shares',
        'Each member up to their share. What they do not use goes to the grid.',
      ],
      priority: ['By rank', 'Members are served one rank after the other.'],
      'as-delivered': ['As the grid operator did', 'The shares in its files are billed.'],
    },
  },
  de: {
    current: (day) => `Aktuelle Preise, seit ${day}`,
    past: 'Frühere Preise',
    empty: 'Noch gibt es keine Preise. Rechnungen brauchen sie.',
    uncovered: (day) => `Für den ${day}, der als Nächstes abgerechnet wird, fehlen Preise.`,
    index: (name) => `Indexpreise: ${name}`,
    until: (time) => `Veröffentlicht bis ${time}.`,
    noIndex: 'Noch sind keine veröffentlicht. Rechnungen brauchen sie.',
    dropIndex: 'Preisdatei (CSV, ENTSO-E oder aWATTar) hier ablegen oder auswählen',
    prices: (count, span, range) => `${count} Preise für ${span}: ${range} je kWh.`,
    final: 'Ein veröffentlichter Preis ändert sich nie. Bekannte Preise werden übersprungen.',
    key: 'So wird die Energie aufgeteilt',
    change: 'Diesen Schlüssel verwenden',
    keyHint: 'Der Schlüssel gilt für alle Tage, die noch nicht abgeschlossen sind.',
    fallback: (key) => `Bis seine Dateien Anteile enthalten, gilt „${key}“.`,
    keys: {
      dynamic: ['Nach Verbrauch', 'Im Verhältnis dazu, was jedes Mitglied gerade verbraucht.'],
      static: [
        'Nach festen Anteilen',
        'Jedes Mitglied bis zu seinem Anteil. Der Rest geht ins Netz.',
      ],
      priority: ['Nach Rang', 'Die Mitglieder werden Rang für Rang versorgt.'],
      'as-delivered': [
        'Wie der Netzbetreiber',
        'Abgerechnet werden die Anteile in seinen Dateien.',
      ],
    },
  },
  zh: {
    current: (day) => `现行价格（自 ${day} 起）`,
    past: '以往价格',
    empty: '还没有价格。出账单需要先设定价格。',
    uncovered: (day) => `下一个待结算日 ${day} 没有适用的价格，请先发布。`,
    index: (name) => `指数价格：${name}`,
    until: (time) => `已发布至 ${time}。`,
    noIndex: '尚未发布。出账单需要这些价格。',
    dropIndex: '将价格文件（CSV、ENTSO-E 或 aWATTar）拖到这里，或点击选择',
    prices: (count, span, range) => `${span} 共 ${count} 个价格：每 kWh ${range}。`,
    final: '价格一经发布便不可更改。已有的价格会被跳过。',
    key: '电量的分配方式',
    change: '使用此分配方式',
    keyHint: '该方式适用于所有尚未结算的日期。',
    fallback: (key) => `在其文件包含份额之前，采用“${key}”。`,
    keys: {
      dynamic: ['按用电量', '按各成员当时的用电量比例分配。'],
      static: ['按固定份额', '每位成员最多获得自己的份额，未用完的送入电网。'],
      priority: ['按优先级', '按优先级依次供应。'],
      'as-delivered': ['以电网公司为准', '按其文件中的份额结算。'],
    },
  },
});

type Sharing = NonNullable<ResultOf<'tariffs_list'>['sharing']>;
type Key = Sharing['key'];

function IndexPrices({ name, untilMs }: Sharing['indexes'][number]): JSX.Element {
  const action = useAction();
  const [shown, setShown] = useState<ResultOf<'tariffs_previewIndex'> & { upload: string }>();
  const preview = async (file: File): Promise<void> => {
    const upload = await uploadFile(file);
    setShown({ upload, ...(await call('tariffs_previewIndex', { name, upload })) });
  };
  const title = words().index(name);
  return (
    <Section title={title}>
      <p class="quiet">{untilMs ? words().until(formatTime(untilMs)) : words().noIndex}</p>
      <div class="field">
        <FileDrop
          label={words().dropIndex}
          onFiles={([file]) => action.run(() => preview(file as File))}
        />
      </div>
      <Notice of={action} />
      {shown && (
        <FormSheet
          {...{ title, verb: tariffWords().publish }}
          onSubmit={() => call('tariffs_publishIndex', { name, upload: shown.upload })}
          onClose={() => setShown(undefined)}
        >
          <p>
            {words().prices(
              whole(shown.count),
              `${formatTime(shown.fromMs)} – ${formatTime(shown.untilMs)}`,
              `${formatRate(shown.lowest)} – ${formatRate(shown.highest)}`,
            )}
          </p>
          <p class="note">
            {words().final} <span lang="en">{shown.notes.join(' ')}</span>
          </p>
        </FormSheet>
      )}
    </Section>
  );
}

function AllocationKey({ sharing }: { readonly sharing: Sharing }): JSX.Element {
  const { key: current, fallbackKey } = sharing;
  const action = useAction();
  const [shown, setShown] = useState<{ key: Key; effect: ResultOf<'tariffs_previewKey'> }>();
  const preview = (key: Key) =>
    action.run(async (onProgress) =>
      setShown({ key, effect: await call('tariffs_previewKey', { key }, onProgress) }),
    );
  const { keys } = words();
  return (
    <Section title={words().key}>
      <div class="keys">
        {(Object.keys(keys) as Key[]).map((key) => (
          <button
            key={key}
            type="button"
            class="plain"
            aria-pressed={key === current}
            onClick={() => key === current || action.isBusy || preview(key)}
          >
            <span>
              <b>{keys[key][0]}</b>
              <small class="quiet below">{keys[key][1]}</small>
              {key === 'as-delivered' && fallbackKey !== undefined && (
                <small class="quiet below">{words().fallback(keys[fallbackKey][0] ?? '')}</small>
              )}
            </span>
          </button>
        ))}
      </div>
      <Notice of={action} />
      {shown && (
        <FormSheet
          {...{ title: keys[shown.key][0] ?? '', verb: words().change }}
          onSubmit={() => call('tariffs_setKey', { key: shown.key })}
          onClose={() => setShown(undefined)}
        >
          <p>{words().keyHint}</p>
          <Effect effect={shown.effect} />
        </FormSheet>
      )}
    </Section>
  );
}

export function SharingPrices({ sharing }: { readonly sharing: Sharing }): JSX.Element {
  const { versions, hasTariff, firstOpenDay } = sharing;
  const renderVersion = (version: Sharing['versions'][number]): JSX.Element => {
    const name = version.state === 'current' ? words().current : tariffWords().pricesFrom;
    return (
      <Section key={version.number} title={name(formatDate(version.from))}>
        <TariffTable tariff={version} />
      </Section>
    );
  };
  const past = versions.filter(({ state }) => state === 'past');
  const newest = versions.at(-1);
  const from = hasTariff ? findNextMonth() : (firstOpenDay ?? session.value?.today ?? '');
  return (
    <>
      {newest === undefined && <p class="intro">{words().empty}</p>}
      {newest && !hasTariff && <p class="note alarm">{words().uncovered(formatDate(from))}</p>}
      {versions.filter(({ state }) => state !== 'past').map(renderVersion)}
      {past.length > 0 && (
        <details class="field">
          <summary>{words().past}</summary>
          {past.toReversed().map(renderVersion)}
        </details>
      )}
      <div class="columns">
        <NewTariff key={`${newest?.number} ${from}`} old={newest} from={from} />
        <div>
          {sharing.indexes.map((index) => (
            <IndexPrices key={index.name} {...index} />
          ))}
          <AllocationKey sharing={sharing} />
        </div>
      </div>
    </>
  );
}
