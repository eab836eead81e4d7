// The chain's secret, from which the salts of rows and events are derived (light-clients 2.3c,
// 4.2a). It is replaced by its hash after each use, so a state gives no salt of an earlier block.
import { present } from '../../core/src/assert.js';
import type { Receipt } from '../../core/src/block.js';
import { utf8ToBytes } from '../../core/src/bytes.js';
import { sha256, sha256Of, ZERO_HASH } from '../../core/src/hash.js';
import { SHEET_SEED } from './sheets/tables.js';
import type { World } from './world.js';

const EVENTS_TAG = utf8ToBytes('events');

/** Creates the secret unless the chain has one. */
export function beginSecret(world: World): void {
  if (world.get(SHEET_SEED, '') === undefined)
    world.set(SHEET_SEED, '', { secret: ZERO_HASH, nextSerial: 0 });
}

/**
 * Mixes a block's signed transactions into the secret. Every node has them, and a household does
 * not see the signatures of its neighbours.
 */
export function mixSecret(world: World, txs: readonly Uint8Array[]): void {
  const seed = txs.length === 0 ? undefined : world.get(SHEET_SEED, '');
  if (seed === undefined) return;
  world.set(SHEET_SEED, '', { ...seed, secret: sha256Of(seed.secret, ...txs) });
}

/** Gives the first receipt of a block the secret of all its events. */
export function addEventSecret(world: World, receipts: readonly Receipt[]): readonly Receipt[] {
  const seed = present(world.get(SHEET_SEED, ''), 'the secret was begun');
  world.set(SHEET_SEED, '', { ...seed, secret: sha256(seed.secret) });
  const secret = sha256Of(EVENTS_TAG, seed.secret);
  return receipts.map((receipt, index) => (index === 0 ? { secret, ...receipt } : receipt));
}
