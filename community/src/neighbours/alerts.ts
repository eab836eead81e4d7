// Notifies the owner of a neighbour's machine of its node's diagnosis, by a home's alert channels.
import { Alerts } from '../../../home/src/alerts/alerts.js';
import { type NodeCondition, readOwner } from '../../../home/src/alerts/owner.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';

type Diagnosis = NonNullable<ResultOf<'node_why'>['diagnosis']>;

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

function classify({ state, cause }: Diagnosis): NodeCondition | undefined {
  if (state === 'halted' || state === 'cut off') return 'chainStopped';
  if (cause === null) return undefined;
  return cause.code === 'missing' ? 'validatorMissing' : 'machineFault';
}

/** One outage is one alert. An alert that was sent is resolved only once its fault is over. */
export function noteDiagnosis(alerts: Alerts, diagnosis: Diagnosis): void {
  const { summary, cause, others, validators } = diagnosis;
  const state = summary.replace(/^./, (first) => first.toUpperCase());
  const current = classify(diagnosis);
  const mayPersist = {
    chainStopped: false,
    validatorMissing: validators.some(({ reason, isOwn }) => reason !== null && !isOwn),
    machineFault: cause !== null,
  };
  for (const name of ['chainStopped', 'validatorMissing', 'machineFault'] as const) {
    const isOn = name === current || (mayPersist[name] && alerts.standing.has(name));
    alerts.note(name, isOn, cause === null ? state : `${state}. ${cause.detail}`);
  }
  const isVoteWanted = others.some(({ code }) => code === 'vote');
  const ask = "A proposal awaits this validator's vote: open the page of this machine";
  alerts.note('voteWanted', isVoteWanted, isVoteWanted ? ask : 'No proposal awaits its vote');
}
