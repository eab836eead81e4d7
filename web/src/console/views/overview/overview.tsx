// The console's first view: the community's energy and markets, what needs the operator,
// and where this month stands.
import type { JSX } from 'preact';
import type { AttentionKind } from '../../../../../community/src/console/attention.js';
import { fillMessage } from '../../../../../messages/src/lookup.js';
import { defer } from '../../../kit/deferred.js';
import { CauseText, type Diagnosis, describeState } from '../../../kit/diagnosis.js';
import { Section } from '../../../kit/section.js';
import { whole } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import type { ResultOf } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { formatAge, formatCents } from '../../kit/format.js';
import { type Query, useLiveQuery, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import {
  Checklist,
  nameMonth,
  type Status,
  selectCurrentRun,
  useSteps,
} from '../billing/checklist.js';
import { BalanceFigure } from '../bank/balances.js';
import { joinNames } from '../billing/preview.js';
import { RecentEnergy } from '../energy/recent.js';
import { ConfirmedLine } from '../explorer/confirmed.js';
import { ClockNotice } from './clockNotice.js';
import { RestoreReport } from './restoreReport.js';
import { words } from './words.js';

const VIEW_BY_KIND: Readonly<Record<AttentionKind, string>> = {
  halted: 'neighbours',
  degraded: 'neighbours',
  alarms: 'alarms',
  offline: 'neighbours',
  parked: 'tariffs',
  votes: 'tariffs',
  mails: 'billing',
  unsent: 'billing',
  notices: 'bank',
  endedMandates: 'bank',
  suspended: 'members',
  ties: 'ties',
  oldBackup: 'backups',
  backupFailing: 'backups',
  backupDamage: 'backups',
  damage: 'backups',
  repaired: 'backups',
  sameDisk: 'backups',
  retention: 'backups',
  noDetails: 'settings',
  tasks: 'settings',
  returned: 'bank',
  unmatched: 'bank',
  missingStatements: 'bank',
  bankDifference: 'bank',
  missingOrders: 'bank',
  toIssue: 'bank',
  overdue: 'bank',
  noMembers: 'members',
  joinRequests: 'members',
  arrears: 'points',
  lowBalance: 'points',
  points: 'points',
  mailPassword: 'settings',
  sourcePasswords: 'inbox',
  jobs: 'inbox',
  inbox: 'inbox',
  bankFiles: 'billing',
  edaRequests: 'eda',
  edaPoints: 'eda',
  edaRevoked: 'eda',
  silentPoints: 'data',
  silent: 'data',
  gaps: 'data',
  corrections: 'data',
};
const URGENT: readonly AttentionKind[] = [
  'halted',
  'degraded',
  'alarms',
  'parked',
  'oldBackup',
  'backupFailing',
  'damage',
  'returned',
  'missingStatements',
  'bankDifference',
  'arrears',
];

type Attention = Query<ResultOf<'attention'>>;

/** The kinds `halted` and `degraded` always come with a diagnosis. */
const describeKind = (kind: AttentionKind, n: number): string =>
  kind === 'halted' || kind === 'degraded' ? '' : fillMessage(words().kinds[kind], { n });

const CauseLines = ({ diagnosis }: { readonly diagnosis: Diagnosis }): JSX.Element => (
  <>
    {[diagnosis.cause ?? [], diagnosis.others].flat().map((cause) => (
      <small key={cause.detail} class="quiet below">
        <CauseText diagnosis={diagnosis} cause={cause} />
      </small>
    ))}
  </>
);

function AttentionList({ query }: { readonly query: Attention }): JSX.Element {
  const { data } = query;
  return (
    <Section title={data?.length ? words().needs({ count: data.length }) : words().attention}>
      <Notice of={query} />
      {data?.length === 0 && <p class="quiet">{words().calm}</p>}
      <ul class="rows attention">
        {data?.map(({ kind, count, names, run, diagnosis }) => (
          <li key={kind}>
            <span id={kind}>
              <span class={URGENT.includes(kind) ? 'urgent' : undefined}>
                {diagnosis ? describeState(diagnosis) : describeKind(kind, count)}
              </span>
              {diagnosis ? (
                <CauseLines diagnosis={diagnosis} />
              ) : (
                names.length > 0 && <small class="quiet below">{joinNames(names, count)}</small>
              )}
            </span>
            <a
              class="button soft"
              href={hrefOf(VIEW_BY_KIND[kind], run === undefined ? [] : [String(run)])}
              aria-describedby={kind}
            >
              {words().open}
            </a>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Figures(): JSX.Element {
  const bank = useQuery('bank_summary', {}).data;
  const { backups, offsite } = useQuery('backups_list', {}).data ?? {};
  const members = session.value?.members;
  const isPrepaid = session.value?.isSharing === false;
  const points = useQuery('points_balances', isPrepaid ? {} : undefined).data;
  const figures = [
    [words().members, members !== undefined && whole(members)],
    [words().receivable, bank && formatCents(bank.receivable.cents)],
    ...(isPrepaid ? [[words().prepaid, points && formatCents(points.heldCents)] as const] : []),
    ...(points?.arrearsCents
      ? [[words().shortfall, formatCents(points.arrearsCents)] as const]
      : []),
    [words().payable, bank && formatCents(bank.payable.cents)],
    [
      words().backup,
      backups &&
        (backups[0]?.isInFuture === false ? formatAge(backups[0].ageMs) : words().noBackup),
    ],
    [
      words().offsite({ kind: offsite?.kind ?? 'none' }),
      backups && (offsite ? formatAge(offsite.ageMs) : words().noBackup),
    ],
  ] as const;
  return (
    <dl class="figures">
      {figures.map(([label, figure]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{figure || '–'}</dd>
        </div>
      ))}
      <BalanceFigure />
    </dl>
  );
}

function Month({ status }: { readonly status: Status }): JSX.Element {
  const run = selectCurrentRun(status);
  const steps = useSteps(status, run);
  const [next] = Object.entries(steps).find(([, { state }]) => state === 'now') ?? [];
  const link = (
    <div class="actions">
      <a class="button" href={hrefOf(next === 'data' ? 'data' : 'billing')}>
        {words().next}
      </a>
    </div>
  );
  return (
    <Section title={nameMonth(status, run)}>
      <Checklist steps={steps} parts={next === undefined ? {} : { [next]: link }} />
    </Section>
  );
}

const Markets = defer(async () => (await import('../energy/market.js')).Markets);

export function OverviewView(): JSX.Element {
  const query = useQuery('billing_runs', { onlyNewest: true });
  const attention = useLiveQuery('attention', {});
  return (
    <>
      <ClockNotice />
      <Heading title={words().title} />
      <RestoreReport />
      <div class="opening">
        <div>
          <AttentionList query={attention} />
          {query.data === undefined ? <Notice of={query} /> : <Month status={query.data} />}
        </div>
        <div>
          {session.value?.isSharing === false && <Markets />}
          <RecentEnergy />
          <Figures />
          {session.value?.isSharing === false && <ConfirmedLine />}
        </div>
      </div>
    </>
  );
}
