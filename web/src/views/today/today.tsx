// Is my home doing well? One sentence with one figure, what flows now, the day, what comes next.
import { DAY_MS } from '../../../../core/src/time.js';
import type { MyHomeAnswer } from '../../../../home/src/my/my.js';
import { Lead } from '../../kit/lead.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { Trouble } from '../../kit/trouble.js';
import { dayStart, money, monthStart } from '../../show/numbers.js';
import { useMy, useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { who } from '../../source/who.js';
import { DayChart } from './dayChart.js';
import { Flow } from './flow.js';
import { Next } from './next.js';
import { savedIn, savedInMonth } from './saved.js';
import { todayWords } from './words.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';

/** What the account has, as it is proved. */
function Account({ account }: { readonly account: string }) {
  const { value } = useTold('account_get', { account }, ACCOUNT_EVERY_MS);
  if (value === undefined) return null;
  const { onAccount, withHeld } = todayWords();
  const { available, locked } = value.value;
  return (
    <p class="quiet">
      {locked === '0' ? onAccount(money(available)) : withHeld(money(available), money(locked))}
      <Seal seal={value.seal} />
    </p>
  );
}

export function Today() {
  const { home } = who.value ?? {};
  return home === undefined ? null : <OwnDay first={home} />;
}

function Sentence({ saved }: { readonly saved: bigint | undefined }) {
  const { better, worse, same, beginning, firstFigures } = todayWords();
  if (saved === undefined)
    return (
      <>
        <Lead text="{}" isWords>
          {beginning}
        </Lead>
        <p class="quiet">{firstFigures}</p>
      </>
    );
  const text = saved > 0n ? better : saved < 0n ? worse : same;
  return <Lead text={text}>{money(saved < 0n ? -saved : saved)}</Lead>;
}

const describeMonth = (saved: bigint): string =>
  todayWords().thisMonth(money(saved < 0n ? -saved : saved), saved < 0n);

function OwnDay({ first }: { readonly first: MyHomeAnswer }) {
  const home = useMy('my_home', {}).value ?? first;
  const nowMs = Number(home.now);
  const fromMs = dayStart(nowMs);
  const toMs = dayStart(fromMs + 1.5 * DAY_MS);
  const day = useMy('my_periods', { from: String(fromMs), to: String(toMs) });
  const before = { from: String(monthStart(nowMs)), to: String(fromMs), by: 'day' } as const;
  const { periods: days = [] } = useMy('my_periods', before, MONTH_EVERY_MS).value ?? {};
  const { plans = [] } = useMy('my_plan', {}).value ?? {};
  const { periods = [] } = day.value ?? {};
  const { now, day: ofDay, ownEnergy, unsettled } = todayWords();
  const isMetered = hasTrait(home.market?.mechanism, 'sharesByMeter');
  const savedThisMonth = savedInMonth({ days, today: periods, todayMs: fromMs });
  return (
    <>
      <Trouble of={day.trouble} />
      {day.value !== undefined && <Sentence saved={savedIn(periods)} />}
      {savedThisMonth !== undefined && <p class="quiet">{describeMonth(savedThisMonth)}</p>}
      <Account account={home.account} />
      {home.flow !== null && (
        <Section title={now}>
          <Flow flow={home.flow} shared={isMetered ? periods : undefined} />
        </Section>
      )}
      {periods.length > 0 && (
        <Section title={ofDay} aside={<a href={hrefOf('energy')}>{ownEnergy}</a>}>
          <DayChart {...{ periods, fromMs, toMs, nowMs }} />
          {isMetered && <p class="small quiet">{unsettled}</p>}
        </Section>
      )}
      <Next plans={plans} terms={home.terms} />
    </>
  );
}

const MONTH_EVERY_MS = 60_000;
const ACCOUNT_EVERY_MS = 5000;
