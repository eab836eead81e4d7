// A sharing community that can lose its machine, and the treasurer's paper record of all entries.
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { updateClaim } from '../../community/src/backups/claim.js';
import { saveContinuous } from '../../community/src/backups/continuous.js';
import { setBackupFolder } from '../../community/src/backups/folder.js';
import type { ParamsOf, RouteName } from '../../community/src/console/routeTable.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { createRecoveryCode, readRecoveryCode } from '../../community/src/recovery/code.js';
import { updateCopy } from '../../community/src/recovery/update.js';
import { defineMeta } from '../../community/src/register/database.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { startEncrypting } from '../../community/src/recovery/encryption.js';
import { readOrders } from '../../community/test/mockBank.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { fetchCopy, isWorthTaking, takeCopy } from '../../launcher/src/setup/takeCopy.js';
import { findNewestHeight } from '../../node/src/backup/logFile.js';
import { locateChain } from '../../node/src/backup/repository.js';
import { openCopyFiles } from '../../node/src/registerCopy/files.js';
import { copyFolder } from '../support/copyFolder.js';
import { until } from '../support/until.js';
import { readText } from './books.js';
import { createSharing, type Running, Site, startCommunity } from './site.js';

/** The bank's statements stand for the other actions. */
const NOTED = [
  ...['members_save', 'members_moveOut', 'data_import', 'tariffs_publish', 'tariffs_setKey'],
  ...['fees_save', 'fees_addLine', 'billing_close', 'billing_reissue'],
];

export interface Note {
  readonly name: RouteName;
  readonly given: { to?: string; run?: number };
  /** A restore has lost the blocks of its time. */
  isOffChain?: boolean;
}

export interface Loss {
  /** A copy from `copies`, or else the backup disk. */
  readonly source: string | undefined;
  /** Without the backup disk, the blocks since that copy are lost too. */
  readonly losesDisk: boolean;
  /** The encrypted copy that a neighbour would hold is at hand. */
  readonly hasRecoveryCopy: boolean;
}

export class RestorableSite extends Site {
  readonly notes: Note[] = [];
  /** Backups in another house, oldest first. */
  readonly copies: string[] = [];
  /** What members hold, by number. */
  readonly papers = new Map<string, { member: number; run: number; cents: bigint }>();
  /** The bank files that the treasurer has downloaded, by the ids of their payment blocks. */
  readonly keptFiles = new Map<string, string>();
  code = '';
  isReplaying = false;
  readonly #root: string;
  readonly #machine: { running: Running | undefined };

  static async start(): Promise<RestorableSite> {
    const root = mkdtempSync(join(tmpdir(), 'busbar-books-'));
    const config = await createSharing(root);
    const code = await useRegister(dirname(config), async (register) => {
      const made = createRecoveryCode(register);
      await startEncrypting({ config, register }, made);
      return made;
    });
    setBackupFolder(config, join(root, 'usb'));
    return Object.assign(new RestorableSite(root, await startCommunity(config)), { code });
  }

  private constructor(root: string, running: Running) {
    const machine: { running: Running | undefined } = { running };
    async function stop(): Promise<void> {
      await machine.running?.stop();
      rmSync(root, { recursive: true, force: true });
    }
    super({ ...running, stop });
    [this.#root, this.#machine] = [root, machine];
  }

  /** How many of the notes the register has. It is stored there, so that each backup tells. */
  get entered(): number {
    return this.register.readMeta(defineMeta('notes', z.number())) ?? 0;
  }

  set entered(count: number) {
    this.register.writeMeta(defineMeta('notes', z.number()), count);
  }

  override async call<Name extends RouteName>(name: Name, given: ParamsOf<Name>, member?: number) {
    const isNoted = NOTED.includes(name) && !this.isReplaying;
    if (isNoted) this.entered = this.notes.push({ name, given: given as object });
    try {
      const result = await super.call(name, given, member);
      if (name === 'bank_file_download')
        this.keptFiles.set(readOrders(readText(result))[0]?.blockId ?? '', readText(result));
      const isEmpty =
        name === 'billing_reissue' && (result as { rows: readonly unknown[] }).rows.length === 0;
      if (isNoted && isEmpty && this.notes.pop()) this.entered = this.notes.length;
      return result;
    } catch (error) {
      if (isNoted && this.notes.pop()) this.entered = this.notes.length;
      throw error;
    }
  }

  /** The documents that members can get now. */
  listReleased() {
    return listDocuments(this.register).map(
      ({ member, document: { number, run, grossCents } }) =>
        [number, { member, run, cents: grossCents }] as const,
    );
  }

  async keepCopy(isDownload: boolean): Promise<void> {
    const path = join(mkdtempSync(join(this.#root, 'elsewhere-')), 'copy');
    if (isDownload) renameSync((await this.call('backups_download', {})).path, path);
    else {
      await saveContinuous(this.office, { what: 'changes' });
      copyFolder(join(this.#root, 'usb'), path);
    }
    this.copies.push(path);
  }

  async withoutDisk(work: () => Promise<void>): Promise<void> {
    const usb = join(this.#root, 'usb');
    renameSync(usb, `${usb}.away`);
    await work().finally(() => renameSync(`${usb}.away`, usb));
    const { height } = await this.office.client.call('node_status', {});
    const chain = locateChain(updateClaim(this.office.config));
    await until(
      'the block log',
      async () => (await findNewestHeight(chain)) >= BigInt(height.final),
    );
  }

  async restore({ source, losesDisk, hasRecoveryCopy }: Loss): Promise<void> {
    const [{ config, client }, { dir }] = [this.office, this.register];
    const [usb, keys] = [join(this.#root, 'usb'), readRecoveryCode(this.code)];
    if (hasRecoveryCopy) await updateCopy(this.register, openCopyFiles(join(dir, 'data')), {});
    const copy = hasRecoveryCopy && (await fetchCopy({ dir: this.#root, client, keys }));
    await this.#machine.running?.stop();
    this.#machine.running = undefined;
    for (const lost of losesDisk ? [dir, usb] : [dir]) rmSync(lost, { recursive: true });
    await restoreCommunity(source ?? usb, dir, { keys });
    const recovery = { dir, client, keys };
    if (copy && (await isWorthTaking(recovery, copy))) await takeCopy(recovery, copy);
    await finishRestore(dir, true);
    if (losesDisk) setBackupFolder(config, usb);
    updateClaim(config);
    this.#machine.running = await startCommunity(config);
    Object.assign(this.office, this.#machine.running.office);
  }
}
