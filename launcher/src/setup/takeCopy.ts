// Chooses a recovery copy and makes it this machine's register.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { locateSeenHeights } from '../../../node/src/backup/seenHeights.js';
import { createDirectories } from '../../../platform/src/directory.js';
import { hasRegister, useRegister } from '../../../community/src/office/openRegister.js';
import { findRecoveryKey, formatUtcTime } from '../../../community/src/recovery/code.js';
import { compareProgress, measureProgress } from '../../../community/src/recovery/contents.js';
import { type FoundCopy, fetchPieces } from '../../../community/src/recovery/findCopies.js';
import { findCopies } from '../../../community/src/recovery/findCopies.js';
import { type FetchedCopy, installCopy } from '../../../community/src/recovery/install.js';
import { recordRegisterCopy, updateRestoreFacts } from './restore.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { giveTo, ownerOf } from '../../../node/src/process/owner.js';
import { openCopyFiles, PieceFolder } from '../../../node/src/registerCopy/files.js';
import type { RecoveryKeys } from '../../../node/src/registerCopy/sealing.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { awaitUnknownPeers, useOwnNode, waitForPeers } from './ownNode.js';
import type { Reporter } from './restoreEvents.js';
import { formatCount } from '../../../core/src/plural.js';

export interface Recovery extends Reporter {
  /** The folder of this machine's node. */
  readonly dir: string;
  readonly client: RpcClient;
  readonly keys: RecoveryKeys;
  /** The first digits of the wanted copy's id. */
  readonly copy?: string | undefined;
}

const ID_DIGITS = 8;
const PROGRESS_PIECES = 500;

const locatePieces = (dir: string): string => join(dir, 'recovery.part');

export const removePieces = (dir: string): void =>
  rmSync(locatePieces(dir), { recursive: true, force: true });

export function describeCopy({ id, madeMs, summary: { members, progress } }: FoundCopy): string {
  const runs = progress[0] ? `invoices up to run ${progress[0]}` : 'no invoices';
  return (
    `${id.slice(0, ID_DIGITS)}, made ${formatUtcTime(madeMs)}: ` +
    `${formatCount(members, 'member')}, ${runs}`
  );
}

/** Throws as `findCopies`. */
export async function fetchCopy(
  recovery: Recovery,
  { isQuiet = false } = {},
): Promise<FetchedCopy> {
  const { dir, client, keys, copy: wanted = '', report } = recovery;
  const copies = await findCopies(client, keys);
  const copy = copies.find(({ id }) => id.startsWith(wanted));
  if (copy === undefined)
    throw new ProtocolError(
      'NOT_FOUND',
      `there is no copy ${wanted}; the code opens: ${copies.map(describeCopy).join('; ')}`,
    );
  if (!isQuiet) {
    report?.({ kind: 'copyFound', copy });
    for (const other of copies.filter(({ id }) => id !== copy.id))
      report?.({ kind: 'otherCopy', copy: other });
  }
  const folder = new PieceFolder(locatePieces(dir));
  const onProgress = (done: number): void => {
    if (done > 0 && done % PROGRESS_PIECES === 0)
      report?.({ kind: 'pieces', done, total: copy.pieces.length });
  };
  await fetchPieces(client, copy, { folder, onProgress });
  return { copy, folder, keys, erasures: copies.flatMap(({ erasures }) => erasures) };
}

/** A copy that was named is taken in any case. */
export async function isWorthTaking({ dir, copy, report }: Recovery, fetched: FetchedCopy) {
  if (copy !== undefined || !hasRegister(dir)) return true;
  const own = await useRegister(dir, measureProgress, { skipsUpkeep: true });
  const isEmpty = own.slice(0, 2).every((value) => value === 0);
  if (isEmpty || compareProgress(fetched.copy.summary.progress, own) > 0) return true;
  report?.({ kind: 'copyOlder' });
  return false;
}

export async function takeCopy({ dir, report }: Recovery, fetched: FetchedCopy): Promise<void> {
  report?.({ kind: 'writingCopy' });
  await installCopy(dir, fetched);
  recordRegisterCopy(dir, fetched.copy.madeMs);
  // The neighbours need not keep this copy beside the ones that follow from it.
  const { dataDir } = loadOptions(join(dir, 'node.toml'));
  const { origin } = openCopyFiles(dataDir);
  origin.write({ id: fetched.copy.id });
  giveTo(ownerOf(dataDir), join(origin.path, '..'));
}

/** For `setup --restore`: takes a neighbour's copy if it is newer than the backup's register. */
export async function takeNewerCopy(
  dir: string,
  keys: RecoveryKeys | undefined,
  { report }: Reporter,
): Promise<void> {
  if (keys === undefined) {
    const key =
      hasRegister(dir) && (await useRegister(dir, findRecoveryKey, { skipsUpkeep: true }));
    if (key) report?.({ kind: 'copyNotAsked' });
    return;
  }
  const config = join(dir, 'node.toml');
  const take = async (client: RpcClient): Promise<void> => {
    if ((await client.call('node_peers', {})).peers.length === 0) {
      await awaitUnknownPeers(client);
      if ((await client.call('node_peers', {})).peers.length > 0)
        await waitForPeers(client, { report });
    }
    const recovery = { dir, client, keys, report };
    const fetched = await fetchCopy(recovery).catch((error: unknown) => {
      if (!(error instanceof ProtocolError) || error.code !== 'NOT_FOUND') throw error;
      report?.({ kind: 'noCopy' });
    });
    if (fetched && (await isWorthTaking(recovery, fetched))) await takeCopy(recovery, fetched);
    updateRestoreFacts(dir, { awaitsCopy: !fetched });
  };
  createDirectories(locateSeenHeights(loadOptions(config).dataDir));
  await useOwnNode(config, take, { report });
  removePieces(dir);
}
