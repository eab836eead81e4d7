// What needs the operator, gathered from every subject for the console's first view.
import { DAY_MS } from '../../../core/src/time.js';
import { listBackups } from '../backups/backUp.js';
import { hasRecentDownload } from '../backups/offsite.js';
import { computeAgeMs } from '../backups/rotation.js';
import { listAccountBalances } from '../bank/agreement.js';
import { countMissingOrders, listDebitedWithoutMandate } from '../bank/orderMarks.js';
import { summariseBank } from '../bank/summary.js';
import { listOpenVotes } from './votes.js';
import { countTroubledMails } from '../invoices/overview.js';
import { listDocumentRuns } from '../invoices/runTable.js';
import { listNotices } from '../letters/told.js';
import { listUnsent, type UnsentLetter } from '../mail/unsent.js';
import { listSuspended } from '../mandates/mandate.js';
import { listAlarmReports } from '../members/alarms.js';
import { listJoinRequests } from '../members/invitations.js';
import { listSilentMeters } from '../meterChecks/silent.js';
import { type Diagnosis, findNodeFault } from '../neighbours/diagnosis.js';
import { listMachines, type Machine } from '../neighbours/machines.js';
import { needsReconciling } from '../prepaid/agreement.js';
import { summariseBalances } from '../prepaid/balances.js';
import { readCommunity } from '../register/community.js';
import { summariseData } from '../sharing/completeness.js';
import { countMembers } from '../register/members.js';
import { findSettings } from '../register/settings.js';
import type { Office } from '../register/office.js';
import { isWaitingForDate } from '../register/trustedDate.js';
import { listDueFiles } from '../approval/approve.js';
import { loadEda } from '../eda/load.js';
import { findEdaSettings } from '../register/edaTables.js';
import { listSilentPoints } from '../inbox/silentPoints.js';
import { lacksPassword, listSources, nameSource } from '../inbox/sources.js';
import { listWaiting } from '../inbox/waiting.js';
import { showMailSettings } from '../register/mailSettings.js';
import type { FailingJob } from './jobStates.js';
import { listTroubledTies } from './tieOverview.js';
import { findExpiryDelay } from './retention.js';
import { listTasks } from './tasks.js';

/** In the order of urgency. */
const ATTENTION_KINDS = [
  ...(['halted', 'degraded', 'alarms', 'parked', 'oldBackup', 'returned'] as const),
  ...(['endedMandates', 'notices', 'mails', 'offline'] as const),
  ...(['backupFailing', 'damage', 'backupDamage', 'repaired'] as const),
  ...(['mailPassword', 'sourcePasswords', 'jobs', 'bankFiles'] as const),
  ...(['missingStatements', 'bankDifference', 'missingOrders'] as const),
  ...(['suspended', 'unsent', 'retention', 'tasks'] as const),
  ...(['arrears', 'lowBalance', 'points'] as const),
  ...(['ties', 'noDetails', 'noMembers', 'joinRequests', 'votes', 'silent', 'gaps'] as const),
  ...(['inbox', 'edaRequests', 'edaPoints', 'edaRevoked', 'silentPoints'] as const),
  ...(['unmatched', 'toIssue', 'overdue', 'corrections', 'sameDisk'] as const),
];
export type AttentionKind = (typeof ATTENTION_KINDS)[number];

export interface Attention {
  readonly kind: AttentionKind;
  readonly count: number;
  /** The first few of the people, machines or faults concerned. */
  readonly names: readonly string[];
  /** The oldest billing run that is concerned. */
  readonly run?: number;
  /** With `halted`, `degraded` or `offline`: the node's state and its one cause. */
  readonly diagnosis?: Diagnosis;
}

/** A count, a yes or no, or what is concerned. */
type Findings = Partial<
  Record<AttentionKind, number | boolean | readonly { readonly name: string }[]>
>;

const MAX_NAMES = 5;
/** A running console backs up at least weekly. */
const OLD_BACKUP_MS = 8 * DAY_MS;

function chooseKind({ state, cause }: Diagnosis): AttentionKind {
  if (state !== 'degraded') return 'halted';
  return cause?.code === 'missing' ? 'offline' : 'degraded';
}

/** One outage is one entry, so machines that are offline have their own only without a fault. */
function inspectNode(fault: Diagnosis | null, machines: readonly Machine[]): Findings {
  const offline = machines.filter(({ isOnline }) => !isOnline);
  if (fault === null) return { offline };
  const kind = chooseKind(fault);
  if (kind === 'halted') return { halted: true };
  if (kind === 'offline') return { offline: offline.length > 0 ? offline : true };
  const causes = [fault.cause ?? [], fault.others].flat();
  const hasMissing = causes.some(({ code }) => code === 'missing');
  return {
    offline: hasMissing ? [] : offline,
    degraded: causes.map(({ code }) => ({ name: code })),
  };
}

async function inspectChain(office: Office, fault: Diagnosis | null): Promise<Findings> {
  const [status, parked, machines, votes, joinRequests, silent, ties] = await Promise.all([
    office.client.call('node_status', {}),
    office.client.call('market_parked', {}),
    listMachines(office),
    listOpenVotes(office),
    listJoinRequests(office),
    listSilentMeters(office),
    listTroubledTies(office),
  ]);
  const { homes } = await summariseBalances(office);
  // The overview asks about the date by itself, so what only follows from the date is left out.
  const awaitsDate = isWaitingForDate(office.register, status);
  return {
    ...(awaitsDate && { oldBackup: false }),
    alarms: await listAlarmReports(office),
    arrears: homes.filter(({ cents }) => cents <= 0n),
    lowBalance: homes.filter(({ cents }) => cents > 0n),
    points: await needsReconciling(office),
    retention: (await findExpiryDelay(office)) !== undefined,
    tasks: (await listTasks(office)).tasks.length,
    parked: parked.periods.length,
    ...inspectNode(fault, machines),
    votes: votes.filter(({ ownVote, place }) => !ownVote && place !== 'nowhere').length,
    joinRequests,
    ties,
    silent: silent.map(({ name, number }) => ({ name: name || number })),
  };
}

function inspectRegister(office: Office, unsent: readonly UnsentLetter[]): Findings {
  const { register } = office;
  const { address, iban } = readCommunity(register);
  const hasMembers = countMembers(register) > 0;
  const data = findSettings(register) && hasMembers ? summariseData(register) : undefined;
  const [bank, runs] = [summariseBank(register), listDocumentRuns(register)];
  const accounts = listAccountBalances(register);
  const { backups, isOnSameDisk, continuous, findings } = listBackups(office);
  const own = findings.filter(({ subject }) => subject !== 'backup');
  const backupAgeMs = computeAgeMs(backups, register.now());
  return {
    noDetails: address === '' || iban === '',
    noMembers: !hasMembers,
    // Before the first file, the checklist says that there are no values.
    gaps: data?.completeDays === 0 ? [] : data?.gaps,
    corrections: data?.corrections,
    returned: bank.returned.count,
    suspended: listSuspended(register),
    unsent: unsent.map(({ number, name }) => ({ name: `${name} (${number})` })),
    overdue: bank.overdue.count,
    unmatched: bank.unmatched,
    missingStatements: accounts.flatMap(({ gaps }) => gaps.filter((gap) => !gap.isAccepted)).length,
    bankDifference: accounts.some(({ unexplainedCents }) => unexplainedCents !== 0n),
    missingOrders: countMissingOrders(register),
    toIssue: bank.toIssue.count,
    endedMandates: listDebitedWithoutMandate(register),
    notices: listNotices(register).map(({ member }) => member),
    mails: countTroubledMails(register),
    oldBackup: runs.length > 0 && backupAgeMs > OLD_BACKUP_MS,
    backupFailing: continuous.problem !== undefined,
    damage: own.some(({ isRepaired }) => !isRepaired),
    repaired: own.some(({ isRepaired }) => isRepaired),
    backupDamage: continuous.damage !== undefined,
    sameDisk: runs.length > 0 && isOnSameDisk && !hasRecentDownload(register),
  };
}

function inspectAutomation(register: Office['register'], failing: readonly FailingJob[]): Findings {
  const mail = showMailSettings(register);
  const locked = listSources(register).filter((source) => lacksPassword(register, source));
  const isExplained = ({ name }: FailingJob): boolean =>
    locked.some(({ id }) => nameSource(id) === name);
  return {
    mailPassword: mail !== undefined && mail.user !== '' && !mail.hasPassword,
    sourcePasswords: locked.map(({ label }) => ({ name: label })),
    jobs: failing.filter((job) => !isExplained(job)).length,
    bankFiles: listDueFiles(register).length,
    inbox: listWaiting(register).length,
    silentPoints: listSilentPoints(register),
  };
}

/** `failing` are the background jobs whose last attempt has failed. */
export async function listAttention(
  office: Office,
  failing: readonly FailingJob[] = [],
  maxNames = MAX_NAMES,
): Promise<Attention[]> {
  const unsent = listUnsent(office.register);
  const fault = await findNodeFault(office);
  const findings = {
    ...inspectRegister(office, unsent),
    ...inspectAutomation(office.register, failing),
    ...(findEdaSettings(office.register) && (await loadEda()).inspectEda(office.register)),
    ...(await inspectChain(office, fault)),
  };
  return ATTENTION_KINDS.flatMap((kind) => {
    const found = findings[kind] ?? 0;
    const isList = typeof found === 'object';
    const count = isList ? found.length : Number(found);
    const names = isList ? found.slice(0, maxNames).map(({ name }) => name) : [];
    const oldest = kind === 'unsent' && unsent[0];
    const details = {
      ...(oldest && { run: oldest.run }),
      ...(fault && chooseKind(fault) === kind && { diagnosis: fault }),
    };
    return count === 0 ? [] : [{ kind, count, names, ...details }];
  });
}
