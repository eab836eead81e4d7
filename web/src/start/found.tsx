// The questions of `busbar setup`, and the review of the answers before the community starts.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { LANGUAGE_NAMES } from '../../../messages/generated/languages.js';
import { Field, Form } from '../console/kit/controls.js';
import { useAction } from '../console/kit/hooks.js';
import { language, languageWords } from '../show/language.js';
import { saveFile } from '../source/save.js';
import { callStep, type Progress, type ResultOf, takeStep } from './api.js';
import { Confirmation, Outcome, readOptional, Screen, Submit, words } from './parts.js';

type Defaults = ResultOf<'foundingDefaults'>;
type Country = Defaults['countries'][number];
type Values = Readonly<Record<string, string>>;

const KINDS = ['sharing', 'metered', 'uniform', 'call'] as const;
type Kind = (typeof KINDS)[number];

const SHARING_MINUTES = [5, 10, 15, 30, 60];
const PREPAID_MINUTES = [1, ...SHARING_MINUTES];

const ownZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The browser is asked first, because a container's clock is set to UTC. */
const guessCountry = ({ countries, country }: Defaults): string =>
  countries.find(({ zones }) => zones.includes(ownZone))?.code ?? country ?? '';

interface SelectProps {
  readonly label: string;
  readonly name: string;
  readonly value: string | undefined;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly hint?: string;
  readonly onChange?: (value: string) => void;
}

const Select = ({ label, name, value, options, hint, onChange }: SelectProps): JSX.Element => (
  <Field label={label} hint={hint}>
    <select name={name} required onChange={(event) => onChange?.(event.currentTarget.value)}>
      {!value && <option value="">–</option>}
      {options.map(([option, text]) => (
        <option key={option} value={option} selected={option === value}>
          {text}
        </option>
      ))}
    </select>
  </Field>
);

function listCountryNames(countries: readonly Country[]): [string, string][] {
  const names = new Intl.DisplayNames(language.value, { type: 'region' });
  return countries
    .map(({ code }): [string, string] => [code, names.of(code) ?? code])
    .sort(([, a], [, b]) => a.localeCompare(b, language.value));
}

function ZoneChoice({ country }: { readonly country: Country | undefined }): JSX.Element {
  const zones = country?.zones.length ? country.zones : Intl.supportedValuesOf('timeZone');
  const value = country?.zones.includes(ownZone) ? ownZone : country?.zone;
  const options = zones.map((zone) => [zone, zone.replaceAll('_', ' ')] as const);
  return <Select label={words().found.zone} name="zone" value={value} options={options} />;
}

const KindChoice = (props: { readonly kind: Kind; readonly onChange: (kind: Kind) => void }) => (
  <fieldset>
    <legend>{words().found.kind}</legend>
    {KINDS.map((kind) => (
      <label key={kind} class="card">
        <input
          type="radio"
          name="market"
          value={kind}
          checked={kind === props.kind}
          onChange={() => props.onChange(kind)}
        />
        <span>
          <b>{words().kinds[kind]}</b>
          <small class="quiet below">{words().kinds[`${kind}About`]}</small>
        </span>
      </label>
    ))}
  </fieldset>
);

function Prices({ kind, currency }: { readonly kind: Kind; readonly currency: string }) {
  const text = words().found;
  const isAuction = kind !== 'sharing' && kind !== 'metered';
  const renderPrice = (name: 'price' | 'retail' | 'feedIn', example: string): JSX.Element => (
    <Field key={name} label={text[name]}>
      <input
        name={name}
        required
        inputMode="decimal"
        autocomplete="off"
        placeholder={text.example({ value: example.replace('.', languageWords().decimalMark) })}
      />
    </Field>
  );
  return (
    <fieldset>
      <legend>{currency ? text.pricesIn({ currency }) : text.prices}</legend>
      <div class="fields">
        {kind !== 'sharing' && renderPrice('retail', '0.30')}
        {kind !== 'sharing' && renderPrice('feedIn', '0.08')}
        {!isAuction && renderPrice('price', '0.12')}
      </div>
      <p class="small quiet field">
        {isAuction && text.auctionHint} {text.pricesHint}
      </p>
    </fieldset>
  );
}

function CountryOptions(props: { readonly kind: Kind; readonly country: Country | undefined }) {
  const { kind, country } = props;
  const text = words().found;
  const minutes = kind === 'sharing' ? SHARING_MINUTES : PREPAID_MINUTES;
  return (
    <>
      <Select
        label={text.language}
        name="language"
        value={country?.language ?? 'en'}
        options={Object.entries(LANGUAGE_NAMES)}
      />
      <Select
        label={text.interval}
        name="interval"
        value="usual"
        options={[
          ['usual', text.usual],
          ...minutes.map((count) => [String(count), text.minutes({ count })] as const),
        ]}
      />
    </>
  );
}

const readAnswers = (values: Values) => ({
  name: values.name ?? '',
  country: values.country ?? '',
  zone: values.zone ?? '',
  market: values.market ?? '',
  price: values.price,
  retail: values.retail,
  feedIn: values.feedIn,
  currency: values.currency,
  language: values.language,
  intervalMinutes: Number(values.interval) || undefined,
  homesHost: readOptional(values.homesHost),
  url: readOptional(values.url),
  backups: readOptional(values.backups),
});

function Questions({ defaults }: { readonly defaults: Defaults }): JSX.Element {
  const action = useAction();
  const [code, setCode] = useState(guessCountry(defaults));
  const [kind, setKind] = useState<Kind>('sharing');
  const [chosenCurrency, setCurrency] = useState<string>();
  const country = defaults.countries.find((one) => one.code === code);
  const currency = chosenCurrency ?? country?.currency ?? '';
  const currencies = [...new Set(defaults.countries.map((one) => one.currency))].sort();
  const text = words().found;
  return (
    <Form onSubmit={(values) => action.run(() => takeStep('found', readAnswers(values)))}>
      <Field label={text.name}>
        <input name="name" required maxLength={64} autocomplete="off" />
      </Field>
      <div class="fields">
        <Select
          label={text.country}
          name="country"
          value={code}
          options={listCountryNames(defaults.countries)}
          onChange={setCode}
        />
        <ZoneChoice key={code} country={country} />
      </div>
      <KindChoice kind={kind} onChange={setKind} />
      <Prices kind={kind} currency={currency} />
      {kind === 'sharing' ? (
        <input type="hidden" name="homesHost" value={defaults.homesHost} />
      ) : (
        <Field label={text.homesHost} hint={text.homesHostHint}>
          <input name="homesHost" required defaultValue={defaults.homesHost} autocomplete="off" />
        </Field>
      )}
      <Field label={text.backups} hint={text.backupsHint}>
        <input name="backups" autocomplete="off" spellcheck={false} />
      </Field>
      <details class="field">
        <summary>{text.more}</summary>
        <div class="fields">
          <Select
            label={text.currency}
            name="currency"
            value={currency || 'EUR'}
            options={currencies.map((one) => [one, one])}
            onChange={setCurrency}
          />
          <CountryOptions key={code} kind={kind} country={country} />
        </div>
        <Field label={text.url} hint={text.urlHint}>
          <input name="url" inputMode="url" autocomplete="off" />
        </Field>
      </details>
      <Submit of={action} verb={words().common.continue} />
    </Form>
  );
}

export function Found(): JSX.Element {
  const action = useAction();
  const [defaults, setDefaults] = useState<Defaults>();
  useEffect(() => void action.run(() => callStep('foundingDefaults', {})).then(setDefaults), []);
  return (
    <Screen title={words().choice.found} about={words().found.about} back="#">
      {defaults === undefined ? <Outcome of={action} /> : <Questions defaults={defaults} />}
    </Screen>
  );
}

function RecoveryCode({ name, code }: { readonly name: string; readonly code: string }) {
  const text = words().review;
  const file = `${text.fileTitle({ name })}\n\n${code}\n\n${text.codeAbout}\n`;
  return (
    <section class="section">
      <h2>{text.code}</h2>
      <p class="quiet">{text.codeAbout}</p>
      <p class="command field">
        <code class="secret">{code}</code>
        <button
          type="button"
          class="soft"
          onClick={() => saveFile('busbar-recovery-code.txt', 'text/plain', file)}
        >
          {text.save}
        </button>
      </p>
      <Confirmation name="isSaved" label={text.isSaved} />
    </section>
  );
}

export function Review({ review }: { readonly review: NonNullable<Progress['review']> }) {
  const action = useAction();
  const { found, review: text, kinds } = words();
  const kind = KINDS.find((one) => one === review.market);
  const rows = [
    [found.name, review.name],
    [found.kind, kind === undefined ? review.market : kinds[kind]],
    ...(['retail', 'feedIn', 'price'] as const).flatMap((name) => {
      const price = review.prices[name];
      return price === undefined ? [] : [[found[name], `${price} ${review.currency}/kWh`]];
    }),
    [found.zone, review.zone],
    [found.interval, found.minutes({ count: review.intervalMinutes })],
    ...(kind === 'sharing' ? [] : [[found.homesHost, review.homesAddress]]),
  ];
  const confirm = ({ recoveryCode }: Readonly<Record<string, string>>) =>
    action.run(() => takeStep('confirmFounding', { recoveryCode }));
  const change = () =>
    action.run(async () => {
      location.hash = 'found';
      await takeStep('takeBack', {});
    });
  return (
    <Screen title={text.title} about={text.about}>
      <ul class="rows answers field">
        {rows.map(([label, value]) => (
          <li key={label}>
            <span class="quiet">{label}</span> <b>{value}</b>
          </li>
        ))}
      </ul>
      <Form onSubmit={confirm}>
        {review.recoveryCode !== null && (
          <RecoveryCode name={review.name} code={review.recoveryCode} />
        )}
        {review.backups !== undefined && (
          <Field label={text.typeCode} hint={text.typeCodeHint}>
            <input name="recoveryCode" required autocomplete="off" spellcheck={false} />
          </Field>
        )}
        <Outcome of={action} />
        <div class="actions">
          <button type="submit" disabled={action.isBusy}>
            {text.start}
          </button>
          <button type="button" class="soft" disabled={action.isBusy} onClick={change}>
            {text.change}
          </button>
        </div>
      </Form>
    </Screen>
  );
}
