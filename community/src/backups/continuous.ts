// Saves a community into its repository of continuous backups (docs/operators/backup.md). The node
// logs its blocks there itself; this adds the register, the node's files and copies of the store.
import { existsSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DAY_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { isInContainer } from '../../../platform/src/container.js';
import { recordDamage } from '../../../node/src/backup/damage.js';
import { listPointPaths } from '../../../node/src/backup/findSource.js';
import { findManifest, type Manifest, type StoredFile } from '../../../node/src/backup/manifest.js';
import { stampFiles } from '../../../node/src/backup/repair.js';
import { LATEST, POINT } from '../../../node/src/backup/repository.js';
import { gatherNodeFiles } from '../../../node/src/backup/save.js';
import { measureFolder, Saving } from '../../../node/src/backup/saving.js';
import {
  BackupError,
  type BackupProblem,
  type Claim,
  classifyFailure,
  findBackupProblem,
  findState,
  isStateDamaged,
  needsRetry,
  noteProblem,
  type SavedState,
  writeState,
} from '../../../node/src/backup/state.js';
import { keyFileOf, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { listHeld, releaseHeld } from '../invoices/held.js';
import { findInvitationMs } from '../neighbours/invitations.js';
import { checkRegister, isRegisterDamage, repairIndexes } from '../register/checksums.js';
import { locateRegister, type Register } from '../register/database.js';
import { locateBackupErasures } from '../register/erasureList.js';
import type { Office } from '../register/office.js';
import { isDateTrusted } from '../register/trustedDate.js';
import { isRestoreUnfinished, locateRepository, updateClaim } from './claim.js';
import { shortenLog, storeDatabase } from './database.js';
import { checkImported, storeImported } from './importedFiles.js';
import { repairNodeFiles, selectSmallFiles } from './nodeFiles.js';
import { holdLock, listFilesBeside, recordBackup } from './register.js';
import {
  type Backup,
  chooseDateMs,
  computeAgeMs,
  formatStamp,
  NEWEST,
  parseStamp,
  selectExpired,
  sortBackups,
} from './rotation.js';
import { computeStamp } from './stamp.js';
import { CHECKING } from './workerMessages.js';

export type BackupOffice = Pick<Office, 'config' | 'register' | 'onProgress'>;

export interface SaveWish {
  /**
   * `changes` saves what has changed; `due` also makes the day's restore point. `unmigrated` makes
   * one of a register that may have the tables of an earlier release.
   */
  readonly what: 'changes' | 'due' | 'point' | 'unmigrated';
  /** Checks all data and the whole backup. Otherwise that happens daily, when it is `due`. */
  readonly isChecked?: boolean;
  /** How long to wait for another backup. */
  readonly maxWaitMs?: number;
}

/** The last point from before a restore stays so long, in case the wrong backup was restored. */
export const KEEP_REPLACED_MS = 90 * DAY_MS;

export const explainProblem = (folder: string, { kind }: BackupProblem): Explanation =>
  kind === 'missing' && isInContainer()
    ? explain('errors.backup.missingInContainer', { folder })
    : explain(`errors.backup.${kind}`, { folder });

interface Session {
  readonly office: BackupOffice;
  readonly options: NodeOptions;
  readonly claim: Claim;
  readonly saving: Saving;
}

interface Saved {
  readonly manifest: Manifest;
  readonly isBrief?: boolean;
}

const describeImports = ({ office, options, saving }: Session) => ({
  dataDir: options.dataDir,
  backups: [saving.from],
  onFile: () => office.onProgress?.('backup', 0, 1),
});

/** With `earlier`, it may store only the register's log. */
async function storeFiles(session: Session, earlier: readonly StoredFile[] = []) {
  const { office, options, saving } = session;
  const { config, register, onProgress } = office;
  const { chunks, latest } = saving;
  const own = stampFiles(
    register.dir,
    gatherNodeFiles(config, findKeptPassword(keyFileOf(options))),
  );
  // A damaged register must not replace a sound backup.
  const check = (): void => {
    onProgress?.(CHECKING, 0, 1);
    checkRegister(register.dir);
    onProgress?.('backup', 0, 1);
  };
  const { files, isLogOnly } = storeDatabase(register, { chunks, earlier, check });
  // The imported files come second, so that none is missing which the database names.
  const storing = { ...describeImports(session), chunks, earlier: latest?.files ?? [] };
  const imported = await storeImported(register, storing);
  const others = saving.storeFiles([...own, ...listFilesBeside(register, options)]);
  return { manifest: { ...others, files: [...others.files, ...imported, ...files] }, isLogOnly };
}

/** With `isBrief`, it stored only the register's log, which leaves little to sweep. */
async function saveChanges(session: Session, needsCopy: boolean): Promise<Saved> {
  const { claim, saving } = session;
  const own = saving.latest?.generation === claim.generation ? saving.latest : undefined;
  const { manifest, isLogOnly } = await storeFiles(session, own?.files);
  const copies = needsCopy || !(await saving.hasStore());
  if (copies) await saving.copyStore();
  await saving.commit(join(claim.repository, LATEST), manifest);
  return { manifest, isBrief: isLogOnly && !copies };
}

const locatePoint = ({ repository }: Pick<Claim, 'repository'>, madeMs: number): string =>
  join(repository, `${formatStamp(madeMs)}${POINT}`);

/** For a restored machine: where its first save will keep the folder's newest register. */
export function findNewestPoint(config: string): { point: string; madeMs: number } | undefined {
  const claim = { repository: locateRepository(config) };
  const madeMs = findManifest(join(claim.repository, LATEST))?.madeMs;
  return madeMs === undefined ? undefined : { point: locatePoint(claim, madeMs), madeMs };
}

function listPoints({ repository }: Claim, nowMs: number): Backup[] {
  const points = listPointPaths(repository).flatMap((path) => {
    const madeMs = parseStamp(basename(path, POINT));
    const bytes = findManifest(path)?.files.reduce((sum, { size }) => sum + size, 0) ?? 0;
    const name = join(basename(repository), basename(path));
    return Number.isNaN(madeMs) ? [] : [{ name, madeMs, bytes }];
  });
  return sortBackups(points, nowMs);
}

function forgetBackup(register: Register, file: string): void {
  register.transact(() => register.run('DELETE FROM backups WHERE path = ?', file));
}

/** Deletes a backup of either form, and the list of erasures beside it. */
export function removeBackup(register: Register, file: string): void {
  for (const path of [file, locateBackupErasures(file)]) rmSync(path, { force: true });
  forgetBackup(register, file);
}

/** Returns the size of what is left. */
function rotate({ office: { register }, claim, saving }: Session): Promise<number> {
  const nowMs = register.now();
  const beforeRestore = listPoints(claim, nowMs).find(
    ({ madeMs }) =>
      nowMs - madeMs < KEEP_REPLACED_MS &&
      findManifest(locatePoint(claim, madeMs))?.generation !== claim.generation,
  );
  const list = (): Backup[] =>
    isDateTrusted(register)
      ? listPoints(claim, nowMs).filter(({ name }) => name !== beforeRestore?.name)
      : [];
  const remove = ({ madeMs }: Backup): void => removeBackup(register, locatePoint(claim, madeMs));
  for (const point of selectExpired(list(), register.now())) remove(point);
  return saving.limitSize(measureFolder(locateRegister(register.dir).folder), () => {
    const oldest = list().slice(NEWEST).at(-1);
    if (oldest !== undefined) remove(oldest);
    return oldest !== undefined;
  });
}

/** The last register of another machine stays as a restore point: this one may be older. */
async function keepForeignLatest({ office, claim, saving }: Session): Promise<void> {
  const { latest } = saving;
  if (latest === undefined || latest.generation === claim.generation) return;
  const path = locatePoint(claim, latest.madeMs);
  if (!existsSync(path)) await saving.commit(path, latest);
  for (const point of listPointPaths(claim.repository))
    recordBackup(office.register, point, 'IGNORE');
}

async function savePoint(
  session: Session,
  madeMs: number,
  { what, isChecked }: SaveWish,
): Promise<Saved> {
  const { office, options, claim, saving } = session;
  const path = locatePoint(claim, madeMs);
  // The point stays small, and its record begins the log that the next saves add to.
  shortenLog(office.register, 0);
  recordBackup(office.register, path, 'REPLACE');
  const held = what === 'unmigrated' ? undefined : listHeld(office.register);
  // The register is read first, so the blocks hold every run that it knows as closed.
  let manifest: Manifest;
  try {
    if (isChecked) await checkImported(office.register, describeImports(session));
    ({ manifest } = await storeFiles(session));
    await saving.copyStore(isChecked ? readOwnGenesis(options) : undefined);
    await saving.commit(path, manifest);
  } catch (error) {
    // Each attempt has another name, so a full disk would otherwise flood the register.
    if (!existsSync(path)) forgetBackup(office.register, path);
    throw error;
  }
  await saving.commit(join(claim.repository, LATEST), manifest);
  if (held !== undefined) releaseHeld(office.register, held);
  return { manifest };
}

/** After a new point has written again what it could of the `damaged` files. */
async function removeBroken({ office, options, saving }: Session, damaged: number): Promise<void> {
  const broken = await saving.listBroken();
  for (const path of broken) removeBackup(office.register, path);
  if (damaged === 0) return;
  const lost = broken.filter((path) => path.endsWith(POINT)).map((path) => basename(path));
  recordDamage(options.dataDir, 'backup', { repaired: damaged, remaining: lost });
}

const createState = (repository: string, sequence: number): SavedState => ({
  repository,
  sequence,
  stamp: '',
  invitationMs: 0,
  points: [],
  bytes: 0,
  isOnSameDisk: false,
  checkedMs: 0,
});

async function save(office: BackupOffice, wish: SaveWish, claim: Claim) {
  const { config, register, onProgress } = office;
  const options = loadOptions(config);
  const { dataDir } = options;
  const found = findState(dataDir, 'saved');
  const isKnown = found?.repository === claim.repository && claim.isTaken;
  let state = isKnown ? found : createState(claim.repository, found?.sequence ?? 0);
  shortenLog(register);
  const [nowMs, stamp] = [register.now(), computeStamp(config, options, register.dir)];
  const isCheckDue = wish.what === 'due' && Math.abs(nowMs - state.checkedMs) >= DAY_MS;
  const isChecked = wish.isChecked === true || isCheckDue;
  const isDayOver = computeAgeMs(sortBackups(state.points, nowMs), nowMs) >= DAY_MS;
  // A point after a failure releases the runs that were closed meanwhile.
  const isDue = wish.what === 'due' && (isDayOver || needsRetry(dataDir));
  const needsCopy = findState(dataDir, 'log')?.needsCopy === true;
  const wantsPoint = wish.what === 'point' || wish.what === 'unmigrated' || isDue || isChecked;
  if (!wantsPoint && !needsCopy && stamp === state.stamp) return undefined;
  const onChunk = (): void => onProgress?.('backup', 0, 1);
  // A change that the stamp has seen may not be committed yet. A long import is no hanging disk.
  await register.waitUntilFree(onChunk);
  const madeMs = chooseDateMs(sortBackups(state.points, nowMs), nowMs);
  // With its count lost, this machine would take its own backup for a newer one.
  const lost = isStateDamaged(dataDir, 'saved') && findManifest(join(claim.repository, LATEST));
  const lastSequence = lost ? lost.sequence : state.sequence;
  const onSilence = (): void => onProgress?.(CHECKING, 0, 1);
  const saving = await Saving.begin({ dataDir, claim, lastSequence, madeMs, onChunk, onSilence });
  if (lost) recordDamage(dataDir, 'files', { repaired: 1 });
  const session = { office, options, claim, saving };
  state = { ...state, sequence: saving.sequence, isOnSameDisk: saving.isOnSameDisk };
  writeState(dataDir, 'saved', state);
  await keepForeignLatest(session);
  const damaged = isChecked
    ? saving.chunks.removeDamaged() || (await saving.listBroken()).length
    : 0;
  if (wantsPoint) state = { ...state, invitationMs: findInvitationMs(config) };
  const { manifest, isBrief } = wantsPoint
    ? await savePoint(session, madeMs, { ...wish, isChecked })
    : await saveChanges(session, needsCopy);
  state = { ...state, files: selectSmallFiles(manifest) };
  if (isBrief) {
    writeState(dataDir, 'saved', { ...state, stamp });
    return undefined;
  }
  if (isChecked) {
    await removeBroken(session, damaged);
    state = { ...state, checkedMs: nowMs };
  }
  if (wantsPoint) state = { ...state, bytes: await rotate(session) };
  else await saving.sweep();
  const points = listPoints(claim, nowMs);
  writeState(dataDir, 'saved', { ...state, stamp, points });
  if (wantsPoint) noteProblem(dataDir, undefined);
  return wantsPoint ? points.find((point) => point.madeMs === madeMs) : undefined;
}

/**
 * Tries once more after it has built damaged indexes again, or has made room on a full disk by
 * deleting the older copy of the store.
 */
async function saveOrRemedy(office: BackupOffice, wish: SaveWish, dataDir: string) {
  const claim = updateClaim(office.config);
  try {
    return await save(office, wish, claim);
  } catch (error) {
    if (isRegisterDamage(error)) {
      office.onProgress?.(CHECKING, 0, 1);
      if (!repairIndexes(office.register.dir)) throw error;
      recordDamage(dataDir, 'register', { repaired: 1 });
      return save(office, { ...wish, what: 'point' }, claim);
    }
    if (classifyFailure(error)?.kind !== 'full') throw error;
    const lastSequence = findState(dataDir, 'saved')?.sequence ?? 0;
    const saving = await Saving.begin({ dataDir, claim, lastSequence, madeMs: 0 });
    await saving.keepCopies(1);
    await saving.sweep();
    return save(office, wish, claim);
  }
}

/** Returns the restore point, if it made one. Throws BACKUP_FAILING, NOT_READY, KEY_FILE. */
export async function saveContinuous(
  office: BackupOffice,
  wish: SaveWish,
): Promise<Backup | undefined> {
  // An older register must not become the folder's newest before the operator has accepted it.
  if (isRestoreUnfinished(office.register.dir))
    throw new ExplainedError('NOT_READY', explain('errors.backup.restoreUnfinished'));
  repairNodeFiles(office.register.dir);
  const { dataDir } = loadOptions(office.config);
  const locate = (): string => findState(dataDir, 'claim')?.repository ?? dataDir;
  try {
    // A hanging disk would block this thread too, and a newer backup must not be overwritten.
    const kind = findBackupProblem(dataDir)?.kind;
    if (kind === 'hanging' || findState(dataDir, 'log')?.problem?.kind === 'ahead')
      throw new BackupError(locate(), { kind: kind ?? 'ahead' });
    // A damaged register is neither written to nor checked again every few seconds.
    if (kind === 'registerDamaged' && wish.what !== 'point')
      throw new BackupError(locate(), { kind });
    const work = () => saveOrRemedy(office, wish, dataDir);
    return await holdLock(office.register.dir, work, wish.maxWaitMs);
  } catch (error) {
    const problem: BackupProblem | undefined = isRegisterDamage(error)
      ? { kind: 'registerDamaged' }
      : classifyFailure(error);
    if (problem === undefined) throw error;
    if (problem.kind !== 'hanging') noteProblem(dataDir, problem);
    const data = { kind: problem.kind, cause: problem.cause ?? '' };
    throw new ExplainedError('BACKUP_FAILING', explainProblem(locate(), problem), data);
  }
}
