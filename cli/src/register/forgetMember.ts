// The part of `members erase` that needs the node. The erasure itself works without one.
import { ProtocolError, type ErrorCode } from '../../../core/src/errors.js';
import type { Member } from '../../../community/src/register/members.js';
import { forgetErased } from '../../../community/src/members/forget.js';
import { openOffice } from '../../../community/src/office/open.js';
import { withdrawInvitations } from '../../../community/src/members/invitations.js';
import { hasRetention } from '../../../community/src/register/history.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { accountAt } from '../../../operator/src/signing/submit.js';
import { parseAccount } from '../../../core/src/ids.js';
import { printFixed } from '../../../core/src/decimal.js';
import { computeUnitsPerCent } from '../../../community/src/bank/pointLedger.js';

const CONDITIONS: Readonly<Partial<Record<ErrorCode, string>>> = {
  METER_BOUND: 'its meter has ended (busbar meter end)',
  ACCOUNT_NOT_EMPTY: 'it has no points or arrears (busbar points redeem, or issue)',
  NOT_INVOICED: 'its last days are invoiced',
  ACCOUNT_IN_USE: 'corrections are over and nothing open refers to it',
};
const ALL_CONDITIONS = 'it is empty and invoiced, and corrections are over';

async function describeBalance(client: RpcClient, account: string): Promise<string> {
  const { available = '0', arrears = '0' } = (await accountAt(client, parseAccount(account))) ?? {};
  const parameters = await client.call('chain_parameters', {});
  // The console clears less than a cent by itself.
  const cents = (BigInt(available) + BigInt(arrears)) / computeUnitsPerCent(parameters);
  if (cents === 0n) return '';
  const amount = `${printFixed(cents, 2)} ${parameters.money.currency}`;
  return arrears === '0'
    ? `, with ${amount} that you have yet to pay out`
    : `, with arrears of ${amount}`;
}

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
      const left = `the account ${account}${await describeBalance(office.client, account)}`;
      return [`${left}: the running console removes it once ${when}`, blocks];
    });
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const later = `with a retention, the running console removes it once ${ALL_CONDITIONS}`;
    return error.code === 'USAGE' ? [everything] : [everything, `the account: ${later}`];
  }
}
