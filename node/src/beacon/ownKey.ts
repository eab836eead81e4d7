// A validator that the chain knows without the beacon key of its node registers it (consensus
// 4.5f): after an upgrade, where genesis names none, and where the node has got another key.
import {
  type BeaconKey,
  beaconKeyOf,
  claimOf,
  installBls,
  isOwnBeaconKey,
} from '../../../core/src/beaconKey.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { supports } from '../../../core/src/rules.js';
import { NEXT_KEYS } from '../../../state/src/beacon/tables.js';
import { newestValidators } from '../../../state/src/changes/set.js';
import type { OwnTxs } from '../conduct/ownTx.js';
import { nativeBls } from '../crypto/bls.js';
import type { Executor } from '../engine/executor.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { Signer } from '../signer/signer.js';

export interface OwnKeyNeeds {
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly signer: Pick<Signer, 'publicKey'>;
  readonly beaconKey?: BeaconKey | undefined;
  readonly ownTxs: Pick<OwnTxs, 'send'>;
  readonly isInOrder: () => boolean;
}

let isPractised = false;

/**
 * The beacon key of this node. In JavaScript the first check of such a signature takes ten times as
 * long as others: it is made here, before the node is up, since the eighth block would wait for it.
 */
export function openBeaconKey(seed: Uint8Array, publicKey: PublicKey): BeaconKey {
  installBls(nativeBls());
  const key = beaconKeyOf(seed);
  isPractised ||= isOwnBeaconKey(publicKey, claimOf(publicKey, key));
  return key;
}

/** A block has become final. */
export function registerOwnKey(needs: OwnKeyNeeds): void {
  const { executor, signer, beaconKey, ownTxs, isInOrder } = needs;
  if (beaconKey === undefined || !supports(executor.at.chain.version, 'hasHeralds')) return;
  const world = executor.world();
  const own = newestValidators(world).find((v) => equalBytes(v.publicKey, signer.publicKey));
  if (own === undefined) return;
  const known = world.get(NEXT_KEYS, own.id)?.beaconKey ?? own.beaconKey;
  if (equalBytes(known, beaconKey.publicKey) || !isInOrder()) return;
  void ownTxs.send('beaconKey', { market: '', ...claimOf(signer.publicKey, beaconKey) });
}
