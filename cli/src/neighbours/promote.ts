// `busbar validator promote`: makes neighbours' machines validators in one step (consensus 8.5i).
// The console has no route to this, so that a stolen session cannot change the validators.
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { MAX_PROMOTED } from '../../../core/src/limits.js';
import { MIN_TOLERANT_SET } from '../../../core/src/validators.js';
import { loadOptions } from '../../../node/src/config.js';
import { backUpCommunity } from '../../../community/src/backups/backUp.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import type { Office } from '../../../community/src/register/office.js';
import { confirmed } from '../../../platform/src/askLine.js';
import { propose } from '../governance/proposal.js';
import { openOffice } from '../../../community/src/office/open.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { pause, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { listMachines, type Machine } from '../../../community/src/neighbours/machines.js';
import { submitAndPrint } from '../printing/submit.js';
import { findNamed, joinNames } from './names.js';

/** Machines report their height and clock every five seconds. */
export const READY_WITHIN_MS = 30_000;
export const POLL_MS = 250;

function chooseMachines(machines: readonly Machine[], names: readonly string[]): Machine[] {
  const candidates = machines.filter(({ role }) => role === 'full');
  const needed = MIN_TOLERANT_SET - machines.filter(({ isValidator }) => isValidator).length;
  const chosen =
    names.length > 0
      ? [...new Set(names.map((name) => findNamed(candidates, name, 'full node')))]
      : candidates;
  if (chosen.length < Math.max(needed, 1))
    throw new ProtocolError(
      'NOT_READY',
      needed > 0
        ? `four validators need ${needed} full nodes, not ${chosen.length}: with two or three ` +
            'validators, one machine that is switched off would stop the billing'
        : 'there is no full node to promote: invite a machine in the console, under Machines',
    );
  if (chosen.length > (needed > 0 ? needed : MAX_PROMOTED))
    throw new ProtocolError(
      'USAGE',
      `name ${Math.max(needed, 1)} of these machines: ${joinNames(candidates)}`,
    );
  return chosen;
}

/** Throws NOT_READY unless all future validators are online, have caught up and know the time. */
async function checkReady(office: Office, chosen: readonly Machine[]): Promise<void> {
  const tip = BigInt((await office.client.call('node_status', {})).height.final);
  for (const end = Date.now() + READY_WITHIN_MS; ; await pause(POLL_MS)) {
    const machines = await listMachines(office);
    const future = machines.filter(
      (one) => one.isValidator || chosen.some(({ account }) => account === one.account),
    );
    const refuse = (why: string) => new ProtocolError('NOT_READY', `${why}. Nothing was changed`);
    // A validator that is off for good must not block its own replacement.
    const needed = future.length > MIN_TOLERANT_SET ? future.filter((m) => !m.isValidator) : future;
    const offline = needed.filter(({ isOnline }) => !isOnline);
    if (offline.length > 0) throw refuse(`these machines are offline: ${joinNames(offline)}`);
    const behind = needed.filter(({ height }) => height < tip);
    const { causes } = await office.client.call('node_why', {});
    const clock = causes.find(({ code }) => code === 'clock' || code === 'CLOCK_OFF');
    if (behind.length === 0 && clock === undefined) return;
    if (Date.now() > end)
      throw refuse(clock?.detail ?? `these machines are still catching up: ${joinNames(behind)}`);
  }
}

export function promoteMachines(
  names: readonly string[],
  options: SubmitOptions & { readonly yes?: boolean },
): Promise<void> {
  return openOffice({ ...options, create: true }, async (office) => {
    const actor = await office.openCentre();
    if (!hasKind(actor.parameters, 'promote'))
      throw new ProtocolError(
        'NOT_SUPPORTED',
        'promotion needs rules version 6: see busbar upgrade --help',
      );
    const machines = await listMachines(office);
    const chosen = chooseMachines(machines, names);
    await checkReady(office, chosen);
    if (options.yes !== true) {
      printDiagnostic('These machines are online and will become validators:');
      for (const { name, label } of chosen) printDiagnostic(`  ${name} (${label})`);
      printDiagnostic(
        'From then on, billing needs more than two thirds of the validators to be running, and ' +
          'only they can undo this. Check with each neighbour that the machine is theirs.',
      );
      if (hasKind(actor.parameters, 'lendCredit'))
        printDiagnostic(
          "To give a machine its household's credit, see busbar validator credit --help.",
        );
      if ((await confirmed('Type yes to promote them: ')) !== true)
        throw new ProtocolError('USAGE', 'nothing was changed: type yes, or give --yes');
      await checkReady(office, chosen);
    }
    const labels = chosen.map(({ label }) => label);
    const accounts = chosen.map(({ account }) => parseAccount(account));
    const body = { market: '', accounts, names: labels };
    const tx = { kind: 'promote', body, about: { validators: labels.join(', ') } } as const;
    if (machines.some(({ isValidator, isOwn }) => isValidator && !isOwn))
      return propose(actor, tx, options);
    // A sole validator's own vote decides, so there is no approval to wait for.
    await submitAndPrint(actor, tx, { ...options, wait: true });
    printDiagnostic(
      'The community now has four validators. One neighbour at a time may be off. The centre ' +
        'may be off only once a neighbour has run busbar setup --address NAME.',
    );
    // Restored from an older backup, the centre could believe that it still decides alone.
    if (loadOptions(office.config).console === undefined) return;
    await backUpCommunity(office).catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      printDiagnostic(`No backup was made: ${error.message}. Make one in the console.`);
    });
  });
}
