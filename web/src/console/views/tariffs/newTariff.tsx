// New prices of a sharing community, from a form or a file, with a preview before publishing.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { SharingTariff } from '../../../../../core/src/sharingTariff.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Form } from '../../kit/controls.js';
import { formatDate } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { describeFee, feeWords } from '../fees/words.js';
import { Effect } from './effect.js';
import { PriceDrop } from './indexPrices.js';
import { GroupsEditor } from './groupEditor.js';
import { bindFields, TextField } from './priceEditor.js';
import { createTariffDraft, readTariffDraft } from './tariffDraft.js';
import { TariffTable } from './tariffTable.js';
import { Doubts, ReachedDays } from './warnings.js';

export const tariffWords = selectWords(consolePart, 'newTariff');

type Source = ParamsOf<'tariffs_preview'>;
type Preview = ResultOf<'tariffs_preview'>;

export function findNextMonth(): string {
  const date = new Date(`${session.value?.today.slice(0, 'YYYY-MM'.length)}-01`);
  date.setUTCMonth(date.getUTCMonth() + 1);
  return date.toISOString().slice(0, 'YYYY-MM-DD'.length);
}

interface PreviewProps {
  readonly source: Source;
  readonly preview: Preview;
  readonly correctsClosedDays: boolean;
  readonly onClose: () => void;
}

function PreviewSheet({ source, preview, correctsClosedDays, onClose }: PreviewProps): JSX.Element {
  const words = tariffWords();
  const title = words.pricesFrom({ day: formatDate(preview.from) });
  const publish = () => call('tariffs_publish', source);
  const fees = preview.listedFees.map((fee) => `${fee.name} (${describeFee(fee)})`).join('; ');
  return (
    <FormSheet title={title} verb={words.publish} onSubmit={publish} onClose={onClose}>
      <Doubts doubts={preview.doubts} />
      <TariffTable tariff={preview.tariff} />
      {fees && <p class="note">{words.listedFees({ fees })}</p>}
      {preview.ungrouped.length > 0 && (
        <p class="note alarm">
          <b>{words.ungrouped}</b> {preview.ungrouped.join(', ')}
        </p>
      )}
      {preview.until && <p class="note">{words.until({ day: formatDate(preview.until) })}</p>}
      {preview.isRetroactive && <p class="note">{words.retroactive}</p>}
      <ReachedDays runs={preview.reached} isCorrected={correctsClosedDays} />
      <Effect effect={preview.effect} />
    </FormSheet>
  );
}

interface NewTariffProps extends Pick<PreviewProps, 'correctsClosedDays'> {
  /** The form begins with its values. */
  readonly old: SharingTariff | undefined;
  readonly from: string;
  readonly indexes: readonly string[];
}

export function NewTariff({ old, from, indexes, correctsClosedDays }: NewTariffProps): JSX.Element {
  const words = tariffWords();
  const action = useAction();
  const [draft, setDraft] = useState(() => createTariffDraft(old, from));
  const [shown, setShown] = useState<{ source: Source; preview: Preview }>();
  const show = (read: () => Source | Promise<Source>) =>
    action.run(async (onProgress) => {
      const source = await read();
      setShown({ source, preview: await call('tariffs_preview', source, onProgress) });
    });
  const bind = bindFields({ value: draft, onChange: setDraft });
  return (
    <Section title={words.title}>
      <p class="quiet">{words.net}</p>
      <Form onSubmit={() => show(() => readTariffDraft(draft))}>
        <div class="fields price-fields">
          <TextField label={words.from} type="date" isRequired {...bind('from')} />
          <TextField label={feeWords().vat} {...bind('vat')} />
          <TextField label={words.creditVat} hint={words.creditHint} {...bind('creditVat')} />
        </div>
        <GroupsEditor {...bind('groups')} />
        <Notice of={action} />
        <div class="actions">
          <button type="submit" disabled={action.isBusy}>
            {words.preview}
          </button>
        </div>
      </Form>
      <PriceDrop indexes={indexes} onTariff={(upload) => show(() => ({ upload }))} />
      {shown && (
        <PreviewSheet
          {...shown}
          correctsClosedDays={correctsClosedDays}
          onClose={() => setShown(undefined)}
        />
      )}
    </Section>
  );
}
