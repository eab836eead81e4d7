// What the worker finds about an answer, and what it asks for that.
import type { Asked } from '../../../rpc/src/client/given.js';
import type { LeafQuestion } from '../../../client/src/verify/proven.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { Believed, Headers } from './headers.js';
import type { Answer, Task, Verdict } from './messages.js';
import { blameFor, giverOf } from './node.js';
import { compare, provenAt, questionOf } from './question.js';

export interface Checking {
  readonly home: HomeChain;
  readonly headers: Headers;
  /** One for each task: it remembers who answered last. */
  readonly node: Asked;
}

type Question = Extract<Task, { is: 'answer' }>;

const TOLD = { is: 'told' } as const;

type Proved = Extract<Verdict, { is: 'proved' }>;

const shown = (value: Answer, { header, signers, validators }: Believed): Proved => {
  const height = String(header.height);
  return { is: 'proved', value, height, signers, validators };
};

const heightOf = (told: Answer): bigint =>
  BigInt(String((told.at as Answer | undefined)?.height ?? 0));

interface Last {
  readonly told: string;
  readonly verdict: Promise<Verdict>;
  /** Of the newest block at that time, chain ms. */
  readonly time: bigint;
}

/** What was found of the last answer to each question: views ask more often than blocks come. */
const last = new Map<string, Last>();
/** Questions of many views. */
const MAX_LAST = 200;

export async function checkAnswer(asked: Question, checking: Checking): Promise<Verdict> {
  const { method, params } = asked;
  const { headers } = checking;
  const name = JSON.stringify([method, params]);
  const told = JSON.stringify(asked.told);
  const known = last.get(name);
  if (known !== undefined && known.told === told && !headers.isPast(known.time))
    return known.verdict;
  const verdict = checkNew(asked, checking);
  if (last.size >= MAX_LAST) last.clear();
  last.set(name, { told, verdict, time: headers.newest.time });
  const found = await verdict;
  // Who tells the same lie after that has to be named, too.
  if (found.is !== 'proved' || found.liar !== undefined) last.delete(name);
  return found;
}

async function checkNew(asked: Question, checking: Checking): Promise<Verdict> {
  const { method, params, told } = asked;
  const question = questionOf(checking.home.chain, method, params);
  if (question === undefined || 'proof' in params) return TOLD;
  return told === undefined
    ? checkAbsence({ ...asked, question }, checking)
    : checkTold({ told, method, question, by: asked.by }, checking);
}

interface Claim {
  readonly method: string;
  readonly told: Answer;
  readonly question: LeafQuestion;
  readonly by: string | undefined;
}

async function checkTold(claim: Claim, checking: Checking): Promise<Verdict> {
  const { headers, node } = checking;
  const by = String(claim.told.toldBy ?? claim.by ?? node.name);
  const height = heightOf(claim.told);
  if (height === 0n) return TOLD;
  let isPast = false;
  try {
    const then = await headers.at(node, height);
    isPast = headers.isPast(then.header.time);
    if (isPast) return await provenNow(claim, checking);
    return await compared(claim, { believed: then, by }, checking);
  } catch (error) {
    return verdictOn(error, giverOf(error, node), isPast ? '' : by);
  }
}

interface Then {
  readonly believed: Believed;
  readonly by: string;
}

async function compared(
  { method, told, question }: Claim,
  { believed, by }: Then,
  { home, node }: Checking,
): Promise<Verdict> {
  const known = await provenAt(question, believed, { chain: home.chain, node });
  const { at } = told;
  if (known === undefined) return { is: 'broken', by, code: 'BAD_PROOF' };
  const { agrees, isWhole } = compare(method, told, known);
  if (!agrees) return { ...shown({ ...known, at }, believed), liar: by };
  return isWhole ? shown({ ...known, at }, believed) : TOLD;
}

/** A balance of last week is proved as well, and is not what was asked for. */
async function provenNow(
  { method, told, question }: Claim,
  { home, headers, node }: Checking,
): Promise<Verdict> {
  const believed = await headers.at(node, headers.newest.height);
  const known = await provenAt(question, believed, { chain: home.chain, node });
  if (known === undefined || !compare(method, told, known).isWhole) return TOLD;
  const at = { height: String(believed.header.height), status: 'final' };
  return shown({ ...known, at }, believed);
}

/** The home may have asked another node, which does not have that height yet. */
function verdictOn(error: unknown, by: string, toldBy: string): Verdict {
  const isBehind = error instanceof ProtocolError && error.code === 'NOT_FOUND' && by !== toldBy;
  const code = isBehind ? undefined : blameFor(error);
  return code === undefined ? TOLD : { is: 'broken', by, code };
}

/**
 * The node says that there is none. Where the newest state has one, it may be that new: who says
 * the same again has lied.
 */
async function checkAbsence(
  { method, params, question }: Question & { readonly question: LeafQuestion },
  { home, headers, node }: Checking,
): Promise<Verdict> {
  try {
    await headers.look(node);
    const believed = await headers.at(node, headers.newest.height);
    const known = await provenAt(question, believed, { chain: home.chain, node });
    if (known === undefined) return TOLD;
  } catch (error) {
    return verdictOn(error, giverOf(error, node), '');
  }
  const again = await codeOf(node.call(method as 'account_get', params as never));
  return again === 'NOT_FOUND' ? { is: 'broken', by: node.name, code: 'BAD_PROOF' } : TOLD;
}

const codeOf = (answer: Promise<unknown>): Promise<string | undefined> =>
  answer.then(
    () => undefined,
    ({ code }: ProtocolError) => code,
  );
