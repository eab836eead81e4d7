// Who passes the gate (consensus 1.4): centres, validators of now and of the next heights, peers
// that genesis or the operator names, and full nodes as long as the chain has them admitted.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { allValidators } from '../../../state/src/changes/set.js';
import { networkOf } from '../../../state/src/draw.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { ACCOUNTS, KEYS } from '../../../state/src/schema.js';
import { isSuspended } from '../../../state/src/tx/context.js';
import type { World } from '../../../state/src/world.js';
import type { FinalBlock } from '../../../rpc/src/methods/view.js';
import type { Executor } from '../engine/executor.js';
import type { PeerAddress, Transport } from './transport.js';
import type { NodeParts } from '../parts.js';

/** Centres and validators, with those that are about to be. */
export function membersOf(world: World): readonly PublicKey[] {
  const members = [...networkOf(world).centres, ...allValidators(world)];
  return members.map(({ publicKey }) => publicKey);
}

export const alwaysAdmitted = (executor: Executor, genesis: Genesis): readonly PublicKey[] => [
  ...membersOf(executor.world()),
  ...genesis.peers.map((p) => p.publicKey),
];

/** By the newest final block, in hex; `named`: those that the operator names. */
export function admittedNow(
  executor: Executor,
  genesis: Genesis,
  named: readonly string[] = [],
): readonly string[] {
  const { timeMs } = executor.at.parent;
  const isOut = (key: string): boolean => {
    const world = executor.world();
    const account = world.get(KEYS, fromHex(key) as PublicKey)?.account;
    const found = account && world.get(ACCOUNTS, account);
    return found !== undefined && isSuspended(found, timeMs);
  };
  // Before `notOffered` some were admitted as validators: they are full nodes.
  const full = executor
    .world()
    .entries(ACCOUNTS)
    .filter(({ value }) => ['full', 'validator'].includes(value.role))
    .filter(({ value }) => !isSuspended(value, timeMs))
    .map(({ value }) => value.publicKey);
  const others = named.filter((key) => !isOut(key));
  return [...[...alwaysAdmitted(executor, genesis), ...full].map(toHex), ...others];
}

/**
 * The gate follows the chain: whoever is admitted, suspended or let back in, and whoever comes to
 * validate or has left (consensus 1.4). Whom the operator names passes, too: a node that was off
 * while all validators changed knows none of those of today.
 */
export function watchAdmissions(
  { executor, committer, options }: Pick<NodeParts, 'executor' | 'committer' | 'options'>,
  transport: Pick<Transport, 'setAdmitted'> | undefined,
  peers: readonly PeerAddress[],
): () => void {
  const kinds = new Set(['admit', 'suspend', 'readmit']);
  const membersNow = (): string => membersOf(executor.world()).map(toHex).join();
  let members = '';
  const refresh = (): void => {
    members = membersNow();
    const named = peers.map(({ key }) => key);
    const admitted = admittedNow(executor, options.genesis, named);
    transport?.setAdmitted(admitted, membersOf(executor.world()).map(toHex));
  };
  refresh();
  return committer.onFinal((final: FinalBlock) => {
    if (final.txs.some((tx) => kinds.has(tx.kind)) || members !== membersNow()) refresh();
  });
}
