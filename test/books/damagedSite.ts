// A sole validator with a billed month and an encrypted backup, whose disks can flip a bit.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { backUpIfDue, listBackups } from '../../community/src/backups/backUp.js';
import { updateClaim } from '../../community/src/backups/claim.js';
import { setBackupFolder } from '../../community/src/backups/folder.js';
import { eraseMember } from '../../community/src/office/erase.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { createRecoveryCode, readRecoveryCode } from '../../community/src/recovery/code.js';
import { startEncrypting } from '../../community/src/recovery/encryption.js';
import { addMember } from '../../community/src/register/members.js';
import * as month from '../../community/test/monthFiles.js';
import { DAY_MS } from '../../core/src/time.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { findState } from '../../node/src/backup/state.js';
import { openLevel } from '../../node/src/store/level.js';
import { createScratchFolder } from '../../platform/src/scratch.js';
import { copyFolder } from '../support/copyFolder.js';
import { until } from '../support/until.js';
import { flipBit } from './flipBit.js';
import { findToday, Site, setClock, startCommunity } from './site.js';

export const APRIL = month.formatReport(`${month.YEAR}-04-01`, 30);

export class DamagedSite {
  readonly root: string;
  readonly dir: string;
  readonly usb: string;
  readonly config: string;
  readonly dataDir: string;
  readonly remove: () => void;
  code = '';
  #site: Site | undefined;
  #keptMs = 0;
  readonly #setClock: (ms: number) => void;

  private constructor(onClock: ((ms: number) => void) | undefined) {
    this.#setClock = (ms) => {
      onClock?.(ms);
      setClock(ms);
    };
    const { path, remove } = createScratchFolder('busbar-damaged-');
    [this.root, this.remove] = [join(path, 'now'), remove];
    [this.dir, this.usb] = [join(this.root, 'community'), join(this.root, 'usb')];
    [this.config, this.dataDir] = [join(this.dir, 'node.toml'), join(this.dir, 'data')];
  }

  /** It is stopped, and `rewind` returns to this state. `onClock` hears of each jump. */
  static async create(onClock?: (ms: number) => void): Promise<DamagedSite> {
    const made = new DamagedSite(onClock);
    const { dir, config } = made;
    await createCommunity({
      dir,
      name: 'Test',
      host: '127.0.0.1',
      country: 'AT',
      zone: 'Europe/Vienna',
      market: 'sharing',
      price: '0.12',
      from: '2020-01-01',
      language: 'en',
      consensus: { minBlockMs: 50 },
      ports: await findFreePorts(ANY_PORTS),
    });
    await useRegister(dir, (register) => {
      made.code = createRecoveryCode(register);
      return startEncrypting({ config, register }, made.code);
    });
    setBackupFolder(config, made.usb);
    const site = await made.start();
    await site.call('settings_save', month.COMMUNITY);
    const upload = site.upload('members.csv', month.formatMemberList());
    await site.call('members_importList', { upload, mayChangePayment: true });
    await made.importFile('april.csv', APRIL);
    await site.call('billing_close', { month: `${month.YEAR}-04` });
    await made.importFile('may.csv', month.formatReport(`${month.YEAR}-05-01`, 31));
    eraseMember(site.register, made.addMember('Erased'));
    // Each start turns LevelDB's log into a table.
    await made.stop();
    await made.start();
    await made.passDay();
    await made.stop();
    copyFolder(made.root, `${made.root}.kept`);
    made.#keptMs = Date.now();
    return made;
  }

  get site(): Site {
    if (this.#site === undefined) throw new Error('the community is stopped');
    return this.#site;
  }

  get repository(): string {
    return findState(this.dataDir, 'claim')?.repository ?? '';
  }

  async start(): Promise<Site> {
    // Each site numbers its uploads from 1.
    for (const name of readdirSync(this.root).filter((one) => /^\d+$/.test(one)))
      rmSync(join(this.root, name), { recursive: true });
    updateClaim(this.config);
    this.#site = new Site(await startCommunity(this.config));
    return this.#site;
  }

  async stop(): Promise<void> {
    const site = this.#site;
    this.#site = undefined;
    await site?.stop();
  }

  /** Brings back the files of `create`, and leaves the community stopped. */
  async rewind(): Promise<void> {
    await this.stop();
    rmSync(this.root, { recursive: true });
    copyFolder(`${this.root}.kept`, this.root);
    this.#setClock(this.#keptMs + 60_000);
  }

  importFile(name: string, text: string) {
    return this.site.call('data_import', { uploads: [this.site.upload(name, text)] });
  }

  addMember(name: string) {
    const { register } = this.site;
    return register.transact(() => addMember(register, { name }));
  }

  readStatus() {
    return this.site.office.client.call('node_status', {});
  }

  listFindings() {
    return listBackups(this.site.office).findings;
  }

  /** Lets the node make a block on the next day. */
  async skipDay(): Promise<void> {
    const today = findToday();
    this.#setClock(Date.now() + DAY_MS + 60_000);
    const hasBlock = async (): Promise<boolean> =>
      Number((await this.readStatus()).time) / DAY_MS >= today + 1;
    await until('a block of the next day', hasBlock);
  }

  /** Then also runs the backup, as its follower would. */
  async passDay(): Promise<void> {
    await this.skipDay();
    await backUpIfDue(this.site.office);
  }

  /** Damages a record of a stopped store, as a compaction does that has read a flipped bit. */
  async spoilRecord(from: Uint8Array): Promise<void> {
    const kv = await openLevel(join(this.dataDir, 'store'));
    const [[key, value] = assert.fail()] = (
      await Array.fromAsync(kv.pages({ from, to: Uint8Array.of(0xff), limit: 1 }))
    ).flat();
    await kv.write([{ key, value: value.map((byte, i) => (i === 10 ? byte ^ 1 : byte)) }], true);
    await kv.close();
  }

  /** Damages a running store so that only a start can repair it, and lets a check find that. */
  async spoilManifest(): Promise<void> {
    const store = join(this.dataDir, 'store');
    flipBit(join(store, readdirSync(store).find((name) => name.startsWith('MANIFEST')) ?? ''), 12);
    await this.site.call('backups_create', {});
  }

  /** The paths of all files with content, from the folder that has the community and its backup. */
  listFiles(): string[] {
    return [this.dir, this.usb]
      .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
      .map(({ parentPath, name }) => join(parentPath, name))
      .filter((path) => existsSync(path) && statSync(path).isFile() && statSync(path).size > 0)
      .map((path) => relative(this.root, path))
      .sort();
  }

  /** Loses the machine, and starts the community from its backup. */
  async restore(source = this.usb): Promise<void> {
    await this.stop();
    rmSync(this.dir, { recursive: true });
    await restoreCommunity(source, this.dir, { keys: readRecoveryCode(this.code) });
    await finishRestore(this.dir, true, { homesMs: 0 });
    await this.start();
  }
}
