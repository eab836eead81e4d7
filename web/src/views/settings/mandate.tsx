// The household's mandate for an aggregator: shows it, revokes it, or grants one.
import { useEffect, useState } from 'preact/hooks';
import { DAY_MS } from '../../../../core/src/time.js';
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { refusalOf } from '../../kit/refusal.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import {
  energy,
  price,
  readAmount,
  shortName,
  time,
  unit,
  WH_DECIMALS,
} from '../../show/numbers.js';
import { my, type Refused } from '../../source/call.js';
import { useTold } from '../../source/live.js';
import { useNow } from '../market/time.js';

const EVERY_MS = 3000;
const MANDATE_MS = 365 * DAY_MS;
/** The last time that a `Date` can hold. */
const LAST_DATE_MS = 8.64e15;

const words = wordsOf({
  en: {
    title: 'Aggregator',
    about:
      'An aggregator bids for you within your limits and reads your meter. ' +
      'Its trades are yours, and so are their risks. You can revoke it at any time.',
    grant: 'Grant for one year',
    open: 'Let an aggregator bid for you',
    revoke: 'Revoke',
    aggregator: "Aggregator's account",
    energyWh: 'Most energy per period (kWh)',
    sellFrom: 'Lowest selling price per kWh',
    buyUpTo: 'Highest buying price per kWh',
    forbidden: 'not allowed',
    until: 'Valid until',
    sent: 'Sent. The change appears here in a moment.',
    invalid: 'Enter the energy and at least one price, as numbers such as 0.15.',
  },
  de: {
    title: 'Aggregator',
    about:
      'Ein Aggregator bietet innerhalb Ihrer Grenzen für Sie und liest Ihren Zähler. ' +
      'Seine Geschäfte und deren Risiken sind Ihre. ' +
      'Sie können die Vollmacht jederzeit widerrufen.',
    grant: 'Für ein Jahr erteilen',
    open: 'Einen Aggregator für Sie bieten lassen',
    revoke: 'Widerrufen',
    aggregator: 'Konto des Aggregators',
    energyWh: 'Höchstmenge je Zeitraum (kWh)',
    sellFrom: 'Niedrigster Verkaufspreis je kWh',
    buyUpTo: 'Höchster Kaufpreis je kWh',
    forbidden: 'nicht erlaubt',
    until: 'Gültig bis',
    sent: 'Gesendet. Die Änderung erscheint gleich hier.',
    invalid: 'Geben Sie die Menge und mindestens einen Preis als Zahl an, etwa 0,15.',
  },
  zh: {
    title: '聚合商',
    about:
      '聚合商在您设定的范围内代您报价，并可读取您的电表。其交易及风险均由您承担。您可以随时撤销授权。',
    grant: '授权一年',
    open: '让聚合商代您报价',
    revoke: '撤销',
    aggregator: '聚合商的账户',
    energyWh: '每时段最大电量（kWh）',
    sellFrom: '最低卖价（每 kWh）',
    buyUpTo: '最高买价（每 kWh）',
    forbidden: '不允许',
    until: '有效期至',
    sent: '已发送，稍后将在此显示。',
    invalid: '请以数字（如 0.15）填写电量和至少一个价格。',
  },
});

type Given = NonNullable<ResultOf<'account_mandate'>['mandate']>;
type Limits = Omit<Given, 'market' | 'aggregator'> & { readonly aggregator: string | null };

const REVOCATION: Limits = {
  aggregator: null,
  energyWh: '0',
  sellFrom: null,
  buyUpTo: null,
  untilMs: '0',
};

function readLimits(form: FormData, nowMs: number): Limits | undefined {
  const read = (name: string, decimals = unit.value.priceDecimals) =>
    readAmount(String(form.get(name) ?? ''), decimals);
  const [energyWh, sellFrom, buyUpTo] = [
    read('energyWh', WH_DECIMALS),
    read('sellFrom'),
    read('buyUpTo'),
  ];
  if (
    !energyWh ||
    sellFrom === undefined ||
    buyUpTo === undefined ||
    (sellFrom ?? buyUpTo) === null
  )
    return undefined;
  const aggregator = String(form.get('aggregator')).trim();
  return {
    aggregator,
    energyWh,
    sellFrom,
    buyUpTo,
    untilMs: String(Math.floor(nowMs) + MANDATE_MS),
  };
}

function MandateRows({ given }: { readonly given: Given }) {
  const say = words();
  const formatLimit = (limit: string | null): string =>
    limit === null ? say.forbidden : price(limit);
  const rows = [
    [say.aggregator, shortName(given.aggregator)],
    [say.energyWh, energy(given.energyWh, 2)],
    [say.sellFrom, formatLimit(given.sellFrom)],
    [say.buyUpTo, formatLimit(given.buyUpTo)],
    [say.until, time(Math.min(Number(given.untilMs), LAST_DATE_MS), { dateStyle: 'medium' })],
  ];
  return (
    <ul class="rows">
      {rows.map(([name, value]) => (
        <li key={name}>
          {name}
          <span class="figure">{value}</span>
        </li>
      ))}
    </ul>
  );
}

function GrantForm({ onSubmit }: { readonly onSubmit: (form: FormData) => void }) {
  const say = words();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    onSubmit(new FormData(event.currentTarget as HTMLFormElement));
  };
  return (
    <details>
      <summary>{say.open}</summary>
      <form onSubmit={submit}>
        <label class="field">
          <span>{say.aggregator}</span>
          <input
            name="aggregator"
            required
            pattern="\s*bb1[a-z0-9]+\s*"
            placeholder="bb1…"
            autocomplete="off"
          />
        </label>
        {(['energyWh', 'sellFrom', 'buyUpTo'] as const).map((name) => (
          <label class="field" key={name}>
            <span>{say[name]}</span>
            <input
              name={name}
              inputMode="decimal"
              autocomplete="off"
              placeholder={name === 'energyWh' ? '' : say.forbidden}
            />
          </label>
        ))}
        <div class="actions">
          <button type="submit">{say.grant}</button>
        </div>
      </form>
    </details>
  );
}

export function Mandate({
  account,
  maySign,
}: {
  readonly account: string;
  readonly maySign: boolean;
}) {
  const found = useTold('account_mandate', { account }, EVERY_MS).value?.value;
  const nowMs = useNow();
  const [note, setNote] = useState('');
  useEffect(() => setNote(''), [found?.mandate?.untilMs]);
  const say = words();
  if (found === undefined || (found.mandate === null && (found.market === null || !maySign)))
    return null;
  const send = async (limits: Limits | undefined): Promise<void> => {
    if (limits === undefined) return setNote(say.invalid);
    try {
      await my('my_send', { kind: 'mandate', body: { ...limits, market: found.market ?? '' } });
      setNote(say.sent);
    } catch (error) {
      setNote(refusalOf(error as Refused));
    }
  };
  return (
    <Section title={say.title}>
      <p class="quiet">{say.about}</p>
      {found.mandate === null ? (
        <GrantForm onSubmit={(form) => void send(readLimits(form, nowMs ?? Date.now()))} />
      ) : (
        <MandateRows given={found.mandate} />
      )}
      {found.mandate !== null && maySign && (
        <div class="actions">
          <button type="button" onClick={() => void send(REVOCATION)}>
            {say.revoke}
          </button>
        </div>
      )}
      <p role="status">{note}</p>
    </Section>
  );
}
