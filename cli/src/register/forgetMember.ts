// The part of `members erase` that needs the node. The erasure itself works without one.
import { ProtocolError, type ErrorCode } from '../../../core/src/errors.js';
import type { Member } from '../../../community/src/register/members.js';
import { forgetErased } from '../../../community/src/members/forget.js';
import { openOffice } from '../../../community/src/office/open.js';
import { withdrawInvitations } from '../../../community/src/members/invitations.js';
import { hasRetention } from '../../../community/src/register/history.js';

const CONDITIONS: Readonly<Partial<Record<ErrorCode, string>>> = {
  METER_BOUND: 'its meter has ended (busbar meter end)',
  ACCOUNT_NOT_EMPTY: 'it has no points or arrears (busbar points redeem, or issue)',
  NOT_INVOICED: 'its last days are invoiced',
  ACCOUNT_IN_USE: 'corrections are over and nothing open refers to it',
};
const ALL_CONDITIONS = 'it is empty and invoiced, and corrections are over';

/** Makes the chain forget an erased member's account, and says what remains of it there. */
export async function forgetMember(
  dir: string,
  { account, name }: Member,
  isErased: boolean,
): Promise<readonly string[]> {
  if (account === '') return [];
  const everything = `all that the chain holds about ${account}`;
  const blocks = `old blocks that name ${account}, until they expire (busbar retention)`;
  try {
    return await openOffice({ dir }, async (office) => {
      if (!(await hasRetention(office.client))) return [everything];
      if (isErased) await withdrawInvitations(office, name);
      const code = isErased ? (await forgetErased(office)).get(account) : 'NOT_READY';
      if (code === undefined) return [`${blocks}; the account itself is forgotten`];
      const when = CONDITIONS[code] ?? ALL_CONDITIONS;
      return [`the account ${account}: the running console removes it once ${when}`, blocks];
    });
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const later = `with a retention, the running console removes it once ${ALL_CONDITIONS}`;
    return error.code === 'USAGE' ? [everything] : [everything, `the account: ${later}`];
  }
}
