// On a home's first day: what will happen and when, in the place of charts that would be empty.
import type { ComponentChildren, JSX } from 'preact';
import { DAY_MS } from '../../../../core/src/time.js';
import type { FirstStep } from '../../../../home/src/setup/householdMethods.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { Section } from '../../kit/section.js';
import { isOnlySharing } from '../../kit/sharing.js';
import { Step } from '../../kit/step.js';
import { selectWords } from '../../show/language.js';
import { clock, dayStart, shortDay } from '../../show/numbers.js';
import { isMetered } from '../../show/withoutTrading.js';
import { useMy } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';

const words = selectWords(todayPart, 'firstDay');

const EVERY_MS = 5000;

function describeTime({ step, at }: FirstStep, nowMs: number): string | undefined {
  if (at === null) return undefined;
  const say = words();
  if (step === 'bill' && isOnlySharing()) return say.from({ day: shortDay(at) });
  if (Number(at) <= nowMs) return say.soon;
  const days = Math.round((dayStart(Number(at)) - dayStart(nowMs)) / DAY_MS);
  if (days > 1) return `${shortDay(at)}, ${clock(at)}`;
  return (days === 0 ? say.today : say.tomorrow)({ time: clock(at) });
}

function describeStep({ step, at }: FirstStep): string {
  const { texts, sharing, metered, afterMoney } = words();
  const special: Partial<Record<FirstStep['step'], string>> = isOnlySharing()
    ? sharing
    : isMetered.value
      ? metered
      : {};
  return step === 'order' && at === null ? afterMoney : (special[step] ?? texts[step]);
}

interface FirstDayProps {
  readonly nowMs: number;
  /** The parts of Today that have nothing to show before the first reading. */
  readonly children: ComponentChildren;
}

export function FirstDay({ nowMs, children }: FirstDayProps): JSX.Element | null {
  const { value, trouble } = useMy('my_first_day', {}, EVERY_MS);
  if (value === undefined && trouble === undefined) return null;
  const { steps = [], isMovedOut } = value ?? {};
  const say = words();
  const isOpen = (name: FirstStep['step']): boolean =>
    steps.some(({ step, isDone }) => step === name && !isDone);
  const hasOrders = steps.some(({ step }) => step === 'order');
  const titles = hasOrders ? { ...say.steps, settlement: say.orderSettled } : say.steps;
  // The bill only waits for the end of the day.
  const isFinished = steps.every(({ step, isDone }) => isDone || step === 'bill');
  const checklist = (
    <ol class="steps checklist">
      {steps.map((one) => (
        <Step
          key={one.step}
          title={titles[one.step]}
          isDone={one.isDone}
          when={describeTime(one, nowMs)}
        >
          {!one.isDone && <p class="quiet">{describeStep(one)}</p>}
        </Step>
      ))}
    </ol>
  );
  return (
    <>
      {isMovedOut && (
        <p class="note">
          {say.movedOut} <a href={hrefOf('settings', ['moveOut'])}>{say.details}</a>
        </p>
      )}
      {steps.length > 0 && isFinished && (
        <details class="field">
          <summary>{say.finished}</summary>
          {checklist}
        </details>
      )}
      {!isFinished && (
        <Section title={say.title}>
          {checklist}
          {isOpen('meter') && <p class="small quiet field">{say.ifNow}</p>}
        </Section>
      )}
      {!isOpen('reading') && children}
    </>
  );
}
