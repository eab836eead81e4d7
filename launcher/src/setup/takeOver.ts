// A neighbour's machine asks the validators for the centre's role, and is then configured as the
// centre (docs/operators/validators.md).
import { randomBytes } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIdOf, type PublicKey } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { loadOptions } from '../../../node/src/config.js';
import { writeKeyFile } from '../../../platform/src/keyfile.js';
import { changesOf } from '../../../operator/src/governance/changeList.js';
import { createHandover, requireKind } from '../../../operator/src/governance/handOver.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { type Actor, accountAt, submitTx } from '../../../operator/src/signing/submit.js';
import { setAddress } from './address.js';
import * as answers from './answers.js';
import { SCRYPT_N } from './create.js';
import { findOwnHost } from '../../../community/src/neighbours/hosts.js';
import { editNodeFile } from '../../../community/src/office/nodeFile.js';
import { ANY_PORTS, findFreePorts, USUAL_PORTS } from './ports.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';

export type Takeover =
  | { readonly status: 'centre' }
  | { readonly status: 'open'; readonly id: string; readonly missing: number };

const findGridFile = (config: string): string => join(dirname(config), 'keys', 'grid.json');

/** The grid's present key in hex, and whether it came from `setup` or from a handover. */
async function inspectGrid({ client, chainId }: Actor, config: string) {
  const { grid, centres, validators } = readOwnGenesis(loadOptions(config));
  const key = (await accountAt(client, accountIdOf(chainId, grid)))?.publicKey;
  const { formerCentres } = await client.call('chain_validators', {});
  const keys = new Set([...centres, ...validators].map(({ publicKey }) => toHex(publicKey)));
  const isFromSetup = keys.size === 1 && key === toHex(grid);
  return { key, isCentres: isFromSetup || formerCentres.some(({ gridKey }) => gridKey === key) };
}

/** Undefined if the grid keeps its key. The file is written before the validators hear of it. */
async function prepareGridKey(actor: Actor, config: string, isWanted: boolean | undefined) {
  const file = findGridFile(config);
  const grid = await inspectGrid(actor, config);
  if (!(isWanted ?? grid.isCentres)) return undefined;
  if (existsSync(file)) {
    const held = readKeyInfo(file).publicKey as PublicKey;
    if (toHex(held) === grid.key) return undefined;
    // The grid's account is named after its first key, which therefore cannot return.
    if (!equalBytes(held, readOwnGenesis(loadOptions(config)).grid)) return held;
  }
  const password = findKeptPassword(file);
  if (password === undefined)
    throw new ProtocolError(
      'CONFIG',
      `${dirname(config)} has no file named password with which to encrypt a key for the grid: ` +
        'give --no-grid, and move that key afterwards with busbar appoint grid',
    );
  const secret = new Uint8Array(randomBytes(32));
  const publicKey = publicKeyOf(secret);
  rmSync(file, { force: true });
  writeKeyFile(file, { kind: 'ed25519', secret, publicKey }, { password, n: SCRYPT_N });
  return publicKey;
}

/** A proposal needs a block, and the only validator makes none that this machine would accept. */
export async function requireValidChain({ client }: Actor): Promise<void> {
  const { refusedHeight } = await client.call('node_status', {});
  if (refusedHeight === undefined) return;
  throw new ProtocolError(
    'SAFETY_ALARM',
    `this machine cannot take over: it has refused block ${refusedHeight} of the only ` +
      'validator, and only that validator could approve the proposal. Keep this folder, and ' +
      'save all balances with their proofs: busbar account balances --out balances.json',
  );
}

/** Undefined if the actor is no centre and no proposal to make it one is open. */
export async function findTakeover({ client, signer }: Actor): Promise<Takeover | undefined> {
  const key = toHex(signer.publicKey);
  // In this order, an approval between the two requests cannot hide both.
  const changes = await changesOf(client, { open: true });
  const { centres } = await client.call('chain_validators', {});
  if (centres.some(({ publicKey }) => publicKey === key)) return { status: 'centre' };
  const open = changes.find(({ kind, body }) => kind === 'handOver' && body.publicKey === key);
  return open && { status: 'open', id: open.id, missing: Number(open.missing) };
}

/**
 * Proposes the actor as the centre, unless that is done. The grid's key moves too if it is the old
 * centre's, or as `grid` says.
 */
export async function requestCentreRole(
  actor: Actor,
  config: string,
  { grid }: { readonly grid?: boolean | undefined } = {},
): Promise<Takeover> {
  requireKind(actor, 'handOver');
  await requireValidChain(actor);
  const found = await findTakeover(actor);
  if (found !== undefined) return found;
  const gridKey = await prepareGridKey(actor, config, grid);
  const tx = await createHandover(actor, { publicKey: actor.signer.publicKey, gridKey });
  await submitTx(actor, tx, { wait: true });
  const made = await findTakeover(actor);
  if (made !== undefined) return made;
  throw new ProtocolError('CHANGE_ENDED', 'the proposal was not approved: see busbar changes');
}

/** As the options of `busbar setup`. */
export interface CentreSettings {
  readonly url?: string | undefined;
  readonly host?: string | undefined;
  /** The console's port; 0 lets the system choose all ports. */
  readonly port?: number | undefined;
}

/** Adds to node.toml what a centre has and this node lacks. Returns whether the file changed. */
export async function becomeCentre(config: string, given: CentreSettings = {}): Promise<boolean> {
  const host = answers.parseHost(given.host);
  const url = given.url === undefined ? undefined : answers.parseUrl(given.url);
  const options = loadOptions(config);
  const { listen, homes } = options;
  const { markets } = readOwnGenesis(options);
  const needsDso = markets.some(({ mechanism }) => hasTrait(mechanism, 'takesDsoPrices'));
  const anyPorts = given.port === 0;
  // A machine that only dialled out must now accept neighbours and homes.
  const isClosed = listen === NO_LISTEN || homes.listen === undefined;
  const address = findOwnHost(url, host);
  if (isClosed) await setAddress(config, { address, host: given.host, anyPorts });
  const free = await findFreePorts(anyPorts ? ANY_PORTS : USUAL_PORTS);
  const isEdited = editNodeFile(config, (file) => {
    file.role = 'centre';
    // The console takes the place of the voting page, whose port this node holds.
    const port = given.port || (file.votes?.port ?? free.console);
    file.console ??= { port };
    if (url !== undefined) file.console.url = url;
    if (needsDso && existsSync(findGridFile(config)))
      file.keys = { grid: 'keys/grid.json', ...file.keys };
    delete file.votes;
  });
  return isClosed || isEdited;
}
