// `connectConsole` and `busbar rpc` against a running community.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { SCOPES } from '../../community/src/access/scopes.js';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import * as files from '../../community/test/monthFiles.js';
import { assertPublishedResult } from '../../community/test/publishedSchemas.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../../test/support/until.js';
import { type ConsoleClient, connectConsole, hasCode, type Progress } from '../src/sdk.js';

let site: TestConsole;
let token: string;
let client: ConsoleClient;

/** A proxy that passes on each request, and cuts the connection instead of the next answers. */
let answersToLose = 0;
const proxy = createServer((near) => {
  const far = connect(Number(new URL(site.url).port), '127.0.0.1');
  near.pipe(far);
  far.on('data', (bytes) => (answersToLose-- > 0 ? near.destroy() : near.write(bytes)));
  near.on('close', () => far.destroy()).on('error', () => {});
  far.on('close', () => near.destroy()).on('error', () => {});
});
const locateProxy = (): string => `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;

before(async () => {
  site = await startTestConsole();
  ({ token } = await site.call('tokens_create', { name: 'all', scopes: [...SCOPES] }));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  client = await connectConsole({ url: locateProxy(), token });
});
after(async () => {
  proxy.close();
  await site?.stop();
});

/** The console then reports the progress of even the shortest job. */
const fetchWithoutWaiting: typeof fetch = (url, init) => {
  const headers = new Headers(init?.headers);
  headers.set('prefer', 'wait=0');
  return fetch(url, { ...init, headers });
};

const countLines = async (): Promise<number> => (await client.call('fees_lines')).lines.length;

test("connecting checks the token, and takes the address of the console's page", async () => {
  await assert.rejects(connectConsole({ url: site.url, token: 'bbc_wrong' }), {
    code: 'RPC_TOKEN',
  });
  const made = await site.call('tokens_create', { name: 'data', scopes: ['data'] });
  const narrow = await connectConsole({ url: `${site.url}console/#/members`, token: made.token });
  assert.deepEqual(await narrow.call('data_points'), []);
  await assert.rejects(narrow.call('members_list'), (error) => hasCode(error, 'RPC_TOKEN'));
});

test('files go in and out, also when answers are lost', async () => {
  answersToLose = 1;
  const upload = await client.upload('members & more.csv', files.formatMemberList());
  const states: Progress['state'][] = [];
  const eager = await connectConsole({ url: site.url, token, fetch: fetchWithoutWaiting });
  const imported = await eager.call(
    'members_importList',
    { upload, mayChangePayment: true },
    { onProgress: ({ state }) => states.push(state) },
  );
  assertPublishedResult('members_importList', imported);
  assert.equal(imported.members.length, files.MEMBERS);
  assert.match(states.join(), /^(queued|running)/);

  const link = await client.call('members_exportList', { language: 'en' });
  assertPublishedResult('members_exportList', link);
  answersToLose = 1;
  assert.match(Buffer.from(await client.download(link)).toString(), /Member 01/);
  await assert.rejects(client.download({ ...link, url: `${link.url}0` }), { code: 'NOT_FOUND' });
});

test('a charge whose answer is lost is made once, and its amount is exact', async () => {
  const charge = { member: 1, text: 'Cable', amount: '1234.56' };
  answersToLose = 2;
  const { id } = await client.call('fees_addLine', charge);
  const { lines } = await client.call('fees_lines');
  assert.deepEqual(
    lines.map((line) => [line.id, line.cents]),
    [[id, '123456']],
  );
  await assert.rejects(client.call('fees_addLine', { ...charge, amount: '0.001' }), {
    code: 'USAGE',
    message: /amount/i,
  });
});

test('without any answer, the error has the key that finishes the call', async (t) => {
  const charge = { member: 2, text: 'Cable', amount: '1' };
  const send = t.mock.fn(fetch);
  const options = { url: locateProxy(), token, fetch: send, timeoutMs: 1500 };
  const impatient = await until('a connection', () =>
    connectConsole(options).catch(() => undefined),
  );
  answersToLose = Number.POSITIVE_INFINITY;
  const error = await impatient.call('fees_addLine', charge).catch((thrown: unknown) => thrown);
  answersToLose = 0;
  assert.ok(hasCode(error, 'OUTCOME_UNKNOWN'));
  const headers = new Headers(send.mock.calls.at(-1)?.arguments[1]?.headers);
  assert.equal(headers.get('prefer'), 'wait=0', 'the console must answer before the timeout');
  await client.call('fees_addLine', charge, { key: String(error.data.key) });
  assert.equal(await countLines(), 2);
});

test('an abort ends the repetitions', async () => {
  answersToLose = Number.POSITIVE_INFINITY;
  const signal = AbortSignal.timeout(50);
  await assert.rejects(client.call('session', {}, { signal }), { name: 'TimeoutError' });
  answersToLose = 0;
});

async function runRpc(...args: readonly string[]) {
  // The console's OpenRPC document exceeds the default buffer of 1 MiB.
  const options = { maxBuffer: 1 << 24 };
  const line = [PROGRAM, 'rpc', ...args];
  const { stdout } = await promisify(execFile)(process.execPath, line, options);
  return JSON.parse(stdout);
}

test('busbar rpc sends and saves files on the machine, and repeats by a key', async () => {
  const dir = ['--dir', site.dir];
  const [report, list] = [join(site.dir, '..', 'day.csv'), join(site.dir, '..', 'list.csv')];
  writeFileSync(report, files.formatReport(`${files.YEAR}-04-01`, 1));
  const imported = await runRpc(
    'data_import',
    'reading={"future":"omit"}',
    '--upload',
    report,
    ...dir,
  );
  assertPublishedResult('data_import', imported);
  assert.equal(imported[0].values.new, 96 * (files.MEMBERS + files.PRODUCERS));

  const save = ['members_exportList', 'language=en', '--out', list, ...dir];
  await runRpc(...save);
  assert.match(readFileSync(list, 'utf8'), /Member 01/);
  assert.equal(statSync(list).mode & 0o077, 0);
  await assert.rejects(runRpc(...save), /exists: name a new file/);

  const charge = [
    'fees_addLine',
    'member=3',
    'text=Cable',
    'amount=12.50',
    '--idempotency-key',
    'a',
  ];
  await assert.rejects(runRpc(...charge, '--out', `${list}2`, ...dir), /returns no file/);
  const remote = ['--rpc', site.url, '--token', token];
  assert.deepEqual(await runRpc(...charge, ...dir), await runRpc(...charge, ...remote));
  assert.equal(await countLines(), 3);
});

test('busbar rpc lists and describes the console, and still reaches the node', async () => {
  const [listed, document, status] = await Promise.all([
    runRpc('--list-console', '--json'),
    runRpc('rpc.discover', 'components=true', '--rpc', site.url, '--token', token),
    runRpc('node_status', '--dir', site.dir),
  ]);
  type Named = { readonly name: string };
  assert.deepEqual(
    listed.map(({ name }: Named) => name),
    document.methods.map(({ name }: Named) => name),
  );
  assert.ok(document.components.schemas.BillingCloseResult.properties.chargesCents);
  assert.equal(status.chainId, (await client.call('session')).chainId);
});

test('a script closes despite a question only with the hash of the preview', async () => {
  await client.call('members_save', { id: 1, details: { address: '' } });
  const to = `${files.YEAR}-04-01`;
  await assert.rejects(client.call('billing_close', { to }), { code: 'CHECK_FAILED' });
  const { questions, hash } = await client.call('billing_preview', { to });
  assert.match(questions[0]?.text ?? '', /Member 01/);
  assert.equal((await client.call('billing_close', { to, previewHash: hash })).outcome, 'closed');
});
