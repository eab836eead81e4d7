// account_get: who an account is and what it has; account_find: for which one a key signs.
import { z } from 'zod';
import { keyText } from '../../../core/src/bytes.js';
import {
  ACCOUNT_ID_BYTES,
  type AccountId,
  printAccount,
  PUBLIC_KEY_BYTES,
  type PublicKey,
} from '../../../core/src/ids.js';
import { ACCOUNTS, ARREARS, BALANCES, KEYS, NICKNAMES } from '../../../state/src/schema.js';
import { isSuspended } from '../../../state/src/tx/context.js';
import {
  account,
  accountText,
  bytes,
  flag,
  integer,
  list,
  paged,
  signed,
  stated,
  text,
} from './forms.js';
import { refused, withoutOwn } from './hide.js';
import { profileOf } from './leaves/account.js';
import { meter, profile } from './leaves/schemas.js';
import { method } from './method.js';
import { pageAfter } from './page.js';
import { anchor, leafProof, proveLeaf } from './proof.js';
import { atTip, keptFor, leavesAt, provable } from './read.js';
import type { Sight } from './sight.js';
import type { StateOfHeight } from './view.js';

const answer = stated({
  ...profile,
  proof: anchor.extend({ account: leafProof, balance: leafProof }).optional(),
});

const listed = z.object({
  account: accountText('account id'),
  role: text("the account's role"),
  status: z.enum(['active', 'suspended']),
  organisation: text("the account's name, or its organisation"),
  nickname: profile.nickname,
  available: signed('money available to spend'),
  locked: integer('money locked for orders and contracts'),
  arrears: integer('money that the account owes'),
  receivable: integer('arrears that other accounts owe to this one'),
});

/** By creditor. All pages of one height share one pass over the arrears. */
const findReceivables = keptFor((view) => {
  let known = { height: -1n, sums: new Map<string, bigint>() };
  return (): ReadonlyMap<string, bigint> => {
    const { height } = view.tip();
    if (known.height === height) return known.sums;
    const sums = new Map<string, bigint>();
    for (const { value } of view.world().entries(ARREARS)) {
      const creditor = keyText(value.creditor);
      sums.set(creditor, (sums.get(creditor) ?? 0n) + value.amount);
    }
    known = { height, sums };
    return sums;
  };
});

export const accountMethods = {
  account_get: method({
    scope: 'read',
    household: true,
    summary: 'Returns an account: roles, balance, credit, meter and market.',
    params: z.strictObject({
      account: account('the account'),
      proof: flag('include proofs of the state leaves').optional(),
      height: integer('a recent height; default: the newest').optional(),
    }),
    result: answer,
    run(view, { account: id, height, proof }) {
      const leaves = leavesAt(view, height);
      const profile = profileOf(leaves, id);
      if (proof !== true) return { ...profile, at: leaves.at };
      return { ...profile, proof: proofOf(id, provable(view, height)), at: leaves.at };
    },
    forHomes: accountFor,
    hidden:
      'For other households, a token without `operate` gets no meter number or registers, and ' +
      "a household's token also gets no `organisation`, `connection`, `available`, `locked` or " +
      '`arrears`; if a market is anonymous, `reputation` and `activity` are null.',
  }),
  account_find: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary:
      "Returns the account that a key signs for. An account id derives from the account's " +
      'first key, so it differs after a lost key was replaced.',
    params: z.strictObject({ publicKey: bytes('the public key', PUBLIC_KEY_BYTES) }),
    result: stated({ account: accountText('null: the key belongs to no account').nullable() }),
    run(view, { publicKey }) {
      const id = view.world().get(KEYS, publicKey as PublicKey)?.account;
      return { account: id === undefined ? null : printAccount(id), at: atTip(view) };
    },
    forHomes: 'same',
  }),
  account_list: method({
    scope: 'operate',
    summary: 'Lists all accounts that have a key, ordered by id.',
    params: z.strictObject({
      cursor: bytes('cursor returned with the previous page', ACCOUNT_ID_BYTES).optional(),
    }),
    result: paged({ accounts: list(listed) }),
    run(view, { cursor }) {
      const world = view.world();
      const { timeMs } = view.tip();
      const { page, ...next } = pageAfter(world.entries(ACCOUNTS), cursor);
      const receivables = findReceivables(view)();
      const accounts = page.map(({ key, value }) => ({
        account: printAccount(key),
        role: value.role,
        status: isSuspended(value, timeMs) ? ('suspended' as const) : ('active' as const),
        organisation: value.organisation,
        nickname: world.get(NICKNAMES, key)?.name ?? '',
        available: world.get(BALANCES, key)?.available ?? 0n,
        locked: world.get(BALANCES, key)?.locked ?? 0n,
        arrears: world.get(BALANCES, key)?.arrears ?? 0n,
        receivable: receivables.get(keyText(key)) ?? 0n,
      }));
      return { accounts, ...next, at: atTip(view) };
    },
    forHomes: 'same',
  }),
};

/**
 * Roles of those who live behind a meter; others work for the network. The balance of
 * `pool:energy` follows the payments of single homes.
 */
const HOMES: ReadonlySet<string> = new Set(['prosumer', 'meter', 'pool:energy']);

function accountFor(view: z.output<typeof answer>, sight: Sight) {
  if (sight.meter(view.account)) return view;
  const shown = {
    ...view,
    // They tell whether the account has bid and traded, and so which quote is whose.
    ...(!sight.trader(undefined) && { reputation: null, activity: null }),
    meter: view.meter && withoutOwn(view.meter, meter),
  };
  if (sight.home(view.account) || !view.roles.some((role) => HOMES.has(role))) return shown;
  if (view.proof !== undefined) throw refused('the balance of this account');
  return withoutOwn(shown, answer);
}

function proofOf(id: AccountId, { headerBytes, certificateBytes, ...state }: StateOfHeight) {
  return {
    account: proveLeaf(state, ACCOUNTS.kind, id),
    balance: proveLeaf(state, BALANCES.kind, id),
    headerBytes,
    certificateBytes,
  };
}
