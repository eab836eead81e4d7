// Runs a step of the build unless it is fresh. A step is fresh if its inputs and outputs have the
// contents that its stamp recorded when it last succeeded.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { type Hashes, hashFiles, listChanges, readJson, STAMPS, writeJson } from './files.js';

export interface Step {
  readonly name: string;
  /** What the step does, for the user. */
  readonly title: string;
  /** What else decides the result, such as the version of a compiler. */
  readonly variant?: string;
  /** The variant whose result serves as well as this one's. */
  readonly betterVariant?: string;
  readonly listInputs: () => readonly string[];
  readonly listOutputs: () => readonly string[];
  /** Returns whether it succeeded. */
  readonly run: () => Promise<boolean>;
}

export interface Stamp {
  readonly variant?: string | undefined;
  readonly inputs: Hashes;
  readonly outputs: Hashes;
  /** `running` after the build has ended means that it was interrupted. */
  readonly state: 'running' | 'failed' | 'done';
}

const HEARTBEAT_MS = 15_000;

const locateStamp = (name: string): string => `${STAMPS}/${name}.json`;
export const readStamp = (name: string): Stamp | undefined => readJson(locateStamp(name));
const writeStamp = (name: string, stamp: Stamp): void => writeJson(locateStamp(name), stamp);

const isFresh = (step: Step, stamp: Stamp, inputs: Hashes): boolean =>
  stamp.state === 'done' &&
  [step.variant, step.betterVariant ?? step.variant].includes(stamp.variant) &&
  listChanges(stamp.inputs, inputs).length === 0 &&
  listChanges(stamp.outputs, hashFiles(step.listOutputs())).length === 0;

/** tsc and cargo go by times, and would miss a file that was moved or copied with its old time. */
function touchBackdated(name: string, changed: readonly string[]): void {
  const lastRunMs = fs.statSync(locateStamp(name)).mtimeMs;
  const now = new Date();
  for (const path of changed)
    if (fs.existsSync(path) && fs.statSync(path).mtimeMs <= lastRunMs)
      fs.utimesSync(path, now, now);
}

/** Returns whether the outputs are up to date. */
export async function runStep(step: Step): Promise<boolean> {
  const { name, title, variant } = step;
  // The inputs are hashed first, so that an edit during the step leaves it stale.
  const inputs = hashFiles(step.listInputs());
  const stamp = readStamp(name);
  if (stamp !== undefined && isFresh(step, stamp, inputs)) return true;
  if (stamp !== undefined) touchBackdated(name, listChanges(stamp.inputs, inputs));

  const startMs = performance.now();
  const formatSeconds = (): string => `${((performance.now() - startMs) / 1000).toFixed(0)} s`;
  console.error(`${title} ...`);
  const heartbeat = setInterval(
    () => console.error(`${title}: ${formatSeconds()} so far`),
    HEARTBEAT_MS,
  );
  writeStamp(name, { variant, inputs, outputs: {}, state: 'running' });
  const isDone = await step.run().finally(() => clearInterval(heartbeat));
  const outputs = hashFiles(step.listOutputs());
  writeStamp(name, { variant, inputs, outputs, state: isDone ? 'done' : 'failed' });
  if (!isDone) console.error(`${title}: failed`);
  return isDone;
}

/**
 * Returns whether the program succeeded. All its output goes to stderr, because stdout belongs to
 * the command that follows the build. If a signal ends it, the build ends as an interrupted one.
 */
export async function runProgram(program: string, args: readonly string[]): Promise<boolean> {
  const [status, signal] = await once(spawn(program, args, { stdio: ['ignore', 2, 2] }), 'exit');
  if (signal === null) return status === 0;
  console.error(`The build was interrupted: ${program} ${args.join(' ')} ended with ${signal}.`);
  process.exit(1);
}

export const runNode = (...args: readonly string[]): Promise<boolean> =>
  runProgram(process.execPath, args);
