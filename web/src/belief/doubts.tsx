// What the reader has to know about the whole page, once on each view: that a node lied, since when
// there is no newer block, that the clock of this device hinders proofs.
import { useEffect } from 'preact/hooks';
import { DAY_MS } from '../../../core/src/time.js';
import { language, wordsOf } from '../show/language.js';
import { isAway } from '../source/call.js';
import { leave, type Liar, liars } from '../source/leave.js';
import { check, LOOK_MS, news } from './belief.js';

const words = wordsOf({
  en: {
    lied: ({ by }: Liar) =>
      `${by} sent data that failed verification. The page does not show it as verified, and ` +
      'nothing was lost.',
    split: ({ by }: Liar) =>
      `${by} has a different chain history from the one this page has verified. Nothing was ` +
      'lost. Ask your operator which is valid, and for a new link.',
    shorter:
      'The community’s chain is shorter than when this page last verified it. Blocks are ' +
      'missing, perhaps after a restore from a backup, so figures may have changed. Ask ' +
      'your operator.',
    left: 'The page has switched to another node.',
    stays: 'This page cannot reach another node: tell your operator.',
    stale: (time: string) =>
      `No new block since ${time}, so the figures are from that time. Nothing is lost; the ` +
      'page updates when blocks arrive.',
    clock:
      'This device’s clock is behind the community’s. Correct it so that the page can verify ' +
      'data again.',
  },
  zh: {
    lied: ({ by }: Liar) =>
      `${by} 给出的内容与验证者签名的不符。页面不会把它当作事实显示，没有任何损失。`,
    split: ({ by }: Liar) =>
      `${by} 的社区记录与本页面所见的不同。没有任何损失。请问运营者哪一份有效，并索取新链接。`,
    shorter:
      '社区的链比本页面上次验证时短。有区块缺失，可能是从备份恢复所致，因此数字可能已改变。' +
      '请询问运营者。',
    left: '现在由另一个节点回答。',
    stays: '这里没有其他节点可询问，请告诉您的运营者。',
    stale: (time: string) =>
      `自 ${time} 起没有新区块。您看到的是当时的情况。没有任何损失，页面会自动继续。`,
    clock: '本设备的时钟比社区的慢。校准后，页面就能再次证明所显示的内容。',
  },
  de: {
    lied: ({ by }: Liar) =>
      `${by} sagt etwas, das nicht aus dem folgt, was die Prüfer unterschrieben haben. Die Seite ` +
      'zeigt es nicht als wahr, und nichts ging verloren.',
    split: ({ by }: Liar) =>
      `${by} hat eine andere Geschichte der Gemeinschaft, als diese Seite sie kennt. Nichts ging ` +
      'verloren. Fragen Sie Ihren Betreiber, welche gilt, und nach einem neuen Link.',
    shorter:
      'Die Kette der Gemeinschaft ist kürzer als bei der letzten Prüfung durch diese Seite. Es ' +
      'fehlen Blöcke, vielleicht weil eine Sicherung eingespielt wurde; Zahlen können sich ' +
      'geändert haben. Fragen Sie Ihren Betreiber.',
    left: 'Jetzt antwortet ein anderer Knoten.',
    stays: 'Ein anderer Knoten ist von hier aus nicht zu fragen: Sagen Sie es Ihrem Betreiber.',
    stale: (time: string) =>
      `Seit ${time} kam kein neuer Block. Was Sie sehen, ist von da. Nichts ging verloren; die ` +
      'Seite macht von selbst weiter.',
    clock:
      'Die Uhr dieses Geräts geht nach. Stellen Sie sie richtig, dann kann die Seite wieder ' +
      'beweisen, was sie zeigt.',
  },
});

/** By the clock of the reader's wall, whatever time the chain has. */
function wallTime(ms: number): string {
  const time = { timeStyle: 'short', hourCycle: 'h23' } as const;
  const options = Date.now() - ms > DAY_MS ? ({ dateStyle: 'medium', ...time } as const) : time;
  return new Intl.DateTimeFormat(language.value, options).format(ms);
}

async function look(): Promise<void> {
  if (document.hidden) return;
  const verdict = await check({ is: 'look' });
  if (verdict.is === 'broken') await leave(verdict.by, verdict.code);
}

export function Doubts() {
  useEffect(() => {
    void look();
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  }, []);
  const { lied, split, left, stays, stale, clock, shorter } = words();
  const { isStale = false, isClockWrong = false, isShorter, newestMs = 0 } = news.value ?? {};
  const isWaiting = isStale && !isClockWrong && !isShorter && !isAway.value;
  return (
    <div role="status">
      {liars.value.map((one) => (
        <p key={one.by} class="note">
          {one.code === 'CONFLICT' ? split(one) : lied(one)} {one.isLeft ? left : stays}
        </p>
      ))}
      {isClockWrong && <p class="note">{clock}</p>}
      {isShorter && <p class="note alarm">{shorter}</p>}
      {isWaiting && <p class="note">{stale(wallTime(newestMs))}</p>}
    </div>
  );
}
