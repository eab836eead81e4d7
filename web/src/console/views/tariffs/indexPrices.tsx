// The published prices of an index, and the dialog that previews, publishes or corrects a file.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Drawing } from '../../../kit/drawing.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { whole } from '../../../show/numbers.js';
import { call, type ParamsOf, type ResultOf, uploadFile } from '../../kit/api.js';
import { Field, FileDrop } from '../../kit/controls.js';
import { useExplain, useSentence } from '../../kit/explained.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Misplaced } from '../../kit/misplaced.js';
import { formatRate } from './tariffTable.js';
import { Doubts } from './warnings.js';
import { PriceSource } from './priceSource.js';

const words = selectWords(consolePart, 'tariffsIndex');
const tariffWords = selectWords(consolePart, 'newTariff');

type Index = NonNullable<ResultOf<'tariffs_list'>['sharing']>['indexes'][number];
type Source = ParamsOf<'tariffs_previewIndex'>;
type Inspection = ResultOf<'tariffs_previewIndex'>;
type Preview = NonNullable<Inspection['preview']>;
type Choice = Exclude<keyof Source, 'name' | 'upload'>;

const formatSpan = ({ fromMs, untilMs }: Record<'fromMs' | 'untilMs', number>): string =>
  `${formatTime(fromMs)} – ${formatTime(untilMs)}`;

const [HEIGHT, MARGIN] = [150, 20];

function Curve({ file: span, curves }: Preview): JSX.Element {
  const prices = [...curves.file, ...curves.published].map(({ price }) => Number(price));
  const [low, high] = [Math.min(0, ...prices), Math.max(1, ...prices)];
  const findY = (price: number): number =>
    MARGIN + ((high - price) / (high - low)) * (HEIGHT - 2 * MARGIN);
  const draw = (width: number): JSX.Element => {
    const findX = (ms: number): number =>
      Math.min(1, Math.max(0, (ms - span.fromMs) / (span.untilMs - span.fromMs))) * width;
    const trace = (steps: Preview['curves']['file']): string =>
      steps
        .map(({ startMs, endMs, price }, i) => {
          const pen = steps[i - 1]?.endMs === startMs ? 'L' : 'M';
          return `${pen}${findX(startMs)} ${findY(Number(price))}H${findX(endMs)}`;
        })
        .join('');
    return (
      <g class="index-curve">
        <path class="zero" d={`M0 ${findY(0)}H${width}`} />
        <path class="published" d={trace(curves.published)} />
        <path d={trace(curves.file)} />
        <text y={MARGIN - 7}>{formatRate(BigInt(high))}</text>
        <text y={HEIGHT - 4}>{formatRate(BigInt(low))}</text>
      </g>
    );
  };
  const label = words().curve({ hasPublished: curves.published.length > 0 });
  return (
    <>
      <Drawing label={label} height={HEIGHT} draw={draw} />
      <p class="small quiet">{label}</p>
    </>
  );
}

function Figures({ file, compared }: Preview): JSX.Element {
  const columns = compared === undefined ? [file] : [file, compared];
  return (
    <table class="index-figures">
      <thead>
        <tr>
          <th scope="col">{words().perKwh}</th>
          <th scope="col">{words().file}</th>
          {compared && <th scope="col">{words().published}</th>}
        </tr>
      </thead>
      <tbody>
        {(['lowest', 'mean', 'highest'] as const).map((name) => (
          <tr key={name}>
            <th scope="row">{words()[name]}</th>
            {columns.map((summary) => (
              <td key={summary === file}>{formatRate(summary[name])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Summary({ found, preview }: Pick<Inspection, 'found'> & { preview: Preview }) {
  const [format, formatSentence] = [useExplain(), useSentence()];
  const { file, compared, fresh, known, correctable, final, notes } = preview;
  const unit = found.unit === undefined ? '' : format(found.unit);
  const counts = { fresh: whole(fresh), known: whole(known), other: whole(correctable + final) };
  return (
    <div class="index-preview">
      <p>
        <b>{words().prices({ count: whole(file.count), span: formatSpan(file) })}</b>
        <small class="quiet below">
          {words().readAs({ format: found.format, unit })}{' '}
          {found.zone === undefined ? words().offsets : words().inZone({ zone: found.zone })}
        </small>
      </p>
      <Doubts doubts={preview.doubts} />
      <Curve {...preview} />
      <Figures {...preview} />
      {compared && (
        <p class="small quiet">{words().comparedWith({ span: formatSpan(compared) })}</p>
      )}
      <p>{words().counts(counts)}</p>
      <p class="small quiet">{words().replaceable}</p>
      {notes.length > 0 && <p class="note">{notes.map(formatSentence).join(' ')}</p>}
      {correctable > 0 && (
        <label class="switch">
          <input type="checkbox" required />
          {words().confirmCorrection({ count: whole(correctable) })}
        </label>
      )}
    </div>
  );
}

interface ChoicesProps {
  readonly source: Source;
  readonly inspection: Inspection;
  readonly onChange: (name: Choice, value: string) => void;
}

function Choices({ source, inspection, onChange }: ChoicesProps): JSX.Element {
  const { found, error } = inspection;
  const renderSelect = (name: Choice, value: unknown, options: readonly (readonly string[])[]) => (
    <Field label={words().choices[name]}>
      <select value={String(value ?? '')} onChange={(e) => onChange(name, e.currentTarget.value)}>
        <option value="">–</option>
        {options.map(([option, text = option]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
  const renderInput = (name: Choice, hint: string): JSX.Element => (
    <Field label={words().choices[name]} hint={hint}>
      <input
        autocomplete="off"
        onChange={(e) => onChange(name, e.currentTarget.value.trim())}
        onKeyDown={(e) => {
          // Enter would publish the prices as they were read before this change.
          if (e.key !== 'Enter') return;
          e.preventDefault();
          e.currentTarget.blur();
        }}
      />
    </Field>
  );
  const columns = found.columns.map(({ number, title }) => [String(number), title]);
  const areas = found.areas.map((area) => [area]);
  const { foreignCurrency: currency } = found;
  const sheets = found.sheets.map((sheet) => [sheet]);
  const isChoosing =
    (sheets.length > 1 && !found.sheet) ||
    (columns.length > 1 && !found.column) ||
    (areas.length > 1 && !found.area);
  const isAdvanced = source.unit ?? source.timezone ?? source.dates ?? source.stamps;
  const needsRate = currency !== undefined && source.rate === undefined;
  return (
    <>
      {sheets.length > 1 && renderSelect('sheet', source.sheet, sheets)}
      {columns.length > 1 && renderSelect('column', source.column ?? found.column, columns)}
      {areas.length > 1 && renderSelect('area', source.area, areas)}
      {(currency ?? source.rate) &&
        renderInput('rate', words().rateHint({ currency: currency ?? '' }))}
      <details class="field" open={!!isAdvanced || (!!error && !isChoosing && !needsRate)}>
        <summary>{words().howToRead}</summary>
        {renderInput('unit', words().unitHint)}
        {renderInput('timezone', words().zoneHint)}
        {renderSelect('dates', source.dates, [
          ['dmy', words().dmy],
          ['mdy', words().mdy],
        ])}
        {renderSelect('stamps', source.stamps, [
          ['start', words().start],
          ['end', words().end],
        ])}
      </details>
    </>
  );
}

interface Shown {
  readonly source: Source;
  readonly inspection: Inspection;
}

const inspect = async (source: Source): Promise<Shown> => ({
  source,
  inspection: await call('tariffs_previewIndex', source),
});

interface DialogProps {
  readonly first: Shown;
  readonly indexes: readonly string[];
  readonly onClose: () => void;
}

function FileDialog({ first, indexes, onClose }: DialogProps): JSX.Element {
  const formatSentence = useSentence();
  const action = useAction();
  const [wanted] = useState({ source: first.source });
  const [{ source, inspection }, setShown] = useState(first);
  const change = (name: Choice | 'name', value: string): void => {
    wanted.source = { ...wanted.source, [name]: value || undefined };
    void action.run(async () => {
      const next = await inspect(wanted.source);
      if (next.source === wanted.source) setShown(next);
    });
  };
  const { found, error, preview } = inspection;
  const { fresh = 0, correctable = 0, final = 0 } = preview ?? {};
  const operation = correctable + final > 0 ? 'tariffs_correctIndex' : 'tariffs_publishIndex';
  return (
    <FormSheet
      title={words().title({ name: source.name })}
      verb={correctable > 0 ? words().correct : tariffWords().publish}
      isDisabled={fresh + correctable === 0 || source !== wanted.source}
      onSubmit={() => call(operation, source)}
      onClose={onClose}
    >
      <Misplaced upload={source.upload} expected="prices" />
      {indexes.length > 1 && (
        <Field label={words().index}>
          <select required onChange={(e) => change('name', e.currentTarget.value || source.name)}>
            <option value="">–</option>
            {indexes.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </Field>
      )}
      {error && (
        <p class="note alarm" role="alert">
          {formatSentence(error)}
        </p>
      )}
      <Choices source={wanted.source} inspection={inspection} onChange={change} />
      <Notice of={action} />
      {preview && <Summary key={JSON.stringify(source)} found={found} preview={preview} />}
    </FormSheet>
  );
}

interface PriceDropProps {
  /** The names of the indexes that the tariffs follow. */
  readonly indexes: readonly string[];
  readonly onTariff: (upload: string) => void;
}

/** The view's one drop area, for a tariff file and for the prices of any index. */
export function PriceDrop({ indexes, onTariff }: PriceDropProps): JSX.Element {
  const action = useAction();
  const [shown, setShown] = useState<Shown>();
  const [unusable, setUnusable] = useState<string>();
  const open = async (file: File): Promise<void> => {
    setUnusable(undefined);
    const upload = await uploadFile(file);
    const isTariff =
      /\.toml$/i.test(file.name) || /^\w+ *= /m.test(await file.slice(0, 4096).text());
    if (isTariff) onTariff(upload);
    else if (indexes[0] === undefined) setUnusable(upload);
    else setShown(await inspect({ name: indexes[0], upload }));
  };
  return (
    <div class="field">
      <FileDrop label={words().drop} onFiles={([file]) => action.run(() => open(file as File))} />
      <Notice of={action} />
      {unusable && (
        <p class="note alarm" role="alert">
          {words().noIndex}
        </p>
      )}
      {unusable && <Misplaced upload={unusable} expected="prices" />}
      {shown && <FileDialog first={shown} indexes={indexes} onClose={() => setShown(undefined)} />}
    </div>
  );
}

export function IndexPrices({ name, untilMs, corrections = [] }: Index): JSX.Element {
  return (
    <Section title={words().title({ name })}>
      <p class="quiet">{untilMs ? words().until({ time: formatTime(untilMs) }) : words().none}</p>
      {corrections.map((one) => (
        <p key={one.atMs} class="small quiet">
          {words().corrected({ span: formatSpan(one), time: formatTime(one.atMs) })}
        </p>
      ))}
      <PriceSource index={name} />
    </Section>
  );
}
