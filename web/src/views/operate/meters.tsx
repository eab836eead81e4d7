// Whether all meters were read in the newest settled period, and which were not.
import { Section } from '../../kit/section.js';
import { isSharing } from '../../kit/sharing.js';
import { shortName, whole } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import { MapLink } from '../map/link.js';
import type { Market } from '../market/props.js';
import { operateWords } from './words.js';

const EVERY_MS = 15_000;

export function Meters() {
  const all = useTold('market_list', {}, 0).value?.value.markets ?? [];
  const markets = all.filter((market) => !isSharing(market));
  return (
    <>
      {markets.map((market) => (
        <MetersOf key={market.id} market={market} />
      ))}
      {markets.map((market) => (
        <MapLink key={market.id} market={market} />
      ))}
    </>
  );
}

function MetersOf({ market }: { readonly market: Market }) {
  const tipMs = Number(useTold('node_status', {}).value?.value.time ?? 0);
  const waitMs = Number(market.params.readingDeadlineMs ?? 0);
  const period = Math.floor((tipMs - waitMs) / Number(market.periodMs)) - 2;
  const question = { market: market.id, period: String(Math.max(0, period)) };
  const lines = useTold('market_settlement', question, EVERY_MS).value?.value.lines ?? [];
  const { meters, allRead, notRead } = operateWords();
  if (lines.length === 0) return null;
  const silent = lines.filter(({ quality }) => quality === 'substitute');
  const all = whole(lines.length);
  return (
    <Section title={meters}>
      <p>{silent.length === 0 ? allRead(all) : notRead(whole(silent.length), all)}</p>
      <ul class="rows">
        {silent.map(({ account }) => (
          <li key={account}>{shortName(account)}</li>
        ))}
      </ul>
    </Section>
  );
}
