// Deletes the backups that still hold blocks which have expired, and the daily files of earlier
// releases (docs/operators/backup.md). The repository in use needs none of this, because its two
// copies of the store are replaced daily.
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { CHUNKS, findManifest } from '../../../node/src/backup/manifest.js';
import { DAY_MS } from '../../../core/src/time.js';
import { KEEP_REPLACED_MS, removeBackup } from './continuous.js';
import { LATEST, listChains, listStoreCopies, CHAIN } from '../../../node/src/backup/repository.js';
import { type NodeOptions, loadOptions } from '../../../node/src/config.js';
import type { Office } from '../register/office.js';
import { backUpCommunity, listBackups } from './backUp.js';
import { parseStamp } from './rotation.js';
import { holdLock } from './register.js';
import { createPrefix, locateRepository } from './claim.js';
import { isDateTrusted } from '../register/trustedDate.js';
import { listPointPaths } from '../../../node/src/backup/findSource.js';
import { toldBy } from '../../../bills/src/statement/known.js';

/** A backup outlasts its oldest blocks by this time. */
const GRACE_MS = 7 * DAY_MS;

interface Dated {
  readonly path: string;
  readonly madeMs: number;
}

/**
 * Backups from before this time hold blocks that the node has dropped. It follows from how far the
 * node's own deletion has come, which no clock can hurry.
 */
async function fetchLimitMs({ client }: Office): Promise<number | undefined> {
  const { days, due, hold, firstHeight, firstTime } = await client.call('chain_retention', {});
  if (Number(days) === 0 || Number(firstHeight) <= 1) return undefined;
  const { aheadMs } = toldBy(await client.call('chain_parameters', {})).community;
  const droppedMs = Math.min(...[due, hold.since, firstTime].map(Number));
  return droppedMs + Number(days) * DAY_MS + Number(aheadMs);
}

function listWholeFiles(folder: string, options: NodeOptions): Dated[] {
  const form = new RegExp(`^${createPrefix(options)}([-0-9T.]{23}Z)\\.backup$`);
  return (existsSync(`${folder}/`) ? readdirSync(folder) : []).flatMap((name) => {
    const madeMs = parseStamp(form.exec(name)?.[1] ?? '');
    return Number.isNaN(madeMs) ? [] : [{ path: join(folder, name), madeMs }];
  });
}

/** Earlier releases kept their daily files for this long. */
const DAILY_FILES_MS = 183 * DAY_MS;

/** The daily files of earlier releases that are too old. */
function listDailyFiles({ config, register }: Office, options: NodeOptions): Dated[] {
  return listWholeFiles(dirname(locateRepository(config, options)), options).filter(
    ({ path, madeMs }) =>
      register.get('SELECT 1 FROM backups WHERE path = ?', path) !== undefined &&
      register.now() - madeMs > DAILY_FILES_MS,
  );
}

/** Whole files, and repositories that are out of use, here and in the default folder. */
function listOthers(config: string, options: NodeOptions): Dated[] {
  const repository = locateRepository(config, options);
  const folders = new Set([dirname(repository), resolve(dirname(config), 'backups')]);
  return [...folders].flatMap((folder) => {
    const files = listWholeFiles(folder, options);
    const path = join(folder, basename(repository));
    const madeMs = findManifest(join(path, LATEST))?.madeMs;
    return madeMs === undefined || path === repository ? files : [...files, { path, madeMs }];
  });
}

/** The blocks of earlier machines that this one has not passed. */
async function listReplaced(repository: string): Promise<Dated[]> {
  const found: Dated[] = [];
  for (const path of (await listChains(repository)).slice(1)) {
    const [copy] = await listStoreCopies(path);
    const madeMs = (copy && findManifest(copy.path)?.madeMs) ?? statSync(path).mtimeMs;
    found.push({ path, madeMs });
  }
  return found;
}

/** Deletes nothing until the newest backup has been read back. Throws as `backUpCommunity`. */
export async function expireBackups(office: Office): Promise<void> {
  const { config, register } = office;
  const options = loadOptions(config);
  const { backups, continuous } = listBackups(office);
  const [newest] = backups;
  if (newest === undefined || continuous.problem || !isDateTrusted(register)) return;
  // With a damaged store, only an old backup may restore.
  if ((await office.client.call('node_status', {})).degraded.includes('STORE_DAMAGED')) return;
  const limitMs = (await fetchLimitMs(office)) ?? Number.NEGATIVE_INFINITY;
  const isOlder = (graceMs: number) => (one: Dated) =>
    one.madeMs < Math.min(limitMs - graceMs, newest.madeMs - DAY_MS);
  const expired = [
    ...listDailyFiles(office, options),
    ...listOthers(config, options).filter(isOlder(GRACE_MS)),
    ...(await listReplaced(locateRepository(config, options))).filter(isOlder(KEEP_REPLACED_MS)),
  ];
  if (expired.length === 0) return;
  await backUpCommunity(office, { isChecked: true });
  await holdLock(register.dir, async () => {
    for (const { path } of expired) {
      const points = statSync(path, { throwIfNoEntry: false })?.isDirectory()
        ? listPointPaths(path)
        : [];
      // The manifest that dates a repository goes last, so an interrupted deletion is repeated.
      if (points.length > 0)
        for (const name of [CHUNKS, CHAIN])
          rmSync(join(path, name), { recursive: true, force: true });
      rmSync(path, { recursive: true, force: true });
      for (const file of [path, ...points]) removeBackup(register, file);
    }
  });
}
