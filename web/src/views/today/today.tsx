// Is my home doing well? One sentence with one figure, what flows now, the energy of a day to a
// year, and what comes next. Only the sentence is part of the first view.
import { DAY_MS } from '../../../../core/src/time.js';
import type { MyHomeAnswer } from '../../../../client/src/my/my.js';
import { defer } from '../../kit/deferred.js';
import { Lead } from '../../kit/lead.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { Trouble } from '../../kit/trouble.js';
import { dayStart, money, monthStart } from '../../show/numbers.js';
import { isMetered } from '../../show/withoutTrading.js';
import { hasAlarm } from '../../source/attention.js';
import { useMy, useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { hasResidualSharing, maySetUp, who } from '../../source/who.js';
import { listMonth, savedIn, savedInMonth } from './saved.js';
import { todayWords } from './words.js';

const loadParts = () => import('./parts.js');
const Devices = defer(async () => (await loadParts()).Devices);
const FirstDay = defer(async () => (await loadParts()).FirstDay);
const Flow = defer(async () => (await loadParts()).Flow);
const History = defer(async () => (await loadParts()).History);
const Loss = defer(async () => (await loadParts()).Loss);
const Next = defer(async () => (await loadParts()).Next);
const PriceChanges = defer(async () => (await loadParts()).PriceChanges);
const SharingNote = defer(async () => (await loadParts()).SharingNote);
const Spare = defer(async () => (await loadParts()).Spare);

const MONTH_EVERY_MS = 60_000;
const ACCOUNT_EVERY_MS = 5000;

/** What the account has, as it is proved. */
function Account({ account }: { readonly account: string }) {
  const { value } = useTold('account_get', { account }, ACCOUNT_EVERY_MS);
  if (value === undefined) return null;
  const { onAccount, withHeld, topUp } = todayWords();
  const { available, locked } = value.value;
  return (
    <p class="quiet">
      {locked === '0'
        ? onAccount({ amount: money(available) })
        : withHeld({ free: money(available), held: money(locked) })}
      <Seal seal={value.seal} /> <a href={hrefOf('topup')}>{topUp}</a>
    </p>
  );
}

export function Today() {
  const { home } = who.value ?? {};
  return home === undefined ? null : <OwnDay first={home} />;
}

interface SentenceProps {
  readonly saved: bigint | undefined;
  readonly hasMeter: boolean;
}

function Sentence({ saved, hasMeter }: SentenceProps) {
  const say = todayWords();
  if (saved !== undefined && hasMeter) {
    const text = saved > 0n ? say.better : saved < 0n ? say.worse : say.same;
    return <Lead text={text}>{money(saved < 0n ? -saved : saved)}</Lead>;
  }
  return (
    <>
      <Lead isWords>{hasMeter ? say.beginning : say.neverReported}</Lead>
      <p class="quiet">{hasMeter ? say.firstFigures : say.noFigures}</p>
    </>
  );
}

const describeMonth = (saved: bigint): string =>
  todayWords().thisMonth({ amount: money(saved < 0n ? -saved : saved), isLoss: saved < 0n });

function OwnDay({ first }: { readonly first: MyHomeAnswer }) {
  const home = useMy('my_home', {}).value ?? first;
  const { market, flow, meterReported } = home;
  const isPrepaid = !who.value?.onlySharing;
  const nowMs = Number(home.now);
  const fromMs = dayStart(nowMs);
  const toMs = dayStart(fromMs + 1.5 * DAY_MS);
  const day = useMy('my_periods', { from: String(fromMs), to: String(toMs) });
  const before = { from: String(monthStart(nowMs)), to: String(fromMs), by: 'day' } as const;
  const { periods: days = [] } = useMy('my_periods', before, MONTH_EVERY_MS).value ?? {};
  const { periods = [] } = day.value ?? {};
  const month = { days, today: periods, todayMs: fromMs };
  // A saving follows from the bills that an alarm disputes.
  const savings = hasAlarm.value ? [] : [savedIn(periods), savedInMonth(month)];
  const [savedToday, savedThisMonth] = savings;
  const history = market && meterReported && (
    <History nowMs={nowMs} periodMs={Number(market.periodMs)} />
  );
  return (
    <>
      <div class={flow === null && meterReported ? undefined : 'half'}>
        <Trouble of={day.trouble} />
        {day.value !== undefined && !hasAlarm.value && (isPrepaid || !meterReported) && (
          <Sentence saved={savedToday} hasMeter={meterReported} />
        )}
        <Loss saved={savedToday} bills={periods} />
        {savedThisMonth !== undefined && <p class="quiet">{describeMonth(savedThisMonth)}</p>}
        {savedThisMonth !== savedToday && <Loss saved={savedThisMonth} bills={listMonth(month)} />}
        {isPrepaid ? <Account account={home.account} /> : <SharingNote />}
        {!meterReported && maySetUp() && (
          <a class="button field" href={hrefOf('settings', ['meter'])}>
            {todayWords().setUpMeter}
          </a>
        )}
        <Spare nowMs={nowMs} />
      </div>
      {flow !== null && (
        <Section title={todayWords().now}>
          <Flow
            flow={flow}
            shared={isMetered.value || hasResidualSharing() ? periods : undefined}
          />
        </Section>
      )}
      {home.keeper === 'home' ? <FirstDay nowMs={nowMs}>{history}</FirstDay> : history}
      {isPrepaid && <Next terms={home.terms} />}
      <Devices />
      {market && <PriceChanges market={market.id} />}
    </>
  );
}
