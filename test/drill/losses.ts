// Lost disks, and the ways back that the manual and the commands describe.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SetUpReport } from '../../cli/src/setup/report.js';
import type { Random } from '../../state/test/whole/random.js';
import { until } from '../support/until.js';
import { checkBlocksGoOn } from './health.js';
import type { Machine } from './machine.js';
import type { Office, Outside } from './office.js';
import type { Operator } from './remedies.js';
import { LOCAL, type Site } from './site.js';

/** With the last two, the backup disk is lost as well. */
export const RESTORE_SOURCES = [
  'the backup folder',
  'an older restore point',
  'an older file',
  'a neighbour',
] as const;
export type RestoreSource = (typeof RESTORE_SOURCES)[number];

const APPROVAL = /busbar approve ([0-9a-f]+)/;

export class Losses {
  readonly #site: Site;
  readonly #office: Office;
  readonly #operator: Operator;
  readonly #random: Random;
  /** Whole backups in a safe place, each with what had happened by then. */
  readonly #files: { readonly path: string; readonly outside: Outside }[] = [];
  /** A destroyed machine that is still a validator. */
  #lost: Machine | undefined;

  constructor(office: Office, operator: Operator, random: Random) {
    [this.#site, this.#office, this.#operator] = [office.site, office, operator];
    this.#random = random;
  }

  async keepFile(): Promise<void> {
    const path = join(this.#site.root, `${this.#site.time.nowMs}.backup`);
    await this.#site.centre.run('backup', path);
    this.#files.push({ path, outside: structuredClone(this.#office.outside) });
  }

  /** Only then can blocks be lost, and with them what was acknowledged. */
  losesBlocks(source: RestoreSource): boolean {
    return source === 'an older file' && this.#site.nodes.length === 1;
  }

  async #destroy(machine: Machine): Promise<void> {
    await machine.switchOff();
    machine.disk.lose();
    const others = this.#site.nodes.filter((node) => node !== machine);
    await checkBlocksGoOn(this.#site, others);
  }

  #retire(machine: Machine): void {
    this.#site.nodes.splice(this.#site.nodes.indexOf(machine), 1);
    this.#lost = machine;
  }

  async loseNeighbour(machine: Machine): Promise<void> {
    await this.#destroy(machine);
    this.#retire(machine);
  }

  async loseCentre(source: RestoreSource): Promise<void> {
    const site = this.#site;
    this.#operator.isRestoring = true;
    await this.#destroy(site.centre);
    if (source === 'an older file' || source === 'a neighbour') site.backupDisk.lose();
    const report = source === 'a neighbour' ? await this.#recover() : await this.#restore(source);
    await site.openConsole(report);
    await this.#followReport(report.restore?.notes.join('\n') ?? '', source);
    this.#operator.isRestoring = false;
  }

  async #restore(source: RestoreSource): Promise<SetUpReport> {
    const { centre, backups } = this.#site;
    let path = backups;
    if (source === 'an older restore point') {
      const names = readdirSync(backups, { recursive: true }).map(String).sort();
      const points = names.filter((name) => name.endsWith('.point'));
      path = join(backups, this.#random.pick(points.length > 1 ? points.slice(0, -1) : points));
    } else if (source === 'an older file') {
      const index = this.#random.below(this.#files.length);
      const file = this.#files[index] ?? assert.fail();
      path = file.path;
      if (this.losesBlocks(source)) {
        this.#office.outside = structuredClone(file.outside);
        this.#files.length = index + 1;
      }
    }
    const newDisk = source === 'an older file' ? ['--backups', backups] : [];
    const flags = ['--old-machine-off', '--recovery-code', this.#site.recoveryCode, ...newDisk];
    // With the code, a restore waits for a neighbour's copy of the register.
    if (this.#site.nodes.length === 1) flags.push('--without-neighbours');
    try {
      return await centre.setUp('setup', '--restore', path, ...flags);
    } catch (error) {
      if (!this.losesBlocks(source) || !String(error).includes('--accept-loss')) throw error;
      return centre.setUp('setup', '--accept-loss', ...newDisk);
    }
  }

  /** A restore that does not name a loss is not allowed one. */
  async #followReport(notes: string, source: RestoreSource): Promise<void> {
    const [site, { outside }] = [this.#site, this.#office];
    site.report(notes.replaceAll(/^/gm, '  said: '));
    assert.match(notes, /register/, 'the restore says what it has brought back');
    if (this.losesBlocks(source)) assert.match(notes, /blocks.* are lost/i);
    const [, height, hash] = /busbar home trust (\d+) (\w+)/.exec(notes) ?? [];
    if (height !== undefined && hash !== undefined) {
      assert.ok(this.losesBlocks(source), 'households must act although no block is lost');
      for (const home of site.homes) await home.run('home', 'trust', height, hash);
    }
    if (source === 'the backup folder') return;
    if (/redemptions? \(/.test(notes)) outside.mayLackPayouts = true;
    if (!notes.includes('new invoices replace the old ones')) return;
    const { runs } = await site.call('billing_runs', {});
    outside.documents = outside.documents.filter(({ run }) => run <= (runs[0]?.run ?? 0));
  }

  async #approve(said: string, machines: readonly Machine[]): Promise<void> {
    const [, id = ''] = APPROVAL.exec(said) ?? assert.fail(`no approval is named in: ${said}`);
    for (const machine of machines) {
      await until(`${machine.name} has the proposal`, async () =>
        (await machine.client.call('chain_changes', {})).changes.some((one) =>
          one.id.startsWith(id),
        ),
      );
      // The chain takes no transaction while it settles a month of late readings.
      const approve = () => machine.run('approve', id, '--yes', '--wait');
      await approve().catch((error: unknown) => {
        if (!String(error).includes('OUTCOME_UNKNOWN')) throw error;
        return approve();
      });
    }
  }

  async #recover(): Promise<SetUpReport> {
    const site = this.#site;
    this.#retire(site.centre);
    const machine = this.#random.pick(site.nodes);
    site.centre = machine;
    const flags = ['--recovery-code', site.recoveryCode, '--yes', '--backups', site.backups];
    const run = machine.spawnSetUp('recover', ...flags, ...LOCAL);
    const waitFor = (words: RegExp) =>
      until(
        () => `busbar recover says ${words}: ${run.output.all}`,
        () => words.test(run.output.all),
      );
    await waitFor(APPROVAL);
    await this.#approve(run.output.all, site.neighbours);
    await waitFor(/stop the node/);
    await machine.stopService();
    // The earlier backups are those of a centre that no longer is one.
    this.#files.length = 0;
    return machine.awaitReport(run);
  }

  /** Invites a new machine in place of a destroyed one. */
  async returnToFour(): Promise<void> {
    const [site, lost] = [this.#site, this.#lost];
    if (lost === undefined) return;
    this.#lost = undefined;
    const voters = site.neighbours;
    const { name } = await site.addMachine();
    // On a chain without its first blocks, the new node restarts once it has its snapshot.
    const said = await until(`${name} is ready to validate`, async () => {
      const run = site.centre.spawn(['validator', 'replace', lost.name, name, '--yes']);
      await run.ended;
      return run.output.all.includes('try again later') ? undefined : run.output.all;
    });
    await this.#approve(said, voters);
    site.report(`  ${name} replaces ${lost.name}`);
    await this.keepFile();
  }
}
