// Four validators of CometBFT under load, with the 145-byte transactions of cometbft/app.go: sealed
// orders for the minimal application, transfers for the one with an IAVL tree.
import { execFileSync, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { assert } from '../../../core/src/assert.js';
import type { KeyPair } from '../../../core/src/ids.js';
import {
  burstMs,
  type LoadedNetwork,
  post,
  type RpcTarget,
  sodium,
  type Submission,
} from '../load/offer.js';
import { buildGo, GO_TUNED } from './go.js';

const DOMAIN = Buffer.from('auctionbench/1');
const TYPES = { seal: 1, reveal: 2, clear: 3, transfer: 4 };
const targetOf = (i: number): RpcTarget => ({ url: `http://127.0.0.1:${26701 + 10 * i}` });
const TARGETS = [0, 1, 2, 3].map(targetOf);

const callOf = (method: string, params: object = {}): string =>
  JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
const ask = async (target: RpcTarget, method: string, params?: object) =>
  JSON.parse(await post(target, callOf(method, params))).result;
const askAll = (method: string) => Promise.all(TARGETS.map((target) => ask(target, method)));

interface CometOrder {
  readonly key: KeyPair;
  readonly period: number;
  readonly nonce: number;
  /** Energy, price and salt. */
  readonly secret: Buffer;
}

function signed(type: keyof typeof TYPES, { key, period, nonce, secret }: CometOrder): Submission {
  const body = Buffer.alloc(81);
  body.set(key.publicKey);
  body.writeUInt8(TYPES[type], 32);
  body.writeUInt32BE(period, 33);
  if (type === 'reveal') body.set(secret, 37);
  else body.set(createHash('sha256').update(secret).digest(), 41);
  return signBody(body, key, nonce);
}

/** Of one unit, from each account to the next, as in Busbar's load. */
function signTransfers(keys: readonly KeyPair[], batch: number, count: number): Submission[] {
  return Array.from({ length: count }, (_, i) => {
    const [from, to] = [i, i + 1].map((n) => keys[n % keys.length]) as [KeyPair, KeyPair];
    const body = Buffer.alloc(81);
    body.set(from.publicKey);
    body.writeUInt8(TYPES.transfer, 32);
    body.writeUInt32BE(batch, 33);
    body.writeUInt32BE(1, 37);
    body.set(to.publicKey, 41);
    return signBody(body, from, i);
  });
}

function signBody(body: Buffer, key: KeyPair, nonce: number): Submission {
  body.writeBigUInt64BE(BigInt(nonce), 73);
  const tx = Buffer.concat([body, key.sign(Buffer.concat([DOMAIN, body]))]).toString('base64');
  return { id: tx, call: callOf('broadcast_tx_sync', { tx }) };
}

function ordersOf(keys: readonly KeyPair[], period: number, count: number): readonly CometOrder[] {
  return Array.from({ length: count }, (_, i) => {
    const secret = randomBytes(36);
    secret.writeInt32BE((i % 2 === 0 ? -1 : 1) * (500 + ((i * 7) % 500)));
    secret.writeBigInt64BE(BigInt(100 + ((i * 37) % 180)), 4);
    return { key: keys[i % keys.length] as KeyPair, period, nonce: i, secret };
  });
}

/** A transaction that fails stays in its block, and would be measured as a cheap one. */
async function readBlock(height: string, hasReceipts: boolean): Promise<readonly string[]> {
  const receipts = hasReceipts ? await ask(targetOf(0), 'block_results', { height }) : {};
  for (const { code } of receipts.txs_results ?? []) assert(code === 0, `failed with code ${code}`);
  return (await ask(targetOf(0), 'block', { height })).block.data.txs;
}

async function untilLinked(): Promise<void> {
  for (let tries = 0; ; tries++) {
    const all = await askAll('net_info').catch(() => undefined);
    if (all?.every((info) => info.n_peers === '3')) return sleep(2000);
    assert(tries < 150, 'the nodes of CometBFT find each other: are ports 26700 to 26731 free?');
    await sleep(200);
  }
}

export async function startCometBft(
  dir: string,
  accounts: number,
  app: 'minimal' | 'iavl',
): Promise<LoadedNetwork> {
  const program = buildGo('cometbft');
  execFileSync(program, ['init', dir]);
  const env = { ...process.env, ...GO_TUNED };
  const nodes = TARGETS.map((_, i) =>
    spawn(program, ['node', dir, `${i}`, app], { env, stdio: 'ignore' }),
  );
  const ended = Promise.all(nodes.map((node) => once(node, 'exit')));
  const kill = (): void => {
    for (const node of nodes) node.kill('SIGKILL');
  };
  process.once('exit', kill);
  await untilLinked();
  const heard: { readonly height: string; readonly at: number }[] = [];
  const socket = new WebSocket(`${targetOf(0).url}/websocket`).on('message', (text) => {
    const height = JSON.parse(String(text)).result?.data?.value.header.height;
    if (height !== undefined) heard.push({ height, at: performance.now() });
  });
  await once(socket, 'open');
  socket.send(callOf('subscribe', { query: "tm.event='NewBlockHeader'" }));
  const keys = Array.from({ length: accounts }, () => sodium.keyPair(randomBytes(32)));
  let period = 0;
  const network: LoadedNetwork = {
    pids: nodes.map(({ pid }) => pid as number),
    targets: TARGETS,
    sign: async (count) =>
      app === 'iavl'
        ? signTransfers(keys, ++period, count)
        : ordersOf(keys, ++period, count).map((order) => signed('seal', order)),
    isIdle: async () => (await askAll('num_unconfirmed_txs')).every(({ total }) => total === '0'),
    // Blocks are read afterwards, so that it costs the nodes nothing while they are measured.
    async takeFinalTimes() {
      const finalAt = new Map<string, number>();
      for (const { height, at } of heard.splice(0))
        for (const tx of await readBlock(height, app === 'iavl')) finalAt.set(tx, at);
      return finalAt;
    },
    async auction() {
      const orders = ordersOf(keys, ++period, accounts);
      const step = (type: keyof typeof TYPES, count = accounts) =>
        burstMs(
          network,
          orders.slice(0, count).map((order) => signed(type, order)),
        );
      return {
        seal: await step('seal'),
        reveal: await step('reveal'),
        clear: await step('clear', 1),
      };
    },
    async stop() {
      socket.terminate();
      process.off('exit', kill);
      kill();
      await ended;
    },
  };
  return network;
}
