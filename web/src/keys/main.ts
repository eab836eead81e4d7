// The worker that holds the key of a household without a program at home: the key is open here and
// nowhere else, and only what it signed leaves. One tab of a browser does it at a time: two would
// bid against each other.
import type { Asked } from '../../../rpc/src/client/given.js';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIn } from '../../../core/src/ids.js';
import { HomeEvents } from '../../../client/src/events.js';
import { homeChainFrom } from '../belief/genesis.js';
import { Headers, trustedIn } from '../belief/headers.js';
import { nodeAt } from '../belief/node.js';
import { answerOf } from './asked.js';
import { BrowserKeep, forgetKept } from './kept.js';
import { makeFile, openForm, readForm } from '../../../client/src/keyFile.js';
import type { KeyAnswer, KeyQuestion, KeyTask } from './messages.js';
import { nodesAt } from './nodes.js';
import { liveIn, type OwnHome, walletIn } from './ownHome.js';

type Open = Extract<KeyTask, { is: 'open' }>;

/** A tab that was just closed, or loaded anew, needs a moment to let go. */
const WAIT_MS = 1500;

let ownHome: OwnHome | undefined;

/** Held until the worker ends, or `work` fails. Throws STORE_LOCKED. */
function alone<T>(work: () => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(WAIT_MS);
    const held = navigator.locks.request('busbar key', { signal }, async () => {
      resolve(await work());
      return new Promise<void>(() => undefined);
    });
    held.catch((error: unknown) => {
      const isTaken = error instanceof DOMException && error.name === 'TimeoutError';
      reject(isTaken ? new ProtocolError('STORE_LOCKED', 'another tab is using the key') : error);
    });
  });
}

interface Owner {
  readonly account: string;
  /** Hex. */
  readonly publicKey: string;
}

/** Whether the chain has the account, and the token of the link may trade for it. */
async function checkAccess(node: Asked, { account, publicKey }: Owner): Promise<void> {
  await node.call('account_get', { account }).catch((error: ProtocolError) => {
    if (error.code !== 'NOT_FOUND') throw error;
    throw new ProtocolError('NOT_ADMITTED', 'no account has this key', { account, publicKey });
  });
  const { scopes, accounts } = await node.call('session_get', {});
  const isFor = scopes.includes('operate') || accounts.includes(account);
  if (!scopes.includes('trade') || !isFor)
    throw new ProtocolError('NOT_ALLOWED', 'the link is not for this account');
}

async function open({ file, name, passphrase, around }: Open): Promise<{ account: string }> {
  const seed = await openForm(readForm(file), passphrase);
  const node = nodeAt(present(around.places[0], 'whoever served the page'));
  const home = await homeChainFrom(node, around.chain);
  const publicKey = toHex(publicKeyOf(seed));
  // It may have replaced a lost one.
  const found = await node.call('account_find', { publicKey });
  const wallet = walletIn({ seed, account: accountIn(found.account ?? '') }, name, home);
  const { account } = wallet;
  await checkAccess(node, { account, publicKey });
  // The same key may be at home in another chain.
  const keep = await BrowserKeep.open(`${toHex(home.chain.chainId)}/${account}`, seed);
  const events = new HomeEvents();
  const headers = new Headers(home, trustedIn(around.trusted));
  const nodes = nodesAt(around.places, { keep, events, chainId: home.chain.chainId });
  ownHome = await liveIn({ wallet, home, headers, events, nodes, keep });
  return { account };
}

async function work(task: KeyTask): Promise<unknown> {
  if (task.is === 'open') return alone(() => open(task));
  if (task.is === 'forget') return forgetKept(task.account);
  if (task.is === 'look') return readForm(task.file).version !== 'plain';
  if (task.is === 'my')
    return answerOf(present(ownHome, 'the key is open'), task.method, task.params);
  const { plain, passphrase } = task;
  return makeFile(
    passphrase,
    plain === undefined ? undefined : await openForm(readForm(plain), ''),
  );
}

const say = (answer: KeyAnswer): void => postMessage(answer);

addEventListener('message', ({ data: { id, task } }: MessageEvent<KeyQuestion>) => {
  work(task).then(
    (result) => say({ id, result }),
    (error: unknown) => {
      const { code, message, data } =
        error instanceof ProtocolError ? error : { code: 'BUG', message: String(error), data: {} };
      say({ id, error: { code, message, data } });
    },
  );
});
