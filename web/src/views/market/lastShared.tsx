// What the pool shared in the last settled period, and the reader's part in it.
import type { JSX } from 'preact';
import { splitTraded } from '../../../../core/src/traded.js';
import { marketPart } from '../../../../messages/generated/market.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { clock, energy, percent } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import type { OfMarket } from './props.js';
import { useLast } from './time.js';

const words = selectWords(marketPart, 'lastShared');

export function LastShared({ market, account, nowMs }: OfMarket): JSX.Element | null {
  const periodMs = Number(market.periodMs);
  const last = Math.floor((nowMs - Number(market.params.readingDeadlineMs)) / periodMs) - 1;
  const asked = { market: market.id, period: String(Math.max(0, last)) };
  const newest = useTold('market_period', asked).value;
  const told = useLast(Number(newest?.value.settlement.versions) > 0 ? newest : undefined);
  if (told === undefined) return null;
  const { period, metered, residualSharing } = told.value;
  const community = metered?.community;
  const sharedWh = (community ?? residualSharing)?.sharedWh;
  if (sharedWh === undefined || sharedWh === null) return null;
  const startMs = Number(period) * periodMs;
  const say = words();
  return (
    <Section
      title={say.title({ from: clock(startMs), to: clock(startMs + periodMs) })}
      aside={<Seal seal={told.seal} />}
    >
      <dl class="totals">
        <div>
          <dt>{say.shared}</dt>
          <dd>
            {energy(sharedWh, 2)}
            {community && sharedWh !== '0' && (
              <small>
                {say.ofDemand({ part: percent(Number(sharedWh) / Number(community.needWh)) })}
              </small>
            )}
          </dd>
        </div>
        {community && (
          <div>
            <dt>{say.over}</dt>
            <dd>{energy(Number(community.surplusWh) - Number(sharedWh), 2)}</dd>
          </div>
        )}
        {account !== undefined && (
          <OwnShare market={market.id} period={period} account={account} isMetered={!!metered} />
        )}
      </dl>
    </Section>
  );
}

interface OwnShareProps extends Readonly<Record<'market' | 'period' | 'account', string>> {
  readonly isMetered: boolean;
}

function OwnShare({ isMetered, ...asked }: OwnShareProps): JSX.Element | null {
  const told = useTold('market_settlement', asked).value;
  const line = told?.value.lines[0];
  if (told === undefined || line === undefined) return null;
  const { side, tradedWh, otherSideWh = 0 } = line;
  const shared = isMetered
    ? splitTraded({ side, tradedWh: BigInt(tradedWh), otherSideWh: BigInt(otherSideWh) })
    : line.shared;
  const renderPart = (label: string, wh: number) =>
    wh > 0 && (
      <div>
        <dt>{label}</dt>
        <dd>
          {energy(wh, 2)}
          <Seal seal={told.seal} />
        </dd>
      </div>
    );
  return (
    <>
      {renderPart(words().sold, Number(shared?.soldWh ?? 0))}
      {renderPart(words().bought, Number(shared?.boughtWh ?? 0))}
    </>
  );
}
