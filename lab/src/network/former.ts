// One network per directory: DIR/run.json names the process that runs it. A new run waits for a
// former one that is still stopping, and ends nodes that one left behind when it was killed: they
// hold the ports and the stores. Only processes whose command line fits are touched.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { isUnfinished, nodePaths, removeFile, removeTree, writeJson } from './files.js';
import type { NetworkKind, NetworkPlan } from './plan.js';
import { commandOf, endNode, nodesWith } from './processes.js';
import { networkPaths, readJson } from '../../../operator/src/connection/networkPaths.js';

const STEP_MS = 100;
/** As long as a stop may take. */
const STOPPING_MS = 15_000;
/** A run that was told to stop says so within this. */
const NOTICE_MS = 1000;

interface Run {
  /** The process that supervises. */
  readonly supervisor: number;
  readonly isStopping: boolean;
}

const runFile = (dir: string): string => join(dir, 'run.json');

export const writeRun = (dir: string, isStopping: boolean): void =>
  writeJson(runFile(dir), { supervisor: process.pid, isStopping } satisfies Run);

export const removeRun = (dir: string): void => removeFile(runFile(dir));

function readRun(dir: string): Run | undefined {
  try {
    return readJson(runFile(dir)) as Run | undefined;
  } catch {
    return undefined;
  }
}

/** For people: what is waited for. */
export type Note = (text: string) => void;

/** Waits for a run that is stopping, and says so; false where it goes on. */
async function isOver(dir: string, supervisor: number, note: Note): Promise<boolean> {
  let isStopping = false;
  for (let waited = 0; commandOf(supervisor).includes('busbar'); waited += STEP_MS) {
    const run = readRun(dir);
    // Removed last, when its nodes have ended.
    if (run === undefined) return true;
    if (run.isStopping && !isStopping)
      note(`${dir}: process ${supervisor} is still stopping its network; waiting for it`);
    ({ isStopping } = run);
    if (waited >= (isStopping ? STOPPING_MS : NOTICE_MS)) return false;
    await sleep(STEP_MS);
  }
  return true;
}

/**
 * Gives the names of nodes that had to be ended. Throws STORE_LOCKED while another run goes on: its
 * endpoints.json stays.
 */
export async function endFormerRun(dir: string, note: Note): Promise<readonly string[]> {
  const { supervisor = process.pid } = readRun(dir) ?? {};
  if (supervisor !== process.pid && !(await isOver(dir, supervisor, note)))
    throw new ProtocolError(
      'STORE_LOCKED',
      `${dir} is in use by process ${supervisor}: stop that process, or choose another ` +
        'directory with --dir',
      { dir },
    );
  removeFile(networkPaths(dir).endpoints);
  removeFile(networkPaths(dir).control);
  const left = namesIn(dir).flatMap((name) => {
    const { config } = nodePaths(dir, name);
    return nodesWith(config).map((pid) => ({ name, pid, config }));
  });
  // Several may share a process, which is told once.
  const ends = new Map(left.map(({ pid, config }) => [pid, config]));
  await Promise.all([...ends].map(([pid, config]) => endNode(pid, config)));
  removeRun(dir);
  return left.map(({ name }) => name);
}

/** Nodes of the plan. Their pids are written nowhere: a run may be killed before it could. */
function namesIn(dir: string): readonly string[] {
  const plan = readJson(networkPaths(dir).plan) as Partial<NetworkPlan> | undefined;
  return (plan?.nodes ?? []).map(({ name }) => name);
}

/** The folders of the two networks of `busbar demo --regions 2`, beside its report and log. */
export const REGION_NAMES = ['village', 'town'] as const;

const holdsRegions = (dir: string): boolean =>
  readdirSync(dir).every((name) => [...REGION_NAMES, 'report.html', 'relay.log'].includes(name)) &&
  REGION_NAMES.some((name) => existsSync(join(dir, name)));

/**
 * Removes a directory with all it holds, if that is a network of this kind and nobody runs it.
 * Throws CONFIG, STORE_LOCKED.
 */
export async function removeFormer(dir: string, kind: NetworkKind, note: Note): Promise<void> {
  if (!existsSync(dir)) return;
  if (kind === 'demo' && holdsRegions(dir)) {
    for (const name of REGION_NAMES) await removeFormer(join(dir, name), kind, note);
    return removeTree(dir);
  }
  const plan = readJson(networkPaths(dir).plan) as { kind?: string } | undefined;
  if (plan?.kind !== kind && !isUnfinished(dir))
    throw new ProtocolError(
      'CONFIG',
      `${dir} does not contain a ${kind}: choose another directory with --dir`,
    );
  await endFormerRun(dir, note);
  removeTree(dir);
}
