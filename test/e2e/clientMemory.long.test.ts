// Decision 0018: whatever one token sends and leaves unread, a node, a home and a console with a
// heap of 256 MiB go on, serve other tokens, and name the client in their log.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { startTestConsole } from '../../community/test/console.js';
import { RPC_MAX_BATCH, RPC_MAX_CONNECTIONS } from '../../core/src/limits.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { askRunning } from '../../home/src/serve/door.js';
import { Community } from '../../home/test/community.js';
import { nodePaths, writeNodeFiles } from '../../lab/src/network/files.js';
import { makeNetwork } from '../../lab/src/network/local.js';
import { rpcUrl } from '../../lab/src/network/plan.js';
import { loadOptions } from '../../node/src/config.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { floodOverHttp, floodOverWebSockets, writeBatch } from '../support/flood.js';
import { createTempFolder } from '../support/tempFolder.js';
import { until } from '../support/until.js';

// Needs its own process: the programs that it starts inherit this limit.
process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --max-old-space-size=256`;

const GREEDY = 'b'.repeat(32);
const DISCOVERIES = writeBatch(RPC_MAX_BATCH, 'rpc.discover');
/** Parsed, this request of 1 MB takes twenty times as much. */
const SWELLING = writeBatch(RPC_MAX_BATCH, 'rpc.discover', { x: Array(320).fill({}) });
const WAVE_MS = 4000;

interface Reply {
  readonly result?: { readonly height?: { readonly final: string }; readonly token?: string };
}

/** Undefined if the server took no connection. */
async function post(url: string, token: string, body: string): Promise<Reply[] | undefined> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const sent = fetch(url, { method: 'POST', headers: { ...headers, connection: 'close' }, body });
  return sent.then((response) => response.json() as Promise<Reply[]>).catch(() => undefined);
}

const call = async (url: string, token: string, method: string, params = {}) =>
  (await post(url, token, writeBatch(1, method, params)))?.[0]?.result;

function startProgram(t: TestContext, args: readonly string[]): { log: string } {
  const child = spawn(process.execPath, [PROGRAM, ...args]);
  t.after(() => child.kill('SIGKILL') && once(child, 'exit'));
  const output = { log: '' };
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output.log += text;
    });
  return output;
}

/** Each wave's connections stay open until the last wave is over. */
async function sendWaves(count: number, send: () => Socket[], check: () => Promise<void>) {
  const sockets: Socket[] = [];
  try {
    for (let wave = 0; wave < count; wave++) {
      sockets.push(...send());
      await sleep(WAVE_MS);
      await check();
    }
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}

function checkLog(log: string, client: string, secret: string): void {
  const lines = log.split('\n').filter((line) => line.includes('its limit of memory'));
  assert.equal(lines.filter((line) => line.includes(client)).length, 1, log);
  assert.ok(!log.includes(secret));
}

async function startNode(t: TestContext) {
  const dir = createTempFolder('client-memory');
  const clock = { rate: 60, wallStartMs: Date.now(), chainStartMs: 900_000 };
  const prices = { retail: '0.30', feedIn: '0.08', currency: 'EUR' };
  const { plan } = await makeNetwork(
    dir,
    { kind: 'dev', market: undefined, rate: 60, homes: 1, validators: 1 },
    { names: ['ann'], green: () => true, ...prices, ...clock },
  );
  writeNodeFiles(dir, plan, 'warn');
  const node = plan.nodes[0] ?? assert.fail();
  const { config } = nodePaths(dir, node.name);
  const tokens = [node.token, GREEDY].map((token) => ({ token, scopes: ['read'] }));
  writeFileSync(loadOptions(config).rpc.tokens ?? assert.fail(), JSON.stringify(tokens));
  const configs = plan.nodes.flatMap(({ name }) => ['--config', nodePaths(dir, name).config]);
  const output = startProgram(t, ['start', ...configs]);
  const url = new URL(rpcUrl(node)).href;
  const readHeight = async () => (await call(url, node.token, 'node_status'))?.height?.final;
  await until(() => output.log, readHeight);
  const check = async (): Promise<void> => {
    const height = (await readHeight()) ?? assert.fail(`the other token is served:\n${output.log}`);
    await until('a further block', async () => {
      return ((await readHeight()) ?? assert.fail(output.log)) !== height;
    });
  };
  return { url, output, check };
}

for (const [kind, body] of Object.entries({ large: DISCOVERIES, swelling: SWELLING })) {
  test(`a node outlasts unread ${kind} batches over WebSockets`, async (t) => {
    const { url, output, check } = await startNode(t);
    const flood = { url: `${url}ws`, token: GREEDY, body, connections: 64 };
    await sendWaves(5, () => floodOverWebSockets(flood, 16), check);
    checkLog(output.log, 'token 2', GREEDY);
  });

  test(`a node outlasts unread ${kind} batches over HTTP`, async (t) => {
    const { url, output, check } = await startNode(t);
    const flood = { url, token: GREEDY, body, connections: RPC_MAX_CONNECTIONS / 2 };
    await sendWaves(5, () => floodOverHttp(flood), check);
    checkLog(output.log, 'token 2', GREEDY);
    await until('the token is served again', () => call(url, GREEDY, 'rpc.discover'));
  });
}

test('a home outlasts the unread batches of its owner and of a program', async (t) => {
  const community = await Community.open({ homes: ['ann'], rate: 1, nodes: { v1: undefined } });
  const dir = community.folder('ann', { uses: 0, makes: 0 });
  const output = startProgram(t, ['home', 'start', '--dir', dir]);
  t.after(() => community.close());
  const url = await until('the home runs', async () => {
    return ((await askRunning(homePaths(dir), '/status', {})) as { url?: string } | undefined)?.url;
  });
  const owner = readFileSync(homePaths(dir).token, 'utf8').trim();
  const added = await call(url, owner, 'my_program_add', { name: 'panel', dailyLimit: null });
  const program = added?.token ?? assert.fail();
  for (const [token, other, client] of [
    [owner, program, "the member's token"],
    [program, owner, 'the program panel'],
  ] as const) {
    const check = async () => assert.ok(await call(url, other, 'my_home'), output.log);
    // More than a client's share of connections: a program's share of the processor can keep it
    // from ever filling its share of memory.
    await sendWaves(
      3,
      () => floodOverHttp({ url, token, body: DISCOVERIES, connections: 80 }),
      check,
    );
    checkLog(output.log, client, token);
    await until('the token is served again', () => call(url, token, 'my_home'));
  }
});

test("a console outlasts a script's unread batches, and a page's waiting requests", async (t) => {
  const site = await startTestConsole();
  t.after(() => site.stop());
  const create = async (name: string) =>
    (await site.call('tokens_create', { name, scopes: ['read'] })).token;
  const [token, other] = [await create('greedy'), await create('other')];
  const url = `${site.url}rpc`;
  const check = async () => assert.ok(await call(url, other, 'session'), site.log);
  const body = writeBatch(16, 'rpc.discover');
  await sendWaves(3, () => floodOverHttp({ url, token, body, connections: 120 }), check);
  checkLog(site.log, 'the token greedy', token);
  await until('the token is served again', () => call(url, token, 'session'));
  const page = { url: `${site.url}api/session`, token: site.token, connections: 120 };
  await sendWaves(1, () => floodOverHttp({ ...page, body: SWELLING }), check);
  checkLog(site.log, 'the operator operator 1', site.token);
  assert.doesNotMatch(site.log, /out of memory|OUT_OF_MEMORY/i);
});
