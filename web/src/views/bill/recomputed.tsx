// One sentence on what the reader's home has recomputed of a bill, and when confirmations begin.
import type { JSX } from 'preact';
import type { MyHomeAnswer } from '../../../../client/src/my/my.js';
import { billPart } from '../../../../messages/generated/bill.js';
import { describeBeginning } from '../../kit/confirmations.js';
import { selectWords } from '../../show/language.js';
import { clock, shortDay } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { maySeeAlarms } from '../../source/who.js';

const words = selectWords(billPart, 'recomputed');

/** The bill's dates in chain ms. */
interface Dates {
  readonly fromMs: number;
  readonly toMs: number;
}

const formatTime = (ms: number): string => `${shortDay(ms)} ${clock(ms)}`;

function describeAudit({ audit, attention }: MyHomeAnswer, { fromMs, toMs }: Dates): string {
  const say = words();
  if (attention.some(({ about }) => about === 'wrongBill')) return say.differs;
  const [sinceMs, agreedMs] = [Number(audit?.since), Number(audit?.agreedAt ?? -1)];
  if (sinceMs >= toMs) return say.earlier;
  if (agreedMs < fromMs) return say.notYet;
  const until = formatTime(Math.min(agreedMs, toMs));
  const isPartial = audit?.hasOmissions === true;
  return sinceMs > fromMs
    ? say.between({ since: formatTime(sinceMs), until, isPartial })
    : say.until({ until, isPartial });
}

export function Recomputed(dates: Dates): JSX.Element | null {
  const home = useMy('my_home', {}).value;
  if (home?.audit === undefined) return null;
  const { confirmationsBegin } = home.audit;
  return (
    <p class="small quiet recomputed">
      {describeAudit(home, dates)}{' '}
      {confirmationsBegin !== undefined && describeBeginning(Number(confirmationsBegin))}{' '}
      {maySeeAlarms() && <a href={hrefOf('settings', ['trust'])}>{words().details}</a>}
    </p>
  );
}
