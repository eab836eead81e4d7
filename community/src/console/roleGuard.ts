// Which actions of the console remain once the centre's role has moved (consensus 8.5o).
import { checkNotMoved, requireCentreRole } from '../neighbours/centreRole.js';
import { findOwnKey } from '../neighbours/invitations.js';
import type { Office } from '../register/office.js';

/** A former centre still answers for the personal data that it holds, and may still vote. */
const ALWAYS_ALLOWED: ReadonlySet<string> = new Set([
  'backups_create',
  'bank_journal',
  'clock_confirm',
  'eda_turnOff',
  'inbox_removeSource',
  'mail_stop',
  'members_erase',
  'members_export',
  'members_revokeLink',
  'neighbours_withdraw',
  'recovery_turnOff',
  'restore_dismiss',
  'settings_removeOperator',
  'settings_setPublicUrl',
  'settings_withdrawInvitations',
  'tokens_revoke',
  'votes_cast',
]);

/** These reach members or the bank without a transaction, so no validator could refuse them. */
const LEAVES_MACHINE: ReadonlySet<string> = new Set([
  'approval_give',
  'bank_file_create',
  'bank_file_download',
  'billing_close',
  'billing_pdf',
  'billing_reissue',
  'billing_zip',
  'mail_resend',
  'mail_resume',
  'mail_send',
  'reminders_print',
  'reminders_send',
]);

/** Throws CENTRE_MOVED, and NOT_READY while the node cannot know whether the role has moved. */
export async function checkAction({ client, config }: Office, name: string): Promise<void> {
  if (ALWAYS_ALLOWED.has(name)) return;
  const check = LEAVES_MACHINE.has(name) ? requireCentreRole : checkNotMoved;
  await check(client, findOwnKey(config));
}
