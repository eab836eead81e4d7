// Bank entries that matched nothing, each with its suggestions and a search for any other target.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { Sheet } from '../../../kit/sheet.js';
import { wordsOf } from '../../../show/language.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = wordsOf({
  en: {
    title: 'Payments to assign',
    other: 'Assign…',
    ignore: 'Ignore',
    search: 'Name or number',
    ignoreOutgoing: 'Ignore all other expenses',
    none: 'Nothing open fits this search.',
    topup: 'Top-up',
    batch: 'The file with this sum',
    noName: 'No name',
    more: 'More follow as you deal with these.',
    reasons: {
      amount: 'The amount does not fit.',
      paid: 'This is paid already.',
      several: 'It names several references.',
      reversal: 'The bank took a payment back. Points already credited are not taken back.',
    },
  },
  de: {
    title: 'Zuzuordnende Zahlungen',
    other: 'Zuordnen …',
    ignore: 'Ignorieren',
    search: 'Name oder Nummer',
    ignoreOutgoing: 'Alle sonstigen Ausgaben ignorieren',
    none: 'Nichts Offenes passt zu dieser Suche.',
    topup: 'Aufladung',
    batch: 'Die Datei mit dieser Summe',
    noName: 'Ohne Namen',
    more: 'Weitere folgen, sobald diese erledigt sind.',
    reasons: {
      amount: 'Der Betrag passt nicht.',
      paid: 'Das ist schon bezahlt.',
      several: 'Die Zahlung nennt mehrere Referenzen.',
      reversal:
        'Die Bank hat eine Zahlung zurückgebucht. Schon erteiltes Guthaben bleibt bestehen.',
    },
  },
  zh: {
    title: '待指定的款项',
    other: '指定…',
    ignore: '忽略',
    search: '姓名或编号',
    ignoreOutgoing: '忽略所有其他支出',
    none: '没有符合条件的未结款项。',
    topup: '充值',
    batch: '合计与此相同的文件',
    noName: '无姓名',
    more: '处理完这些后会显示更多。',
    reasons: {
      amount: '金额不符。',
      paid: '该款项已付清。',
      several: '附言中有多个参考号。',
      reversal: '银行撤回了一笔款项。已计入的余额不会自动扣回。',
    },
  },
});

type Entry = ResultOf<'bank_unmatched'>[number];
type Suggestion = Entry['suggestions'][number];
type Target = ParamsOf<'bank_assign'>['target'];

function describe({ target, name, cents = 0n }: Suggestion): string {
  if (target.kind === 'batch') return words().batch;
  const what = target.kind === 'topup' ? [words().topup] : [target.number, formatCents(cents)];
  return [name, ...what].join(' · ');
}

interface ChoicesProps {
  readonly choices: readonly Suggestion[];
  readonly isBusy: boolean;
  readonly onChoose: (target: Target) => void;
}

const Choices = ({ choices, isBusy, onChoose }: ChoicesProps): JSX.Element => (
  <>
    {choices.map((choice, place) => (
      <button
        key={JSON.stringify(choice.target)}
        type="button"
        class={place === 0 && choices.length <= 3 ? '' : 'soft'}
        disabled={isBusy}
        onClick={() => onChoose(choice.target)}
      >
        {describe(choice)}
      </button>
    ))}
  </>
);

const MAX_FOUND = 12;

interface SearchProps extends Omit<ChoicesProps, 'choices'> {
  readonly entry: Entry;
  readonly onClose: () => void;
}

function TargetSearch({ entry, onClose, ...props }: SearchProps): JSX.Element {
  const [search, setSearch] = useState('');
  const items = useQuery('bank_items', {}).data ?? [];
  const accounts = useQuery('bank_accounts', entry.cents > 0n ? {} : undefined).data ?? [];
  const all: Suggestion[] = [
    ...items
      .filter(({ run }) => run !== undefined)
      .map(({ number, name, cents }) => ({
        target: { kind: 'document', number } as const,
        name,
        cents,
      })),
    ...accounts.map(({ id, name }) => ({ target: { kind: 'topup', member: id } as const, name })),
  ];
  const found = all.filter((one) =>
    describe(one).toLowerCase().includes(search.trim().toLowerCase()),
  );
  return (
    <Sheet
      title={`${formatCents(entry.cents)} · ${entry.name || words().noName}`}
      onClose={onClose}
    >
      <Field label={words().search}>
        <input type="search" onInput={({ currentTarget }) => setSearch(currentTarget.value)} />
      </Field>
      <div class="bank-found">
        <Choices choices={found.slice(0, MAX_FOUND)} {...props} />
        {found.length === 0 && <p class="quiet">{words().none}</p>}
      </div>
    </Sheet>
  );
}

function Row({ entry }: { readonly entry: Entry }): JSX.Element {
  const [isSearching, setSearching] = useState(false);
  const action = useAction();
  const { isBusy } = action;
  const assign = (target: Target): void => {
    setSearching(false);
    void action.run(() => call('bank_assign', { entries: [entry.id], target }));
  };
  const reasons: Readonly<Record<string, string>> = words().reasons;
  return (
    <li>
      <div>
        <b>{formatCents(entry.cents)}</b> <bdi>{entry.name}</bdi>
        <small class="quiet below bank-text">
          {[formatDate(entry.date), entry.text].filter(Boolean).join(' · ')}
        </small>
        {reasons[entry.reason] && <small class="below">{reasons[entry.reason]}</small>}
        {action.failure && <Notice of={action} />}
      </div>
      <div class="bank-choices">
        <Choices choices={entry.suggestions} isBusy={isBusy} onChoose={assign} />
        <button type="button" class="soft" disabled={isBusy} onClick={() => setSearching(true)}>
          {words().other}
        </button>
        <button
          type="button"
          class="soft"
          disabled={isBusy}
          onClick={() => assign({ kind: 'ignore' })}
        >
          {words().ignore}
        </button>
      </div>
      {isSearching && (
        <TargetSearch
          {...{ entry, isBusy }}
          onChoose={assign}
          onClose={() => setSearching(false)}
        />
      )}
    </li>
  );
}

/** The next ones move up as these are dealt with. */
const MAX_SHOWN = 20;

export function Unmatched(): JSX.Element | null {
  const query = useQuery('bank_unmatched', {});
  const action = useAction();
  const { data } = query;
  if (!data?.length) return query.failure ? <Notice of={query} /> : null;
  const entries = data
    .filter(
      ({ cents, reason, suggestions }) => cents < 0n && reason === 'unknown' && !suggestions[0],
    )
    .map(({ id }) => id);
  const ignore = (): void =>
    void action.run(() => call('bank_assign', { entries, target: { kind: 'ignore' } }));
  const aside = entries.length > 1 && (
    <button type="button" class="soft" disabled={action.isBusy} onClick={ignore}>
      {words().ignoreOutgoing}
    </button>
  );
  return (
    <Section title={words().title} aside={aside}>
      <Notice of={action} />
      <ul class="rows bank-unmatched">
        {data.slice(0, MAX_SHOWN).map((entry) => (
          <Row key={entry.id} entry={entry} />
        ))}
      </ul>
      {data.length > MAX_SHOWN && <p class="bank-hint">{words().more}</p>}
    </Section>
  );
}
