// A node's diagnosis for people: the words that `why` and `doctor` print.
import { convertTimes } from '../../../client/src/timeZone.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { addGivenName } from '../givenNames.js';

type Why = ResultOf<'node_why'>;

interface ReadDiagnosis {
  readonly isStopped: boolean;
  readonly summary: string;
  /** The one cause, if there is any, and then what is independent of it. Times are local. */
  readonly causes: Why['causes'];
}

function localise({ code, detail }: Why['causes'][number]): Why['causes'][number] {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const named = detail.replace(/\bmachine-\d+\b/g, addGivenName);
  return { code, detail: convertTimes(named, timeZone) };
}

export function readDiagnosis({ diagnosis }: Why): ReadDiagnosis {
  const { state, summary, cause, others, notices } = diagnosis;
  const isStopped = state === 'halted' || state === 'cut off';
  return {
    isStopped,
    summary,
    causes: [...(cause ? [cause] : []), ...others, ...notices].map(localise),
  };
}
