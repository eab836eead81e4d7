// admit, suspend, readmit: a centre lets accounts in and out (consensus 1.3, 1.5).
import type { ChainMs } from '../../../core/src/amount.js';
import { type AccountId, accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import { isTextOf } from '../../../core/src/codec/text.js';
import { RULES, supports } from '../../../core/src/rules.js';
import { checkKey } from '../../../core/src/ed25519.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import { type Account, ACCOUNTS, BALANCES, CREDITS, KEYS } from '../schema.js';
import { findGrantingMarket, grant } from '../points/grants.js';
import { registerNode } from '../markets/reputation/nodes.js';
import type { World } from '../world.js';
import { accountOf, type CheckContext, isCentre, type TxRule } from './context.js';
import { giveNumber } from '../sheets/layout.js';
import { connectionFits } from './locks.js';
import { FORGOTTEN, hashForgotten } from '../forget/tables.js';

/** Opens an account with nothing on it. */
export function openAccount(world: World, id: AccountId, account: Account): void {
  world.set(ACCOUNTS, id, account);
  giveNumber(world, id, account.role);
  world.set(KEYS, account.publicKey, { account: id });
  world.set(BALANCES, id, { available: 0n, locked: 0n, arrears: 0n });
}

/** It signs for an account, or was the first key of one: the id of that is made of it. */
export function isKeyUsed({ world, chain }: CheckContext, key: PublicKey): boolean {
  const id = accountIdOf(chain.chainId, key);
  const found = world.get(KEYS, key) ?? world.get(ACCOUNTS, id);
  return (found ?? world.get(FORGOTTEN, hashForgotten(id))) !== undefined;
}

export const admit: TxRule<'admit'> = (context, { body }) => {
  const { world, chain, timeMs } = context;
  if (!isCentre(context)) return 'NOT_ALLOWED';
  if (!checkKey(body.publicKey)) return 'BAD_KEY';
  if (!isTextOf(RULES[chain.version].letters, body.organisation)) return 'BAD_TEXT';
  if (isKeyUsed(context, body.publicKey)) return 'ALREADY_ADMITTED';
  const markets = [...chain.markets, ...chain.terms.map((one) => one.market)];
  for (const watts of [body.pMaxImportW, body.pMaxExportW])
    if (!connectionFits(markets, watts)) return 'AMOUNT_RANGE';
  if (body.expiresMs !== 0n && body.expiresMs <= timeMs) return 'EXPIRED';
  return (at) => {
    const id = accountIdOf(chain.chainId, body.publicKey);
    openAccount(world, id, {
      publicKey: body.publicKey,
      role: body.role,
      status: 'active',
      organisation: body.organisation,
      pMaxImportW: body.pMaxImportW,
      pMaxExportW: body.pMaxExportW,
      green: body.green,
      node: body.node,
      expiresMs: body.expiresMs,
      commitment: body.commitment,
      partner: undefined,
      credit: FULL_CREDIT,
      correct: 0,
      wrong: 0,
    });
    registerNode(world, chain, { account: id, place: at.place });
    const market = findGrantingMarket(chain, { version: chain.version, timeMs });
    const due = { account: id, cause: 'registration', period: 0n, count: 1n } as const;
    if (market !== undefined) grant(at, { ...due, market });
  };
};

export const suspend: TxRule<'suspend'> = (context, { body }) => {
  const { world, chain } = context;
  if (!isCentre(context)) return 'NOT_ALLOWED';
  if (!isTextOf(RULES[chain.version].letters, body.reason)) return 'BAD_TEXT';
  const account = accountOf(context, body.account);
  if (account === undefined) return 'UNKNOWN_ACCOUNT';
  if (account.role === 'centre' || account.role === 'grid') return 'NOT_ALLOWED';
  // A centre must not be able to remove the regulator that the validators chose (consensus 8.5j).
  if (account.role === 'regulator' && supports(chain.version, 'appoint')) return 'NOT_ALLOWED';
  if (account.status !== 'suspended')
    return () => world.set(ACCOUNTS, body.account, { ...account, status: 'suspended' });
  // A suspension for low credit becomes the centre's, which does not end by itself.
  const counters = world.get(CREDITS, body.account);
  if (!supports(chain.version, 'suspendsForGood') || !counters?.readmitMs) return 'SUSPENDED';
  return () => {
    // A later `readmit` keeps the credit, so it is raised now.
    world.set(ACCOUNTS, body.account, { ...account, credit: chain.consensus.readmitCredit });
    world.set(CREDITS, body.account, { ...counters, D: 0, n: 0, readmitMs: 0n as ChainMs });
  };
};

export const readmit: TxRule<'readmit'> = (context, { body }) => {
  const { world, chain, timeMs } = context;
  if (!isCentre(context)) return 'NOT_ALLOWED';
  const account = accountOf(context, body.account);
  if (account === undefined) return 'UNKNOWN_ACCOUNT';
  const readmitsForGood = supports(chain.version, 'readmitsForGood');
  const hasEnd = readmitsForGood && account.expiresMs !== 0n;
  if (account.status === 'active' && !hasEnd) return 'ALREADY_ADMITTED';
  const counters = world.get(CREDITS, body.account);
  if (timeMs < (counters?.readmitMs ?? 0n)) return 'SUSPENDED';
  return () => {
    const fell = counters !== undefined && counters.readmitMs > 0n;
    const credit = fell ? chain.consensus.readmitCredit : account.credit;
    const expiresMs = readmitsForGood ? (0n as ChainMs) : account.expiresMs;
    world.set(ACCOUNTS, body.account, { ...account, status: 'active', credit, expiresMs });
    // i is kept: the next default suspends at once (market-bilateral G6).
    if (fell)
      world.set(CREDITS, body.account, { ...counters, D: 0, n: 0, readmitMs: 0n as ChainMs });
  };
};
