// The worker of the page: headers and proofs are checked here, so that the page never waits for it.
// It believes what a quorum of the validators signed, beginning with the chain of the link.
import type { Asked as Node } from '../../../rpc/src/client/given.js';
import { toHex } from '../../../core/src/bytes.js';
import type { ProtocolError } from '../../../core/src/errors.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { checkAnswer } from './checks.js';
import { checkEvent } from './event.js';
import { proofFile } from './file.js';
import { homeChainFrom } from './genesis.js';
import { Headers, keptOf, trustedIn } from './headers.js';
import type { Kept, Place, Said, Task, ToChecker, Verdict } from './messages.js';
import { blameFor, givenBy, giverOf, loaded, nodeAt } from './node.js';
import { isChainShorter, listOtherNodes } from './shorter.js';

interface Begun {
  readonly home: HomeChain;
  readonly headers: Headers;
  readonly isFirstUse: boolean;
}

let place: Place;
let kept: Kept | undefined;
let begun: Promise<Begun> | undefined;
let isShorter = false;

const say = (said: Said): void => postMessage(said);

async function begin(node: Node): Promise<Begun> {
  const home = await homeChainFrom(node, kept?.chain ?? '');
  const isFirstUse = kept?.isFirstUse ?? true;
  return { home, headers: new Headers(home, trustedIn(kept?.trusted), kept?.unproved), isFirstUse };
}

function tell({ home, headers, isFirstUse }: Begun, isClockWrong = false): void {
  const { newest, newestMs, isStale } = headers;
  const chain = toHex(home.chain.chainId);
  const { currency } = home;
  const { priceDecimals } = home.chain;
  say({
    news: {
      kept: { chain, isFirstUse, trusted: keptOf(newest), unproved: headers.unproved },
      ...{ currency, priceDecimals, newestMs, isStale, isClockWrong, isShorter },
    },
  });
}

async function verdictOf(task: Task, node: Node): Promise<Verdict> {
  begun ??= givenBy(node, begin(node));
  // Another node may have the right file.
  begun.catch(() => {
    begun = undefined;
  });
  const checking = await begun;
  const { home, headers } = checking;
  if (task.is === 'event') return checkEvent(task.place, { home, headers, node });
  if (task.is === 'statement' || task.is === 'verify') {
    // Bills are looked at now and then: what makes them is loaded when one is wanted.
    const { statementTask } = await loaded(import('./statement.js'));
    return statementTask(task, { home, node });
  }
  if (task.is === 'finding')
    return (await loaded(import('./finding.js'))).checkFinding(task.text, node, home);
  if (task.is === 'file') return proofFile(task, { home, headers, node });
  if (task.is === 'answer') return checkAnswer(task, { home, headers, node });
  let isClockWrong = false;
  try {
    await headers.look(node);
    isShorter = false;
  } catch (error) {
    const { code } = error as ProtocolError;
    isClockWrong = code === 'FROM_FUTURE';
    // One that is behind has not lied.
    if (code !== 'NOT_FOUND') throw error;
    isShorter = await isChainShorter(headers.newest, node, await listOtherNodes(place, node));
  } finally {
    tell(checking, isClockWrong);
  }
  return { is: 'told' };
}

async function work(task: Task): Promise<Verdict> {
  const node = nodeAt(place);
  try {
    return await verdictOf(task, node);
  } catch (error) {
    const code = blameFor(error);
    return code === undefined ? { is: 'told' } : { is: 'broken', by: giverOf(error, node), code };
  }
}

addEventListener('message', ({ data }: MessageEvent<ToChecker>) => {
  if ('task' in data) void work(data.task).then((verdict) => say({ id: data.id, verdict }));
  else {
    place = data.place;
    if (data.is === 'begin') kept = data.kept;
  }
});
