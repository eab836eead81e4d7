// Runs examples/programs/month.ts and month.sh of the installed package on a community of
// `busbar setup`. Each bills a month, and then repeats the other's month.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { SMTPServer } from 'smtp-server';
import { TestConsole } from '../../community/test/console.js';
import * as files from '../../community/test/monthFiles.js';
import type { Installed } from './installed.js';
import { CACHE_VARIABLES } from '../support/caches.js';

async function setUp(t: TestContext, installed: Installed): Promise<TestConsole> {
  const dir = join(installed.dir, 'month community');
  const answers = ['--name', 'Linden', '--country', 'AT', '--market', 'sharing', '--price', '0.12'];
  const local = ['--dir', dir, '--port', '0', '--host', '127.0.0.1', '--no-service', '--json'];
  const node = spawn(
    process.execPath,
    [installed.program, 'setup', ...answers, ...local, ...files.FIRST_TARIFF],
    {
      env: { PATH: process.env.PATH, HOME: installed.dir, ...CACHE_VARIABLES },
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  t.after(async () => node.kill('SIGKILL') && (await once(node, 'exit')));
  const [printed] = await Promise.race([once(node.stdout, 'data'), once(node, 'exit')]);
  const site = new TestConsole(dir, new URL('/', JSON.parse(String(printed)).console).href);
  await site.signUp();
  await site.call('settings_save', files.COMMUNITY);
  const upload = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload, mayChangePayment: true });
  return site;
}

/** Returns the recipients so far. */
async function startMailServer(t: TestContext, site: TestConsole): Promise<readonly string[]> {
  const recipients: string[] = [];
  const smtp = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    onData(stream, { envelope }, done) {
      recipients.push(...envelope.rcptTo.map(({ address }) => address));
      stream.on('end', () => done()).resume();
    },
  });
  await new Promise<void>((resolve) => smtp.listen(0, '127.0.0.1', resolve));
  t.after(() => smtp.close());
  const { port } = smtp.server.address() as AddressInfo;
  const from = 'office@example.org';
  await site.call('mail_setSettings', { host: '127.0.0.1', port, security: 'none', from });
  return recipients;
}

/** Checks the files of a run of `days` days, and returns the debit file. */
function checkSaved(dir: string, days: number): string {
  const [debits = '', invoices = '', ...more] = readdirSync(dir).sort();
  assert.deepEqual(more, []);
  const pdfs = Object.values(unzipSync(readFileSync(join(dir, invoices))));
  assert.equal(pdfs.length, files.MEMBERS + files.PRODUCERS);
  for (const pdf of pdfs) assert.equal(Buffer.from(pdf.subarray(0, 5)).toString(), '%PDF-');
  const xml = readFileSync(join(dir, debits), 'utf8');
  const transfers = files.listTransfers(xml);
  for (let n = files.PRODUCERS + 1; n <= files.MEMBERS; n++)
    assert.deepEqual(
      transfers
        .filter(({ iban }) => iban === files.createIban(n))
        .map(({ amount }) => Number(amount.replace('.', ''))),
      [files.computeCents(n, days)],
    );
  return xml;
}

export async function runMonthExamples(t: TestContext, installed: Installed): Promise<void> {
  const examples = join(installed.package, 'examples', 'programs');
  const [site] = await Promise.all([
    setUp(t, installed),
    installed.compile([join(examples, 'month.ts')]),
  ]);
  const recipients = await startMailServer(t, site);
  const { token } = await site.call('tokens_create', {
    name: 'month',
    scopes: ['data', 'billing', 'bank', 'sensitive'],
  });
  const env = { PATH: process.env.PATH, BUSBAR_URL: site.url, BUSBAR_TOKEN: token };
  const createScript =
    (command: string, script: string) =>
    async (...args: readonly string[]): Promise<string> => {
      const cwd = mkdtempSync(join(installed.dir, 'saved-'));
      await promisify(execFile)(command, [script, ...args], { cwd, env });
      return cwd;
    };
  const ts = createScript(process.execPath, join(installed.dir, 'month.js'));
  const sh = createScript('bash', join(examples, 'month.sh'));
  const write = (name: string, text: string): string => {
    writeFileSync(join(installed.dir, name), text);
    return join(installed.dir, name);
  };
  const [april, may] = [`${files.YEAR}-04`, `${files.YEAR}-05`];
  const firstDay = files.formatReport(`${april}-01`, 1);
  const atNight = write('night.csv', firstDay.replaceAll('0,000;', '2,000;'));
  const aprilFile = write('april 1.csv', files.formatReport(`${april}-01`, 30));
  const mayFile = write('may & more.csv', files.formatReport(`${may}-01`, 31));

  for (const script of [ts, sh]) {
    await assert.rejects(script(april, atNight), { stderr: /^Stopped\..*\nnight\.csv: .*23:00/ });
    await assert.rejects(script(april, write('day.csv', firstDay)), { stderr: /close: gap/ });
  }
  assert.deepEqual((await site.call('billing_runs', {})).runs, []);

  const aprilDebits = checkSaved(await ts('--mail', april, aprilFile), 30);
  const mayDebits = checkSaved(await sh('--mail', may, mayFile), 31);
  assert.equal(recipients.length, 2 * files.MEMBERS);

  const readBooks = async () => [
    await site.call('billing_documents', {}),
    await site.call('bank_files', {}),
    await site.call('ledger_balances', {}),
    await site.call('data_imports', {}),
    recipients.length,
  ];
  const books = await readBooks();
  assert.equal(checkSaved(await sh('--mail', april, aprilFile), 30), aprilDebits);
  assert.equal(checkSaved(await ts('--mail', may, mayFile), 31), mayDebits);
  assert.deepEqual(await readBooks(), books);

  const [whole] = await site.call('bank_files', { run: 1 });
  const { id, count } = whole ?? assert.fail();
  await site.call('bank_file_cancel', { id, isStopped: true });
  const invoices = await site.call('billing_documents', { run: 1, member: files.MEMBERS });
  await site.call('bank_file_create', { run: 1, kind: 'debit', item: invoices[0]?.number });
  const stderr = new RegExp(`in no file: ${count - 1}\\b.* under Bank`);
  for (const script of [ts, sh]) await assert.rejects(script(april), { stderr });
}
