// `busbar init DIR`: the folder of one node for its operator: key, options, a token for JSON-RPC,
// and the genesis file where there is one. Nothing that exists is written over.
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { stringify } from 'smol-toml';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { checkOptions, DEFAULT_RPC_PORT, NODE_EXPORTER_CLASH } from '../../../node/src/config.js';
import { writeKeyFile } from '../../../platform/src/keyfile.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { readGenesisJson, writeGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import type { KeyOptions } from '../../../operator/src/keys/keystore.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { makeFolder, writeText } from '../../../formats/src/files/write.js';
import { newPassword } from './keys.js';
import { withPassword } from '../options/signing.js';
import { wholeOption } from '../../../operator/src/arguments.js';

const ROLES: readonly string[] = ['centre', 'standby', 'validator', 'full'];

const EXAMPLES = `
Send the printed public key to the person who creates the genesis file (busbar genesis
add-validator), copy the genesis file into the directory, and start the node.

Example:
  $ busbar init v1 --name v1 --role validator --password-file secret.txt
  $ busbar start --config v1/node.toml`;

interface InitOptions extends KeyOptions {
  readonly name: string;
  readonly role: string;
  readonly listen: string;
  readonly rpcPort: number;
  readonly homes?: string;
  readonly genesis?: string;
  readonly plain?: boolean;
  readonly json?: boolean;
}

export function register(program: Command): void {
  withPassword(program.command('init'))
    .argument('<dir>', 'directory for the node; it must not contain a node yet')
    .requiredOption('--name <name>', 'name of the node in logs and status')
    .option('--role <role>', `${ROLES.join(', ')}`, 'full')
    .option('--listen <address>', 'address on which to listen for peers', '/ip4/0.0.0.0/tcp/9000')
    .option(
      '--rpc-port <port>',
      'port of JSON-RPC on the loopback interface',
      wholeOption('--rpc-port', { min: 0, max: 65_535 }),
      DEFAULT_RPC_PORT,
    )
    .option(
      '--homes <address>',
      'address on which to listen for home programs, or "none" (default: --listen with the ' +
        'port 200 above)',
    )
    .option('--genesis <file>', 'genesis file of the chain; copied into the directory')
    .option('--plain', 'do not encrypt the key; only demo networks accept an unencrypted key')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', EXAMPLES)
    .action(init);
}

async function init(folder: string, options: InitOptions): Promise<void> {
  const dir = resolve(folder);
  const config = join(dir, 'node.toml');
  if (existsSync(config))
    throw new ProtocolError(
      'CONFIG',
      `${config} already exists: choose another directory for the new node`,
      { dir },
    );
  const genesis = options.genesis === undefined ? undefined : readGenesisJson(options.genesis);
  if (genesis !== undefined) readGenesis(genesis);
  const files = optionsOf(dir, options);
  if (!ROLES.includes(options.role))
    throw new ProtocolError('USAGE', `--role: expected one of ${ROLES.join(', ')}`);
  // What `start` would refuse is not written.
  checkOptions(files);
  // A folder that was made by half could not be finished.
  const wanted = [
    files.keys.file,
    files.rpc.tokens,
    ...(genesis === undefined ? [] : [files.genesis]),
  ];
  const there = wanted.find((path) => existsSync(path));
  if (there !== undefined)
    throw new ProtocolError(
      'CONFIG',
      `${there} already exists: move that file away, or choose another directory for the new node`,
      { dir },
    );
  const protection = options.plain === true ? 'plain' : { password: await newPassword(options) };
  makeFolder(join(dir, 'keys'));
  const secret = new Uint8Array(randomBytes(32));
  const publicKey = publicKeyOf(secret);
  writeKeyFile(files.keys.file, { kind: 'ed25519', secret, publicKey }, protection);
  if (genesis !== undefined) writeGenesisJson(files.genesis, genesis, true);
  const token = randomBytes(24).toString('hex');
  writePrivate(files.rpc.tokens, JSON.stringify([{ token, scopes: ['read', 'trade', 'operate'] }]));
  // So that it is there, and a start from the folder of another node does not take that one's.
  makeFolder(files.dataDir);
  writePrivate(config, stringify(optionsOf('', options)));
  if (options.json === true) return printJson({ config, publicKey: toHex(publicKey), token });
  printLine(`public key  ${toHex(publicKey)}`);
  printLine(`options     ${config}`);
  printLine(`token       in ${files.rpc.tokens}`);
  if (genesis === undefined) printLine(`genesis     copy the file to ${files.genesis}`);
  if (options.rpcPort === DEFAULT_RPC_PORT) printLine(`JSON-RPC    ${NODE_EXPORTER_CLASH}`);
}

const writePrivate = (path: string, text: string): void =>
  writeText(path, text, { flag: 'wx', mode: 0o600, flush: true });

/** Above the port for peers, so that several nodes of one machine do not meet. */
const HOMES_ABOVE = 200;

function homesOf({ homes, listen }: InitOptions): { homes?: { listen: string } } {
  if (homes === 'none') return {};
  if (homes !== undefined) return { homes: { listen: homes } };
  const port = Number(/[0-9]+$/.exec(listen)?.[0]);
  const own = port === 0 ? 0 : port + (port > 65_535 - HOMES_ABOVE ? -HOMES_ABOVE : HOMES_ABOVE);
  return { homes: { listen: listen.replace(/[0-9]+$/, String(own)) } };
}

function optionsOf(dir: string, options: InitOptions) {
  const { name, role, listen, rpcPort, plain } = options;
  return {
    name,
    role,
    dataDir: join(dir, 'data'),
    genesis: join(dir, 'genesis.json'),
    listen,
    keys: { file: join(dir, 'keys', 'node.json'), allowPlain: plain === true },
    rpc: { host: '127.0.0.1', port: rpcPort, tokens: join(dir, 'tokens.json') },
    ...homesOf(options),
  };
}
