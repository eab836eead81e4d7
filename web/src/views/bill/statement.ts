// The statement of a time, made and proved by the worker of the page.
import { useEffect, useState } from 'preact/hooks';
import type { Fault, Statement } from '../../../../bills/src/statement/form.js';
import type { Span } from '../../../../bills/src/statement/span.js';
import type { Verdict } from '../../belief/messages.js';
import { checkAll, type Seal } from '../../source/told.js';
import { who } from '../../source/who.js';

export interface Checked {
  readonly statement: Statement;
  readonly faults: readonly Fault[];
  readonly seal: {
    readonly height: string;
    readonly timeMs: string;
    readonly hash: string;
    readonly signers: string;
  };
}

export interface Billed {
  /** undefined: nothing is settled, or no node can prove it. */
  readonly statement: Statement | undefined;
  readonly isNothing: boolean;
  /** Set if the time has expired: the first day that the nodes still have. */
  readonly firstDay?: string | undefined;
  /** undefined: nothing proves it. */
  readonly checked: Checked | undefined;
  readonly seal: Seal;
  /** The statement's balance is still being collected, so it is too early to save a copy. */
  readonly isPartial?: boolean;
}

/** Months of 31 days have 32 proofs. */
const PATIENCE_MS = 60_000;
/** For the balance, a node without the bill index reads all receipts of the span. */
const BALANCE_PATIENCE_MS = 600_000;
/** An open bill therefore rests so many times as long as it took to make. */
const REST_FACTOR = 20;

function sealOf(verdict: Verdict): Seal {
  if (verdict.is === 'told') return { is: 'told' };
  if (verdict.is === 'broken') return verdict;
  const { is, height, signers, validators } = verdict;
  return { is, height, signers, validators };
}

/** Wall ms until a bill that goes on is made again: soon where there was none. */
const AGAIN_MS = { none: 5000, one: 60_000 };

/** A bill without an answer is no news: what was there before stays, and it is asked for again. */
const isUnanswered = (verdict: Verdict): boolean =>
  verdict.is === 'told' && verdict.value === undefined && verdict.code === undefined;

/** undefined: it is being made. `isOpen`: more comes to it. */
export function useStatement(
  account: string,
  { from, to, zone }: Span,
  isOpen: boolean,
): Billed | undefined {
  const name = [account, from, to, zone].join(' ');
  const [made, take] = useState<{ readonly name: string; readonly billed: Billed }>();
  useEffect(() => {
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const { home } = who.value ?? {};
    const task = {
      ...{ is: 'statement' as const, account },
      name: home?.account === account ? home.name : undefined,
      ...{ span: { from, to, zone }, withNeighbours: false },
    };
    // The figures are shown first, because they take much less time than the balance.
    const make = async (withBalance: boolean): Promise<void> => {
      const startMs = performance.now();
      const patienceMs = withBalance ? BALANCE_PATIENCE_MS : PATIENCE_MS;
      const verdict = await checkAll({ ...task, withBalance }, patienceMs);
      if (!isWanted) return;
      const billed = billedOf(verdict);
      const isLate = isUnanswered(verdict);
      const isPartial = !withBalance && billed.checked !== undefined;
      take((before) => {
        const shown = isLate && before?.name === name ? before.billed : billed;
        return { name, billed: { ...shown, isPartial } };
      });
      if (isPartial) return make(true);
      const restMs = withBalance ? REST_FACTOR * (performance.now() - startMs) : 0;
      const againMs = billed.checked === undefined ? AGAIN_MS.none : AGAIN_MS.one;
      if (isOpen || isLate) timer = setTimeout(() => make(withBalance), Math.max(againMs, restMs));
    };
    void make(false);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [name, isOpen]);
  return made?.name === name ? made.billed : undefined;
}

function billedOf(verdict: Verdict): Billed {
  const made = verdict.is === 'broken' ? undefined : (verdict.value as unknown as Checked);
  const isNothing = verdict.is === 'told' && verdict.code === 'NOT_FOUND';
  const checked = verdict.is === 'proved' ? made : undefined;
  const firstDay = verdict.is === 'told' ? verdict.value?.firstDay?.toString() : undefined;
  return { checked, statement: made?.statement, isNothing, firstDay, seal: sealOf(verdict) };
}
