// The console's JSON-RPC on a real node: who may call which route, files, long work and repetition.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { until } from '../../test/support/until.js';
import { createApiSecret } from '../src/access/apiTokens.js';
import { derivePriceToken, issueLink } from '../src/access/links.js';
import { locateLocalAccess, readLocalAccess } from '../src/access/localAccess.js';
import { createSignUpLink } from '../src/access/operators.js';
import { SCOPES, type Scope } from '../src/access/scopes.js';
import type { FileLink, JsonResult, Route } from '../src/console/route.js';
import { type ResultOf, ROUTES, type RouteName } from '../src/console/routeTable.js';
import * as limits from '../src/console/server/limits.js';
import { OPERATOR, startTestConsole, type TestConsole } from './console.js';
import * as files from './monthFiles.js';

type Headers = Readonly<Record<string, string>>;

interface Answer {
  readonly status: number;
  readonly isReplayed: boolean;
  readonly result?: unknown;
  readonly error?: { code: number; message: string; data: Record<string, unknown> };
}

const ALL = Object.entries(ROUTES as Record<string, Route>);
const PUBLIC = ALL.filter(([, { access, scope }]) => access === 'operator' && scope !== 'page');
const MAKER = 'operator 2';
/** Every route refuses it as a parameter, after the token has been accepted. */
const PROBE = { noSuchField: 1 };
const LINE = { member: 1, text: 'Repair', amount: '12.50' };

let site: TestConsole;
/** The session of MAKER, whose password a restart of the test's node leaves alone. */
let session: string;
let full: string;
let serial = 0;

/** A mail server that never greets, which holds up the console's long work. */
const connections: Socket[] = [];
const silent = createServer((socket) => connections.push(socket.on('error', () => {})));

async function signUp(name: string): Promise<string> {
  const link = await site.useOffice(({ register }) => createSignUpLink(register, site.url));
  const response = await site.request('signUp', { ...OPERATOR, name, code: link.split('=')[1] });
  return ((await response.json()) as { token: string }).token;
}

const makeToken = async (scopes: readonly Scope[], name = `t${++serial}`, maker = session) =>
  (await site.call('tokens_create', { name, scopes: [...scopes] }, maker)).token;

const runSql = (sql: string) =>
  site.useOffice(({ register }) => register.transact(() => register.run(sql)));

const asToken = (token: string): Headers => ({ authorization: `Bearer ${token}` });
const withKey = (key: string, more: Headers = {}): Headers => ({ 'idempotency-key': key, ...more });
const AT_ONCE = { prefer: 'wait=0' };
/** As a proxy on this machine forwards a request. */
const viaProxy = (address: string, protocol = 'https'): Headers => ({
  'x-forwarded-for': address,
  'x-forwarded-proto': protocol,
});

function post(body: string, given: Headers = {}, signal: AbortSignal | null = null) {
  const headers = { 'content-type': 'application/json', ...asToken(full), ...given };
  return fetch(`${site.url}rpc`, { method: 'POST', headers, body, signal });
}

const formatCall = (method: string, params: unknown): string =>
  JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });

async function rpc(method: string, params?: unknown, headers?: Headers): Promise<Answer> {
  const response = await post(formatCall(method, params), headers);
  const isReplayed = response.headers.has('idempotent-replayed');
  return { status: response.status, isReplayed, ...((await response.json()) as object) };
}

const readCode = async (...call: Parameters<typeof rpc>) => (await rpc(...call)).error?.data.code;

async function succeed<Name extends RouteName>(name: Name, params?: object, headers?: Headers) {
  const { result, error } = await rpc(name, params, headers);
  assert.equal(error, undefined);
  return result as JsonResult<ResultOf<Name>>;
}

function upload(name: string, body: string, given: Headers = {}): Promise<Response> {
  const headers = { 'content-type': 'application/octet-stream', ...asToken(full), ...given };
  return fetch(`${site.url}api/upload?name=${name}`, { method: 'POST', headers, body });
}

const uploadFile = async (name: string, body: string): Promise<string> =>
  ((await (await upload(name, body)).json()) as { id: string }).id;

const download = ({ url }: Pick<FileLink, 'url'>, headers = asToken(full)): Promise<Response> =>
  fetch(site.url + url, { headers });

const countActions = async (action: string): Promise<number> =>
  (await site.call('audit_list', {})).filter((entry) => entry.action === action).length;

before(async () => {
  site = await startTestConsole({ price: '0.12' });
  session = await signUp(MAKER);
  full = await makeToken(SCOPES, 'monthly run');
  await once(silent.listen(0, '127.0.0.1'), 'listening');
});
after(async () => {
  await site.stop();
  for (const socket of connections) socket.destroy();
  silent.close();
});

test('a script imports and closes twice with the same keys, and all happens once', async () => {
  await succeed('settings_save', files.COMMUNITY);
  const closes = [];
  for (const isRepeat of [false, true]) {
    const list = await uploadFile('members.csv', files.formatMemberList());
    await succeed('members_importList', { upload: list, mayChangePayment: true }, withKey('list'));
    const report = await uploadFile('report.csv', files.formatReport(`${files.YEAR}-04-01`, 2));
    await succeed('data_import', { uploads: [report] }, withKey('"import"'));
    const close = await rpc('billing_close', { to: `${files.YEAR}-04-02` }, withKey('close'));
    assert.deepEqual([close.error, close.isReplayed], [undefined, isRepeat]);
    closes.push(close.result);
  }
  assert.deepEqual(closes[1], closes[0]);
  const entries = (await site.call('audit_list', {})).filter(({ token }) => token !== '');
  assert.deepEqual(
    entries.map(({ operator, token, action, outcome }) => [operator, token, action, outcome]),
    ['billing_close', 'data_import', 'members_importList', 'settings_save'].map((action) => [
      MAKER,
      'monthly run',
      action,
      'done',
    ]),
  );
  assert.ok((await site.call('tokens_list', {}))[0]?.usedMs);
});

test('a debit file can be asked for and fetched again, and stays one collection', async () => {
  const wish = { kind: 'debit', waitsForNotice: false };
  const create = () => succeed('bank_file_create', wish, withKey('debit'));
  const [{ id }, again] = await Promise.all([create(), create()]);
  assert.equal(again.id, id);
  const texts = new Set<string>();
  for (const headers of [withKey('file'), withKey('file'), {}]) {
    const link: FileLink = await succeed('bank_file_download', { id }, headers);
    for (const response of [await download(link), await download(link)])
      texts.add(await response.text());
    assert.deepEqual(
      [link.type, link.size],
      ['application/xml', Buffer.byteLength([...texts].join())],
    );
  }
  assert.ok(files.listTransfers([...texts].join()).length > 0);
  assert.equal((await succeed('bank_files')).length, 1);
  const other = { id: id + 1 };
  assert.equal(
    await readCode('bank_file_download', other, withKey('file')),
    'IDEMPOTENCY_CONFLICT',
  );
});

test('a download needs a token that could have asked for it', async () => {
  const reader = asToken(await makeToken(['read']));
  const zip = await succeed(
    'reports_statements',
    { from: `${files.YEAR}-04-01`, to: `${files.YEAR}-04-02` },
    reader,
  );
  assert.match(await (await download(zip, reader)).text(), /^PK/);
  const secret = await succeed('members_export', { id: 1 });
  for (const headers of [reader, asToken(await makeToken(['members'])), asToken(site.token)])
    assert.equal((await download(secret, headers)).status, 401);
  assert.equal((await download({ url: 'api/download/register.db' })).status, 404);
  assert.equal((await upload('a.csv', 'a', reader)).status, 403);
});

test('values are plain JSON, and an error names its parameter', async () => {
  await succeed('ledger_addOpening', {
    member: '2',
    number: 'A1',
    cents: '1250',
    date: `${files.YEAR}-03-01`,
  });
  await succeed('ledger_addOpening', {
    member: 3,
    number: 'A2',
    cents: 50,
    date: `${files.YEAR}-03-01`,
  });
  const openings = JSON.stringify(await succeed('ledger_openings'));
  assert.match(openings, /"cents":"1250"/);
  assert.match(openings, /"cents":"50"/);
  for (const [name, { describe, params }] of PUBLIC)
    if (describe === undefined && params.safeParse({}).success)
      assert.doesNotMatch(JSON.stringify(await rpc(name)), /"\$n"|"errors\.|OWN_FAULT/, name);
  for (const [method, params, param] of [
    ['points_writeOff', { cents: '12.50' }, 'cents'],
    ['points_writeOff', { cents: 2 ** 53 }, 'cents'],
    ['bank_split', { entry: 1, cents: ['1', { $n: '2' }] }, 'cents.1'],
    ['data_import', { uploads: ['a'], reading: { zone: 'UTC' } }, 'reading.zone'],
    ['members_get', {}, 'id'],
  ] as const) {
    const { error } = await rpc(method, params);
    assert.deepEqual([error?.code, error?.data], [-32602, { param, code: 'USAGE' }]);
    assert.ok(error?.message.includes(param.split('.')[0] ?? ''), error?.message);
  }
  const { error } = await rpc('members_get', { id: 9999 });
  assert.deepEqual([error?.code, error?.data], [-32000, { code: 'NOT_FOUND' }]);
});

test('a script is asked before a close or an import', async () => {
  const to = `${files.YEAR}-04-03`;
  const atNight = files.formatReport(to, 1).replaceAll('0,000;', '2,000;');
  const listKinds = async (report: string, reading: object = {}) => {
    const uploads = [await uploadFile('day.csv', report)];
    const [file] = await succeed('data_import', { uploads, reading });
    return [...new Set(file?.questions.map(({ kind }) => kind))];
  };
  assert.deepEqual(await listKinds(atNight), ['night']);
  assert.deepEqual(await listKinds(atNight, { accept: ['night'] }), []);
  assert.deepEqual(await listKinds(files.formatReport(`${files.YEAR + 3}-04-01`, 1)), ['future']);

  await succeed('members_save', { id: 6, details: { address: '' } });
  assert.equal(await readCode('billing_close', { to }), 'CHECK_FAILED');
  await succeed('billing_close', {
    to,
    previewHash: (await succeed('billing_preview', { to })).hash,
  });

  const row = `21,Member 21,AT00999912345,consumption,${to}`;
  const short = await uploadFile('short.csv', `member number,name,point,direction,from\n${row}\n`);
  const list = { upload: short, mayChangePayment: true };
  assert.equal(await readCode('members_importList', list), 'CHECK_FAILED');
  assert.equal((await succeed('session')).members, files.MEMBERS);
  await succeed('members_importList', { ...list, allowWarnings: true });
  assert.equal((await succeed('session')).members, files.MEMBERS + 1);
});

test('batches, notifications and malformed requests follow JSON-RPC 2.0', async () => {
  const call = formatCall('billing_schedule', {});
  const note = '{"jsonrpc":"2.0","method":"restore_dismiss"}';
  assert.equal((await post(note)).status, 204);
  const answers = (await (await post(`[${call},${note},1]`)).json()) as Answer[];
  assert.deepEqual(
    answers.map(({ error }) => error?.code),
    [undefined, -32600],
  );
  assert.equal(await countActions('restore_dismiss'), 2);
  for (const [body, headers, status, code] of [
    ['{', {}, 200, -32700],
    ['[]', {}, 200, -32600],
    [`[${call}]`, withKey('batch'), 200, -32600],
    [`[${Array(limits.MAX_BATCH_CALLS + 1).fill(call)}]`, {}, 200, -32000],
    [formatCall('members_get', [1]), {}, 200, -32602],
    [call, withKey('k'.repeat(256)), 400, -32000],
    [call, { 'content-type': 'application/x-www-form-urlencoded' }, 415, -32000],
  ] as const) {
    const response = await post(body, headers);
    const { error } = (await response.json()) as Answer;
    assert.deepEqual([response.status, error?.code], [status, code], body);
  }
});

test('every route refuses strangers, members, sessions and tokens that have ended', async () => {
  const [revoked, expired] = [await makeToken(SCOPES, 'old'), await makeToken(SCOPES, 'brief')];
  const [ofRemoved, ofRenewed] = [
    await makeToken(SCOPES, 'of removed', await signUp('removed')),
    await makeToken(SCOPES, 'of renewed', await signUp('renewed')),
  ];
  const ended = [revoked, expired, ofRemoved, ofRenewed];
  for (const token of ended) await succeed('billing_schedule', {}, asToken(token));
  await site.call('tokens_revoke', { name: 'old' });
  await runSql("UPDATE api_tokens SET expiresMs = createdMs WHERE name = 'brief'");
  await site.call('settings_removeOperator', { name: 'removed' });
  await signUp('removed');
  await signUp('renewed');
  const ofMember = await site.useOffice(({ register }) => [
    issueLink(register, 1).token,
    derivePriceToken(register, 1) ?? assert.fail(),
  ]);
  const link = await succeed('members_exportList', { language: 'en' });
  for (const token of ['', createApiSecret(), site.token, ...ofMember, ...ended]) {
    const from = () => ({ ...asToken(token), ...viaProxy(`2001:db8::${(++serial).toString(16)}`) });
    for (const name of [...Object.keys(ROUTES), 'rpc.discover']) {
      const { status, error } = await rpc(name, {}, from());
      assert.deepEqual([status, error?.data.code], [401, 'RPC_TOKEN'], name);
    }
    assert.equal((await download(link, from())).status, 401);
    if (token !== site.token) assert.equal((await upload('a.csv', 'a', from())).status, 401);
  }
});

test("no token reaches members' routes, operators, tokens or the page's own API", async () => {
  const ofOperators = ALL.filter(([, { access }]) => access === 'operator');
  const closed = ofOperators.filter(([, { scope }]) => scope === 'page').map(([name]) => name);
  assert.deepEqual(closed.sort(), [
    'approval_give',
    ...['backups_disks', 'backups_download', 'backups_setEncryption', 'backups_setFolder'],
    ...['inbox_download', 'neighbours_testAddress'],
    ...['recovery_newCode', 'recovery_turnOff', 'settings_invite', 'settings_removeOperator'],
    'settings_setPublicUrl',
    ...['settings_withdrawInvitations', 'tokens_create', 'tokens_list', 'tokens_revoke'],
  ]);
  const ofMembers = ALL.filter(([, { access }]) => access === 'member').map(([name]) => name);
  const ofSessions = ['signIn', 'signUp', 'confirm', 'job', 'constructor'];
  for (const token of [full, readLocalAccess(site.dir)?.token ?? assert.fail()]) {
    for (const name of closed)
      assert.equal(await readCode(name, {}, asToken(token)), 'NOT_ALLOWED');
    for (const name of [...ofMembers, ...ofSessions])
      assert.equal((await rpc(name, {}, asToken(token))).error?.code, -32601, name);
  }
  for (const [name] of ALL) assert.equal((await site.post(name, {}, full)).status, 401, name);
});

test('every route needs its own scope, and `read` opens only queries and exports', async () => {
  for (const own of SCOPES.filter((scope) => scope !== 'sensitive')) {
    const only = asToken(await makeToken([own, 'sensitive']));
    const { priceDecimals, operator } = await succeed('session', {}, only);
    assert.deepEqual([typeof priceDecimals, operator], ['number', '']);
    for (const [name, { scope, describe, isExport }] of PUBLIC) {
      const isRead = own === 'read' && (!describe || isExport === true);
      const isAllowed = scope === own || isRead || name === 'session';
      const { data } = (await rpc(name, PROBE, only)).error ?? {};
      if (isAllowed) assert.equal(data?.code, 'USAGE', `${name} with ${own}`);
      else assert.deepEqual(data, { scope, code: 'RPC_TOKEN' }, `${name} with ${own}`);
    }
  }
});

test('what needs the password in the page needs the scope `sensitive`', async () => {
  const plain = asToken(await makeToken(SCOPES.filter((scope) => scope !== 'sensitive')));
  const bare = PUBLIC.filter(
    ([, one]) => one.needsPassword === true && one.params.safeParse({}).success,
  );
  const guarded: [string, object][] = [
    ...bare.map(([name]): [string, object] => [name, {}]),
    ['billing_close', { month: `${files.YEAR}-04` }],
    ['bank_file_create', { kind: 'payout' }],
    ['members_erase', { id: 1 }],
    ['fees_addLine', LINE],
  ];
  for (const [name, params] of guarded) {
    const { error } = await rpc(name, params, plain);
    assert.deepEqual(error?.data, { scope: 'sensitive', code: 'RPC_TOKEN' }, name);
  }
  await succeed('members_revokeLink', { id: 1 }, plain);
});

test("a token changes nothing once its maker's role is auditor", async () => {
  const token = asToken(await makeToken(SCOPES, 'of auditor', await signUp('auditor')));
  await runSql("UPDATE operators SET role = 'auditor' WHERE name = 'auditor'");
  for (const [name, { describe, isExport }] of PUBLIC)
    assert.equal(
      await readCode(name, PROBE, token),
      describe && !isExport ? 'NOT_ALLOWED' : 'USAGE',
      name,
    );
  assert.equal((await upload('a.csv', 'a', token)).status, 403);
});

test('a token needs encryption, and wrong ones are limited without stopping a script', async () => {
  assert.equal((await rpc('session', {}, viaProxy('192.0.2.1', 'http'))).status, 403);
  const guess = () =>
    rpc('session', {}, { ...viaProxy('192.0.2.1'), ...asToken(createApiSecret()) });
  for (let i = 0; i < limits.WRONG_TOKENS_PER_ADDRESS.count; i++)
    assert.equal((await guess()).status, 401);
  assert.equal((await guess()).status, 429);
  await succeed('session', {}, viaProxy('192.0.2.1'));
});

test('the local token is private, works only without a proxy, and is logged', async () => {
  const { url, token } = readLocalAccess(site.dir) ?? assert.fail();
  assert.deepEqual([url, statSync(locateLocalAccess(site.dir)).mode & 0o077], [site.url, 0]);
  assert.equal(
    (await rpc('session', {}, { ...asToken(token), ...viaProxy('192.0.2.2') })).status,
    401,
  );
  await succeed('restore_dismiss', {}, asToken(token));
  const [entry] = await site.call('audit_list', {});
  assert.deepEqual([entry?.operator, entry?.token], ['', 'local']);
});

test('a key belongs to one call and its failure, but a refusal leaves it free', async () => {
  assert.equal(await readCode('fees_addLine', PROBE, withKey('line')), 'USAGE');
  const repeats = Array.from({ length: 5 }, () => rpc('fees_addLine', LINE, withKey('line')));
  assert.equal((await Promise.all(repeats)).filter(({ isReplayed }) => !isReplayed).length, 1);
  const reordered = { amount: LINE.amount, text: LINE.text, member: '1' };
  assert.ok((await rpc('fees_addLine', reordered, withKey('line'))).isReplayed);
  for (const [name, params] of [
    ['fees_addLine', { ...LINE, amount: '1' }],
    ['restore_dismiss', {}],
  ] as const)
    assert.equal(await readCode(name, params, withKey('line')), 'IDEMPOTENCY_CONFLICT');
  const reader = asToken(await makeToken(['read']));
  assert.equal(await readCode('fees_addLine', LINE, withKey('line', reader)), 'RPC_TOKEN');
  assert.equal(await countActions('fees_addLine'), 1);
  const fail = () => rpc('bank_file_cancel', { id: 99 }, withKey('cancel'));
  const first = await fail();
  assert.equal(first.error?.data.code, 'NOT_FOUND');
  assert.deepEqual(await fail(), { ...first, isReplayed: true });
});

test('long work queues, outlasts a lost connection, and ends with its token', async () => {
  const { port } = silent.address() as AddressInfo;
  await succeed('mail_setSettings', {
    host: '127.0.0.1',
    port,
    security: 'none',
    from: 'office@example.org',
  });
  await succeed('settings_save', { mail: 'office@example.org' });
  const doomed = asToken(await makeToken(['settings'], 'doomed'));
  const lost = new AbortController();
  const first = post(formatCall('mail_test', {}), withKey('mail'), lost.signal);
  await until('the mail server is called', () => connections.length === 1);
  lost.abort();
  await assert.rejects(first);
  const readState = async (name: string, headers: Headers) =>
    (await rpc(name, {}, headers)).error?.data;
  assert.deepEqual(await readState('mail_test', withKey('mail', AT_ONCE)), {
    state: 'running',
    code: 'STILL_RUNNING',
  });
  for (const [name, headers] of [
    ['bank_requests', withKey('query', AT_ONCE)],
    ['mail_test', withKey('second', { ...AT_ONCE, ...doomed })],
  ] as const)
    await until(
      `${name} is queued`,
      async () => (await readState(name, headers))?.state === 'queued',
    );
  await site.call('tokens_revoke', { name: 'doomed' });
  const waiting = rpc('mail_test', {}, withKey('mail'));
  connections[0]?.end('554 no service\r\n');
  const { error, isReplayed } = await waiting;
  assert.deepEqual([error?.code, isReplayed], [-32000, true]);
  assert.equal(await readCode('mail_test', {}, withKey('second')), 'RPC_TOKEN');
  assert.ok((await rpc('bank_requests', {}, withKey('query'))).isReplayed);
  assert.equal(connections.length, 1);
});

const ORIGIN = 'https://tools.example';

async function readAllowedOrigin(path: string, origin: string): Promise<string | null> {
  const response = await fetch(site.url + path, { method: 'OPTIONS', headers: { origin } });
  return response.headers.get('access-control-allow-origin');
}

test('after a kill, a repeat gets the first outcome or learns of the interruption', async () => {
  const line = await succeed('fees_addLine', LINE, withKey('line'));
  assert.equal(await readCode('mail_test', {}, withKey('cut', AT_ONCE)), 'STILL_RUNNING');
  await until('the mail server is called', () => connections.length === 2);
  const local = asToken(readLocalAccess(site.dir)?.token ?? '');
  assert.equal(await readAllowedOrigin('rpc', ORIGIN), null);
  await site.halt('SIGKILL');
  // For the next test.
  const config = join(site.dir, 'node.toml');
  const text = readFileSync(config, 'utf8');
  writeFileSync(config, text.replace(/^\[console]$/m, `[console]\norigins = ["${ORIGIN}"]`));
  await site.start();
  assert.deepEqual(await succeed('fees_addLine', LINE, withKey('line')), line);
  assert.equal(await readCode('mail_test', {}, withKey('cut')), 'INTERRUPTED');
  assert.deepEqual([connections.length, await countActions('fees_addLine')], [2, 1]);
  assert.equal((await rpc('session', {}, local)).status, 401);
});

test('a listed origin may call what a token reaches, and nothing else', async () => {
  for (const path of ['rpc', 'api/upload', 'api/download/a']) {
    assert.equal(await readAllowedOrigin(path, ORIGIN), ORIGIN);
    assert.equal(await readAllowedOrigin(path, 'https://other.example'), null);
  }
  assert.equal(await readAllowedOrigin('api/signIn', ORIGIN), null);
  const refused = await post('{}', { origin: ORIGIN, ...asToken('') });
  assert.deepEqual(
    [refused.status, refused.headers.get('access-control-allow-origin')],
    [401, ORIGIN],
  );
});

test('an erasure removes stored replies and downloads, and a repeat does nothing', async () => {
  const { id } = await succeed('members_save', {
    details: { name: 'Member 99' },
    points: [],
    removed: [],
  });
  const link = await succeed('members_exportList', { language: 'en' });
  await succeed('members_erase', { id, force: true }, withKey('erase'));
  assert.equal((await download(link)).status, 404);
  const { error } = await rpc('fees_addLine', LINE, withKey('line'));
  assert.deepEqual(error?.data, { outcome: 'done', code: 'OUTCOME_EXPIRED' });
  assert.equal(await countActions('fees_addLine'), 1);
  assert.doesNotMatch(site.log, /bbc_|hit a bug/);
});
