// Four validators of CometBFT under load, with the 145-byte transactions of cometbft/app.go: sealed
// orders for the minimal application, transfers for the one with an IAVL tree.
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { assert } from '../../../core/src/assert.js';
import type { KeyPair } from '../../../core/src/ids.js';
import {
  type LoadedNetwork,
  post,
  type RpcTarget,
  sodium,
  type Submission,
} from '../load/offer.js';
import { buildGo, GO_TUNED } from './go.js';
import { toHex } from '../../../core/src/bytes.js';

const DOMAIN = Buffer.from('auctionbench/1');
const TYPES = { minimal: 1, iavl: 2 };
/** Each network takes eight ports. */
let nextPort = 26700;

export interface CometOptions {
  readonly app: keyof typeof TYPES;
  readonly settings: 'tuned' | 'defaults';
}

const callOf = (method: string, params: object = {}): string =>
  JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
const ask = async (target: RpcTarget, method: string, params?: object) =>
  JSON.parse(await post(target, callOf(method, params))).result;
const askAll = (targets: readonly RpcTarget[], method: string) =>
  Promise.all(targets.map((target) => ask(target, method)));

/** A transfer of one unit to the next account, as in Busbar's load, or a sealed order. */
function signTx(keys: readonly KeyPair[], type: number, batch: number, nonce: number): Submission {
  const [from, to] = [nonce, nonce + 1].map((n) => keys[n % keys.length]) as [KeyPair, KeyPair];
  const body = Buffer.alloc(81);
  body.set(from.publicKey);
  body.writeUInt8(type, 32);
  body.writeUInt32BE(batch, 33);
  body.writeUInt32BE(1, 37);
  body.set(to.publicKey, 41);
  body.writeBigUInt64BE(BigInt(nonce), 73);
  const tx = Buffer.concat([body, from.sign(Buffer.concat([DOMAIN, body]))]).toString('base64');
  return { id: tx, call: callOf('broadcast_tx_sync', { tx }) };
}

/** A transaction that fails stays in its block, and would be measured as a cheap one. */
async function readBlock(node: RpcTarget, height: string, hasReceipts: boolean): Promise<string[]> {
  const receipts = hasReceipts ? await ask(node, 'block_results', { height }) : {};
  for (const { code } of receipts.txs_results ?? []) assert(code === 0, `failed with code ${code}`);
  return (await ask(node, 'block', { height })).block.data.txs;
}

async function untilLinked(targets: readonly RpcTarget[]): Promise<void> {
  for (let tries = 0; ; tries++) {
    const all = await askAll(targets, 'net_info').catch(() => undefined);
    if (all?.every((info) => info.n_peers === '3')) return sleep(2000);
    assert(tries < 150, 'the nodes of CometBFT find each other: are ports 26700 to 26760 free?');
    await sleep(200);
  }
}

type OnEvent = (value: { readonly header: { readonly height: string } }) => void;

/** Returns a function that subscribes again if the node has closed the socket during a pause. */
function createSubscriber({ url }: RpcTarget, queries: readonly string[], onEvent: OnEvent) {
  let socket: WebSocket | undefined;
  return async (): Promise<void> => {
    if (socket?.readyState === WebSocket.OPEN) return;
    socket = new WebSocket(`${url}/websocket`).on('message', (text) => {
      const value = JSON.parse(String(text)).result?.data?.value;
      if (value !== undefined) onEvent(value);
    });
    await once(socket, 'open');
    for (const query of queries) socket.send(callOf('subscribe', { query }));
  };
}

function spawnValidators(dir: string, { app, settings }: CometOptions) {
  const [program, port] = [buildGo('cometbft'), nextPort];
  nextPort += 8;
  execFileSync(program, ['init', dir, `${port}`]);
  const env = { ...process.env, ...(settings === 'tuned' && GO_TUNED) };
  const nodes = [0, 1, 2, 3].map((i) =>
    spawn(program, ['node', dir, `${port}`, `${i}`, app, settings], { env, stdio: 'ignore' }),
  );
  const ended = Promise.all(nodes.map((node) => once(node, 'exit')));
  const stop = async (): Promise<void> => {
    process.off('exit', stop);
    for (const node of nodes) node.kill('SIGKILL');
    await ended;
  };
  process.once('exit', stop);
  const targets = nodes.map((_, i) => ({ url: `http://127.0.0.1:${port + 2 * i + 1}` }));
  return { pids: nodes.map(({ pid }) => pid as number), targets, stop };
}

export async function startCometBft(
  dir: string,
  accounts: number,
  options: CometOptions,
): Promise<LoadedNetwork> {
  const { pids, targets, stop } = spawnValidators(dir, options);
  await untilLinked(targets);
  const pickNode = (index: number): RpcTarget => targets[index % targets.length] as RpcTarget;
  const heard: { readonly height: string; readonly at: number }[] = [];
  const onBlock: OnEvent = ({ header: { height } }) =>
    heard.push({ height, at: performance.now() });
  const subscribers = [createSubscriber(pickNode(0), ["tm.event='NewBlockHeader'"], onBlock)];
  const keys = Array.from({ length: accounts }, () => sodium.keyPair(randomBytes(32)));
  let [batch, events] = [0, 0];
  return {
    pids,
    targets,
    stop,
    async sign(count) {
      for (const subscribe of subscribers) await subscribe();
      batch += 1;
      return Array.from({ length: count }, (_, i) => signTx(keys, TYPES[options.app], batch, i));
    },
    isIdle: async () =>
      (await askAll(targets, 'num_unconfirmed_txs')).every(({ total }) => total === '0'),
    // Blocks are read afterwards, so that it costs the nodes nothing while they are measured.
    async takeFinalTimes() {
      const finalAt = new Map<string, number>();
      for (const { height, at } of heard.splice(0))
        for (const tx of await readBlock(pickNode(0), height, options.app === 'iavl'))
          finalAt.set(tx, at);
      return finalAt;
    },
    subscribeAccounts() {
      for (const [index, { publicKey }] of keys.entries()) {
        const queries = ['sender', 'recipient'].map((as) => `transfer.${as}='${toHex(publicKey)}'`);
        subscribers.push(createSubscriber(pickNode(index), queries, () => events++));
      }
    },
    countEvents: () => events,
  };
}
