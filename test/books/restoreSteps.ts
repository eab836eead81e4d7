// A year in which the machine is lost, and any earlier backup is restored. The treasurer enters
// again what the notes say, reads all statements, and accepts what the console suggests.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { fetchTariffs, openBooks } from '../../community/src/sharing/books.js';
import { rehearseRun } from '../../community/src/sharing/rehearse.js';
import type { MockPayment } from '../../community/test/mockBank.js';
import { DAY_MS } from '../../core/src/time.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { catchUp, drop, execute, submitFiles, writeStatement } from './bank.js';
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

/** The unassigned sums of files that the register lacks, by the bank's own record. */
async function listLostSums({ site, bank }: RestoreBooks) {
  const sql = "SELECT 1 FROM bank_batches WHERE messageId || '.0' = ?";
  const lost = bank.bookings.filter(({ blockId }) => blockId && !site.register.get(sql, blockId));
  return (await site.call('bank_unmatched', {})).flatMap((entry) => {
    const sum = lost.find(({ date, cents }) => date === entry.date && cents === entry.cents);
    return sum && entry.iban === '' ? { entry, sum } : [];
  });
}

/** A hasty treasurer confirms the open items, and accepts every obstacle. */
async function checkNothingRepeated(books: RestoreBooks, orders: readonly MockPayment[]) {
  const { site, byIban } = books;
  const ids = orders.map(({ iban = '' }) => byIban.get(iban)?.id);
  await site.call('bank_hold_lift', {});
  const wish = { kind: 'debit', includesTransfers: true, acceptsObstacles: true } as const;
  const file = await site.attempt('bank_file_create', wish, ['NOT_READY', 'NOT_FOUND']);
  assert.equal(file, undefined, 'nothing is collected while a lost file is unassigned');
  for (const { member, name, state, hindrance } of await site.call('bank_items', {}))
    if (ids.includes(member) && state !== 'inFile')
      assert.match(String(hindrance), /unassigned|outdated/, `${name} may have paid`);
}

/** By the kept file or by the offered run. `catchUp` asks the bank for the details of the rest. */
async function explainLostSums(books: RestoreBooks, random: Random): Promise<void> {
  const { site } = books;
  const sums = await listLostSums(books);
  const debits = sums.flatMap(({ sum }) => (sum.cents > 0n ? sum.payments : []));
  if (debits.length > 0) await checkNothingRepeated(books, debits);
  for (const { sum } of sums) {
    const { entry } = (await listLostSums(books)).find((one) => one.sum === sum) ?? {};
    const run = entry?.suggestions.find(({ target }) => target.kind === 'run')?.target;
    if (entry && run && random.chance(0.5)) {
      await site.call('bank_assign', { entries: [entry.id], target: run });
      count('lost files explained by their run');
    } else if (entry && random.chance(0.8)) {
      await drop(books, site.keptFiles.get(sum.blockId ?? '') ?? assert.fail('a kept file'));
      const ofFile = 'SELECT id FROM bank_batches ORDER BY id DESC';
      books.files.set(sum.blockId ?? '', site.register.get<{ id: number }>(ofFile)?.id ?? 0);
      count('lost files read again');
    }
  }
}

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
  await explainLostSums(books, createRandom(books.serial));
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

async function restore(books: RestoreBooks, random: Random, given?: string): Promise<void> {
  const { site } = books;
  const source = given ?? (random.chance(0.85) ? random.pick(site.copies) : undefined);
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
  // A backup with the documents of a later run is kept, where the recovery copy has adopted it.
  const findLastRun = (all: typeof issued) => Math.max(0, ...all.map(([, { run }]) => run));
  const takesCopy = loss.hasRecoveryCopy && findLastRun(site.listReleased()) <= findLastRun(issued);
  if (source === undefined || takesCopy) assert.deepEqual(site.listReleased(), issued);
  [books.pastLines, books.isRestored] = [[], true];
  await site.goToDay(findToday());
  const [first] = await site.call('restore_report', {});
  assert.match(String(first?.values.time), /UTC$/, 'the report dates the register');
  const lacking = site.notes.slice(site.entered);
  for (const note of losesDisk ? lacking : []) note.isOffChain = true;
  if (lacking.some((note) => isDocument(note) && !note.isOffChain))
    assert.ok((await listReasons(books)).includes('errors.restore.seals'), 'lost seals are named');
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
}

export const RESTORE_STEPS: Record<string, Step<RestoreBooks>> = {
  charge,
  reissueRun,
  addLastingFee: (books, random) => saveFee(books, drawFee(books, random)),
  async keepCopy({ site }, random) {
    await site.keepCopy(random.chance(0.3));
  },
  async issueWithoutDisk(books, random) {
    const { site } = books;
    const before = site.listReleased();
    await site.withoutDisk(() => random.pick([charge, reissueRun])(books, random));
    assert.deepEqual(site.listReleased(), before, 'the new documents wait, and no others');
    await site.call('backups_create', {});
  },
  restore: (books, random) => restore(books, random),
  /** The bank books each file as one sum, and the restored download is from before the run. */
  async loseBankFiles(books, random) {
    const { site, model } = books;
    await site.keepCopy(true);
    const readWarning = async () => [
      (await site.call('backups_list', {})).offsite?.kind,
      (await site.call('attention', {})).some(({ kind }) => kind === 'sameDisk'),
    ];
    assert.deepEqual(await readWarning(), ['download', false]);
    await books.close(model.lastDay + 1 + random.below(3), random);
    assert.deepEqual(await readWarning(), ['download', true], 'the download lacks that run');
    handOut(books);
    await catchUp(books, random);
    await submitFiles(books, random);
    await execute(books, random);
    writeStatement(books, random, { hasDetails: false });
    await restore(books, random, site.copies.at(-1));
  },
};
