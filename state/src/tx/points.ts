// issue, redeem, transfer: electricity points (conventions "Money"). Only a centre issues and
// redeems; nobody overdraws.
import { MAX_AMOUNT } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { available } from '../ledger/ledger.js';
import { BALANCES, SUPPLY } from '../schema.js';
import { type CheckContext, isCentre, isFormerCentre, type TxRule } from './context.js';
import { freeOf } from './standing.js';
import { TIES } from '../ties/tables.js';

const hasBalance = (context: CheckContext, account: AccountId): boolean =>
  context.world.get(BALANCES, account) !== undefined;

/** The pool's money is what it owes to sellers (settlement 14.3). */
const isPool = ({ chain }: CheckContext, account: AccountId): boolean =>
  equalBytes(account, chain.system.pool);

export const issue: TxRule<'issue'> = (context, { body: { account, amount } }) => {
  if (!isCentre(context)) return 'NOT_ALLOWED';
  if (!hasBalance(context, account)) return 'UNKNOWN_ACCOUNT';
  if (isPool(context, account)) return 'NOT_ALLOWED';
  const issued = context.world.get(SUPPLY, '')?.issued ?? 0n;
  if (amount === 0n || issued + amount > MAX_AMOUNT / 2n) return 'AMOUNT_RANGE';
  // Points for a tie are the other centre's bank payment, which squares it (ties 6.1).
  const tie = context.world.get(TIES, account);
  if (tie !== undefined && freeOf(context.world, account) + tie.lockedMoney + amount > tie.limit)
    return 'TIE_LIMIT';
  const to = available(account);
  return ({ ledger }) => ledger.post({ type: 'issue', from: undefined, to, amount });
};

export const redeem: TxRule<'redeem'> = (context, { body: { account, amount } }) => {
  if (!isCentre(context)) return 'NOT_ALLOWED';
  const balance = context.world.get(BALANCES, account);
  if (balance === undefined) return 'UNKNOWN_ACCOUNT';
  if (isPool(context, account)) return 'NOT_ALLOWED';
  if (amount === 0n) return 'AMOUNT_RANGE';
  if (balance.available < amount) return 'INSUFFICIENT_FUNDS';
  const from = available(account);
  return ({ ledger }) => ledger.post({ type: 'redeem', from, to: undefined, amount });
};

export const transfer: TxRule<'transfer'> = (context, { body, sender }) => {
  const { amount } = body;
  if (context.sender.role === 'meter') return 'NOT_ALLOWED';
  if (context.sender.role === 'full' && isFormerCentre(context, sender)) return 'CENTRE_MOVED';
  if (amount === 0n) return 'AMOUNT_RANGE';
  if (equalBytes(body.to, sender) || !hasBalance(context, body.to)) return 'UNKNOWN_ACCOUNT';
  if (context.world.get(TIES, body.to) !== undefined || isPool(context, body.to))
    return 'NOT_ALLOWED';
  const balance = context.world.get(BALANCES, sender);
  if (balance === undefined) return 'INSUFFICIENT_FUNDS';
  // Before the funds: whoever owes has nothing available, and this is the reason.
  if (balance.arrears > 0n) return 'ARREARS';
  if (balance.available < amount) return 'INSUFFICIENT_FUNDS';
  const [from, to] = [available(sender), available(body.to)];
  return ({ ledger }) => ledger.post({ type: 'transfer', from, to, amount });
};
