// Founds a prepaid community with the commands that an operator uses: `setup`, `setup --join` for
// its neighbours, and `validator promote`. Every setting is what that build's `setup` writes.
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { ChainMs, Money } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import type { Hash } from '../../../core/src/hash.js';
import { accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import { MACHINE_INVITATION } from '../../../core/src/joining.js';
import { DAY_MS } from '../../../core/src/time.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { MachineInvitations } from '../../../node/src/machines/invitations.js';
import { addressOf, openClient } from '../../../operator/src/connection/client.js';
import { openSigner } from '../../../operator/src/keys/keystore.js';
import { until } from '../../../test/support/until.js';
import { BusbarUnderLoad, type LoadAccount } from './busbar.js';
import { type RunningCommand, startCommand } from './command.js';
import { type LoadedNetwork, post, sodium, type Submission } from './offer.js';

const FOUNDING = '--name Bench --country AT --feed-in 0.08 --retail 0.30 --no-open';
const LOCAL = '--port 0 --host 127.0.0.1 --no-service --json';
/** Fewer than `senderQuota` allows the centre to have pending. */
const SENT_AT_ONCE = 250;

interface Centre {
  readonly dir: string;
  readonly chainId: Hash;
  readonly publicKey: PublicKey;
}

export const listSetupArguments = (dir: string, answers: string): string[] => [
  'setup',
  '--dir',
  dir,
  ...`${answers} ${LOCAL}`.split(' '),
];

export const formatFounding = (market: 'call' | 'metered'): string =>
  `${FOUNDING} --market ${market}${market === 'metered' ? ' --price 0.19' : ''}`;

/** The console would do this, but this build cannot open the register of an older one. */
function inviteNeighbour({ dir, chainId, publicKey }: Centre, label: string): string {
  const { dataDir, listen: address } = loadOptions(dir);
  const secret = new Uint8Array(randomBytes(32));
  const invitation = { label, expiresMs: Date.now() + DAY_MS };
  new MachineInvitations(dataDir).write(toHex(publicKeyOf(secret)), invitation);
  return MACHINE_INVITATION.print({ chainId, centre: { publicKey, address }, secret });
}

export async function sendAll(network: LoadedNetwork, txs: readonly Submission[]): Promise<void> {
  for (let at = 0; at < txs.length; at += SENT_AT_ONCE) {
    const part = txs.slice(at, at + SENT_AT_ONCE);
    await post(present(network.targets[0], 'the centre'), `[${part.map(({ call }) => call)}]`);
    await until("the centre's transactions are final", () => network.isIdle(part));
  }
}

export async function admitHomes(network: BusbarUnderLoad, centre: LoadAccount): Promise<void> {
  const admit = ({ key: { publicKey } }: LoadAccount): Submission =>
    network.signAs(centre, 'admit', {
      market: '',
      publicKey,
      role: 'prosumer',
      organisation: '',
      pMaxImportW: 17_000n,
      pMaxExportW: 10_000n,
      green: false,
      node: '',
      expiresMs: 0n as ChainMs,
      commitment: undefined,
    });
  const amount = (10n ** 9n) as Money;
  const topUp = ({ id: account }: LoadAccount): Submission =>
    network.signAs(centre, 'issue', { market: '', account, amount, reference: randomBytes(16) });
  await sendAll(network, network.homes.map(admit));
  await sendAll(network, network.homes.map(topUp));
}

async function waitForMesh(dirs: readonly string[]): Promise<void> {
  for (const dir of dirs)
    await until(`${dir} is a validator with direct links to all others`, async () => {
      const client = openClient({ dir });
      const { roles } = await client.call('node_status', {});
      const { peers } = await client.call('node_peers', {});
      const direct = peers.filter(({ address }) => !address?.includes('p2p-circuit'));
      return roles.includes('validator') && direct.length === dirs.length - 1;
    });
}

/** `program` is bin/busbar.js of a build. */
export async function startSetupNetwork(
  parent: string,
  accounts: number,
  program: string,
  validators = 4,
): Promise<LoadedNetwork> {
  const neighbours = Array.from({ length: validators - 1 }, (_, i) => `machine-${i + 2}`);
  const setUp = (name: string, args: string): Promise<RunningCommand> =>
    startCommand([program, ...listSetupArguments(join(parent, name), args)]);
  const dir = join(parent, 'centre');
  const first = await setUp('centre', formatFounding('call'));
  const chainId = fromHex(JSON.parse(first.output).chainId) as Hash;
  const key = await openSigner({ key: keyFileOf(loadOptions(dir)) }, false);
  const joining = neighbours.map((name) => {
    const invitation = inviteNeighbour({ dir, chainId, publicKey: key.publicKey }, name);
    return setUp(name, `--join ${invitation} --address 127.0.0.1`);
  });
  const dirs = [dir, ...neighbours.map((name) => join(parent, name))];
  const keys = Array.from({ length: accounts }, () => sodium.keyPair(randomBytes(32)));
  const connect = (nodes: readonly RunningCommand[]): BusbarUnderLoad =>
    new BusbarUnderLoad({
      chainId,
      pids: nodes.map(({ pid }) => pid),
      validators: dirs.map((one) => addressOf({ dir: one })),
      keys,
      clockOffsetMs: 0,
      stop: () => Promise.all(nodes.map((node) => node.stop())),
    });
  const founded = connect([first, ...(await Promise.all(joining))]);
  const promote = [program, 'validator', 'promote', '--dir', dir, '--yes'];
  if (validators > 1) await promisify(execFile)(process.execPath, promote);
  await admitHomes(founded, { key, id: accountIdOf(chainId, key.publicKey) });
  await founded.stop();
  // This is how their services run them. Only a start sizes the heap for 1,000 households.
  const restart = (one: string): Promise<RunningCommand> =>
    startCommand([program, 'start', '--config', join(one, 'node.toml')], /node is up/);
  const network = connect(await Promise.all(dirs.map(restart)));
  await waitForMesh(dirs);
  return network;
}
