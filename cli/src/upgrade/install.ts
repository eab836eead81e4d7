// Approvals on their way into the data folders of nodes on this machine. A node checks them again:
// what is refused here would only be found later.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { loadOptions } from '../../../node/src/config.js';
import {
  approvedIn,
  merged,
  readUpgradeFile,
  type UpgradeFile,
} from '../../../node/src/upgrades/file.js';
import { installUpgrade } from '../../../node/src/upgrades/install.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { nodePaths } from '../../../lab/src/network/files.js';
import { openNetwork } from '../../../lab/src/network/network.js';
import { formatCount } from '../../../core/src/plural.js';

export interface NodeFolders {
  readonly config?: string;
  readonly dir?: string;
  readonly node?: string;
}

export interface Installed {
  readonly nodes: readonly string[];
  /** Names of validators. */
  readonly approved: readonly string[];
  readonly missing: readonly string[];
}

/** Copies of one file, with the signatures of all. Throws FILE_FORMAT, NOT_FOUND, USAGE. */
export function readAll(paths: readonly string[]): UpgradeFile {
  for (const path of paths)
    if (!existsSync(path)) throw new ProtocolError('NOT_FOUND', `${path}: no such file`, { path });
  return merged(paths.map(readUpgradeFile));
}

function configsOf({ config, dir, node }: NodeFolders): readonly string[] {
  if (config !== undefined) return [config];
  if (dir === undefined)
    throw new ProtocolError(
      'USAGE',
      "no node was named: give --config node.toml, or the node's directory with --dir DIR",
    );
  const own = join(dir, 'node.toml');
  if (existsSync(own)) return [own];
  const names = (openNetwork(dir)?.plan.nodes ?? []).map(({ name }) => name);
  const wanted = names.filter((name) => node === undefined || name === node);
  if (wanted.length > 0) return wanted.map((name) => nodePaths(dir, name).config);
  throw new ProtocolError('NOT_FOUND', `${dir} contains no node ${node ?? ''}`.trimEnd());
}

/** Throws NO_QUORUM, WRONG_CHAIN, and what files refuse. */
export function installIn(
  folders: NodeFolders,
  file: UpgradeFile,
  verify: VerifySignature,
): Installed {
  const nodes = configsOf(folders).map((config) => loadOptions(config));
  const counted = nodes.map(({ dataDir, genesis = join(dataDir, 'genesis.json') }) =>
    approvedIn(file, readGenesis(readGenesisJson(genesis)), verify),
  );
  const [first] = counted;
  if (first === undefined)
    throw new ProtocolError(
      'NOT_FOUND',
      "no node was found on which to install the approvals of the rules upgrade: give a node's " +
        'directory with --dir DIR',
    );
  const [approved, missing] = [first.approved, first.missing].map((all) =>
    all.map(({ name }) => name),
  ) as [string[], string[]];
  if (approved.length < first.quorum)
    throw new ProtocolError(
      'NO_QUORUM',
      `the upgrade has only ${approved.length} of the ` +
        `${formatCount(first.quorum, 'approval')} that it needs; ` +
        `not signed by ${missing.join(', ')}`,
    );
  for (const { dataDir } of nodes) installUpgrade(dataDir, file);
  return { nodes: nodes.map(({ name }) => name), approved, missing };
}
