// The community as a new bank file names it. Each file stores the result, and so keeps its bytes
// when the settings change (docs/operators/bank.md).
import { compactIdentifier, isBic } from '../../../formats/src/bank/iban.js';
import { toSepaName } from '../../../formats/src/bank/sepaText.js';
import { type Community, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { AccountHolder, BatchKind } from './pain.js';

/**
 * Spanish banks refuse a file without one. For transfers they assign the tax number and a suffix of
 * three digits. A creditor identifier contains both, the suffix first.
 */
function computeDefaultSenderId(community: Community, kind: BatchKind): string {
  if (!compactIdentifier(community.iban).startsWith('ES')) return '';
  const creditorId = compactIdentifier(community.creditorId);
  if (kind === 'debit') return creditorId;
  const [, suffix = '000', number] = /^ES\d\d(?:(\d{3})|\w{3})(\w{9})$/.exec(creditorId) ?? [];
  const taxNumber = number ?? /^ES(\w{9})$/.exec(community.vatId)?.[1];
  return taxNumber === undefined ? '' : taxNumber + suffix;
}

export function readAccountHolder(register: Register, kind: BatchKind): AccountHolder {
  const community = readCommunity(register);
  const { name, holder, iban, bic, creditorId } = community;
  return {
    name: toSepaName(holder || name, 'Energy community'),
    iban: compactIdentifier(iban),
    bic: isBic(bic) ? compactIdentifier(bic) : '',
    creditorId: compactIdentifier(creditorId),
    senderId: community[`${kind}SenderId`] || computeDefaultSenderId(community, kind),
  };
}
