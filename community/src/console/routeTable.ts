// Every request that the console and members' pages can make, by name.
import type { z } from 'zod';
import { alarmRoutes } from './routes/alarms.js';
import { apiTokenRoutes } from './routes/apiTokens.js';
import { auditLogRoutes } from './routes/auditLog.js';
import { backupsRoutes } from './routes/backups.js';
import { bankRoutes } from './routes/bank.js';
import { bankFileRoutes } from './routes/bankFiles.js';
import { bankStatementRoutes } from './routes/bankStatements.js';
import { billingRoutes } from './routes/billing.js';
import { clockRoutes } from './routes/clock.js';
import { dataRoutes } from './routes/data.js';
import { edaRoutes } from './routes/eda.js';
import { explorerRoutes } from './routes/explorer.js';
import { feesRoutes } from './routes/fees.js';
import { inboxRoutes } from './routes/inbox.js';
import { ledgerRoutes } from './routes/ledger.js';
import { mailRoutes } from './routes/mail.js';
import { mandateRoutes } from './routes/mandates.js';
import { memberRoutes } from './routes/member.js';
import { membersRoutes } from './routes/members.js';
import { metersRoutes } from './routes/meters.js';
import { monthRoutes } from './routes/month.js';
import { neighboursRoutes } from './routes/neighbours.js';
import { overviewRoutes } from './routes/overview.js';
import { pointsRoutes } from './routes/points.js';
import { noticeRoutes } from './routes/notices.js';
import { reminderRoutes } from './routes/reminders.js';
import { reissueRoutes } from './routes/reissue.js';
import { reportsRoutes } from './routes/reports.js';
import { restoreRoutes } from './routes/restore.js';
import { recoveryRoutes } from './routes/recovery.js';
import { scheduleRoutes } from './routes/schedule.js';
import { settingsRoutes } from './routes/settings.js';
import { taskRoutes } from './routes/tasks.js';
import { tariffsRoutes } from './routes/tariffs.js';
import { tiesRoutes } from './routes/ties.js';
import { retentionRoutes } from './routes/retention.js';

export const ROUTES = {
  ...alarmRoutes,
  ...apiTokenRoutes,
  ...auditLogRoutes,
  ...backupsRoutes,
  ...bankRoutes,
  ...bankStatementRoutes,
  ...bankFileRoutes,
  ...billingRoutes,
  ...clockRoutes,
  ...dataRoutes,
  ...edaRoutes,
  ...explorerRoutes,
  ...feesRoutes,
  ...inboxRoutes,
  ...ledgerRoutes,
  ...mailRoutes,
  ...mandateRoutes,
  ...memberRoutes,
  ...membersRoutes,
  ...metersRoutes,
  ...monthRoutes,
  ...neighboursRoutes,
  ...overviewRoutes,
  ...pointsRoutes,
  ...noticeRoutes,
  ...reminderRoutes,
  ...reissueRoutes,
  ...reportsRoutes,
  ...restoreRoutes,
  ...recoveryRoutes,
  ...retentionRoutes,
  ...scheduleRoutes,
  ...settingsRoutes,
  ...taskRoutes,
  ...tariffsRoutes,
  ...tiesRoutes,
};

type Routes = typeof ROUTES;
export type RouteName = keyof Routes;
export type ParamsOf<Name extends RouteName> = z.input<Routes[Name]['params']>;
/** `ReturnType` would give `any`, because the context of `run` is `never`. */
export type ResultOf<Name extends RouteName> = Routes[Name]['run'] extends (
  ...args: never
) => infer Result
  ? Awaited<Result>
  : never;

/** The build derives the published schemas of results from this type. */
export type Results = { [Name in RouteName]: ResultOf<Name> };
