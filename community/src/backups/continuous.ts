// Saves a community into its repository of continuous backups (docs/operators/backup.md). The node
// logs its blocks there itself; this adds the register, the node's files and copies of the store.
import { existsSync, rmSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { isInContainer } from '../../../platform/src/container.js';
import { GROUP } from '../../../platform/src/fileGroup.js';
import { listPointPaths } from '../../../node/src/backup/findSource.js';
import { findManifest, type Manifest, type StoredFile } from '../../../node/src/backup/manifest.js';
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
  needsRetry,
  noteProblem,
  type SavedState,
  writeState,
} from '../../../node/src/backup/state.js';
import { keyFileOf, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { findKeptPassword } from '../../../operator/src/keys/keystore.js';
import { listHeld, releaseHeld } from '../invoices/held.js';
import { findInvitationMs } from '../neighbours/invitations.js';
import { locateRegister, type Register } from '../register/database.js';
import { locateBackupErasures } from '../register/erasureList.js';
import type { Office } from '../register/office.js';
import { listKeptGroups } from '../register/sources.js';
import { isDateTrusted } from '../register/trustedDate.js';
import { isRestoreUnfinished, locateRepository, updateClaim } from './claim.js';
import { shortenLog, storeDatabase } from './database.js';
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
import { CHECKING_REGISTER } from './workerMessages.js';

export type BackupOffice = Pick<Office, 'config' | 'register' | 'onProgress'>;

export interface SaveWish {
  /**
   * `changes` saves what has changed; `due` also makes the day's restore point. `unmigrated` makes
   * one of a register that may have the tables of an earlier release.
   */
  readonly what: 'changes' | 'due' | 'point' | 'unmigrated';
  /** Reads everything back first. Otherwise that happens once a week, when it is `due`. */
  readonly isChecked?: boolean;
  /** How long to wait for another backup. */
  readonly maxWaitMs?: number;
}

const CHECK_EVERY_MS = 7 * DAY_MS;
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

/** A damaged register must not replace a sound backup. */
function checkRegister({ office: { register, onProgress }, claim }: Session): void {
  onProgress?.(CHECKING_REGISTER, 0, 1);
  try {
    register.checkIntegrity();
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== 'FILE_FORMAT') throw error;
    throw new BackupError(claim.repository, { kind: 'registerDamaged' });
  }
  onProgress?.('backup', 0, 1);
}

/** Stores the full groups of imported files, and returns the hashes of the other files too. */
function storeGroups({ office: { register }, saving }: Session) {
  const earlier = new Map(saving.latest?.files.map((file) => [file.name, file]));
  const [groups, singles]: [StoredFile[], string[]] = [[], []];
  for (const group of listKeptGroups(register)) {
    const name = `${relative(register.dir, group.folder)}/${group.index}${GROUP}`;
    if (group.isFull) groups.push(saving.chunks.storeGroup(name, group, earlier.get(name)));
    else singles.push(...group.hashes);
  }
  return { groups, singles };
}

/** With `earlier`, it may store only the register's log. */
function storeFiles(session: Session, earlier: readonly StoredFile[] = []) {
  const { office, options, saving } = session;
  const { config, register } = office;
  const own = gatherNodeFiles(config, findKeptPassword(keyFileOf(options)));
  const check = (): void => checkRegister(session);
  const { files, isLogOnly } = storeDatabase(register, { chunks: saving.chunks, earlier, check });
  // The imported files come second, so that none is missing which the database names.
  const { groups, singles } = storeGroups(session);
  const others = saving.storeFiles([...own, ...listFilesBeside(register, options, singles)]);
  return { manifest: { ...others, files: [...others.files, ...groups, ...files] }, isLogOnly };
}

/** Returns whether it stored only the register's log, which leaves little to sweep. */
async function saveChanges(session: Session, needsCopy: boolean): Promise<boolean> {
  const { claim, saving } = session;
  const own = saving.latest?.generation === claim.generation ? saving.latest : undefined;
  const { manifest, isLogOnly } = storeFiles(session, own?.files);
  const copies = needsCopy || !(await saving.hasStore());
  if (copies) await saving.copyStore();
  await saving.commit(join(claim.repository, LATEST), manifest);
  return isLogOnly && !copies;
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

async function savePoint(session: Session, madeMs: number, { what }: SaveWish): Promise<void> {
  const { office, claim, saving } = session;
  const path = locatePoint(claim, madeMs);
  // The point stays small, and its record begins the log that the next saves add to.
  shortenLog(office.register, 0);
  recordBackup(office.register, path, 'REPLACE');
  const held = what === 'unmigrated' ? undefined : listHeld(office.register);
  // The register is read first, so the blocks hold every run that it knows as closed.
  let manifest: Manifest;
  try {
    manifest = storeFiles(session).manifest;
    await saving.copyStore();
    await saving.commit(path, manifest);
  } catch (error) {
    // Each attempt has another name, so a full disk would otherwise flood the register.
    if (!existsSync(path)) forgetBackup(office.register, path);
    throw error;
  }
  await saving.commit(join(claim.repository, LATEST), manifest);
  if (held !== undefined) releaseHeld(office.register, held);
}

/** After a new point has written again what it could. Returns how many points are lost. */
async function removeBroken({ office, saving }: Session): Promise<number> {
  const broken = await saving.listBroken();
  for (const path of broken) removeBackup(office.register, path);
  return broken.filter((path) => path.endsWith(POINT)).length;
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
  const isCheckDue = wish.what === 'due' && Math.abs(nowMs - state.checkedMs) >= CHECK_EVERY_MS;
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
  const lastSequence = state.sequence;
  const saving = await Saving.begin({ dataDir, claim, lastSequence, madeMs, onChunk });
  const session = { office, options, claim, saving };
  state = { ...state, sequence: saving.sequence, isOnSameDisk: saving.isOnSameDisk };
  writeState(dataDir, 'saved', state);
  await keepForeignLatest(session);
  const damaged = isChecked
    ? saving.chunks.removeDamaged() || (await saving.listBroken()).length
    : 0;
  if (wantsPoint) {
    state = { ...state, invitationMs: findInvitationMs(config) };
    await savePoint(session, madeMs, wish);
  } else if (await saveChanges(session, needsCopy)) {
    writeState(dataDir, 'saved', { ...state, stamp });
    return undefined;
  }
  if (isChecked) {
    const damage = { files: damaged, lostPoints: await removeBroken(session) };
    state = { ...state, checkedMs: nowMs, damage: damaged > 0 ? damage : undefined };
  }
  if (wantsPoint) state = { ...state, bytes: await rotate(session) };
  else await saving.sweep();
  const points = listPoints(claim, nowMs);
  writeState(dataDir, 'saved', { ...state, stamp, points });
  if (wantsPoint) noteProblem(dataDir, undefined);
  return wantsPoint ? points.find((point) => point.madeMs === madeMs) : undefined;
}

/** Where the disk is full, the older copy of the store makes room, for the node too. */
async function saveOrShrink(office: BackupOffice, wish: SaveWish, dataDir: string) {
  const claim = updateClaim(office.config);
  try {
    return await save(office, wish, claim);
  } catch (error) {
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
    const work = () => saveOrShrink(office, wish, dataDir);
    return await holdLock(office.register.dir, work, wish.maxWaitMs);
  } catch (error) {
    const problem = classifyFailure(error);
    if (problem === undefined) throw error;
    if (problem.kind !== 'hanging') noteProblem(dataDir, problem);
    const data = { kind: problem.kind, cause: problem.cause ?? '' };
    throw new ExplainedError('BACKUP_FAILING', explainProblem(locate(), problem), data);
  }
}
