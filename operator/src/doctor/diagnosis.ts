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

/** With one of these, a node that is behind does not catch up by itself. */
const STOPS_SYNC = new Set(['UNKNOWN_VERSION', 'HISTORY_PRUNED', 'OWN_FAULT', 'STEP_SUCCEEDS']);

/** Whether no blocks reach a node, by its state and the codes of its faults. */
export const hasStopped = (state: string | undefined, codes: readonly string[]): boolean =>
  state === 'halted' ||
  state === 'cut off' ||
  (state === 'behind' && codes.some((code) => STOPS_SYNC.has(code)));

export function readDiagnosis({ diagnosis }: Why): ReadDiagnosis {
  const { state, summary, cause, others, notices } = diagnosis;
  const faults = [...(cause ? [cause] : []), ...others];
  const codes = faults.map(({ code }) => code);
  return {
    isStopped: hasStopped(state, codes),
    summary,
    causes: [...faults, ...notices].map(localise),
  };
}
