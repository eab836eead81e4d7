// What needs a person, once and on every view: what it is, and what to do.
import type { JSX } from 'preact';
import type { MyHomeAnswer } from '../../../client/src/my/my.js';
import { homeNotesPart } from '../../../messages/generated/homeNotes.js';
import { selectWords } from '../show/language.js';
import { clock, dayStart, shortDay } from '../show/numbers.js';
import { formatSmallMoney } from '../show/smallMoney.js';
import { isMetered } from '../show/withoutTrading.js';
import { useMy, useTold } from '../source/live.js';
import { hrefOf } from '../source/route.js';
import { maySeeAlarms, who } from '../source/who.js';
import { FirstDifference } from './difference.js';
import { Notices } from './notices.js';

const words = selectWords(homeNotesPart, 'attention');

const moneyWords = selectWords(homeNotesPart, 'attentionMoney');

/** What is wrong with the money: the home says that something is, the account says what. */
function Money({ home: { account } }: { readonly home: MyHomeAnswer }) {
  const { value } = useTold('account_get', { account }, MONEY_EVERY_MS).value ?? {};
  const { owes, empty, topUp } = moneyWords();
  const has = BigInt(value?.available ?? 0) + BigInt(value?.locked ?? 0);
  const isEmpty = value !== undefined && has <= 0n;
  const owed = BigInt(value?.arrears ?? 0) > 0n;
  const { title, text } = owed ? owes : isEmpty ? empty : words().balanceLow;
  return (
    <p class="note alarm">
      <b>{title}</b> {text} <a href={hrefOf('topup')}>{topUp}</a>
    </p>
  );
}

const MONEY_EVERY_MS = 5000;

const linkWords = selectWords(homeNotesPart, 'attentionLinks');

/** The subjects of Settings in which a problem is solved. */
const SUBJECTS: Readonly<Record<string, 'meter' | 'trust'>> = {
  meterSilent: 'meter',
  twoHeaders: 'trust',
  shorterChain: 'trust',
  wrongBill: 'trust',
  missingSignatures: 'trust',
};

const bondWords = selectWords(homeNotesPart, 'bondAtRisk');

const outageWords = selectWords(homeNotesPart, 'outage');

/** A bond that the outage puts at risk replaces the general advice. */
function Outage({ home }: { readonly home: MyHomeAnswer }): JSX.Element {
  const { cause = 'noNode', since = home.now } = home.outage ?? {};
  const say = outageWords();
  const isToday = Number(since) >= dayStart(Number(home.now));
  const time = isToday ? clock(since) : `${shortDay(since)} ${clock(since)}`;
  const bond = home.bondAtRisk?.cause === 'noNode' && describeBond(home.bondAtRisk);
  const title = who.value?.onlySharing || isMetered.value ? say.titleMetered : say.title;
  return (
    <p class="note alarm" data-outage={cause}>
      <b>{title}</b>{' '}
      {bond ? bond.join(' ') : cause === 'noBlocks' ? say.noBlocks({ time }) : say[cause]}
    </p>
  );
}

type BondRisk = NonNullable<MyHomeAnswer['bondAtRisk']>;

function describeBond({ cause, amount, until }: BondRisk): readonly [title: string, text: string] {
  const { title, text } = bondWords()[cause];
  return [title, text({ amount: formatSmallMoney(amount), time: clock(until) })];
}

function Bond(risk: BondRisk): JSX.Element | null {
  if (risk.cause === 'noNode') return null;
  const [title, text] = describeBond(risk);
  return (
    <p class="note alarm">
      <b>{title}</b> {text}
    </p>
  );
}

export function Attention() {
  const home = useMy('my_home', {}).value;
  return (
    <>
      {home?.attention.map(({ about }) => {
        if (about === 'balanceLow') return <Money key={about} home={home} />;
        if (about === 'notices') return <Notices key={about} />;
        if (about === 'bondAtRisk')
          return home.bondAtRisk && <Bond key={about} {...home.bondAtRisk} />;
        if (about === 'noNode') return <Outage key={about} home={home} />;
        // Today says that it has never reported.
        if (about === 'meterSilent' && !home.meterReported) return null;
        const { title, text } = words()[about];
        const subject = maySeeAlarms() ? SUBJECTS[about] : undefined;
        return (
          <p key={about} class="note alarm">
            <b>{title}</b> {text} {about === 'wrongBill' && subject && <FirstDifference />}
            {subject && <a href={hrefOf('settings', [subject])}>{linkWords()[subject]}</a>}
          </p>
        );
      })}
    </>
  );
}
