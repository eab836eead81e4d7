// What the home does next and why, and the one switch: pause.
import { useEffect, useState } from 'preact/hooks';
import type { MyPlan, MyTerms } from '../../../../client/src/my/my.js';
import { defer } from '../../kit/deferred.js';
import { Section } from '../../kit/section.js';
import { describeMiss, isMiss } from '../../show/missedBids.js';
import { clock, energy, price } from '../../show/numbers.js';
import { describeUnmatched } from '../../show/withPool.js';
import { isMetered } from '../../show/withoutTrading.js';
import { my } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { hasResidualSharing, findOut, who } from '../../source/who.js';
import { selectNextPlans } from './nextPlans.js';
import { describeQuiet, nextWords } from './nextWords.js';

const TermsSheet = defer(async () => (await import('./terms.js')).TermsSheet);

function sentenceOf({ side, state, energyWh, price: at }: MyPlan): string {
  const say = nextWords();
  const traded = state === 'traded';
  const words =
    side === 'sell' ? (traded ? say.soldFor : say.selling) : traded ? say.boughtFor : say.buying;
  return words({ kWh: energy(energyWh, traded ? 2 : 1), price: price(at, 2) });
}

function reasonOf({ by, program, side, lasts }: MyPlan): string {
  const { byOwner, over, overUntil, needed, neededUntil } = nextWords();
  if (program !== undefined) return nextWords().byProgram({ name: program });
  if (by === 'owner') return byOwner;
  if (lasts === null) return side === 'sell' ? over : needed;
  return (side === 'sell' ? overUntil : neededUntil)({ until: clock(lasts) });
}

function quietOf(plan: MyPlan): string | undefined {
  if (isMiss(plan.outcome)) return describeMiss(plan.outcome, plan.forfeited);
  if (plan.state === 'untraded')
    return hasResidualSharing() ? describeUnmatched() : nextWords().untraded;
  return plan.side === null ? describeQuiet(plan) : undefined;
}

const Plan = ({ plan }: { readonly plan: MyPlan }) => (
  <li>
    <span class="figure">{clock(plan.start)}</span>
    <span style="flex:1">
      {quietOf(plan) !== undefined ? (
        <span class="quiet">{quietOf(plan)}</span>
      ) : (
        <>
          {sentenceOf(plan)}
          <br />
          <span class="small quiet">{reasonOf(plan)}</span>
        </>
      )}
    </span>
  </li>
);

export function Next({ terms }: { readonly terms: MyTerms }) {
  const { plans = [] } = useMy('my_plan', {}).value ?? {};
  const [isOpen, open] = useState(false);
  /** Until the home says the same; another phone may change it, too. */
  const [wanted, want] = useState<boolean>();
  useEffect(() => want(undefined), [terms.paused]);
  const paused = wanted ?? terms.paused;
  const { next, trading, share, byHand, terms: ofTerms } = nextWords();
  const change = async (isOn: boolean): Promise<void> => {
    want(!isOn);
    try {
      await my('my_terms', { paused: !isOn });
      await findOut();
    } catch {
      want(undefined);
    }
  };
  // A key in this browser bids nothing by itself, so its terms apply only to shared energy.
  const isByHand = who.value?.home?.keeper === 'browser' && !isMetered.value;
  const hasTerms = !isByHand || hasResidualSharing();
  return (
    <Section
      title={next}
      aside={
        hasTerms && (
          <button class="plain small quiet" onClick={() => open(true)}>
            {ofTerms}
          </button>
        )
      }
    >
      {isByHand && <a href={hrefOf('market')}>{byHand}</a>}
      {hasTerms && (
        <label class="switch">
          <input
            type="checkbox"
            role="switch"
            checked={!paused}
            onChange={({ currentTarget }) => void change(currentTarget.checked)}
          />
          {isByHand ? share : trading}
        </label>
      )}
      <ul class="rows">
        {selectNextPlans(isMetered.value ? [] : plans).map((plan) => (
          <Plan key={`${plan.market}${plan.start}`} plan={plan} />
        ))}
      </ul>
      {isOpen && <TermsSheet terms={terms} onClose={() => open(false)} />}
    </Section>
  );
}
