// `busbar upgrade settings|propose|prepare|sign|install`: how a running chain moves to newer rules
// (consensus 8.6). From version 5 on the validators vote on a proposal. Before, operators pass a
// file around; what counts in it are the signatures of a quorum of validators.
import { type Command, Option } from 'commander';
import { toHex } from '../../../core/src/bytes.js';
import { verifyStrict } from '../../../core/src/ed25519.js';
import { asHash } from '../../../core/src/hash.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { upgradeBytes } from '../../../core/src/upgrade.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { upgradeText } from '../../../node/src/upgrades/file.js';
import { wholeNumber } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { type KeyOptions, openSigner } from '../../../operator/src/keys/keystore.js';
import {
  type JsonOption,
  printDiagnostic,
  printJson,
  printLine,
} from '../../../platform/src/print.js';
import { proposeLayout } from '../governance/layout.js';
import { confirmProposal, openNode, propose as proposeTo } from '../governance/proposal.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import { addGivenName } from '../../../operator/src/givenNames.js';
import { listUnreadyPrograms } from '../../../operator/src/governance/readiness.js';
import type { Actor, SubmitOptions } from '../../../operator/src/signing/submit.js';
import { planHeight } from '../../../operator/src/governance/upgradeHeight.js';
import { installIn, type NodeFolders, readAll } from '../upgrade/install.js';
import { targetOf } from '../upgrade/target.js';
import { writeText } from '../../../formats/src/files/write.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';
import { findNodeKey } from '../../../operator/src/connection/ownNode.js';
import { formatCount } from '../../../core/src/plural.js';

export function register(program: Command): void {
  const upgrade = program.command('upgrade');
  withSubmit(upgrade.command('settings'))
    .description('propose the rules and settings that a new community has and this chain lacks')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', SETTINGS_HELP)
    .action(async (options) => (await import('../upgrade/settings.js')).proposeSettings(options));
  withSubmit(upgrade.command('propose'))
    .description('propose a newer rules version to the validators (chains with version 5 or later)')
    .option('--to <version>', `rules version to upgrade to; default: ${NEWEST_VERSION}, the newest`)
    .option(
      '--height <n>',
      'first block under the new rules; default: in three days, or in about a minute on a dev ' +
        'chain',
    )
    .option('--hours <n>', 'without --height: in about so many hours; a sole validator needs one')
    .option('--yes', 'propose even if machines or homes would stop under the new rules')
    .addHelpText('after', PROPOSE_HELP)
    .action(propose);
  withSubmit(upgrade.command('layout'))
    .description('propose the layout sheets, which needs less CPU, memory and disk for each home')
    .argument('<layout>', 'sheets')
    .addHelpText('after', LAYOUT_HELP)
    .action(proposeLayout);
  withNode(upgrade.command('prepare'))
    .description('write an approval file for the validators to sign (chains before version 5)')
    .option('--to <version>', `rules version to upgrade to; default: ${NEWEST_VERSION}, the newest`)
    .option(
      '--height <n>',
      'first block under the new rules; default: in three days, or in about a minute on a dev ' +
        'chain',
    )
    .option('--out <file>', 'approval file to create', 'upgrade.json')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar upgrade prepare --config centre/node.toml')
    .action(prepare);
  withKey(upgrade.command('sign'))
    .description("sign an approval file with a validator's key")
    .argument('<file>', 'approval file; the signature is added to it')
    .option('--json', 'one JSON document on stdout')
    .addOption(new Option('--dir <dir>', 'directory of the node that signs').env('BUSBAR_DIR'))
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar upgrade sign upgrade.json --key v1/keys/node.json',
    )
    .action(sign);
  upgrade
    .command('install')
    .description('install signed approvals on a node; a running node loads them automatically')
    .argument('<files...>', 'signed copies of the same approval file')
    .option('--config <file>', "the node's configuration file (TOML)")
    .addOption(
      new Option('--dir <dir>', 'directory of a node, or of a dev or demo network').env(
        'BUSBAR_DIR',
      ),
    )
    .option('--node <name>', 'install only on this node of the network')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', INSTALL_HELP)
    .action(install);
}

const SETTINGS_HELP = `
It proposes nothing that deletes data: "busbar retention propose" does that. Settings that need
newer rules are left until those have begun; then run it again.

Example:
  $ busbar upgrade settings --config /etc/busbar/node.toml`;

const PROPOSE_HELP = `
A trading centre or a validator can propose an upgrade; on its machine, --config or --dir finds its
key. The validators vote with "busbar approve". Every program that does not know the new rules stops
at the upgrade height, until it is updated. The command lists the machines and homes that have not
reported that they know them, and then proposes only if you accept that list.

Example:
  $ busbar upgrade propose --config /etc/busbar/node.toml`;

const LAYOUT_HELP = `
The switch begins with the last approval that it needs, and cannot be undone. Balances and bills
stay as they are. Update every program that verifies proofs first: older ones refuse the new
proofs.

Example:
  $ busbar upgrade layout sheets --config /etc/busbar/node.toml`;

const INSTALL_HELP = `
Every node needs the file before the upgrade height, including full nodes and nodes that join later.
A node without the file stops at that height and reports why; it continues once the file is
installed.

Example:
  $ busbar upgrade install from-ann.json from-bob.json --config /etc/busbar/node.toml`;

interface ProposeOptions extends SubmitOptions {
  readonly to?: string;
  readonly height?: string;
  readonly hours?: string;
  readonly yes?: boolean;
}

/** Throws USAGE unless every program knows the version, or the operator accepts the others. */
async function confirmUnready(actor: Actor, target: number): Promise<void> {
  const unready = await listUnreadyPrograms(actor.client, target);
  if (unready.length === 0) return;
  printDiagnostic(`These have not reported that they know rules version ${target}:`);
  for (const { kind, name, version, seenMs } of unready) {
    const knows = version === null ? 'no version reported' : `knows version ${version}`;
    const seen = seenMs === null ? 'never seen' : `last seen ${timeOf(actor, seenMs)}`;
    printDiagnostic(`  ${kind} ${addGivenName(name)}: ${knows}, ${seen}`);
  }
  await confirmProposal('Update them first, or they will stop at the upgrade height.', {});
}

async function propose(options: ProposeOptions): Promise<void> {
  const { to, height, hours } = options;
  const actor = await openNode(options);
  const { demo, version: from } = actor.parameters;
  const version = targetOf(Number(from), 'votes', to);
  if (options.yes !== true) await confirmUnready(actor, version);
  const { next } = (await actor.client.call('node_status', {})).rules;
  if (next && version > Number(from))
    await confirmProposal(
      `This replaces the approved upgrade to version ${next.version} at height ${next.height}.`,
      options,
    );
  const plan = await heightFor(actor.client, { height, hours, demo });
  const about = { version: String(version), height: String(plan.height), blocks: `${plan.ahead}` };
  const body = { market: '', version, height: plan.height };
  await proposeTo(actor, { kind: 'upgrade', body, about }, options);
}

/** Throws USAGE. */
const heightFor = (
  client: RpcClient,
  { height, hours, demo }: Pick<ProposeOptions, 'height' | 'hours'> & { readonly demo: boolean },
) =>
  planHeight(client, {
    wanted: height === undefined ? undefined : wholeNumber('--height', height),
    hours: hours === undefined ? undefined : wholeNumber('--hours', hours),
    demo,
  });

interface PrepareOptions extends NodeOptions, JsonOption {
  readonly to?: string;
  readonly height?: string;
  readonly out: string;
}

async function prepare(options: PrepareOptions): Promise<void> {
  const { to, height, out, json } = options;
  const client = openClient(options);
  const { chainId, demo, version: from } = await client.call('chain_parameters', {});
  const version = targetOf(Number(from), 'files', to);
  const { ahead, hours, ...first } = await heightFor(client, { height, demo });
  const upgrade = { version, ...first };
  const id = asHash(Buffer.from(chainId, 'hex'));
  const file = { form: 'busbar-upgrade/1' as const, chainId: id, ...upgrade, approvals: [] };
  writeText(out, upgradeText(file), { flag: 'wx' });
  const facts = { file: out, version, height: `${upgrade.height}`, blocks: `${ahead}` };
  if (json === true) return printJson({ ...facts, hours: hours.toFixed(1) });
  printLine(`${out}: rules version ${version} from height ${upgrade.height}`);
  const time =
    hours < 1 ? formatCount(Math.ceil(hours * 60), 'minute') : `${hours.toFixed(1)} hours`;
  printLine(
    `That height is ${formatCount(ahead, 'block')} away, about ${time} at the recent block rate.`,
  );
  printLine('Have the validators sign the file, then install it on every node before that height.');
}

interface SignOptions extends KeyOptions, JsonOption {
  readonly dir?: string;
}

async function sign(path: string, options: SignOptions): Promise<void> {
  const file = readAll([path]);
  // No node runs with a key in the clear but on a demo chain.
  const signer = await openSigner({ ...options, key: options.key ?? findNodeKey(options) }, true);
  const signature = signer.sign(upgradeBytes(asHash(file.chainId), file));
  const { publicKey } = signer;
  const isOwn = (one: { readonly publicKey: Uint8Array }): boolean =>
    toHex(one.publicKey) === toHex(publicKey);
  const others = file.approvals.filter((one) => !isOwn(one));
  const approvals = [...others, { publicKey, signature }];
  writeText(path, upgradeText({ ...file, approvals }));
  const { version, height } = file;
  const facts = { file: path, version, height: `${height}`, publicKey: toHex(publicKey) };
  if (options.json === true) return printJson({ ...facts, signatures: approvals.length });
  printLine(`signed: rules version ${version} from height ${height}`);
  printLine(`${path} has ${formatCount(approvals.length, 'signature')}`);
}

async function install(paths: readonly string[], options: NodeFolders & JsonOption): Promise<void> {
  const file = readAll(paths);
  const { nodes, approved, missing } = installIn(options, file, verifyStrict);
  const { version, height } = file;
  if (options.json === true)
    return printJson({ version, height: `${height}`, approved, missing, nodes });
  printLine(`rules version ${version} from height ${height}`);
  printLine(`approved by ${approved.join(', ')}`);
  printLine(`installed on ${nodes.join(', ')}`);
}
