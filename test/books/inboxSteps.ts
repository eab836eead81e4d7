// Files and prices that arrive by themselves: from a folder, by mail, and from a price service.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { readChainFacts } from '../../community/src/bank/prepaid.js';
import { Intake } from '../../community/src/inbox/intake.js';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import { findPriceSource } from '../../community/src/sharing/fetchedPrices.js';
import { HOUR_MS } from '../../core/src/time.js';
import type { Random } from '../../state/test/whole/random.js';
import { createTempFolder } from '../support/tempFolder.js';
import { assignAll, catchUp, drop, noteRead, submitFiles, writeStatement } from './bank.js';
import { type Books, readText, type Statement, type Step } from './books.js';
import { checkAccounts, checkStep } from './checks.js';
import { MONEY_STEPS } from './moneySteps.js';
import { count } from './restoreSteps.js';
import { SharingBooks } from './sharing.js';

const SENDER = 'statements@bank.example.org';
const NOTE = 'This is neither a table nor a statement.';

async function findWaiting({ site }: Books, name: RegExp) {
  return (await site.call('inbox_get', {})).waiting.find((row) => name.test(row.name));
}

/** A statement that the inbox doubts is downloaded and imported by hand. */
async function finishStatement(books: Books, statement: Statement): Promise<void> {
  for (let left = statement.pages.length; ; left--) {
    const row = await findWaiting(books, /^statement/);
    if (row === undefined) break;
    assert.ok(left > 0, `${row.name} still waits after its import by hand`);
    await drop(books, readText(await books.site.call('inbox_download', { id: row.id })));
    count('statements that waited in the inbox');
  }
  noteRead(books, statement);
  checkStep(books);
}

async function writeNextStatement(books: Books, random: Random): Promise<Statement> {
  await catchUp(books, random);
  await MONEY_STEPS.transfer?.(books, random);
  return writeStatement(books, random);
}

/** Hands a statement to the intake as a mailbox does. It is booked, but not approved. */
export async function mailStatement(books: Books, random: Random): Promise<void> {
  const { site } = books;
  const statement = await writeNextStatement(books, random);
  const chain = await readChainFacts(site.office.client);
  const options = { source: 0, origin: 'Mailbox', readMeters: undefined, chain };
  const intake = new Intake(site.register, options);
  site.trace.push(`  mailed statement of ${statement.bookings.map(({ cents }) => cents)}`);
  for (const page of [...statement.pages, ...statement.pages])
    intake.take({ name: 'statement.xml', sender: SENDER, bytes: Buffer.from(page) });
  await finishStatement(books, statement);
  await assignAll(books, random);
  const { statements } = await site.call('inbox_statements', {});
  assert.equal(statements.length, intake.counts.imported, 'each mailed statement is listed once');
}

/** Returns the number of the import. Random values often jump, which needs the treasurer. */
async function finishValues(books: Books): Promise<number | undefined> {
  const { site } = books;
  const row = await findWaiting(books, /^delivered/);
  count(`meter files that ${row ? 'waited in the inbox' : 'the inbox imported'}`);
  if (row?.kind === 'meters') {
    const { bytes } = await site.call('inbox_download', { id: row.id });
    const uploads = [site.upload(row.name, bytes)];
    await site.call('data_import', { uploads, reading: { accept: ['jump'] } });
    const left = await findWaiting(books, /^delivered/);
    assert.notEqual(left?.kind, 'meters', 'an import by hand ends the wait');
  }
  const [newest] = (await site.call('data_imports', {})).imports;
  assert.equal(newest?.name, 'delivered.csv');
  return newest.id;
}

async function dismissNote(books: Books): Promise<void> {
  const { id } = (await findWaiting(books, /^note/)) ?? assert.fail('the note does not wait');
  assert.match(readText(await books.site.call('inbox_download', { id })), new RegExp(NOTE));
  for (const isDismissed of [true, false, true]) {
    await books.site.call('inbox_dismiss', { id, isDismissed });
    assert.equal((await findWaiting(books, /^note/)) === undefined, isDismissed);
  }
}

/** Each fetch of new files waits two seconds, so one folder brings all kinds of them. */
async function fetchFolder(books: Books, random: Random): Promise<void> {
  const { site, model } = books;
  const settings = { kind: 'folder', path: createTempFolder('incoming') } as const;
  writeFileSync(join(settings.path, 'note.txt'), `${NOTE} ${++books.serial}`);
  let id = 0;
  async function fetchFiles(): Promise<void> {
    const statement = await writeNextStatement(books, random);
    for (const [i, page] of statement.pages.entries())
      writeFileSync(join(settings.path, `statement${i}.xml`), page);
    await site.call('inbox_testSource', { settings });
    ({ id } = await site.call('inbox_saveSource', { settings }));
    await finishStatement(books, statement);
  }
  if (books instanceof SharingBooks) {
    books.importNext = async (text) => {
      writeFileSync(join(settings.path, 'delivered.csv'), text);
      await fetchFiles();
      return finishValues(books);
    };
    await books.prepareClose(Math.max(model.lastDay, books.delivered) + 1);
  } else await fetchFiles();
  assert.deepEqual(await site.call('inbox_statements', {}), { statements: [] });
  await dismissNote(books);
  await assignAll(books, random);
  const readImports = () =>
    Promise.all([site.call('data_imports', {}), site.call('bank_imports', {})]);
  const imports = await readImports();
  const { counts, recent } = await site.call('inbox_get', {});
  const older = (await site.call('inbox_get', { before: recent[0]?.id })).recent;
  assert.deepEqual(older.slice(0, recent.length - 1), recent.slice(1));
  await site.call('inbox_rereadSource', { id });
  assert.deepEqual((await site.call('inbox_get', {})).counts, counts, 'each arrival counts once');
  await site.call('inbox_removeSource', { id });
  assert.deepEqual(await readImports(), imports, 'each file counts once');
  await checkAccounts(books);
}

/** Answers as aWATTar does, with one price for each hour. */
async function startPriceServer() {
  const server = createServer((request, answer) => {
    const query = new URLSearchParams(request.url?.split('?')[1]);
    const [startMs, endMs] = [Number(query.get('start')), Number(query.get('end'))];
    const data = Array.from({ length: (endMs - startMs) / HOUR_MS }, (_, hour) => ({
      start_timestamp: startMs + hour * HOUR_MS,
      end_timestamp: startMs + (hour + 1) * HOUR_MS,
      marketprice: 80 + (hour % 24),
    }));
    answer.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ data }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
}

/** Only a tariff of the far future follows the index, so the model does not change. */
async function fetchPrices({ site }: Books): Promise<void> {
  const { config } = site.office;
  const { server, url } = await startPriceServer();
  try {
    const groups = ['standard', 'reduced'].map(
      (name) => `[[group]]\nname = "${name}"\nbuy = { index = "day-ahead" }\nsell = "0.05"\n`,
    );
    const upload = site.upload('tariff.toml', `from = 2099-01-01\n${groups.join('')}`);
    await site.call('tariffs_publish', { upload });
    // Without this address, the preset would ask the real service.
    const prices = { preset: 'awattar-at', url } as const;
    editNodeFile(config, (file) => {
      file.console = { ...file.console, sources: { prices } };
    });
    assert.equal(findPriceSource(config)?.url, url);
    await site.call('tariffs_setPriceSource', { preset: prices.preset });
    const { source } = await site.call('tariffs_priceSource', {});
    assert.deepEqual(source, { preset: prices.preset, index: 'day-ahead' });
    const job = (await site.call('jobs_list', {})).jobs.find(({ kind }) => kind === 'prices');
    assert.equal(job?.result?.reason, 'errors.jobs.prices');
    assert.ok(site.register.get('SELECT 1 FROM fetched_prices'), 'no price was fetched');
  } finally {
    server.close().closeAllConnections();
    await site.call('tariffs_setPriceSource', { preset: 'none' });
  }
}

export const INBOX_STEPS: Record<string, Step> = {
  fetchFolder,
  fetchPrices,
  /** No payout follows from a mailed statement before it is approved. */
  async approveStatement(books, random) {
    const { site } = books;
    await mailStatement(books, random);
    const ids = (await site.call('inbox_statements', {})).statements.map(({ id }) => id);
    if (ids.length === 0) return;
    if ((await site.call('bank_plan', { kind: 'payout' })).count > 0)
      await assert.rejects(site.call('bank_file_create', { kind: 'payout' }), {
        code: 'NOT_READY',
      });
    await site.call('inbox_approveStatements', { ids });
    await submitFiles(books, random);
  },
};
