// What `busbar setup` says once the community runs.
import { hostname, userInfo } from 'node:os';
import { shipped } from '../../../operator/src/installation.js';
import { printLine } from '../../../platform/src/print.js';
import { formatSetUp } from '../../../launcher/src/setup/defaultDir.js';
import type { Reach } from '../../../community/src/office/reach.js';
import { describeNewCode } from '../recovery/code.js';
import type { Service } from '../../../launcher/src/setup/service.js';
import type { RestoreOutcome } from './restoreMessages.js';
import { belongsToRun, describeStart } from '../../../operator/src/startAdvice.js';

export interface SetUpReport {
  readonly origin: 'created' | 'restored' | 'existing';
  /** `elsewhere`: in a process that was started before, and is no service. */
  readonly runs: 'service' | 'foreground' | 'elsewhere';
  readonly service: Pick<Service, 'name' | 'log' | 'removal'> | null;
  readonly dir: string;
  readonly chainId: string;
  readonly name: string;
  readonly zone: string;
  readonly currency: string;
  readonly market: string;
  readonly intervalMinutes: number;
  readonly validators: number;
  /** The console's address, with a one-time code if `isSignUp`. */
  readonly console: string;
  readonly isSignUp: boolean;
  /** Only in the first report of a new community. */
  readonly recoveryCode: string | null;
  readonly backups: { readonly folder: string; readonly isOnSameDisk: boolean };
  readonly reach: Reach;
  /** Only while the machine's clock and the chain disagree: what is wrong, and what to do. */
  readonly clock?: { readonly problem: string; readonly isBlocked: boolean };
  /** Only after a restore. */
  readonly restore?: RestoreOutcome;
}

const ORIGINS = { created: 'is set up and running', restored: 'is restored and running' } as const;

const TLS_PAGE = 'docs/operators/web-access.md';

const ONE_MACHINE = [
  'What one machine does not give:',
  '  - Nobody else keeps the books. Members can check their own invoices, but whoever controls',
  '    this machine could rewrite the history. To change that, invite a neighbour in the console.',
  '  - While it is off, there is no console, no page for members and no billing.',
  '  - If its disk fails, only a backup on another disk brings the community back.',
];

function describeReach({ kind, url, reason }: Reach): readonly string[] {
  const manual = `For an address with TLS, see ${shipped(TLS_PAGE)}`;
  switch (kind) {
    case 'local':
      return ["Only this computer can open members' pages. Invoices work all the same.", manual];
    case 'reachable':
      return [`Members' pages answer at ${url}. Try it from outside your network too.`];
    case 'unencrypted':
      return [`Members' pages answer at ${url}, but others can read that traffic.`, manual];
    case 'other':
      return [`Members cannot reach their pages: another site answers at ${url}.`, manual];
    case 'unreachable':
      return [`Members cannot reach their pages: ${url} does not answer (${reason}).`, manual];
  }
}

/** The console's own address works only on this machine. */
function describeRemoteAccess({ console: link, reach, dir, runs }: SetUpReport): readonly string[] {
  if (runs !== 'foreground' && belongsToRun(dir))
    return ["  or, from another computer, open the address in Busbar's log"];
  const { port, origin } = new URL(link);
  if (reach.kind === 'reachable')
    return [`  or, from another computer: ${link.replace(`${origin}/`, () => reach.url)}`];
  if (!process.env.SSH_CONNECTION) return [];
  const tunnel = `ssh -L ${port}:127.0.0.1:${port} ${userInfo().username}@${hostname()}`;
  return [`On your own computer, first run: ${tunnel}`];
}

export function printReport(report: SetUpReport): void {
  const { origin, name, market, currency, zone, intervalMinutes, backups, service } = report;
  const command = formatSetUp(report.dir);
  const start = describeStart(report.dir, command);
  const state = origin === 'existing' ? 'is running' : ORIGINS[origin];
  const { clock, restore } = report;
  const { notes = [], obstacles = clock === undefined ? [] : [clock.problem] } = restore ?? {};
  const isBlocked = restore === undefined ? clock?.isBlocked : obstacles.length > 0;
  const blocked = `${restore ? 'is restored' : 'has started'}, but no block can become final yet`;
  const paragraphs = [
    [
      `${name} ${isBlocked ? blocked : state}.`,
      ...obstacles.map((obstacle) => `  ! ${obstacle}`),
      ...(obstacles.length > 0 ? [`  To check again: busbar why --dir ${report.dir}`] : []),
      `  kind     ${market}, in ${currency}, ${zone}, intervals of ${intervalMinutes} minutes`,
      `  folder   ${report.dir}`,
      `  backups  ${backups.folder}`,
      ...(backups.isOnSameDisk
        ? [`           This is the same disk. Name another: ${command} --backups DIR`]
        : []),
      ...(service === null ? [] : [`  log      ${service.log}`, `  stop     ${service.removal}`]),
    ],
    notes.length > 0
      ? ['What the restore brought back:', ...notes.map((note) => `  - ${note}`)]
      : [],
    report.validators === 1 ? ONE_MACHINE : [],
    describeReach(report.reach),
    report.recoveryCode === null ? [] : describeNewCode(report.recoveryCode),
    [
      report.isSignUp
        ? 'Open the console and choose your password. This link works once:'
        : 'Open the console:',
      `  ${report.console}`,
      ...describeRemoteAccess(report),
    ],
    report.runs === 'foreground'
      ? [`The community runs until you press Ctrl-C. To start it again: ${start}`]
      : [],
  ];
  for (const line of paragraphs.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])))
    printLine(line);
}
