// The whole search: scenario after scenario, each with its share of the time. Traces of each are
// replayed by the shipping machine, and the model follows walks of that machine.
import { createPrng } from '../../../../lab/src/discreteEvents/prng.js';
import type { Move, Scenario } from './rules.js';
import { replay } from './replay.js';
import { scenarios } from './scenarios.js';
import { type Found, search } from './search.js';
import { walk } from './walk.js';

export interface Plan {
  readonly rounds: number;
  readonly votes: number;
  readonly restarts: number;
  readonly seconds: number;
  readonly bytes: number;
  /** Traces that are replayed, and walks, of each scenario. */
  readonly replays: number;
  readonly bug?: Scenario['bug'];
}

export interface Finding {
  readonly what: string;
  readonly trace: readonly Move[];
}

export interface Searched {
  readonly scenario: Scenario;
  readonly found: Found;
  readonly replayed: number;
  readonly walked: number;
  readonly finding?: Finding;
}

/** Messages of a walk: enough for a decision, or for a round too many. */
const MESSAGES = 300;

/** Of the time of a scenario; the rest is for its replays. */
const SEARCHING = 0.7;

function replayMany(
  scenario: Scenario,
  found: Found,
  most: { readonly replays: number; readonly until: number },
): { readonly replayed: number; readonly finding?: Finding } {
  // The last states have the longest ways, so they come first; the step reaches all kinds of them.
  const every = Math.max(1, Math.floor(found.states / most.replays));
  let replayed = 0;
  for (let state = found.states - 1; state > 0; state -= every) {
    if (performance.now() > most.until) break;
    const trace = found.traceTo(state);
    const difference = replay(scenario, trace);
    replayed += 1;
    if (difference !== undefined)
      return {
        replayed,
        finding: { what: difference.what, trace: trace.slice(0, difference.after + 1) },
      };
  }
  return { replayed };
}

function walkMany(
  scenario: Scenario,
  most: { readonly replays: number; readonly until: number },
): { readonly walked: number; readonly finding?: Finding } {
  for (let seed = 1; seed <= most.replays; seed++) {
    if (performance.now() > most.until) return { walked: seed - 1 };
    const unknown = walk(scenario, createPrng(seed), MESSAGES);
    if (unknown === undefined) continue;
    const what = `the model does not know what the machine does: ${unknown}, walk ${seed}`;
    return { walked: seed, finding: { what, trace: [] } };
  }
  return { walked: most.replays };
}

function runOne(scenario: Scenario, plan: Plan, ms: number): Searched {
  const started = performance.now();
  const isOver = (): boolean => performance.now() - started > ms * SEARCHING;
  const found = search(scenario, { votes: plan.votes, bytes: plan.bytes, isOver });
  if (found.broken !== undefined) {
    const { promise, trace } = found.broken;
    return { scenario, found, replayed: 0, walked: 0, finding: { what: promise, trace } };
  }
  const most = { replays: plan.replays, until: started + ms };
  return { scenario, found, ...walkMany(scenario, most), ...replayMany(scenario, found, most) };
}

export function runSearch(plan: Plan, onEach: (searched: Searched) => void): boolean {
  const { rounds, restarts, bug } = plan;
  const all = scenarios({ rounds, restarts, ...(bug === undefined ? {} : { bug }) });
  const until = performance.now() + plan.seconds * 1000;
  let isGood = true;
  for (const [at, scenario] of all.entries()) {
    const searched = runOne(scenario, plan, (until - performance.now()) / (all.length - at));
    onEach(searched);
    if (searched.finding !== undefined) isGood = false;
  }
  return isGood;
}
