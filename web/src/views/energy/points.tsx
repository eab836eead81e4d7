// The points of an account: what can be used, what is held for trades, and what is offered for
// money outside the chain.
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { money } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import { energyWords } from './words.js';

const EVERY_MS = 10_000;

export function Points({ account }: { readonly account: string }) {
  const told = useTold('account_get', { account }, EVERY_MS).value;
  const { offers = [] } =
    useTold('points_offers', { seller: account }, EVERY_MS).value?.value ?? {};
  const say = energyWords();
  if (told === undefined) return null;
  const { available = '0', locked = '0' } = told.value;
  return (
    <Section title={say.points} aside={<Seal seal={told.seal} />}>
      <ul class="rows">
        <li>
          {say.available}
          <span class="figure">{money(available)}</span>
        </li>
        <li>
          {say.locked}
          <span class="figure">{money(locked)}</span>
        </li>
        {offers.map(({ id, amount, taker }) => (
          <li key={id}>
            <span>
              {say.offered}
              {taker !== null && <span class="small quiet"> {say.taken}</span>}
            </span>
            <span class="figure">{money(amount)}</span>
          </li>
        ))}
      </ul>
      <p class="small quiet">{say.pointsAbout}</p>
    </Section>
  );
}
