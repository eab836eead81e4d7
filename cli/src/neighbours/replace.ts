// `busbar validator replace`: one validator out and one machine in (consensus 8.5n).
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { requireKind } from '../../../operator/src/governance/handOver.js';
import { confirmProposal, openNode, propose } from '../governance/proposal.js';
import { type Actor, pause, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { findNamed, listNamedMachines, type NamedMachine } from './names.js';
import { POLL_MS, READY_WITHIN_MS } from './promote.js';

export interface SwapOptions extends SubmitOptions {
  readonly yes?: boolean;
  readonly unchecked?: boolean;
}

/** A new validator counts towards the quorum at once, so it must be running. Throws NOT_READY. */
export async function checkRunning(
  { client }: Actor,
  machine: Omit<NamedMachine, 'label'>,
): Promise<void> {
  const { publicKey } = await client.call('account_get', { account: machine.account });
  const tip = BigInt((await client.call('node_status', {})).height.final);
  for (const end = performance.now() + READY_WITHIN_MS; ; await pause(POLL_MS)) {
    const { peers } = await client.call('node_peers', {});
    const peer = peers.find((one) => one.publicKey === publicKey);
    if (peer !== undefined && BigInt(peer.height) >= tip) return;
    if (peer !== undefined && performance.now() < end) continue;
    throw new ProtocolError(
      'NOT_READY',
      `${machine.name} is ${peer ? 'still catching up' : 'not connected to this node'}. Nothing ` +
        'was sent: try again later, or give --unchecked if you know that it is up to date',
    );
  }
}

export async function replaceMachine(
  oldName: string,
  newName: string,
  options: SwapOptions,
): Promise<void> {
  const actor = await openNode(options);
  requireKind(actor, 'replace');
  const { validators, others } = await listNamedMachines(actor.client, options);
  const old = findNamed(validators, oldName, 'validator');
  const next = findNamed(others, newName, 'full node');
  const isOwn = equalBytes(parseAccount(next.account), actor.account);
  if (options.unchecked !== true && !isOwn) await checkRunning(actor, next);
  await confirmProposal(
    `${next.name} (${next.label}) will replace ${old.name} (${old.label}) as a validator. Check ` +
      'with its owner that the machine is theirs.',
    options,
  );
  const [validator, account] = [parseAccount(old.account), parseAccount(next.account)];
  const body = { market: '', validator, account, name: next.label };
  const about = { leaves: old.label, joins: next.label };
  await propose(actor, { kind: 'replace', body, about }, options);
}
