// Questions that a view asks again and again while it is looked at. Answers are shared between the
// parts of a page, and stay on it while a new one is under way or fails.
import { effect } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { MethodName, ParamsOf, ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { MyMethods } from '../../../home/src/methodTypes.js';
import { Asking } from './asking.js';
import { my, Refused } from './call.js';
import { ownHome } from './ownKey.js';
import { type Told, told } from './told.js';

export interface Live<T> {
  /** undefined: nothing came yet. */
  readonly value: T | undefined;
  /** Why the last question failed; an older answer may stand beside it. */
  readonly trouble: Refused | undefined;
  /** Asks at once. */
  readonly again: () => void;
}

/** `early`: what can be shown until the answer is there. */
type Ask<T> = (early: (value: T) => void) => Promise<T>;

const entries = new Map<string, Asking<unknown, Refused>>();
/** Answers that nobody looks at now, kept for whoever comes back. */
const MAX_UNREAD = 40;

/** Questions name periods and days: a page on a wall asks new ones for years. */
function forgetOld(): void {
  const unread = [...entries].filter(([, { isRead }]) => !isRead);
  for (const [name] of unread.slice(0, -MAX_UNREAD)) entries.delete(name);
}

const isHidden = (): boolean => document.hidden;

document.addEventListener('visibilitychange', () => {
  if (!isHidden()) for (const entry of entries.values()) entry.wake();
});

const OF_HOME = /^my_/;
/** With another key the page speaks for another home. */
effect(() => {
  void ownHome.value;
  for (const [name, entry] of entries) if (OF_HOME.test(name)) entry.forget();
});

function newEntry<T>(ask: Ask<T>): Asking<T, Refused> {
  return new Asking({
    isHidden,
    ask: (early) =>
      ask(early).catch((error: unknown) => {
        throw error instanceof Refused ? error : new Refused('BUG', String(error));
      }),
  });
}

/** Whatever `ask` gives; parts of a page that give the same name share it. */
export function useAsked<T>(name: string, ask: Ask<T>, everyMs: number): Live<T> {
  const [, redraw] = useState(0);
  useEffect(() => {
    const entry = entries.get(name) ?? (newEntry(ask) as Asking<unknown, Refused>);
    entries.set(name, entry);
    const read = (): void => redraw((n) => n + 1);
    entry.join(read, everyMs);
    return () => {
      entry.leave(read);
      if (entry.isRead) return;
      // The newest stand last.
      entries.delete(name);
      entries.set(name, entry);
      forgetOld();
    };
  }, [name, everyMs]);
  const entry = entries.get(name);
  return {
    value: entry?.value as T | undefined,
    trouble: entry?.trouble,
    again: () => void entry?.run(),
  };
}

const SOON_MS = 2000;

/** A method of the chain, with its seal. `everyMs` 0: asked once. */
export const useTold = <M extends MethodName>(
  name: M,
  params: ParamsOf<M>,
  everyMs = SOON_MS,
): Live<Told<ResultOf<M>>> =>
  useAsked(`${name} ${JSON.stringify(params)}`, (early) => told(name, params, early), everyMs);

/** A method of the home. */
export const useMy = <M extends keyof MyMethods>(
  name: M,
  params: MyMethods[M]['params'],
  everyMs = SOON_MS,
): Live<MyMethods[M]['result']> =>
  useAsked(`${name} ${JSON.stringify(params)}`, () => my(name, params), everyMs);
