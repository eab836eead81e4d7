// Runs nodes in this process, each with its console, for `run`, `start` and `setup`.
import type { LiveBatch } from '../../../core/src/liveReadings.js';
import {
  keyFileOf,
  loadOptions,
  type NodeOptions,
  type Overrides,
} from '../../../node/src/config.js';
import { type ProcessOptions, runProcess } from '../../../node/src/process/process.js';
import { drawOwnTokens } from '../../../node/src/query/ownTokens.js';
import { BackupFollower } from '../../../community/src/backups/follower.js';
import {
  type ConsoleStarter,
  createConsoleStarter,
  type PageWatcher,
} from '../../../community/src/console/server/thread.js';
import { programVersion } from '../../../operator/src/installation.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { watchRegister } from '../../../community/src/recovery/watch.js';
import { migrateFolder } from './migrateFolder.js';

/** Most nodes never get a live reading, and so never load the register's code. */
function loadLiveSink(config: string): (batch: LiveBatch) => Promise<bigint> {
  let sink: Promise<(batch: LiveBatch) => bigint> | undefined;
  return async (batch) => {
    sink ??= import('../../../community/src/office/liveSink.js').then((module) =>
      module.createLiveSink(config),
    );
    return (await sink)(batch);
  };
}

/** Starts what works on the register beside the node. */
function createCentreStarter(
  file: string,
  options: NodeOptions,
  page: PageWatcher | undefined,
): ConsoleStarter {
  const startConsole = createConsoleStarter(file, page);
  return (secrets, log) => {
    startConsole(secrets, log);
    watchRegister(file, options, (error) =>
      log.error({ error }, "the register's recovery copy could not be updated"),
    );
  };
}

export interface RunOptions extends Pick<ProcessOptions, 'logTo'> {
  /** By default the one that is kept beside each node.toml. */
  readonly password?: string | undefined;
  readonly overrides?: Overrides;
  readonly page?: PageWatcher;
}

async function prepareNode(file: string, given: Overrides = {}) {
  const found = loadOptions(file, given);
  const follower = BackupFollower.prepare(file, found);
  const { overrides, notes } = await migrateFolder(file, found, () => follower?.saveUnmigrated());
  return { file, options: loadOptions(file, { ...overrides, ...given }), follower, notes };
}

/** Resolves with the exit status, after a signal or a fatal error. */
export async function runNodes(configs: readonly string[], given: RunOptions): Promise<number> {
  const nodes = [];
  for (const file of configs) nodes.push(await prepareNode(file, given.overrides));
  const version = programVersion();
  const status = await runProcess(
    nodes.map(({ file, options, follower, notes }) => {
      const password = given.password ?? findKeptPassword(keyFileOf(options));
      const startConsole = options.console
        ? createCentreStarter(file, options, given.page)
        : options.votes && createConsoleStarter(file, given.page);
      const tokens = startConsole && drawOwnTokens();
      const onStarted: ProcessOptions['onStarted'] = (seed, log) => {
        if (startConsole) startConsole({ seed, tokens }, log);
        else given.page?.onReady(undefined);
        for (const note of notes) log.warn({}, note);
        follower?.start(log);
        const { grid } = options.keys;
        if (grid) void import('./ownGrid.js').then((own) => own.startOwnGrid(file, grid, log));
      };
      const liveSink = loadLiveSink(file);
      return {
        options,
        version,
        password,
        liveSink,
        ownTokens: tokens,
        onStarted,
        logTo: given.logTo,
      };
    }),
  );
  await Promise.all(nodes.map(({ follower }) => follower?.stop()));
  return status;
}
