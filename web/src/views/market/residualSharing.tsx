// Residual sharing in a market with bids: its price, what neighbours shared last, and the reader's
// part in it.
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { clock, energy, price } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import { settledBefore } from './metered.js';
import { useParams } from './periodParams.js';
import type { OfMarket } from './props.js';
import { useLast } from './time.js';

const words = wordsOf({
  en: {
    title: 'Shared energy',
    how: (at: string) =>
      `Neighbours share what their contracts leave, at ${at} per kWh. You need not bid for it.`,
    last: (from: string, to: string, kWh: string) => `From ${from} to ${to} they shared ${kWh}.`,
    sold: (kWh: string) => `You gave ${kWh}.`,
    bought: (kWh: string) => `You received ${kWh}.`,
  },
  zh: {
    title: '共享电量',
    how: (at) => `合同之外的剩余电量由邻居共享，每 kWh ${at}，无需出价。`,
    last: (from, to, kWh) => `${from} 至 ${to} 共享了 ${kWh}。`,
    sold: (kWh) => `您送出 ${kWh}。`,
    bought: (kWh) => `您得到 ${kWh}。`,
  },
  de: {
    title: 'Geteilter Strom',
    how: (at) =>
      `Was die Verträge übrig lassen, teilen die Nachbarn zu ${at} je kWh. Dafür müssen Sie ` +
      'nicht bieten.',
    last: (from, to, kWh) => `Von ${from} bis ${to} teilten sie ${kWh}.`,
    sold: (kWh) => `Sie gaben ${kWh}.`,
    bought: (kWh) => `Sie bekamen ${kWh}.`,
  },
});

export function ResidualSharing(of: OfMarket) {
  const params = useParams(of.market.id, Math.floor(of.nowMs / Number(of.market.periodMs)));
  if (params?.residualSharing !== true) return null;
  return (
    <Section title={words().title}>
      <p>{words().how(price(String(params.price)))}</p>
      <LastPeriod {...of} />
    </Section>
  );
}

function LastPeriod({ market, account, nowMs }: OfMarket) {
  const asked = { market: market.id, period: settledBefore(market, nowMs) };
  const told = useLast(useTold('market_period', asked).value);
  const sharedWh = told?.value.residualSharing?.sharedWh;
  if (told === undefined || sharedWh === undefined || sharedWh === null) return null;
  const { period } = told.value;
  const startMs = Number(period) * Number(market.periodMs);
  const [from, to] = [clock(startMs), clock(startMs + Number(market.periodMs))];
  return (
    <p>
      {words().last(from, to, energy(Number(sharedWh), 2))}{' '}
      {account !== undefined && <OwnPart market={market.id} period={period} account={account} />}
      <Seal seal={told.seal} />
    </p>
  );
}

function OwnPart(asked: Readonly<Record<'market' | 'period' | 'account', string>>) {
  const shared = useTold('market_settlement', asked).value?.value.lines[0]?.shared;
  const [soldWh, boughtWh] = [Number(shared?.soldWh ?? 0), Number(shared?.boughtWh ?? 0)];
  const parts = [
    ...(soldWh > 0 ? [words().sold(energy(soldWh, 2))] : []),
    ...(boughtWh > 0 ? [words().bought(energy(boughtWh, 2))] : []),
  ];
  return <>{parts.join(' ')}</>;
}
