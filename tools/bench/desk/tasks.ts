// How long the threads of a page were busy at a stretch, out of what the browser noted itself: CPU
// time, so that what else the machine does does not count.
import type { Browser, Page } from 'playwright-core';

export interface Longest {
  /** ms: while it lasts, nothing on the page answers. */
  readonly page: number;
  /** ms: answers wait for their proof meanwhile. */
  readonly worker: number;
}

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** us of CPU of its thread. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

const CATEGORIES = ['toplevel', 'devtools.timeline', 'disabled-by-default-devtools.timeline'];
const TASK = /^(RunTask|ThreadControllerImpl::RunTask)$/;

/** Of one page alone: another would count, too. */
export async function longestDuring(
  browser: Browser,
  page: Page,
  run: () => Promise<unknown>,
): Promise<Longest> {
  await browser.startTracing(page, { categories: CATEGORIES });
  await run();
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as {
    readonly traceEvents: readonly TraceEvent[];
  };
  const threadOf = new Map(
    traceEvents
      .filter(({ name }) => name === 'thread_name')
      .map(({ pid, tid, args }) => [`${pid}/${tid}`, args?.name ?? '']),
  );
  const longest = (thread: RegExp): number =>
    traceEvents
      .filter(
        ({ name, pid, tid }) => TASK.test(name) && thread.test(threadOf.get(`${pid}/${tid}`) ?? ''),
      )
      .reduce((most, { tdur = 0 }) => Math.max(most, tdur / 1000), 0);
  return { page: longest(/^CrRendererMain/), worker: longest(/^DedicatedWorker/) };
}
