// The operator's gateway: its file, its keys, its folder, and a forwarder for each meter. It needs
// a node at its first start alone: from then on it knows the chain's clock, and counts without one.
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { type RpcClient } from '../../../rpc/src/client/typedClient.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { parseClock } from '../../../client/src/agent/clock.js';
import { type Secret, walletOf } from '../../../client/src/agent/wallet.js';
import type { Weight } from '../../../client/src/events.js';
import { makeFolder, writeDurably, writeJsonDurably } from '../../../home/src/folder/durable.js';
import { Notebook } from '../../../home/src/folder/notebook.js';
import { meterForm } from '../../../home/src/meters/settings.js';
import { hold } from '../../../home/src/serve/door.js';
import { nodeBackend } from '../../../platform/src/crypto/backend.js';
import { readKeyFile } from '../../../platform/src/keyfile.js';
import { addressOf, connectTo, type NodeOptions, type Parameters } from '../connection/client.js';
import { readKeyInfo } from '../keys/keyInfo.js';
import { type KeyOptions, passwordOf } from '../keys/keystore.js';
import { readText } from '../../../formats/src/files/read.js';
import { accountOfPublicKey, bytesOf } from '../signing/submit.js';
import { Batcher } from './batcher.js';
import { Forwarder } from './forwarder.js';
import { issueText } from './words.js';

const MAX_FILE_BYTES = 1 << 20;
const MAX_METERS = 500;

const entryForm = z.strictObject({
  /** For the log; default: the name of the key file. */
  name: z.string().min(1).max(64).optional(),
  key: z.string().min(1).max(1000),
  meter: meterForm.refine(
    ({ kind }) => kind !== 'post' && kind !== 'simulated',
    'a gateway does not support posted or simulated meters: use mqtt, or busbar meter simulate',
  ),
});
const fileForm = z.strictObject({ meters: z.array(entryForm).min(1).max(MAX_METERS) });
type Entry = z.output<typeof entryForm>;

const whole = z.string().regex(/^[0-9]{1,19}$/);
/** What never changes of a chain. */
const chainForm = z.object({
  chainId: z.string().regex(/^[0-9a-f]{64}$/),
  demo: z.boolean(),
  clock: z.object({
    wallStartMs: whole,
    chainStartMs: whole,
    rate: whole,
    steppedMs: whole.optional(),
  }),
});
type KeptChain = z.output<typeof chainForm>;

export interface GatewayOptions extends NodeOptions, KeyOptions {
  readonly say: (weight: Weight, text: string) => void;
}

export interface Gateway {
  /** Rejects where it cannot go on. */
  readonly failed: Promise<unknown>;
  close(): Promise<void>;
}

function readAs<T>(form: z.ZodType<T>, file: string): T {
  const parsed = form.safeParse(parseJson(readText(file, MAX_FILE_BYTES), file));
  if (parsed.success) return parsed.data;
  throw new ProtocolError('FILE_FORMAT', `${file}: ${issueText(parsed.error)}`, { file });
}

async function chainIn(state: string, client: RpcClient): Promise<KeptChain> {
  const path = join(state, 'chain.json');
  if (!existsSync(path))
    writeJsonDurably(path, chainForm.parse(await client.call('chain_parameters', {})));
  return readAs(chainForm, path);
}

/** One password opens them all. Throws KEY_FILE. */
async function keysOf(paths: readonly string[], demo: boolean, options: KeyOptions) {
  const isLocked = paths.some((path) => !readKeyInfo(path).plain);
  const password = isLocked ? await passwordOf(options, 'Password of the keys: ') : undefined;
  const seen = new Set<string>();
  return paths.map((path): Secret => {
    const stored = readKeyFile(path, {
      allowPlain: demo,
      ...(password !== undefined && { password }),
    });
    if (stored.kind !== 'ed25519')
      throw new ProtocolError(
        'KEY_FILE',
        `${path}: not a key that can sign readings: give the meter's key file`,
      );
    const publicKey = publicKeyOf(stored.secret);
    if (seen.has(toHex(publicKey)))
      throw new ProtocolError(
        'KEY_FILE',
        `${path}: another meter uses this key, but each meter needs its own`,
      );
    seen.add(toHex(publicKey));
    return { seed: stored.secret, publicKey };
  });
}

/** So long, terms of markets are taken as they were. */
const PARAMETERS_MS = 60_000;

/** All meters share one question. Its promises throw GENESIS where the node is of another chain. */
function parametersOf(client: RpcClient, chainId: string, state: string) {
  let asked: { readonly answer: Promise<Parameters>; readonly atMs: number } | undefined;
  const ask = async (): Promise<Parameters> => {
    const parameters = await client.call('chain_parameters', {});
    if (parameters.chainId === chainId) return parameters;
    throw new ProtocolError(
      'GENESIS',
      `${state} belongs to a different chain than the node: move it elsewhere`,
    );
  };
  return (): Promise<Parameters> => {
    if (asked === undefined || performance.now() - asked.atMs > PARAMETERS_MS) {
      asked = { answer: ask(), atMs: performance.now() };
      asked.answer.catch(() => {
        asked = undefined;
      });
    }
    return asked.answer;
  };
}

/** The name of a new file has to be on the disk too. */
function notebookAt(path: string): Notebook {
  if (!existsSync(path)) writeDurably(path, '');
  return new Notebook(path);
}

interface Place {
  readonly dir: string;
  readonly state: string;
  readonly client: RpcClient;
  readonly batcher: Batcher;
}

async function forwardersOf(entries: readonly Entry[], place: Place, options: GatewayOptions) {
  const { dir, state, client, batcher } = place;
  const chain = await chainIn(state, client);
  const paths = entries.map(({ key }) => resolve(dir, key));
  const keys = await keysOf(paths, chain.demo, options);
  const clock = parseClock(chain.clock);
  await clock.refresh?.(client);
  const signing = { chainId: asHash(bytesOf(chain.chainId)), backend: nodeBackend() };
  const parameters = parametersOf(client, chain.chainId, state);
  return entries.map(({ key, name = key, meter: settings }, i) => {
    const secret = keys[i] as Secret;
    const wallet = async () => {
      const node = { client, parameters: await parameters() };
      const meter = { ...secret, account: await accountOfPublicKey(node, secret.publicKey) };
      return walletOf({ name, owner: meter, meter }, signing);
    };
    const ofKey = printAccount(accountIdOf(signing.chainId, secret.publicKey));
    return new Forwarder({
      ...{ dir, settings, client, clock, wallet, parameters, batcher },
      entry: { place: i, publicKey: secret.publicKey },
      keep: notebookAt(join(state, `${ofKey}.jsonl`)),
      say: (weight, text) => options.say(weight, `${name}: ${text}`),
    });
  });
}

/** Throws what is wrong with file, keys or folder, and STORE_LOCKED where it runs already. */
export async function startGateway(file: string, options: GatewayOptions): Promise<Gateway> {
  const { meters } = readAs(fileForm, file);
  const client = connectTo(addressOf(options));
  const state = `${resolve(file)}.state`;
  makeFolder(state);
  const lock = createServer((_, response) => response.end());
  const taken = new ProtocolError(
    'STORE_LOCKED',
    `a gateway is already running with ${file}: stop it first`,
  );
  await hold(lock, join(state, 'running.sock'), taken);
  let forwarders: readonly Forwarder[] = [];
  const batcher = new Batcher(client);
  const close = async (): Promise<void> => {
    batcher.close();
    await Promise.all(forwarders.map((one) => one.close()));
    lock.close();
  };
  try {
    forwarders = await forwardersOf(
      meters,
      { dir: dirname(file), state, client, batcher },
      options,
    );
  } catch (error) {
    await close();
    throw error;
  }
  return { failed: Promise.race(forwarders.map((one) => one.run())), close };
}
