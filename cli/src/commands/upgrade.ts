// `busbar upgrade propose|prepare|sign|install`: how a running chain moves to newer rules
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
import { type KeyOptions, openSigner } from '../../../operator/src/signing/keystore.js';
import { type JsonOption, printJson, printLine } from '../../../operator/src/print.js';
import { openNode, propose as proposeTo } from '../../../operator/src/governance/proposal.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { blocksIn, paceOf } from '../upgrade/height.js';
import { installIn, type NodeFolders, readAll } from '../upgrade/install.js';
import { targetOf } from '../upgrade/target.js';
import { writeText } from '../../../operator/src/files/write.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';

export function register(program: Command): void {
  const upgrade = program
    .command('upgrade')
    .description('move a running chain to newer rules, with the approvals of its validators');
  withSubmit(upgrade.command('propose'))
    .description('propose newer rules, on which the validators then vote (from version 5 on)')
    .option('--to <version>', `version of the rules; default: ${NEWEST_VERSION}, the newest`)
    .option(
      '--height <n>',
      'first block by the new rules; default: in three days; on a dev chain, in about a minute',
    )
    .addHelpText('after', PROPOSE_HELP)
    .action(propose);
  withNode(upgrade.command('prepare'))
    .description('write a file of approvals, which the validators then sign (before version 5)')
    .option('--to <version>', `version of the rules; default: ${NEWEST_VERSION}, the newest`)
    .option(
      '--height <n>',
      'first block by the new rules; default: in three days; on a dev chain, in about a minute',
    )
    .option('--out <file>', 'new file for the approvals', 'upgrade.json')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar upgrade prepare --config centre/node.toml')
    .action(prepare);
  withKey(upgrade.command('sign'))
    .description('approve an upgrade with the key of a validator')
    .argument('<file>', 'file of approvals; the signature is added to it')
    .option('--json', 'one JSON document on stdout')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar upgrade sign upgrade.json --key v1/keys/node.json',
    )
    .action(sign);
  upgrade
    .command('install')
    .description('give a node the approvals; a running node takes them up by itself')
    .argument('<files...>', 'signed copies of one file of approvals')
    .option('--config <file>', 'node.toml of the node')
    .addOption(
      new Option('--dir <dir>', 'folder of a node, or of a dev or demo network').env('BUSBAR_DIR'),
    )
    .option('--node <name>', 'only this node of the network')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', INSTALL_HELP)
    .action(install);
}

const PROPOSE_HELP = `
A centre or a validator proposes; on its machine --config or --dir finds its key. The others vote
with busbar approve. Programs that do not know the new rules have to be replaced before the height.

Example:
  $ busbar upgrade propose --config /etc/busbar/node.toml`;

const INSTALL_HELP = `
Every node needs the file before the height of the upgrade, also one that only follows the chain or
joins it later. A node without it stops there and says so; it goes on once it has the file.

Example:
  $ busbar upgrade install from-ann.json from-bob.json --config /etc/busbar/node.toml`;

interface ProposeOptions extends SubmitOptions {
  readonly to?: string;
  readonly height?: string;
}

async function propose(options: ProposeOptions): Promise<void> {
  const { to, height } = options;
  const actor = await openNode(options);
  const { demo, version: from } = actor.parameters;
  const version = targetOf(Number(from), 'votes', to);
  const plan = await heightFor(actor.client, { height, demo });
  const about = { version: String(version), height: String(plan.height), blocks: `${plan.ahead}` };
  const body = { market: '', version, height: plan.height };
  await proposeTo(actor, { kind: 'upgrade', body, about }, options);
}

/** The first block by the new rules, and how far ahead it is. Throws USAGE. */
async function heightFor(
  client: RpcClient,
  { height, demo }: { readonly height: string | undefined; readonly demo: boolean },
) {
  const pace = await paceOf(client);
  const wanted = height === undefined ? undefined : wholeNumber('--height', height);
  const ahead = blocksIn(pace, { wanted, demo });
  return { ahead, height: pace.height + ahead, hours: (Number(ahead) * pace.blockMs) / 3_600_000 };
}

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
  printLine(`${out}: version ${version} of the rules from height ${upgrade.height} on`);
  const time = hours < 1 ? `${Math.ceil(hours * 60)} minutes` : `${hours.toFixed(1)} hours`;
  printLine(`That is in ${ahead} blocks, about ${time} at the pace of late.`);
  printLine('Let the validators sign it, then install it on every node before then.');
}

interface SignOptions extends KeyOptions, JsonOption {}

async function sign(path: string, options: SignOptions): Promise<void> {
  const file = readAll([path]);
  // No node runs with a key in the clear but on a demo chain.
  const signer = await openSigner(options, true);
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
  printLine(`signed: version ${version} of the rules from height ${height} on`);
  printLine(`${path} has ${approvals.length} signature${approvals.length === 1 ? '' : 's'}`);
}

async function install(paths: readonly string[], options: NodeFolders & JsonOption): Promise<void> {
  const file = readAll(paths);
  const { nodes, approved, missing } = installIn(options, file, verifyStrict);
  const { version, height } = file;
  if (options.json === true)
    return printJson({ version, height: `${height}`, approved, missing, nodes });
  printLine(`version ${version} of the rules from height ${height} on`);
  printLine(`approved by ${approved.join(', ')}`);
  printLine(`installed at ${nodes.join(', ')}`);
}
