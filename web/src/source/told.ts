// An answer with what can be said for it: proved by the signatures of the validators, or the word
// of a node. The checks run in a worker (belief/).
import type { MethodName, ParamsOf, ResultOf } from '../../../rpc/src/client/typedClient.js';
import { PROVABLE_METHODS } from '../../../rpc/src/methods/leaves/provable.js';
import { check } from '../belief/belief.js';
import type { Answer, Task, Verdict } from '../belief/messages.js';
import { call, Refused } from './call.js';
import { leave } from './leave.js';
import { askedPlace } from './place.js';

export interface Asked {
  readonly method: string;
  readonly params: Readonly<Record<string, unknown>>;
}

export type Seal =
  /** Follows from a header that a quorum of validators signed. */
  | {
      readonly is: 'proved';
      readonly height: string;
      /** How many of how many validators. */
      readonly signers: number;
      readonly validators: number;
      /** What was asked: its proof can be had as a file. */
      readonly question?: Asked;
    }
  /** Final by the word of a node; not proved, or not yet. */
  | { readonly is: 'told'; readonly by?: string }
  /** What a node told does not hold: it is named, and not shown as true. */
  | { readonly is: 'broken'; readonly by: string; readonly code: string };

export interface Told<T> {
  readonly value: T;
  readonly seal: Seal;
}

const isProvable = (name: string): boolean =>
  (PROVABLE_METHODS as readonly string[]).includes(name);

/** Of a home with many nodes, each of which lies. */
const MAX_NODES = 8;

/** Throws Refused. `early`: takes the answer as it was told, until it is proved. */
export async function told<M extends MethodName>(
  name: M,
  params: ParamsOf<M>,
  early?: (answer: Told<ResultOf<M>>) => void,
): Promise<Told<ResultOf<M>>> {
  for (let tries = 1; ; tries++) {
    const by = askedPlace.value.name;
    const value = await callChecked(name, params);
    const answer = { value, seal: { is: 'told' } } as const;
    if (!isProvable(name)) return answer;
    early?.(answer);
    const question = { is: 'answer', method: name, params, by } as const;
    const verdict = await check({ ...question, told: value as Answer });
    if (verdict.is === 'broken' && (await leave(verdict.by, verdict.code)) && tries < MAX_NODES)
      continue;
    return { value, ...sealed(verdict, { method: name, params }) };
  }
}

/** A line of a receipt, as `account_journal` names its place, however old. */
export interface ProvedLine {
  readonly place: string;
  /** docs/reference/lines.md says which fields each kind has. */
  readonly kind: string;
  readonly account: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly before: { readonly available: string; readonly locked: string };
  readonly after: { readonly available: string; readonly locked: string };
  /** Of its transaction or boundary step, with what came of that. */
  readonly id: string;
  readonly code: string;
  readonly height: string;
  /** Chain ms. */
  readonly time: string;
}

/** What is found of what a node gives; one that gives a false proof is left for another. */
export async function checkAll(task: Task, patienceMs?: number): Promise<Verdict> {
  for (let tries = 1; ; tries++) {
    const verdict = await check(task, patienceMs);
    const isLeft = verdict.is === 'broken' && (await leave(verdict.by, verdict.code));
    if (!isLeft || tries >= MAX_NODES) return verdict;
  }
}

/** undefined: no node gives a proof. */
export async function provedEvent(place: string): Promise<Told<ProvedLine> | undefined> {
  const verdict = await checkAll({ is: 'event', place });
  if (verdict.is !== 'proved') return undefined;
  const { value, ...seal } = verdict;
  return { value: value as unknown as ProvedLine, seal };
}

/** That there is nothing can be proved, too. */
async function callChecked<M extends MethodName>(
  name: M,
  params: ParamsOf<M>,
): Promise<ResultOf<M>> {
  try {
    return await call(name, params);
  } catch (error) {
    if (isProvable(name) && error instanceof Refused && error.code === 'NOT_FOUND')
      void check({ is: 'answer', method: name, params, told: undefined }).then(
        (verdict) => verdict.is === 'broken' && leave(verdict.by, verdict.code),
      );
    throw error;
  }
}

function sealed<T>(verdict: Verdict, question: Asked): { readonly value?: T; readonly seal: Seal } {
  if (verdict.is !== 'proved') return { seal: verdict };
  const { value, liar, ...seal } = verdict;
  if (liar !== undefined) void leave(liar, 'BAD_PROOF');
  return { value: value as T, seal: { ...seal, question } };
}
