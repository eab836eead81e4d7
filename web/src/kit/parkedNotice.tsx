// Tells members that a bug has put delivery periods on hold or paused a market (consensus 5b).
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { wordsOf } from '../show/language.js';
import { clock, shortDay } from '../show/numbers.js';

interface Messages {
  readonly held: (count: number) => string;
  readonly first: (time: string, market: string) => string;
  readonly safe: string;
  readonly paused: (market: string) => string;
  readonly expire: string;
}

const messages = wordsOf<Messages>({
  en: {
    held: (count) => (count === 1 ? 'One period is on hold.' : `${count} periods are on hold.`),
    first: (time, market) => `A software fault delays billing in market ${market}, from ${time}.`,
    safe:
      'No money is lost: it stays reserved, and the bill follows once your operator has ' +
      'resolved the fault. You need not do anything.',
    paused: (market) =>
      `Market ${market} takes no new orders for now. Your electricity keeps flowing.`,
    expire:
      'A software fault delays the return of points from offers that have ended. Nothing is lost.',
  },
  zh: {
    held: (count) => `有 ${count} 个时段暂缓结算。`,
    first: (time, market) => `软件故障推迟了市场 ${market} 的结算，最早的时段是 ${time}。`,
    safe: '资金不会损失：款项保持预留，运营者排除故障后即会结算。您无需任何操作。',
    paused: (market) => `市场 ${market} 暂不接受新订单。供电不受影响。`,
    expire: '软件故障推迟了已结束报价中积分的退回。不会有任何损失。',
  },
  de: {
    held: (count) =>
      count === 1 ? 'Ein Zeitraum ist zurückgestellt.' : `${count} Zeiträume sind zurückgestellt.`,
    first: (time, market) =>
      `Ein Softwarefehler verzögert die Abrechnung im Markt ${market}, ab ${time}.`,
    safe:
      'Es geht kein Geld verloren: Es bleibt reserviert, und die Abrechnung folgt, sobald Ihr ' +
      'Betreiber den Fehler behoben hat. Sie müssen nichts tun.',
    paused: (market) =>
      `Der Markt ${market} nimmt vorerst keine neuen Gebote an. Ihr Strom fließt weiter.`,
    expire:
      'Ein Softwarefehler verzögert die Rückgabe von Punkten aus beendeten Angeboten. ' +
      'Nichts geht verloren.',
  },
});

export function ParkedNotice({ of }: { readonly of: ResultOf<'market_parked'> }) {
  const { held, first, safe, paused, expire } = messages();
  return (
    <>
      {of.markets.map(({ market, parked, paused: isPaused }) => {
        const start = of.periods.find((one) => one.market === market)?.start;
        const when = start && first(`${shortDay(start)}, ${clock(start)}`, market);
        return (
          <p key={market} class="note">
            <b>{held(Number(parked))}</b> {when} {safe} {isPaused && <b>{paused(market)}</b>}
          </p>
        );
      })}
      {of.periods.some(({ market }) => market === '') && <p class="note">{expire}</p>}
    </>
  );
}
