// Commands that write what a node needs, killed wherever they write: given again they come to their
// end, and the folder opens with the state of its newest block.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { nodePaths } from '../../lab/src/network/files.js';
import { openFileDevice } from '../../node/src/signer/device.js';
import { SIGN_STATE_FILE } from '../../node/src/signer/signer.js';
import { SignState } from '../../node/src/signer/signState.js';
import { STORE_DIR } from '../../node/src/store/storeDir.js';
import type { Situation } from './goThrough.js';
import type { Orders } from './orders.js';

/** A sign-state that ends before the snapshot: it has to go (consensus 8.4). */
function signedLongAgo(data: string): void {
  rmSync(join(data, SIGN_STATE_FILE), { force: true });
  const signState = new SignState(openFileDevice(join(data, SIGN_STATE_FILE)));
  signState.found(1n);
  signState.close();
}

interface Command {
  readonly args: readonly string[];
  /** The refusal where the one before came to its end. */
  readonly over?: string;
  readonly must: readonly string[];
  readonly prepare: () => Promise<void> | void;
  /** Folder of the node that has to open afterwards. */
  readonly node: string;
}

function situationOf(orders: Orders, command: Command): Situation {
  const { args, over, must, prepare, node } = command;
  const look = join(orders.folder, 'look');
  return {
    name: args.filter((word) => /^[a-z]+$/.test(word)).join(' '),
    must,
    prepare: async () => prepare(),
    act: () => orders.finish(args),
    async goOn() {
      await orders.finish(args, over);
      // Every leaf is read, and the state compared with its block.
      await orders.finish(['snapshot', 'export', look, '--dir', node]);
    },
  };
}

/** Puts a folder back as it was. */
function putBack(folder: string, kept: string): void {
  rmSync(folder, { recursive: true, force: true });
  cpSync(kept, folder, { recursive: true });
}

/** In the folder of a network that has run and is stopped. */
export async function commandSituations(orders: Orders): Promise<readonly Situation[]> {
  const at = (name: string): string => join(orders.folder, name);
  const { dir: node, data } = nodePaths(orders.folder, 'validator-1');
  const kept = at('kept');
  const [newSnapshot, newBackup] = [at('new.snapshot'), at('new.backup')];
  const [snapshot, backup] = [at('a.snapshot'), at('a.backup')];
  await orders.finish(['snapshot', 'export', snapshot, '--dir', node]);
  await orders.finish(['backup', backup, '--dir', node, '--state']);
  cpSync(node, kept, { recursive: true });
  const commands: readonly Command[] = [
    {
      args: ['snapshot', 'export', newSnapshot, '--dir', node],
      must: ['sync new.snapshot.part', 'rename to new.snapshot'],
      prepare: () => rmSync(newSnapshot, { force: true }),
      node,
    },
    {
      args: ['backup', newBackup, '--dir', node, '--state'],
      must: ['sync new.backup.part', 'rename to new.backup'],
      prepare: () => rmSync(newBackup, { force: true }),
      node,
    },
    {
      args: ['snapshot', 'import', snapshot, '--dir', node],
      over: 'USAGE',
      must: ['a state in data/import', 'remove data/sign-state', 'rename to data/store'],
      prepare() {
        putBack(node, kept);
        rmSync(join(data, STORE_DIR), { recursive: true });
        signedLongAgo(data);
      },
      node,
    },
    {
      args: ['restore', backup, '--dir', node],
      over: 'CONFIG',
      must: ['rename to validator-N', 'store a state'],
      prepare: () => rmSync(node, { recursive: true, force: true }),
      node,
    },
  ];
  return commands.map((command) => situationOf(orders, command));
}
