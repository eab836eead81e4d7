// The single delivery periods of a day: each opens into its story and arithmetic.
import { DAY_MS } from '../../../../core/src/time.js';
import { Section } from '../../kit/section.js';
import { clock, dayStart, money } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';
import { storyOf } from '../trade/story.js';
import { startOf } from './span.js';
import { billWords } from './words.js';

const EVERY_MS = 30_000;

export function PeriodsOf({ name }: { readonly name: string }) {
  const fromMs = startOf(name);
  const toMs = dayStart(fromMs + 1.5 * DAY_MS);
  const { value } = useMy('my_periods', { from: String(fromMs), to: String(toMs) }, EVERY_MS);
  if (value === undefined) return null;
  const settled = value.periods.filter(({ money: paid }) => paid !== null);
  return (
    <Section title={billWords().periods}>
      <ul class="rows">
        {settled.map(({ start, money: paid }) => (
          <li key={start}>
            <a href={storyOf(start)}>
              <span>{clock(start)}</span>
              <span class="figure">{money(paid ?? 0, 3)}</span>
            </a>
          </li>
        ))}
      </ul>
    </Section>
  );
}
