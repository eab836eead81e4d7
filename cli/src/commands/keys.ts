// `busbar keys new|show`: key files of people, meters and nodes. `keys assert-unused`: the word of
// an operator in place of a lost sign-state (consensus 8.4).
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import { accountIdOf, printAccount, type PublicKey } from '../../../core/src/ids.js';
import { confirmed } from '../../../platform/src/askLine.js';
import { writeKeyFile } from '../../../platform/src/keyfile.js';
import { type KeyInfo, readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { type KeyOptions, passwordGiven, passwordOf } from '../../../operator/src/keys/keystore.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { withPassword } from '../options/signing.js';

interface KeysOptions extends KeyOptions {
  readonly plain?: boolean;
  readonly chain?: string;
  readonly json?: boolean;
}

export function register(program: Command): void {
  const keys = program.command('keys');
  withPassword(keys.command('new'))
    .description('create a key and write it to a new file, encrypted with a password')
    .argument('<file>', 'path of the new file; must not exist yet')
    .option('--plain', 'do not encrypt the key; only demo networks accept an unencrypted key')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar keys new home.json --password-file secret.txt')
    .action(make);
  withPassword(keys.command('show'))
    .description('show the public keys of a key file, and its account on a chain')
    .argument('<file>', 'path of the key file')
    .option('--chain <id>', 'chain id, to show the account that the key has there')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', SHOW_HELP)
    .action(show);
  keys
    .command('assert-unused')
    .description(
      'let a validator vote again after it lost its record of signatures, if `busbar why` ' +
        'advises it',
    )
    .addOption(new Option('--dir <dir>', "the node's directory, with node.toml").env('BUSBAR_DIR'))
    .option('--config <file>', "the node's configuration file (TOML); the node must be stopped")
    .requiredOption(
      '--height <n>',
      'height of the newest block that any validator has; the node votes only on later blocks',
    )
    .option('--yes', 'confirm, without a prompt, that no other process uses the key')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', ASSERT_HELP)
    .action(assertUnused);
}

const SHOW_HELP = `
A validator's beacon key is derived from its secret key. For an encrypted file it is therefore shown
only if --password-file, BUSBAR_PASSWORD or BUSBAR_PASSWORD_FILE supplies the password. The output
of --json contains no secrets, and you can pass it to others.

Example:
  $ busbar keys show home.json --json`;

const ASSERT_HELP = `
A node never signs anything that could contradict its earlier signatures. If it loses its record of
signatures, it waits until the chain has advanced by three blocks. A chain with two or three
validators cannot advance without it, so the operator must confirm that no other process or machine
uses the key.

Example:
  $ busbar keys assert-unused --height 1204`;

interface AssertOptions {
  readonly dir?: string;
  readonly config?: string;
  readonly height: string;
  readonly yes?: boolean;
  readonly json?: boolean;
}

async function assertUnused(options: AssertOptions): Promise<void> {
  const { dir, config = dir && join(dir, 'node.toml'), height, yes, json } = options;
  if (config === undefined)
    throw new ProtocolError('USAGE', 'no node was named: give --dir DIR or --config FILE');
  if (!/^[0-9]{1,15}$/.test(height))
    throw new ProtocolError('USAGE', '--height: expected a whole number, as shown by `busbar why`');
  // The other commands start in a fraction of the time without the node.
  const [{ loadOptions }, { assertKeyUnused }] = await Promise.all([
    import('../../../node/src/config.js'),
    import('../../../node/src/signer/assertUnused.js'),
  ]);
  const { name, dataDir } = loadOptions(config);
  const question = `Type yes if no other process or machine uses the key of ${name}: `;
  const isSure = yes ?? (await confirmed(question));
  if (isSure !== true)
    throw new ProtocolError(
      'USAGE',
      'the command was cancelled: type yes to confirm, or use --yes',
    );
  await assertKeyUnused(dataDir, BigInt(height));
  if (json === true) return printJson({ name, height });
  printLine(`${name} will vote again from height ${BigInt(height) + 1n}; start the node now`);
}

async function make(file: string, options: KeysOptions): Promise<void> {
  const secret = new Uint8Array(randomBytes(32));
  const publicKey = publicKeyOf(secret);
  const key = { kind: 'ed25519', secret, publicKey } as const;
  if (options.plain === true) writeKeyFile(file, key, 'plain');
  else writeKeyFile(file, key, { password: await newPassword(options) });
  print({ kind: 'ed25519', publicKey, plain: options.plain === true }, options);
}

/** A password for a new key file, asked twice where a person types it. Throws USAGE. */
export async function newPassword(options: KeysOptions): Promise<string> {
  const password = await passwordOf(options, 'New password: ');
  if (password === undefined || password === '')
    throw new ProtocolError(
      'USAGE',
      'a password is required: use --password-file FILE, or --plain',
    );
  const asked = options.passwordFile === undefined && process.env.BUSBAR_PASSWORD === undefined;
  if (asked && (await passwordOf(options, 'Repeat password: ')) !== password)
    throw new ProtocolError('USAGE', 'the passwords do not match');
  return password;
}

async function show(file: string, options: KeysOptions): Promise<void> {
  const info = readKeyInfo(file);
  const beacon = info.kind === 'ed25519' ? await beaconIn(file, info, options) : undefined;
  print({ ...info, ...(beacon && { beacon }) }, options);
}

/** undefined: the file stays shut. */
async function beaconIn(file: string, { plain }: KeyInfo, options: KeysOptions) {
  try {
    const password = plain ? undefined : passwordGiven(options);
    if (!plain && password === undefined) return undefined;
    // The curve takes a while to load.
    const { beaconJsonIn } = await import('../../../operator/src/keys/beaconClaim.js');
    return beaconJsonIn(file, { allowPlain: true, ...(password !== undefined && { password }) });
  } catch (error) {
    if (plain || options.passwordFile !== undefined) throw error;
    // The environment has the password of another key: what this one says openly is shown.
    return undefined;
  }
}

function print(info: KeyInfo, { chain, json }: KeysOptions): void {
  const { kind, publicKey, plain, beacon } = info;
  const account = chain === undefined ? undefined : accountOn(chain, publicKey);
  if (json === true)
    return printJson({ kind, publicKey: toHex(publicKey), encrypted: !plain, account, ...beacon });
  printLine(`public key  ${toHex(publicKey)}`);
  if (beacon !== undefined) printLine(`beacon key  ${beacon.beaconKey}`);
  if (account !== undefined) printLine(`account     ${account}`);
  if (plain) printLine('the key is not encrypted');
}

function accountOn(chain: string, publicKey: Uint8Array): string {
  const chainId = fromHex(chain, 32);
  if (chainId === undefined) throw new ProtocolError('USAGE', '--chain: expected 64 hex digits');
  return printAccount(accountIdOf(asHash(chainId), publicKey as PublicKey));
}
