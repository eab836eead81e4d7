// A year in which the machine is lost, and any earlier backup is restored. The treasurer enters
// again what the notes say, reads all statements, and accepts what the console suggests.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { fetchTariffs, openBooks } from '../../community/src/sharing/books.js';
import { rehearseRun } from '../../community/src/sharing/rehearse.js';
import { DAY_MS } from '../../core/src/time.js';
import type { Random } from '../../state/test/whole/random.js';
import { catchUp, drop, execute, writeStatement } from './bank.js';
import { formatCents, type Step } from './books.js';
import { drawFee, saveFee } from './chargeSteps.js';
import { checkAccounts } from './checks.js';
import { formatDay } from './model.js';
import type { Note, RestorableSite } from './restorableSite.js';
import type { SharingBooks } from './sharing.js';
import { findToday } from './site.js';

export type RestoreBooks = SharingBooks & { readonly site: RestorableSite };

/** Ends a year in which no surviving source tells what a run has billed. */
export class NamedGap extends Error {}

export const outcomes = new Map<string, number>();
export const count = (outcome: string) => outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);

const listReasons = async ({ site }: RestoreBooks): Promise<string[]> =>
  (await site.call('restore_report', {})).map(({ reason }) => reason);

export function handOut({ site }: RestoreBooks): void {
  for (const [number, paper] of site.listReleased()) {
    assert.deepEqual(paper, site.papers.get(number) ?? paper, `${number} was used twice`);
    site.papers.set(number, paper);
  }
}

export async function prepareRestores({ site }: RestoreBooks, random: Random): Promise<void> {
  site.code = (await site.call('recovery_newCode', {})).code;
  if (random.chance(0.5)) await site.call('billing_setSchedule', { numberPattern: 'R{YY}-{NNNN}' });
  await site.keepCopy(false);
}

async function repeatClose({ site }: RestoreBooks, to: string, random: Random) {
  const { onChain, runs } = await site.call('billing_runs', {});
  const adoption = runs.find((run) => run.to === to)?.adoption;
  if (adoption?.isPosted && !adoption.hasUnknownCorrections) return;
  if (adoption === undefined && onChain.closed.length === 0) {
    count('runs closed anew');
    return site.call('billing_close', { to });
  }
  if (
    !adoption &&
    random.chance(0.6) &&
    (await site.attempt('billing_close', { to }, ['CONFLICT']))
  )
    return count('runs closed again');
  count('adoptions');
  return site.call('billing_adopt', {});
}

/** Documents outside a close come last, because they wait for the chain's runs. */
async function repeatDocuments(books: RestoreBooks, notes: readonly Note[]): Promise<void> {
  const { site, model } = books;
  if ((await listReasons(books)).includes('errors.restore.seals')) {
    const corrections = await countCorrections(books, model.lastDay + 1);
    assert.equal(corrections, 0, 'nothing is corrected while a seal is unexplained');
    const reissuedRun = notes.find(({ name }) => name === 'billing_reissue')?.given.run;
    // An adopted run cannot be reissued, and the next close corrects it.
    await site.attempt('restore_explainSeals', { reissuedRun }, ['CONFLICT']);
    if ((await listReasons(books)).includes('errors.restore.seals'))
      await site.call('restore_explainSeals', {});
    count('seals explained');
  }
  for (const { name, given } of notes)
    if (name === 'fees_addLine') await site.call(name, given as never);
}

async function countCorrections({ site }: RestoreBooks, day: number) {
  const rehearsal = await rehearseRun(await openBooks(site.register, site.office.client), {
    to: formatDay(day),
  }).catch((error) => assert.equal(error.code, 'NOT_FOUND', error));
  return rehearsal?.issued.filter((one) => one.isCorrection).length ?? 0;
}

async function enterAgain(books: RestoreBooks, random: Random): Promise<void> {
  const { site } = books;
  const notes = site.notes.slice(site.entered);
  const tariffs = site.notes.filter(({ name }) => name === 'tariffs_publish');
  // `setup` has published the first one.
  const published =
    (await fetchTariffs(await openBooks(site.register, site.office.client))).length - 1;
  site.isReplaying = true;
  for (const note of notes) {
    const { name, given } = note;
    if (name === 'billing_close') await repeatClose(books, given.to ?? '', random);
    else if (!isDocument(note) && !tariffs.slice(0, published).includes(note))
      await site.call(name, given as never);
  }
  await repeatDocuments(books, notes);
  site.isReplaying = false;
  site.entered = site.notes.length;
}

const isDocument = ({ name }: Note): boolean =>
  name === 'fees_addLine' || name === 'billing_reissue';

async function readBankAgain(books: RestoreBooks, random: Random): Promise<void> {
  const { site } = books;
  await execute(books, random);
  writeStatement(books, random);
  for (const { pages } of books.statements) for (const page of pages) await drop(books, page);
  const known = new Set(site.listReleased().map(([number]) => number));
  for (const { text, suggestions } of await site.call('bank_unmatched', {})) {
    const number = /^RF\w+ \/ (\S+)/.exec(text)?.[1] ?? '';
    const isCredit = suggestions.some(({ target }) => target.kind === 'member');
    assert.ok(!isCredit || known.has(number) || !site.papers.has(number), `${text} becomes credit`);
  }
  const { runs } = await site.call('billing_runs', {});
  const gap = runs
    .flatMap(({ notes }) => notes)
    .find(({ reason }) => /\.(final|unknownCorrections)$/.test(reason));
  if (gap !== undefined) {
    count(`years that ended at ${gap.reason}`);
    throw new NamedGap();
  }
  await catchUp(books, random);
  await checkAccounts(books);
  await site.call('bank_hold_lift', {});
}

async function charge({ site, model, members }: RestoreBooks, random: Random): Promise<void> {
  const [member, cents] = [random.pick(members).id, 100 + random.below(40_000)];
  await site.call('fees_addLine', {
    member,
    text: 'Repair',
    amount: formatCents(cents),
    isImmediate: true,
  });
  model.lines.set(site.notes.length, { member, cents, vat: 0 });
}

async function reissueRun({ site, isRestored }: RestoreBooks, random: Random): Promise<void> {
  const [last] = random.one(
    (await site.call('billing_runs', {})).runs.filter(({ adoption }) => !adoption),
  );
  if (last !== undefined)
    await site.attempt(
      'billing_reissue',
      { run: last.run, reason: 'Mistake' },
      isRestored ? ['CONFLICT'] : [],
    );
}

export const RESTORE_STEPS: Record<string, Step<RestoreBooks>> = {
  charge,
  reissueRun,
  addLastingFee: (books, random) => saveFee(books, drawFee(books, random)),
  async keepCopy({ site }, random) {
    const isDownload = random.chance(0.3);
    if (isDownload) await site.call('backups_setEncryption', { code: site.code });
    await site.keepCopy(isDownload);
  },
  async issueWithoutDisk(books, random) {
    const { site } = books;
    const before = site.listReleased();
    await site.withoutDisk(() => random.pick([charge, reissueRun])(books, random));
    assert.deepEqual(site.listReleased(), before, 'the new documents wait, and no others');
    await site.call('backups_create', {});
  },
  async restore(books, random) {
    const { site } = books;
    const source = random.chance(0.85) ? random.pick(site.copies) : undefined;
    const losesDisk = source !== undefined && random.chance(0.25);
    const loss = { source, losesDisk, hasRecoveryCopy: !losesDisk && random.chance(0.2) };
    await books.post.prepareLoss();
    const issued = site.listReleased();
    await site.restore(loss);
    count('restores');
    site.trace.push(
      `  restored ${site.entered} of ${site.notes.length} notes: ${JSON.stringify(loss)}`,
    );
    // Later copies have blocks that the chain has given up, and would have been restored instead.
    if (losesDisk) site.copies.length = site.copies.indexOf(source) + 1;
    if (source === undefined || loss.hasRecoveryCopy) assert.deepEqual(site.listReleased(), issued);
    [books.pastLines, books.isRestored] = [[], true];
    await site.goToDay(findToday());
    const [first] = await site.call('restore_report', {});
    assert.match(String(first?.values.time), /UTC$/, 'the report dates the register');
    const lacking = site.notes.slice(site.entered);
    for (const note of losesDisk ? lacking : []) note.isOffChain = true;
    if (lacking.some((note) => isDocument(note) && !note.isOffChain))
      assert.ok(
        (await listReasons(books)).includes('errors.restore.seals'),
        'lost seals are named',
      );
    const newer = (await site.call('restore_report', {})).find(({ values }) => values.point);
    if (!losesDisk && site.listReleased().length < issued.length) assert.ok(newer, 'a newer point');
    await enterAgain(books, random);
    await site.call('backups_create', {});
    const isRecent = Date.now() - Date.parse(String(newer?.values.time)) < 89 * DAY_MS;
    if (isRecent) assert.ok(existsSync(String(newer?.values.point)), 'that point is kept');
    if ((await listReasons(books)).includes('errors.restore.numbers')) {
      const last = [...site.papers.keys()]
        .filter((number) => /^R\d\d-/.test(number))
        .sort()
        .at(-1);
      await site.call('restore_confirmNumber', { last: last ?? '' });
    }
    await readBankAgain(books, random);
    await site.call('backups_create', {});
  },
};
