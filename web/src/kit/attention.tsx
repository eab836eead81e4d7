// What needs a person, once and on every view: what it is, and what to do.
import type { JSX } from 'preact';
import type { MyHomeAnswer } from '../../../client/src/my/my.js';
import { homeNotesPart } from '../../../messages/generated/homeNotes.js';
import { selectWords } from '../show/language.js';
import { clock } from '../show/numbers.js';
import { formatSmallMoney } from '../show/smallMoney.js';
import { useMy, useTold } from '../source/live.js';
import { hrefOf } from '../source/route.js';
import { maySeeAlarms } from '../source/who.js';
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

function Bond({ cause, amount, until }: NonNullable<MyHomeAnswer['bondAtRisk']>): JSX.Element {
  const { title, text } = bondWords()[cause];
  return (
    <p class="note alarm">
      <b>{title}</b> {text({ amount: formatSmallMoney(amount), time: clock(until) })}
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
        // The bond's banner already says that no node responds.
        if (about === home.bondAtRisk?.cause) return null;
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
