// `busbar validator take-over` and `hand-over`: move the centre's role (consensus 8.5o).
import { dirname } from 'node:path';
import { findCentreConfig } from '../../../community/src/office/open.js';
import { quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import {
  becomeCentre,
  findTakeover,
  requestCentreRole,
  requireValidChain,
} from '../../../launcher/src/setup/takeOver.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { SHOWN_DIGITS } from '../../../operator/src/governance/changeList.js';
import { createHandover, requireKind } from '../../../operator/src/governance/handOver.js';
import { confirmProposal, openNode, propose } from '../governance/proposal.js';
import { type GivenKey, givenKey } from '../../../operator/src/keys/keyInfo.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { type Actor, bytesOf, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { findNamed, listNamedMachines } from './names.js';
import { checkRunning, type SwapOptions } from './replace.js';
import { waitForHistory } from './history.js';

const DUTIES = 'It will admit households, book top-ups and payouts, and do the billing.';

interface TakeOverOptions extends SubmitOptions {
  readonly yes?: boolean;
  readonly grid?: boolean;
}

function printCentreSteps(dir: string, hasChanged: boolean): void {
  printLine('This machine is the centre.');
  if (hasChanged) printLine(`Restart its node, so that it serves the console and homes.`);
  printLine(`To bring back the member register with the recovery code: busbar recover ${dir}`);
  printLine(`If others reach it at another address: busbar setup --address HOST ${dir}`);
  printLine(`To sign in: busbar console ${dir}`);
  printLine('If the old centre is gone for good, invite a new machine under Machines, and then:');
  printLine(`  busbar validator replace OLD NEW ${dir}`);
}

/** Can be repeated: it proposes, reports the votes, and finally configures the machine. */
export async function takeOver(options: TakeOverOptions): Promise<void> {
  const config = findCentreConfig(options);
  const actor = await openNode(options);
  requireKind(actor, 'handOver');
  await requireValidChain(actor);
  await waitForHistory(actor.client);
  if ((await findTakeover(actor)) === undefined)
    await confirmProposal(`This machine will take over the centre's role. ${DUTIES}`, options);
  const takeover = await requestCentreRole(actor, config, options);
  const needsRestart = takeover.status === 'centre' && (await becomeCentre(config));
  if (options.json === true) return printJson({ ...takeover, needsRestart });
  const dir = `--dir ${quoteForShell(dirname(config))}`;
  if (takeover.status === 'centre') return printCentreSteps(dir, needsRestart);
  const { id, missing } = takeover;
  const who = missing === 1 ? 'One more validator' : `${missing} more validators`;
  printLine(
    `${who} must approve, in the page that busbar console opens on their machine, or with:`,
  );
  printLine(`  busbar approve ${id.slice(0, SHOWN_DIGITS)}`);
  printLine(`Then run this command again: busbar validator take-over ${dir}`);
}

async function findMachineKey(actor: Actor, name: string, options: SwapOptions) {
  const { validators, others } = await listNamedMachines(actor.client, options);
  const machine = findNamed([...validators, ...others], name, 'machine');
  if (others.includes(machine) && options.unchecked !== true) await checkRunning(actor, machine);
  const { publicKey } = await actor.client.call('account_get', { account: machine.account });
  return bytesOf(publicKey ?? '') as PublicKey;
}

export async function handOver(
  name: string | undefined,
  options: SwapOptions & GivenKey & { readonly gridKey?: string },
): Promise<void> {
  if ((name === undefined) === ((options.publicKey ?? options.keyOf) === undefined))
    throw new ProtocolError('USAGE', 'name either a machine, or a key with --public-key');
  const gridKey =
    options.gridKey === undefined ? undefined : givenKey({ publicKey: options.gridKey });
  const actor = await openNode(options);
  requireKind(actor, 'handOver');
  const publicKey =
    name === undefined ? givenKey(options) : await findMachineKey(actor, name, options);
  const tx = await createHandover(actor, { publicKey, gridKey });
  const seat = tx.body.takesSeat
    ? ' It also replaces the old centre as a validator, so its node must be running.'
    : '';
  await confirmProposal(
    `${name ?? tx.body.name} will take over the centre's role. ${DUTIES}${seat}`,
    options,
  );
  await propose(actor, tx, options);
  printDiagnostic('Once it is approved, run on that machine: busbar validator take-over');
}
