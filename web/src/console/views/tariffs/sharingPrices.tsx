// The prices of a sharing community: its tariffs, their index prices, and the allocation key.
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { call, type ResultOf } from '../../kit/api.js';
import { formatDate } from '../../kit/format.js';
import { FormSheet, Input } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { FeeList } from '../fees/feeList.js';
import { Effect } from './effect.js';
import { IndexPrices } from './indexPrices.js';
import { findNextMonth, NewTariff, tariffWords } from './newTariff.js';
import { SmallButton } from './priceEditor.js';
import { TariffTable } from './tariffTable.js';
import { ReachedDays } from './warnings.js';
import { Editable } from '../../kit/access.js';

const words = selectWords(consolePart, 'tariffsSharingPrices');

type Sharing = NonNullable<ResultOf<'tariffs_list'>['sharing']>;
type Key = Sharing['key'];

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
      <Editable>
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
                <b>{keys[key].title}</b>
                <small class="quiet below">{keys[key].text}</small>
                {key === 'as-delivered' && fallbackKey !== undefined && (
                  <small class="quiet below">
                    {words().fallback({ key: keys[fallbackKey].title })}
                  </small>
                )}
              </span>
            </button>
          ))}
        </div>
      </Editable>
      <Notice of={action} />
      {shown && (
        <FormSheet
          {...{ title: keys[shown.key].title, verb: words().change }}
          onSubmit={({ from }) =>
            call('tariffs_setKey', { key: shown.key, from: from || undefined })
          }
          onClose={() => setShown(undefined)}
        >
          <Input label={words().keyFrom} name="from" type="date" hint={words().keyHint} />
          <Effect effect={shown.effect} />
        </FormSheet>
      )}
    </Section>
  );
}

type Version = Sharing['versions'][number];

interface VersionsProps {
  readonly sharing: Sharing;
  /** Fills the form with a version and its first day. */
  readonly onCorrect: (version: Version) => void;
}

function Versions({ sharing, onCorrect }: VersionsProps): JSX.Element {
  const nameVersion = ({ state, from, until }: Version): string => {
    if (state === 'current') return words().current({ day: formatDate(from) });
    if (until === undefined) return tariffWords().pricesFrom({ day: formatDate(from) });
    return words().between({ from: formatDate(from), to: formatDate(until) });
  };
  const renderVersion = (version: Version): JSX.Element => (
    <Section
      key={version.number}
      title={nameVersion(version)}
      aside={<SmallButton onClick={() => onCorrect(version)}>{words().correct}</SmallButton>}
    >
      <TariffTable tariff={version} />
      <ReachedDays runs={version.reached} isCorrected={sharing.correctsClosedDays} isPublished />
    </Section>
  );
  const isPast = ({ state, reached }: Version): boolean => state === 'past' && reached.length === 0;
  const past = sharing.versions.filter(isPast);
  return (
    <>
      {sharing.versions.filter((version) => !isPast(version)).map(renderVersion)}
      {past.length > 0 && (
        <details class="field">
          <summary>{words().past}</summary>
          {past.toReversed().map(renderVersion)}
        </details>
      )}
    </>
  );
}

export function SharingPrices({ sharing }: { readonly sharing: Sharing }): JSX.Element {
  const { versions, hasTariff, firstOpenDay } = sharing;
  const [corrected, setCorrected] = useState<number>();
  const form = useRef<HTMLDivElement>(null);
  const correct = ({ number }: Version): void => {
    setCorrected(number);
    form.current?.scrollIntoView();
  };
  const newest = versions.at(-1);
  const next = hasTariff ? findNextMonth() : (firstOpenDay ?? session.value?.today ?? '');
  // Once its correction is published, a version is no longer listed.
  const chosen = versions.find(({ number }) => number === corrected);
  const [old, from] = [chosen ?? newest, chosen?.from ?? next];
  return (
    <>
      {newest === undefined && <p class="intro">{words().empty}</p>}
      {newest && !hasTariff && (
        <p class="note alarm">{words().uncovered({ day: formatDate(next) })}</p>
      )}
      <Versions sharing={sharing} onCorrect={correct} />
      <FeeList />
      <div class="tariff-form" data-changes ref={form}>
        <NewTariff
          key={`${old?.number} ${from}`}
          old={old}
          from={from}
          indexes={sharing.indexes.map(({ name }) => name)}
          correctsClosedDays={sharing.correctsClosedDays}
        />
      </div>
      <div class="columns">
        <AllocationKey sharing={sharing} />
        <div>
          {sharing.indexes.map((index) => (
            <IndexPrices key={index.name} {...index} />
          ))}
        </div>
      </div>
    </>
  );
}
