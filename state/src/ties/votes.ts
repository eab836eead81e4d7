// The governance proposals of ties: opening or changing an end, closing it, and writing off its
// undecided locks (ties 2, 6).
import { MAX_AMOUNT, type Money, NO_ENERGY, NO_MONEY } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { MAX_CAPACITY_W, MAX_TIE_WRITE_OFFS, MAX_TIES } from '../../../core/src/limits.js';
import { computeTieAccount, findDeadline, isTieName } from '../../../core/src/ties.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { marketOf } from '../chain.js';
import type { ChangeRule } from '../changes/rule.js';
import { BALANCES } from '../schema.js';
import type { CheckContext } from '../tx/context.js';
import { refundLock } from './buyer.js';
import { startClient } from './client.js';
import { type End, findEnd, findStatus, hasSameUnits, listUnits, takesTies } from './ends.js';
import { TIE_CLIENTS, TIE_LOCKS, TIES } from './tables.js';

/** Ties let points exceed the supply by their limits, and all sums must stay within range. */
const MAX_LIMIT = MAX_AMOUNT / 4n / BigInt(MAX_TIES);

const UNUSED = {
  sequence: 0n,
  lockedMoney: NO_MONEY,
  openLocks: 0,
  openSales: 0,
  exportedWh: NO_ENERGY,
  importedWh: NO_ENERGY,
  writtenOff: NO_MONEY,
};

function checkPeer(context: CheckContext, body: BodyOf<'tie'>): ErrorCode | undefined {
  const { chain } = context;
  if (equalBytes(body.peerChain, chain.chainId)) {
    const peer = marketOf(chain, body.peerMarket);
    if (peer === undefined) return 'UNKNOWN_MARKET';
    if (!takesTies(peer)) return 'WRONG_MECHANISM';
    if (body.peerMarket === body.market || body.checkpoint !== undefined) return 'PARAM_RANGE';
    return hasSameUnits(body.units, listUnits(chain, peer)) ? undefined : 'TIE_MISMATCH';
  }
  if (body.checkpoint !== undefined) {
    const client = startClient(context, body.peerChain, body.checkpoint);
    return typeof client === 'string' ? client : undefined;
  }
  const end = findEnd(context, body);
  if (end === undefined) return 'TIE_HEADER_MISSING';
  return findStatus(context, end) === 'frozen' ? 'TIE_FROZEN' : undefined;
}

export const tie: ChangeRule<'tie'> = {
  check(context, body) {
    const { chain, world } = context;
    const market = marketOf(chain, body.market);
    if (market === undefined) return 'UNKNOWN_MARKET';
    if (!takesTies(market)) return 'WRONG_MECHANISM';
    if (!isTieName(body.tie) || !isTieName(body.peerMarket)) return 'BAD_TEXT';
    if (body.exportW > MAX_CAPACITY_W || body.importW > MAX_CAPACITY_W) return 'PARAM_RANGE';
    if (body.limit > MAX_LIMIT || body.fee > MAX_LIMIT) return 'PARAM_RANGE';
    if (!hasSameUnits(body.units, listUnits(chain, market))) return 'TIE_MISMATCH';
    const old = findEnd(context, body)?.peer;
    if (old === undefined && world.entries(TIES).length >= MAX_TIES) return 'OPEN_LIMIT';
    // The balance and the open contracts of a tie belong to one other end for good.
    if (old && !(equalBytes(old.chainId, body.peerChain) && old.market === body.peerMarket))
      return 'TIE_MISMATCH';
    return checkPeer(context, body);
  },
  carryOut(context, body) {
    const { world, chain, timeMs } = context;
    const { units: _, checkpoint, ...terms } = body;
    const id = computeTieAccount({ chainId: chain.chainId, market: body.market }, body.tie);
    const old = world.get(TIES, id);
    world.set(TIES, id, { ...(old ?? UNUSED), ...terms, isClosed: false });
    if (old === undefined) world.set(BALANCES, id, { available: 0n, locked: 0n, arrears: 0n });
    const client = checkpoint && startClient(context, body.peerChain, checkpoint);
    if (typeof client !== 'object') return;
    const before = world.get(TIE_CLIENTS, id) ?? client;
    const thawedMs = before.frozenAt === undefined ? before.thawedMs : timeMs;
    world.set(TIE_CLIENTS, id, { ...client, thawedMs });
  },
};

const getEnd = (context: CheckContext, body: BodyOf<'closeTie'>): End =>
  present(findEnd(context, body), 'the proposal was checked');

export const closeTie: ChangeRule<'closeTie'> = {
  check(context, body) {
    const end = findEnd(context, body);
    if (end === undefined) return 'UNKNOWN_TIE';
    return end.tie.isClosed ? 'TIE_CLOSED' : undefined;
  },
  carryOut(context, body) {
    const end = getEnd(context, body);
    context.world.set(TIES, end.id, { ...end.tie, isClosed: true });
  },
};

const listOverdue = ({ world, timeMs }: CheckContext, end: End) =>
  world.entries(TIE_LOCKS, keyText(end.id)).filter(({ value }) => findDeadline(value) <= timeMs);

export const writeOffTie: ChangeRule<'writeOffTie'> = {
  check(context, body) {
    const end = findEnd(context, body);
    if (end === undefined) return 'UNKNOWN_TIE';
    if (!end.tie.isClosed && findStatus(context, end) !== 'frozen') return 'TIE_OPEN';
    return listOverdue(context, end).length === 0 ? 'NOT_FOUND' : undefined;
  },
  carryOut(context, body) {
    const before = getEnd(context, body);
    for (const { key, value } of listOverdue(context, before).slice(0, MAX_TIE_WRITE_OFFS))
      refundLock(context, { key, contract: value }, 'writtenOff');
    const { id, tie: after } = getEnd(context, body);
    const writtenOff = (after.writtenOff + before.tie.lockedMoney - after.lockedMoney) as Money;
    context.world.set(TIES, id, { ...after, writtenOff });
  },
};
