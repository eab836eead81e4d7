// Months that one approval bills, and mails that wait for a server with a quota.
import assert from 'node:assert/strict';
import type { Random } from '../../state/test/whole/random.js';
import { catchUp, execute, submitFile, submitFiles, writeStatement } from './bank.js';
import type { Books, Step } from './books.js';
import { checkCharges, checkOrders } from './checks.js';
import { mailStatement } from './inboxSteps.js';
import { formatDay } from './model.js';
import { MONEY_STEPS } from './moneySteps.js';
import { count } from './restoreSteps.js';
import { findToday } from './site.js';
import { addPayer } from './troubleSteps.js';

const MAX_PASSES = 40;

const readStatus = ({ site }: Books) => site.call('approval_status', {});

async function runWhenDue(books: Books, job: { name: string; nextMs: number }): Promise<void> {
  books.waitUntil(job.nextMs);
  await books.post.readSent(() => books.site.call('jobs_run', { name: job.name }));
}

/** Does what the console's scheduler would do for the queue and the approval. */
async function runJobs(books: Books, whileWaiting?: () => Promise<void>): Promise<void> {
  const { site, post } = books;
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const { jobs } = await site.call('jobs_list', {});
    const job = jobs.find(({ kind }) => kind === 'approval' || kind === 'mail');
    if (job === undefined) return;
    if (job.kind === 'mail') await whileWaiting?.();
    for (const { kind } of site.register.all<{ kind: string }>('SELECT kind FROM mail_queue'))
      count(`waits of a queued ${kind}`);
    // The treasurer does not wait for the end of the first pause.
    if (pass === 0 && job.kind === 'mail') await post.readSent(() => site.call('mail_resume', {}));
    else await runWhenDue(books, job);
  }
  assert.fail('the mail queue never ends');
}

const countRows = ({ site }: Books, from: string): number =>
  site.register.get<{ rows: number }>(`SELECT count(*) AS rows FROM ${from}`)?.rows ?? 0;

/** A payment that is booked after the preview may change what the files collect. */
async function refuseOutdated(books: Books, random: Random, to: string): Promise<void> {
  const { hash } = await books.site.call('approval_preview', { to });
  await MONEY_STEPS.transfer?.(books, random);
  await catchUp(books, random);
  const tables = ['documents', 'ledger_lines', 'bank_batches', 'mail_queue'];
  const readState = async () => [
    tables.map((table) => countRows(books, table)),
    await readStatus(books),
    await books.site.call('inbox_statements', {}),
  ];
  const before = await readState();
  await assert.rejects(books.site.call('approval_give', { to, hash }), { code: 'CONFLICT' });
  assert.deepEqual(await readState(), before, 'a refused approval changes nothing');
}

async function submitDueFiles(books: Books): Promise<void> {
  for (const { id, kind } of (await readStatus(books)).files) {
    const { orders, xml } = await submitFile(books, id);
    await checkOrders(books, orders, xml);
    count(`${kind} files of approvals`);
  }
  assert.deepEqual((await readStatus(books)).files, []);
}

interface Month {
  readonly days: number;
  /** The mails that the server takes in each of its windows. */
  readonly quota: number;
  readonly isOutdated: boolean;
  readonly mailsStatement: boolean;
  /** The treasurer stops a queue that has to wait, and goes on by hand. */
  readonly stops: boolean;
}

async function giveApproval(books: Books, random: Random, month: Month): Promise<void> {
  const { site, model, post } = books;
  const lastDay = model.lastDay + month.days;
  const to = formatDay(lastDay);
  await books.prepareClose(lastDay);
  writeStatement(books, random);
  await catchUp(books, random);
  if (month.isOutdated) await refuseOutdated(books, random, to);
  if (month.mailsStatement) await mailStatement(books, random);
  await post.tellAll();
  const { hash, statements } = await site.call('approval_preview', { to });
  assert.deepEqual(statements, (await site.call('inbox_statements', {})).statements);
  post.limit(month.quota);
  const postsLetters = random.chance(0.5);
  await post.readSent(() => site.call('approval_give', { to, hash, postsLetters }));
  model.lastDay = lastDay;
  assert.deepEqual(await site.call('inbox_statements', {}), { statements: [] });
  await checkCharges(books);
}

async function approveMonth(books: Books, random: Random, month: Month): Promise<void> {
  const { site, post } = books;
  const countDebitFiles = () => countRows(books, "bank_batches WHERE kind = 'debit'");
  const debitFiles = countDebitFiles();
  await giveApproval(books, random, month);
  const checkNoDebit = async () =>
    assert.equal(countDebitFiles(), debitFiles, 'the debit file waits for the letters');
  const stops = month.stops && (await readStatus(books)).queue.waiting > 0;
  if (stops) await site.call('mail_stop', {});
  await runJobs(books, checkNoDebit);
  const { isUnderWay, queue, failures } = await readStatus(books);
  assert.deepEqual([isUnderWay, queue.waiting, failures], [false, 0, []], 'the approval ends');
  const { run = 0 } = (await site.call('billing_runs', {})).runs[0] ?? {};
  const unsent = (await site.call('billing_documents', { run })).filter(
    ({ mail }) => mail === 'waiting' || mail === 'uncertain' || mail === 'failed',
  );
  if (stops) await checkNoDebit();
  assert.equal(unsent.length > 0, stops, 'only a stop leaves letters unsent');
  post.limit(Infinity);
  await post.sendLetters();
  post.endLimit();
  await submitDueFiles(books);
  if (stops) await submitFiles(books, random, true);
  count(stops ? 'stopped approvals' : 'finished approvals');
}

/** Old debts of new members bring reminders to some, and a notice of a debit to others. */
async function queueOtherMails(books: Books, random: Random): Promise<void> {
  const { site, post } = books;
  writeStatement(books, random);
  await catchUp(books, random);
  await post.tellAll();
  // Every second member has a mail address.
  for (const hasMandate of [false, false, true, true]) {
    const payer = await addPayer(books, hasMandate);
    const [number, cents] = [`OLD${++books.serial}`, random.amount(1000n, 9000n)];
    const date = formatDay(findToday() - 40);
    await site.call('ledger_addOpening', { member: payer.id, number, cents, date });
    payer.openingCents += cents;
  }
  post.limit(1 + random.below(2), 0);
  const file = await site.call('bank_file_create', { kind: 'debit', includesTransfers: true });
  const { orders, xml } = await submitFile(books, file.id);
  await checkOrders(books, orders, xml);
  // An impatient treasurer asks twice.
  for (let i = 0; i < 2; i++) {
    await site.attempt('reminders_send', {}, ['NOT_FOUND']);
    await post.readSent(() => site.call('notices_send', {}));
  }
  await runJobs(books);
  post.endLimit();
  const notices = (await site.call('notices_list', {})).filter(({ hasMail }) => hasMail);
  assert.deepEqual(notices, [], 'the queue has sent each notice');
}

const USUAL = { days: 1, quota: 1, isOutdated: false, mailsStatement: false, stops: false };

export const MONTH_STEPS: Record<string, Step> = {
  async approve(books, random) {
    if (random.chance(0.5)) await execute(books, random);
    await approveMonth(books, random, {
      days: 1 + random.below(3),
      quota: random.pick([1, 2, Infinity]),
      isOutdated: random.chance(0.3),
      mailsStatement: random.chance(0.4),
      stops: random.chance(0.3),
    });
  },
  approveLate: (books, random) =>
    approveMonth(books, random, { ...USUAL, isOutdated: true, mailsStatement: true }),
  approveAndStop: (books, random) =>
    approveMonth(books, random, { ...USUAL, quota: 0, stops: true }),
  queueOtherMails,
};
