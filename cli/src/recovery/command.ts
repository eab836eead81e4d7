// `busbar recover`: makes a neighbour's machine the centre, with the register from a recovery copy
// (docs/operators/backup.md). Every step can be repeated.
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { backUpCommunity } from '../../../community/src/backups/backUp.js';
import { findRestoreRecord } from '../../../community/src/billing/restoreReport.js';
import { formatLocalUrl } from '../../../community/src/office/open.js';
import { hasRegister, useRegister } from '../../../community/src/office/openRegister.js';
import { ping } from '../../../community/src/office/reach.js';
import { readRecoveryCode } from '../../../community/src/recovery/code.js';
import { installCopy } from '../../../community/src/recovery/install.js';
import { locateRegister } from '../../../community/src/register/database.js';
import { parseHost, parseUrl } from '../../../launcher/src/setup/answers.js';
import { findDefaultDir, quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import { describeService } from '../../../launcher/src/setup/service.js';
import {
  becomeCentre,
  findTakeover,
  requestCentreRole,
} from '../../../launcher/src/setup/takeOver.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { quorumOf } from '../../../core/src/validators.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { loadOptions } from '../../../node/src/config.js';
import { withStore } from '../../../node/src/store/stopped.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { SHOWN_DIGITS } from '../../../operator/src/governance/changeList.js';
import { openNode } from '../governance/proposal.js';
import { askLine, confirmed } from '../../../platform/src/askLine.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { pause } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { runSetUp, type SetUpOptions, waitUntilUp } from '../setup/command.js';
import { isNodeUp, POLL_MS, useOwnNode } from '../../../launcher/src/setup/ownNode.js';
import {
  fetchCopy,
  isWorthTaking,
  type Recovery,
  removePieces,
  takeCopy,
} from '../../../launcher/src/setup/takeCopy.js';
import { applyBackups } from '../setup/backups.js';
import { printRestoreEvent } from '../setup/restoreMessages.js';
import { waitForHistory } from '../neighbours/history.js';
import { belongsToRun } from '../../../operator/src/startAdvice.js';

type Passed = 'dir' | 'url' | 'backups' | 'host' | 'port' | 'service' | 'open' | 'json';

export interface RecoverOptions extends Pick<SetUpOptions, Passed> {
  readonly recoveryCode?: string;
  readonly copy?: string;
  readonly out?: string;
  readonly yes?: boolean;
}

const VOTE_POLL_MS = 1000;

const NOT_IN_COPY = [
  'The copy has no passwords: choose a new one with the link below, and enter that of the mail',
  "server under Settings. Personal links work again once the address of members' pages leads to",
  'this machine. To have four validators again, invite a machine and run busbar validator replace.',
];

async function askCode(given: string | undefined): Promise<string> {
  const code = given ?? (await askLine('Recovery code: '));
  if (code !== undefined) return code;
  throw new ProtocolError(
    'USAGE',
    '--recovery-code is missing, and there is no terminal to ask at',
  );
}

async function confirm(what: string, { yes }: RecoverOptions): Promise<void> {
  printDiagnostic(what);
  if (yes !== true && (await confirmed('Type yes to continue: ')) !== true)
    throw new ProtocolError('USAGE', 'nothing was changed: type yes, or give --yes');
}

/** Returns whether the old centre is connected. Throws NOT_READY if no vote can take place. */
async function checkVotePossible({ client, dir }: Recovery): Promise<boolean> {
  const { validators, centres } = await client.call('chain_validators', {});
  const { peers } = await client.call('node_peers', {});
  if (peers.some(({ publicKey }) => publicKey === centres[0]?.publicKey)) return true;
  const others = validators.filter(({ id }) => id !== centres[0]?.account).length;
  if (others >= quorumOf(validators.length)) return false;
  const why = others === 0 ? 'was the only validator' : 'is needed for every vote';
  throw new ProtocolError(
    'NOT_READY',
    `the centre ${why}, and its key is in no recovery copy. Any backup has that key, however ` +
      "old: restore it with the recovery code, on a new installation's first page or with " +
      'busbar setup --restore FILE --recovery-code CODE, which also takes ' +
      "the neighbours' newer blocks and register. Without a backup this chain can never make " +
      'another block. Its balances stay readable on this machine and issued invoices stay valid; ' +
      `save the register with busbar recover --dir ${quoteForShell(dir)} --out DIR, and set up a ` +
      'new community',
  );
}

async function winCentreRole(recovery: Recovery, options: RecoverOptions): Promise<void> {
  const config = join(recovery.dir, 'node.toml');
  const actor = await openNode({ config });
  if ((await findTakeover(actor)) === undefined) {
    const note = (await checkVotePossible(recovery)) ? 'The centre is still running. ' : '';
    await confirm(
      `${note}This machine will ask the validators for the centre's role. It will then hold the ` +
        "members' personal data and do the billing, which the old centre can no longer do.",
      options,
    );
  }
  let takeover = await requestCentreRole(actor, config);
  for (let shown = 0; takeover.status === 'open';) {
    if (takeover.missing !== shown)
      printDiagnostic(
        `Waiting for approvals: ${takeover.missing} more. Ask each neighbour to vote in the page ` +
          `of their machine, or to run busbar approve ${takeover.id.slice(0, SHOWN_DIGITS)}`,
      );
    shown = takeover.missing;
    await pause(VOTE_POLL_MS);
    const found = await findTakeover(actor);
    if (found === undefined)
      throw new ProtocolError(
        'CHANGE_ENDED',
        'the validators did not approve: see busbar changes, and run this command to ask again',
      );
    takeover = found;
  }
  printDiagnostic('This machine is the centre.');
}

/** Returns whether the node must be restarted. */
async function recover(recovery: Recovery, options: RecoverOptions): Promise<boolean> {
  const { dir, client } = recovery;
  const config = join(dir, 'node.toml');
  await waitForHistory(client);
  let fetched = await fetchCopy(recovery);
  const wasCentre = (await client.call('node_status', {})).roles.includes('centre');
  if (!wasCentre) {
    await winCentreRole(recovery, options);
    // The vote may have taken days, in which a machine with a newer copy has come back.
    fetched = await fetchCopy(recovery, { isQuiet: true });
  }
  const { console: site } = loadOptions(config);
  const isTaken = await isWorthTaking(recovery, fetched);
  if (isTaken && wasCentre && site !== undefined) {
    await confirm(
      "That copy will replace this machine's register. What only this register has remains in " +
        'its backups.',
      options,
    );
    if (hasRegister(dir))
      await useRegister(dir, (register) => backUpCommunity({ config, register }));
  }
  if (isTaken) await takeCopy(recovery, fetched);
  if (site === undefined) for (const line of NOT_IN_COPY) printDiagnostic(line);
  const url = options.url ?? site?.url ?? fetched.copy.summary.url;
  return (await becomeCentre(config, { ...options, url })) || isTaken;
}

async function saveRegister(recovery: Recovery, out: string, { json }: RecoverOptions) {
  if (hasRegister(out))
    throw new ProtocolError('CONFLICT', `${out} already holds a register: name a new folder`);
  const fetched = await fetchCopy(recovery);
  const part = `${out}.part`;
  await installCopy(part, fetched);
  makeFolder(out);
  renameSync(locateRegister(part).folder, locateRegister(out).folder);
  rmSync(part, { recursive: true });
  const { id: copy, summary } = fetched.copy;
  if (json === true) return printJson({ dir: out, copy, members: summary.members });
  printLine(`The register is in ${out}, unencrypted. To see its members:`);
  printLine(`  busbar members list --dir ${quoteForShell(out)}`);
}

async function isConsoleUp(dir: string): Promise<boolean> {
  return Boolean((await ping(formatLocalUrl(loadOptions(join(dir, 'node.toml'))))).chainId);
}

/** A service is restarted. A node that somebody started by hand is theirs to stop. */
async function restartNode(dir: string, client: RpcClient, options: RecoverOptions): Promise<void> {
  if (!(await isNodeUp(client))) return;
  const service = describeService(dir);
  if (service.isInstalled()) {
    for (const warning of service.install()) printDiagnostic(warning);
    return waitUntilUp(() => isConsoleUp(dir), service.log);
  }
  if (belongsToRun(dir) && options.service === undefined) {
    // In a container, the restart ends this command too. It has nothing left to do but report.
    printDiagnostic(
      'Now restart Busbar: busbar run, or its service or container. Then open its page.',
    );
    while (await isNodeUp(client)) await pause(POLL_MS);
    return waitUntilUp(() => isConsoleUp(dir), "Busbar's log");
  }
  printDiagnostic('Now stop the node that runs on this machine, with Ctrl-C in its window.');
  while (await isNodeUp(client)) await pause(POLL_MS);
  // The node closes its ports before it releases its store.
  const { dataDir } = loadOptions(join(dir, 'node.toml'));
  const isReleased = (): Promise<boolean> =>
    withStore(dataDir, async () => true).catch(() => false);
  await waitUntilUp(isReleased, 'the window of the stopped node');
}

/** Without a service it returns only once the node has stopped. */
export async function runRecover(options: RecoverOptions): Promise<void> {
  const dir = resolve(options.dir ?? findDefaultDir());
  const config = join(dir, 'node.toml');
  if (!existsSync(config))
    throw new ProtocolError(
      'NOT_FOUND',
      `${dir} holds no node: run this command on a neighbour's machine, or give --dir`,
    );
  parseHost(options.host);
  if (options.url !== undefined) parseUrl(options.url);
  const recoveryCode = await askCode(options.recoveryCode);
  const keys = readRecoveryCode(recoveryCode);
  const { out, copy, backups, service, open, json } = options;
  const report = printRestoreEvent;
  const work = async (client: RpcClient): Promise<boolean> => {
    const recovery = { dir, client, keys, copy, report };
    if (out === undefined) return recover(recovery, options);
    await saveRegister(recovery, resolve(out), options);
    return false;
  };
  const needsRestart = await useOwnNode(config, work, { report });
  removePieces(dir);
  if (out !== undefined) return;
  if (backups !== undefined) await applyBackups(config, { backups, recoveryCode });
  if (needsRestart || !(await isConsoleUp(dir)))
    await restartNode(dir, openClient({ config }), options);
  const wish = { dir, open, json: json === true, ...(service !== undefined && { service }) };
  await runSetUp(wish, { isRecovered: findRestoreRecord(dir) !== undefined });
}
