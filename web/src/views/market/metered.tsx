// A metered market: nobody bids. What the community shared last, and the reader's part in it.
import { splitTraded } from '../../../../core/src/traded.js';
import { Section } from '../../kit/section.js';
import { Seal } from '../../kit/seal.js';
import { wordsOf } from '../../show/language.js';
import { clock, energy, percent } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import type { Market, OfPeriod } from './props.js';
import { useLast } from './time.js';

interface MeteredWords {
  readonly title: (from: string, to: string) => string;
  readonly shared: (kWh: string, part: string) => string;
  readonly over: (kWh: string) => string;
  readonly none: string;
  readonly sold: (kWh: string) => string;
  readonly bought: (kWh: string) => string;
  readonly noPart: string;
  readonly how: string;
}

const words = wordsOf<MeteredWords>({
  en: {
    title: (from, to) => `Shared from ${from} to ${to}`,
    shared: (kWh, part) => `Neighbours shared ${kWh}: ${part} of their total demand.`,
    over: (kWh) => `Another ${kWh} went to the grid.`,
    none: 'No home had a surplus to share.',
    sold: (kWh) => `You gave ${kWh}.`,
    bought: (kWh) => `You received ${kWh}.`,
    noPart: 'You neither gave nor received.',
    how: 'Energy is shared automatically, by meter readings, at a fixed price.',
  },
  zh: {
    title: (from, to) => `${from} 至 ${to} 的共享`,
    shared: (kWh, part) => `邻居共享了 ${kWh}，占大家所需的 ${part}。`,
    over: (kWh) => `另有 ${kWh} 余电送入电网。`,
    none: '没有人有余电可以共享。',
    sold: (kWh) => `您送出 ${kWh}。`,
    bought: (kWh) => `您得到 ${kWh}。`,
    noPart: '您没有参与。',
    how: '电表计量，邻居按固定价格自动共享。',
  },
  de: {
    title: (from, to) => `Geteilt von ${from} bis ${to}`,
    shared: (kWh, part) => `Nachbarn teilten ${kWh}: ${part} von dem, was alle brauchten.`,
    over: (kWh) => `Weitere ${kWh} blieben für das Netz übrig.`,
    none: 'Niemand hatte etwas zum Teilen übrig.',
    sold: (kWh) => `Sie gaben ${kWh}.`,
    bought: (kWh) => `Sie bekamen ${kWh}.`,
    noPart: 'Sie waren nicht dabei.',
    how: 'Zähler zählen, und Nachbarn teilen von selbst, zu festem Preis.',
  },
});

/** The newest period whose meters have all had their time. */
export function settledBefore({ periodMs, params }: Market, nowMs: number): string {
  const lateMs = Number(params.readingDeadlineMs);
  return String(Math.max(0, Math.floor((nowMs - lateMs) / Number(periodMs)) - 1));
}

export function Metered({ market, account, nowMs }: OfPeriod) {
  const asked = { market: market.id, period: settledBefore(market, nowMs) };
  const told = useLast(useTold('market_period', asked).value);
  const say = words();
  const { community } = told?.value.metered ?? {};
  if (told === undefined || !community) return <p class="note">{say.how}</p>;
  const startMs = Number(told.value.period) * Number(market.periodMs);
  const [shared, need, over] = [community.sharedWh, community.needWh, community.surplusWh].map(
    Number,
  ) as [number, number, number];
  return (
    <Section
      title={say.title(clock(startMs), clock(startMs + Number(market.periodMs)))}
      aside={<Seal seal={told.seal} />}
    >
      <p>
        {shared === 0 ? say.none : say.shared(energy(shared), percent(shared / need))}{' '}
        {over > shared && say.over(energy(over - shared))}
      </p>
      {account !== undefined && <Own {...{ ...asked, account }} />}
      <p class="quiet field">{say.how}</p>
    </Section>
  );
}

interface OwnProps {
  readonly market: string;
  readonly period: string;
  readonly account: string;
}

function Own(asked: OwnProps) {
  const told = useLast(useTold('market_settlement', asked).value);
  const line = told?.value.lines[0];
  const { sold, bought, noPart } = words();
  if (told === undefined || line === undefined) return null;
  const { soldWh, boughtWh } = splitTraded({
    side: line.side,
    tradedWh: BigInt(line.tradedWh),
    otherSideWh: BigInt(line.otherSideWh ?? 0),
  });
  const parts = [
    ...(soldWh > 0n ? [sold(energy(Number(soldWh), 2))] : []),
    ...(boughtWh > 0n ? [bought(energy(Number(boughtWh), 2))] : []),
  ];
  return (
    <p>
      {parts.join(' ') || noPart}
      <Seal seal={told.seal} />
    </p>
  );
}
