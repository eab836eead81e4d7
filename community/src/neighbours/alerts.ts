// Notifies the owner of a neighbour's machine of its node's diagnosis, by a home's alert channels.
import { Alerts } from '../../../home/src/alerts/alerts.js';
import { type NodeCondition, readOwner } from '../../../home/src/alerts/owner.js';
import type { Diagnosis } from './diagnosis.js';

interface NodeAlertsOptions {
  readonly dir: string;
  readonly account: string;
  readonly say: (text: string) => void;
  readonly now?: () => number;
}

/** Throws FILE_FORMAT. */
export function openNodeAlerts(options: NodeAlertsOptions): Alerts {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const read = (): ReturnType<typeof readOwner> => readOwner(options.dir);
  return new Alerts({ ...options, home: read().name, timeZone, settings: () => read().alerts });
}

/** How a lack of blocks shows; `chainStopped` reports these. */
const SYMPTOMS: ReadonlySet<string> = new Set(['missing', 'peers', 'still']);

/**
 * One outage is one alert: while no blocks arrive, no other alert begins. An alert that was sent is
 * resolved only once its own fault is known to be over.
 */
export function noteDiagnosis(alerts: Alerts, diagnosis: Diagnosis): void {
  const { state, summary, cause, others, notices } = diagnosis;
  const causes = cause === null ? [] : [cause, ...others];
  const isStopped = state === 'halted' || state === 'cut off';
  const opening = summary.replace(/^./, (first) => first.toUpperCase());
  const describe = (found: typeof cause | undefined): string =>
    found ? `${opening}. ${found.detail}` : opening;
  alerts.note('chainStopped', isStopped, describe(cause));
  const noteFault = (name: NodeCondition, found: typeof cause | undefined): void => {
    const mayHold = found !== undefined || state === 'cut off';
    alerts.note(name, mayHold && (!isStopped || alerts.standing.has(name)), describe(found));
  };
  noteFault(
    'validatorMissing',
    causes.find(({ code }) => code === 'missing'),
  );
  noteFault(
    'machineFault',
    causes.find(({ code }) => !SYMPTOMS.has(code)),
  );
  const isVoteWanted = notices.some(({ code }) => code === 'vote');
  const ask = "A proposal awaits this validator's vote: open the page of this machine";
  alerts.note('voteWanted', isVoteWanted, isVoteWanted ? ask : 'No proposal awaits its vote');
}
