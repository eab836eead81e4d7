// Turns entries of the audit log into sentences. Every release has stored an action's details as a
// short line, whose format the `describe` of its route defines; these patterns read it back.
import { printFixed } from '../../../core/src/decimal.js';
import { type Explanation, explain, type Reason } from '../../../messages/src/explanation.js';
import type { AuditEntry } from '../access/auditLog.js';

type Action = Reason extends infer Key
  ? Key extends `errors.audit.${infer Name}`
    ? Name
    : never
  : never;

/** Each named group is a value of the action's message, and `none` where it is absent. */
const DETAILS: Readonly<Record<Exclude<Action, 'unknown'>, RegExp>> = {
  signIn: /^(?<address>.*)$/,
  signUp: /^$/,
  passwordLink: /^$/,
  confirm: /^(?<address>.*)$/,
  alarms_finding: /^(?<account>\w+)$/,
  approval_give:
    /^(?<span>[^,]+)(?<gaps>, with gaps)?(?<provisional>, with prov[^,]+)?(?<shares>, with sh.+)?$/,
  backups_create: /^$/,
  backups_setFolder: /^$/,
  backups_setEncryption: /^(?<state>on|off)$/,
  backups_download: /^$/,
  bank_file_create: /^(?<kind>\w+)(?:, run (?<run>\d+))?$/,
  bank_file_download: /^file (?<file>\d+)$/,
  bank_file_cancel: /^file (?<file>\d+)$/,
  bank_file_confirm: /^file (?<file>\d+), executed: (?<state>\w+)$/,
  bank_hold_lift: /^$/,
  bank_import: /^(?:(?<account>new) account)?$/,
  bank_withdraw: /^import (?<id>\d+)$/,
  bank_gap_accept: /^statement \d+, accepted: (?<state>\w+)$/,
  bank_account_remove: /^account (?<account>\d+)$/,
  bank_rules_accept: /^rules: (?<count>\d+), accepted: (?<state>\w+)$/,
  bank_split: /^entry (?<entry>\d+)$/,
  bank_order_mark: /^order (?<order>.+), returned: (?<state>\w+)$/,
  bank_assign: /^entries (?<entries>[\d,]+)(?:: (?<kind>\w+)(?: (?<target>.+))?)?$/,
  bank_settle: /^(?<number>.+), (?<kind>\w+), (?:all|(?<cents>-?\d+))$/,
  bank_undo: /^booking (?:\w+ )?(?<booking>.+)$/,
  bank_topups_issue: /^$/,
  bank_requests_accept: /^$/,
  bank_journal: /^(?<from>\S+) to (?<to>\S+)$/,
  billing_previewPdf: /^member (?<member>\d+)$/,
  billing_close:
    /^(?<span>[^,]+)(?<gaps>, with gaps)?(?<provisional>, with prov[^,]+)?(?<shares>, with sh.+)?$/,
  billing_adopt: /^(?:unsent from (?<run>\d+))?$/,
  billing_setSchedule: /^(?<fields>.*)$/,
  billing_reissue: /^(?:run (?<run>\d+)|document (?<number>.+))$/,
  billing_abandon: /^$/,
  billing_pdf: /^(?<number>.+)$/,
  billing_zip: /^run (?<run>\d+)$/,
  billing_markSent: /^(?<count>\d+) from (?<number>.+)$/,
  billing_setTerms: /^VAT (?<vat>.*), on credits (?<creditVat>.*?)(?:, fee (?<fee>.*))?$/,
  clock_confirm: /^(?<day>.+)$/,
  data_import: /^files: (?<count>\d+)$/,
  data_withdraw: /^imports (?<numbers>[\d,]+)$/,
  data_deleteProfile: /^$/,
  data_downloadProfile: /^$/,
  eda_setUp: /^(?<imap>\S+) (?<smtp>\S+)$/,
  eda_turnOff: /^$/,
  eda_requestList: /^$/,
  eda_request: /^requests: (?<count>\d+)$/,
  eda_dismiss: /^request (?<request>\d+)$/,
  eda_adopt: /^points: (?<count>\d+)$/,
  eda_removePoint: /^$/,
  fees_save: /^fee (?:new|(?<fee>\d+)), (?<cents>-?\d+) cents, from (?<day>.+)$/,
  fees_remove: /^fee (?<fee>\d+)$/,
  fees_setMembership: /^member (?<member>\d+), (?<from>\S+)? to (?<to>\S+)?$/,
  fees_addLine: /^member (?<member>\d+), (?<cents>-?\d+) cents(?<now>, at once)?$/,
  fees_withdrawLine: /^line (?<line>\d+)$/,
  inbox_testSource: /^(?<kind>\w+)(?: (?<host>.+))?$/,
  inbox_saveSource: /^(?<kind>\w+)(?: (?<host>.+))?$/,
  inbox_rereadSource: /^source (?<source>\d+)$/,
  inbox_removeSource: /^source (?<source>\d+)$/,
  inbox_download: /^file (?<file>\d+)$/,
  inbox_dismiss: /^file (?<file>\d+), dismissed: (?<state>\w+)$/,
  inbox_approveStatements: /^statements: (?<count>\d+)$/,
  jobs_run: /^(?<kind>\w+)(?: \d+)?$/,
  ledger_addOpening: /^member (?<member>\d+): (?<cents>-?\d+)$/,
  ledger_importOpenings: /^$/,
  ledger_removeOpening: /^(?<number>.+)$/,
  ledger_setCash: /^(?<cents>\d+)$/,
  mail_setSettings: /^(?<server>.*)$/,
  mail_setTexts: /^$/,
  mail_stop: /^$/,
  mail_resume: /^$/,
  mail_test: /^$/,
  mail_send: /^run (?<run>\d+)(?:, (?<again>again))?$/,
  mail_resend: /^(?<number>.+)$/,
  notices_send: /^$/,
  notices_markTold: /^member (?<member>\d+)$/,
  mandate_save: /^member (?<member>\d+)$/,
  mandate_revoke: /^member (?<member>\d+)$/,
  mandate_resume: /^member (?<member>\d+)$/,
  members_save: /^member (?:new|(?<member>\d+)): (?<fields>(?:\w+, )*)(?<points>\d+) points$/,
  members_moveOut: /^member (?<member>\d+) until (?<day>.+)$/,
  members_withdrawList: /^$/,
  members_importList: /^(?<payment>with|without) payment details$/,
  members_setSupplier: /^member (?<member>\d+)$/,
  members_issueLink: /^member (?<member>\d+)$/,
  members_revokeLink: /^member (?<member>\d+)$/,
  members_export: /^member (?<member>\d+)$/,
  members_erase: /^member (?<member>\d+)$/,
  members_invite: /^opening balance (?<money>.*?)(?:, address (?<address>.+))?$/,
  members_withdrawInvitation: /^invitation (?<number>\d+)$/,
  members_admit: /^request (?<number>\d+)$/,
  members_suspend: /^member (?<member>\d+) (?<state>\w+)$/,
  members_topUp: /^member (?<member>\d+): (?<amount>.*)$/,
  members_endMeter: /^member (?<member>\d+)$/,
  meters_bind: /^member (?<member>\d+)$/,
  meters_replace: /^member (?<member>\d+)$/,
  meters_correct: /^member (?<member>\d+)$/,
  neighbours_invite: /^$/,
  neighbours_setIpv6: /^(?<state>on|off)$/,
  neighbours_withdraw: /^(?<label>.+)$/,
  neighbours_remove: /^(?<account>.+)$/,
  reminders_send: /^(?:all|member (?<member>\d+))$/,
  reminders_print: /^(?:all|member (?<member>\d+))$/,
  reminders_chargeCost: /^(?<number>.+)$/,
  reminders_pdf: /^$/,
  reminders_withdraw: /^reminder (?<number>\d+)$/,
  points_reconcile: /^$/,
  points_settle: /^(?:others|member (?<member>\d+)), (?<against>\w+), (?<cents>-?\d+)$/,
  points_writeOff: /^(?<cents>-?\d+)$/,
  points_unsettle: /^\w+ (?<booking>.+)$/,
  points_payOut: /^member (?<member>\d+): (?<amount>.*), (?<means>\w+)$/,
  restore_explainSeals: /^(?:run (?<run>\d+))?$/,
  restore_confirmNumber: /^(?<number>.+)?$/,
  restore_dismiss: /^$/,
  recovery_newCode: /^$/,
  recovery_turnOff: /^$/,
  reports_annual: /^(?<from>\S+) to (?<to>\S+)$/,
  reports_statements: /^(?<from>\S+) to (?<to>\S+)$/,
  reports_statement: /^member (?<member>\d+), (?<from>\S+) to (?<to>\S+)$/,
  reports_setSupplier: /^$/,
  reports_catchUp: /^$/,
  members_exportList: /^$/,
  retention_propose: /^centre (?<centre>\d+), others (?<others>\d+)$/,
  settings_confirmTasks: /^$/,
  settings_save: /^(?<fields>.*)$/,
  settings_setPublicUrl: /^(?<address>.+)?$/,
  settings_setLogo: /^(?<state>\w+)$/,
  settings_invite: /^(?<role>\w+)$/,
  settings_withdrawInvitations: /^$/,
  settings_removeOperator: /^(?<name>.*)$/,
  tariffs_publish: /^from (?:a file|(?<day>.+))$/,
  tariffs_publishIndex: /^index (?<name>.*)$/,
  tariffs_correctIndex: /^index (?<name>.*)$/,
  tariffs_setPriceSource: /^(?<preset>.+)$/,
  tariffs_setKey: /^(?<key>.+)$/,
  tariffs_propose: /^market (?<market>.*) from (?:the default day|(?<day>.+))$/,
  tariffs_withdraw: /^market (?<market>.*)$/,
  tokens_create: /^(?<scopes>[\w, ]+): (?<name>.+)$/,
  tokens_revoke: /^(?<name>.+)$/,
  votes_cast: /^(?<side>for|against) (?<id>.+)$/,
  ties_saveCentre: /^(?<account>.+)$/,
  ties_square: /^(?<account>.+)$/,
  ties_bookPayment: /^(?<account>\w+), (?<cents>\d+) cents, (?<day>.+)$/,
};

function explainFields(list: string, points = '0'): Explanation[] {
  const entries = [...(list.match(/[\w=]+/g) ?? []), ...(points === '0' ? [] : ['points'])];
  return entries.map((entry) => {
    const [name = '', state] = entry.split('=');
    const field = explain('errors.console.field', { name, path: name });
    return state === undefined ? field : explain('errors.console.switched', { field, state });
  });
}

/** `nameMember` gives what the operator knows a member by; the log has only the internal id. */
export function explainAuditEntry(
  { action, details }: Pick<AuditEntry, 'action' | 'details'>,
  nameMember: (id: number) => string,
): Explanation {
  const match = Object.hasOwn(DETAILS, action)
    ? DETAILS[action as keyof typeof DETAILS].exec(details)
    : null;
  if (match === null) return explain('errors.audit.unknown', { action, details });
  const groups: Readonly<Record<string, string | undefined>> = match.groups ?? {};
  const readValue = (name: string, text: string | undefined): string | Explanation[] => {
    if (text === undefined) return 'none';
    if (name === 'fields') return explainFields(text, groups.points);
    if (name === 'cents') return printFixed(BigInt(text), 2);
    const isAccount = name === 'target' && /^(member|topup|points)$/.test(groups.kind ?? '');
    const isMember = name === 'member' || isAccount;
    return isMember ? nameMember(Number(text)) : text;
  };
  const values = Object.entries(groups).map(([name, text]) => [name, readValue(name, text)]);
  return { reason: `errors.audit.${action}` as Reason, values: Object.fromEntries(values) };
}
