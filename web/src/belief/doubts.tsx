// What the reader has to know about the whole page, once on each view: that a node lied, since when
// there is no newer block, that the clock of this device hinders proofs.
import { useEffect } from 'preact/hooks';
import { DAY_MS } from '../../../core/src/time.js';
import { startPart } from '../../../messages/generated/start.js';
import { language, selectWords } from '../show/language.js';
import { hasOutage } from '../source/attention.js';
import { isAway } from '../source/call.js';
import { leave, liars } from '../source/leave.js';
import { check, LOOK_MS, news } from './belief.js';

const words = selectWords(startPart, 'doubts');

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

/** `hasDiagnosis`: the view says itself why no blocks arrive. */
export function Doubts({ hasDiagnosis = false }: { readonly hasDiagnosis?: boolean }) {
  useEffect(() => {
    void look();
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  }, []);
  const { lied, split, left, stays, stale, clock, shorter, unproved } = words();
  const { isStale = false, isClockWrong = false, isShorter, newestMs = 0 } = news.value ?? {};
  const isWaiting = isStale && !isClockWrong && !isShorter && !isAway.value && !hasOutage.value;
  return (
    <div role="status">
      {liars.value.map((one) => (
        <p key={one.by} class="note">
          {one.code === 'CONFLICT' ? split(one) : lied(one)} {one.isLeft ? left : stays}
        </p>
      ))}
      {isClockWrong && <p class="note">{clock}</p>}
      {isShorter && <p class="note alarm">{shorter}</p>}
      {Boolean(news.value?.kept.unproved?.length) && <p class="note">{unproved}</p>}
      {isWaiting && !hasDiagnosis && <p class="note">{stale({ time: wallTime(newestMs) })}</p>}
    </div>
  );
}
