// Snapshots as files: written by the node of a folder, whether it runs or not, and taken over by
// one that has no blocks.
import { copyFileSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { NodeOptions as NodeFile } from '../../../node/src/config.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import {
  addressOf,
  type NodeOptions,
  openClient,
} from '../../../operator/src/connection/client.js';
import { readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { ownGenesisOf } from '../../../operator/src/connection/ownGenesis.js';
import { type KeyOptions, passwordOf } from '../../../operator/src/keys/keystore.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { formatCount } from '../../../core/src/plural.js';

export interface OwnNode {
  readonly dir?: string;
  readonly config?: string;
}

/** The options of a single node on this machine; undefined for others, and for whole networks. */
export async function optionsIn({ dir, config }: OwnNode): Promise<NodeFile | undefined> {
  const file = config ?? (dir === undefined ? undefined : join(dir, 'node.toml'));
  if (file === undefined || !existsSync(file)) return undefined;
  const { loadOptions } = await import('../../../node/src/config.js');
  return loadOptions(file);
}

export interface Exported {
  readonly height: string;
  readonly hash: string;
  readonly bytes: string;
}

/** The newest state of a node; also while it runs. */
export async function exportSnapshot(file: string, options: NodeOptions): Promise<Exported> {
  const own = options.rpc === undefined ? await optionsIn(options) : undefined;
  return (own && (await saveStopped(file, own))) ?? (await saveRunning(file, options));
}

/** undefined: the node runs. */
async function saveStopped(file: string, { dataDir }: NodeFile): Promise<Exported | undefined> {
  const [{ exportFrom }, { hasStore }] = await Promise.all([
    import('../../../node/src/snapshot/folder.js'),
    import('../../../node/src/store/stopped.js'),
  ]);
  if (!hasStore(dataDir))
    throw new ProtocolError(
      'NOT_READY',
      `${dataDir} has no blocks yet: start the node, and try again after the first block`,
    );
  try {
    const { height, hash, bytes } = await exportFrom(dataDir, file);
    return { height: String(height), hash: toHex(hash), bytes: String(bytes) };
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'STORE_LOCKED') return undefined;
    throw error;
  }
}

async function saveRunning(file: string, options: NodeOptions): Promise<Exported> {
  const { file: made, height, hash, bytes } = await openClient(options).call('node_snapshot', {});
  if (!existsSync(made))
    throw new ProtocolError(
      'NOT_FOUND',
      `the node at ${addressOf(options).url} wrote the snapshot on its own machine: copy it ` +
        `from ${made}`,
    );
  move(made, file);
  return { height, hash, bytes };
}

/** Also to another disk. Throws STORE_WRITE. */
function move(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch {
    try {
      copyFileSync(from, to);
      rmSync(from);
    } catch (cause) {
      throw new ProtocolError('STORE_WRITE', `${to}: ${(cause as Error).message}`);
    }
  }
}

/** So often it is told how far it is, ms. */
const TELL_MS = 1000;

export interface Imported {
  readonly height: string;
  readonly hash: string;
  readonly stateRoot: string;
  /** What the node has signed is not known, and it waits to vote. */
  readonly doubtful: boolean;
}

/** Every part is checked first. `trust`: HEIGHT:HASH of its block, as a person knows it. */
export async function importSnapshot(
  snapshot: string,
  own: NodeFile,
  trust?: string,
): Promise<Imported> {
  const [{ readTrusted, believer }, { importInto }] = await Promise.all([
    import('../../../node/src/snapshot/trust.js'),
    import('../../../node/src/snapshot/folder.js'),
  ]);
  const trusted = trust === undefined ? undefined : readTrusted(trust);
  const file = own.genesis ?? join(own.dataDir, 'genesis.json');
  const known = ownGenesisOf({ genesis: file });
  let toldAt = performance.now();
  const loaded = await importInto(own.dataDir, snapshot, {
    genesis: readGenesis(readGenesisJson(file)),
    believe: believer(known, trusted),
    onPart(part, parts) {
      if (performance.now() - toldAt < TELL_MS) return;
      toldAt = performance.now();
      printDiagnostic(`verified ${part} of ${formatCount(parts, 'part')}`);
    },
  });
  const { height, hash, stateRoot, doubtful } = loaded;
  return { height: String(height), hash: toHex(hash), stateRoot: toHex(stateRoot), doubtful };
}

/** What one node gives and the validators have not signed is asked of the next. */
export async function fetchSnapshot(
  own: NodeFile,
  options: KeyOptions & { readonly trust?: string },
): Promise<Imported> {
  const { fetchFromPeers } = await import('../../../node/src/snapshot/fetch.js');
  const genesis = readGenesis(readGenesisJson(own.genesis ?? join(own.dataDir, 'genesis.json')));
  const password = await passwordOf(options);
  let toldAt = performance.now();
  return fetchFromPeers({
    ...{ options: own, genesis, password },
    take: (file) => importSnapshot(file, own, options.trust),
    onRefused: (peer, why) => printDiagnostic(`${peer}: ${why}`),
    onPiece(bytes, size) {
      if (performance.now() - toldAt < TELL_MS) return;
      toldAt = performance.now();
      printDiagnostic(`fetched ${Math.floor((100 * bytes) / size)} % of ${size} bytes`);
    },
  });
}
