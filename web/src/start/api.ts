// Requests of the first-start page, and what it knows of the installation.
import { signal } from '@preact/signals';
import type { z } from 'zod';
import type { Steps } from '../../../launcher/src/firstStart/firstStart.js';
import type { LauncherApi, LauncherState } from '../../../launcher/src/server/api.js';
import { callServer } from '../console/kit/api.js';

export type ResultOf<Name extends keyof Steps> = Awaited<ReturnType<Steps[Name]['run']>>;
export type ParamsOf<Name extends keyof Steps> = z.input<Steps[Name]['params']>;
export type Progress = Exclude<ResultOf<'progress'>, { task: null }>;

/** Throws Failure. */
export const callLauncher = <Name extends keyof LauncherApi>(
  name: Name,
  params: LauncherApi[Name]['params'],
): Promise<LauncherApi[Name]['result']> => callServer(name, params);

/** Throws Failure. */
export const callStep = <Name extends keyof Steps>(
  name: Name,
  params: ParamsOf<Name>,
): Promise<ResultOf<Name>> => callServer(name, params);

interface Installation {
  readonly state: LauncherState;
  /** Of an unfinished choice. */
  readonly progress: Progress | null;
}

export const installation = signal<Installation | undefined>(undefined);

let newest = 0;

/** Throws Failure. */
export async function refresh(): Promise<void> {
  const own = ++newest;
  const state = await callLauncher('state', {});
  const found = state.isUnfinished ? await callStep('progress', {}) : undefined;
  // The choice has ended between the two requests.
  if (found?.task === null) return refresh();
  if (own === newest) installation.value = { state, progress: found ?? null };
}

/** Calls a step that changes something, and shows what follows from it. Throws Failure. */
export async function takeStep<Name extends keyof Steps>(
  name: Name,
  params: ParamsOf<Name>,
): Promise<void> {
  await callStep(name, params).finally(refresh);
}
