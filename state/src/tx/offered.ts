// What the chain still takes and clients are no longer offered. Asked where a client hands a
// transaction in, never of a peer's or in a block: blocks of earlier releases hold such ones.
import { largest } from '../../../core/src/amount.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { Tx } from '../../../core/src/tx.js';
import { MAX_COUNTED_WH } from '../meters/registers.js';
import { ENROLMENTS } from '../meters/tables.js';
import { METERS } from '../schema.js';
import type { World } from '../world.js';

type Offered = Pick<Tx, 'kind' | 'body'>;

/** Who gets points by a transaction; undefined: it is none of points. */
export function payeeOf({ kind, body }: Offered): AccountId | undefined {
  if (kind === 'transfer' && 'to' in body) return body.to;
  return kind === 'issue' && 'account' in body ? body.account : undefined;
}

/**
 * Why it is not handed in any more; undefined: it may be. `payeeRole`: of the account that payeeOf
 * names, where there is one.
 */
export function notOffered(tx: Offered, payeeRole: string | undefined): ErrorCode | undefined {
  // A meter signs readings alone: what it got it could not pay to anybody.
  if (payeeRole === 'meter') return 'METER_ACCOUNT';
  // The account would be open for good, and no validator: the set is that of genesis.
  const isValidator = tx.kind === 'admit' && 'role' in tx.body && tx.body.role === 'validator';
  return isValidator ? 'VALIDATORS_FIXED' : undefined;
}

/**
 * Rules before version 5 compare a correction with the registers of the market that it names, and
 * those of another market than the meter's could stop the chain (settlement 3.5f).
 */
export function strayCorrection(world: World, tx: Tx): ErrorCode | undefined {
  if (tx.kind !== 'correct') return undefined;
  // Those rules do not bound the registers either, and a bill for them could exceed all amounts.
  if (largest(tx.body.importWh, tx.body.exportWh) > MAX_COUNTED_WH) return 'AMOUNT_RANGE';
  const meter = world.get(METERS, tx.body.meter);
  const earlier = world.get(ENROLMENTS, tx.body.meter)?.spans.map(({ market }) => market) ?? [];
  return [meter?.market, meter?.previousMarket, ...earlier].includes(tx.body.market)
    ? undefined
    : 'NOT_ENROLLED';
}
