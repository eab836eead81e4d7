// Why something failed, in a sentence of the reader's language.
import { hasOutage } from '../source/attention.js';
import { isAway, type Refused } from '../source/call.js';
import { useTold } from '../source/live.js';
import { describeAway } from './away.js';
import { defer } from './deferred.js';

const RefusalNote = defer(async () => (await import('./refusalNote.js')).RefusalNote);

const OF_OUTAGE: readonly string[] = ['NOT_READY', 'RPC_UNREACHABLE'];

/** The frame reports an outage, and a home that does not respond, once for the whole page. */
const isReported = ({ code }: Refused): boolean =>
  code === 'AWAY' || (hasOutage.value && OF_OUTAGE.includes(code));

export const Trouble = ({ of }: { readonly of: Refused | undefined }) =>
  of === undefined || isReported(of) ? null : <RefusalNote of={of} />;

const LOOK_MS = 5000;

/** Once on each view, whatever it asks itself. */
export function Away() {
  // Some views ask only when they are opened.
  useTold('session_get', {}, LOOK_MS);
  return <div role="status">{isAway.value && <p class="note">{describeAway()}</p>}</div>;
}
