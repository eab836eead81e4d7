// The Bank view: who owes what, files for the bank, statements from it, and the journal.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { wordsOf } from '../../../show/language.js';
import { Heading } from '../../kit/controls.js';
import { formatCents } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Bookings } from './bookings.js';
import { Collect } from './collect.js';
import { Files } from './files.js';
import { Journal } from './journal.js';
import { OpenItems } from './openItems.js';
import { Statement } from './statement.js';
import { Unmatched } from './unmatched.js';

const words = wordsOf({
  en: {
    title: 'Bank',
    receivable: 'Members owe',
    payable: 'Owed to members',
    inFile: 'Waiting at the bank',
    overdue: 'Overdue',
    returned: 'Returned',
    out: 'To the bank',
    in: 'From the bank',
    items: 'Open items',
    files: 'Files',
    bookings: 'Payments',
    journal: 'Journal',
  },
  de: {
    title: 'Bank',
    receivable: 'Mitglieder schulden',
    payable: 'Mitglieder erhalten',
    inFile: 'Wartet bei der Bank',
    overdue: 'Überfällig',
    returned: 'Zurückgebucht',
    out: 'An die Bank',
    in: 'Von der Bank',
    items: 'Offene Posten',
    files: 'Dateien',
    bookings: 'Zahlungen',
    journal: 'Journal',
  },
  zh: {
    title: '银行',
    receivable: '成员应付',
    payable: '应付给成员',
    inFile: '等待银行处理',
    overdue: '已逾期',
    returned: '已退回',
    out: '提交给银行',
    in: '来自银行',
    items: '未结款项',
    files: '文件',
    bookings: '收付款',
    journal: '日记账',
  },
});

const TABS = { items: OpenItems, files: Files, bookings: Bookings, journal: Journal };
type Tab = keyof typeof TABS;

function Figures(): JSX.Element {
  const query = useQuery('bank_summary', {});
  const { data } = query;
  if (data === undefined) return <Notice of={query} />;
  const alarms = (['overdue', 'returned'] as const).filter((name) => data[name].count > 0);
  return (
    <dl class="figures">
      {(['receivable', 'payable', 'inFile', ...alarms] as const).map((name, place) => (
        <div key={name}>
          <dt>{words()[name]}</dt>
          <dd class={place > 2 ? 'alarm' : ''}>{formatCents(data[name].cents)}</dd>
        </div>
      ))}
    </dl>
  );
}

export function BankView(): JSX.Element {
  const [tab, setTab] = useState<Tab>('items');
  const Part = TABS[tab];
  return (
    <div class="bank">
      <Heading title={words().title} />
      <Figures />
      <div class="columns">
        <Section title={words().out}>
          <Collect />
        </Section>
        <Section title={words().in}>
          <Statement />
        </Section>
      </div>
      <Unmatched />
      <section class="section">
        <div class="choice">
          {(Object.keys(TABS) as Tab[]).map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === tab}
              onClick={() => setTab(name)}
            >
              {words()[name]}
            </button>
          ))}
        </div>
        <Part />
      </section>
    </div>
  );
}
