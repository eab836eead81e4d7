// Goes through a situation once to see where processes write, then again with a death at each of
// those moments, and says what came of it.
import { ProtocolError } from '../../core/src/errors.js';
import type { Orders } from './orders.js';

export interface Situation {
  readonly name: string;
  /** Words of moments: a run that came to none with one of them has shown nothing. */
  readonly must: readonly string[];
  /** Up to where it begins. */
  prepare(): Promise<void>;
  /** Writes; a process may die at any moment. */
  act(): Promise<void>;
  /** After a death, or none: goes on to the end, and looks at everything. Throws CHECK_FAILED. */
  goOn(): Promise<void>;
}

export interface Counts {
  killed: number;
  failed: number;
  /** Moments that never came, or not again. */
  missed: number;
}

export interface Course {
  readonly orders: Orders;
  /** Words of the moments that are wanted. */
  readonly only: string;
  /** Of earlier situations: they need not be gone through again. */
  readonly tried: Set<string>;
  /** Came by chance and not again: a later situation may make up for them. */
  readonly owed?: Set<string>;
  readonly counts: Counts;
  readonly say: (line: string) => void;
}

/** One death. */
async function killAt(orders: Orders, situation: Situation, moment: string): Promise<boolean> {
  await situation.prepare();
  orders.give(moment);
  const failure = await situation.act().catch((error: unknown) => error);
  const isMissed = orders.takeBack();
  // Without a death there is no excuse.
  if (isMissed && failure !== undefined) throw failure;
  await situation.goOn();
  return !isMissed;
}

async function momentsOf(situation: Situation, course: Course): Promise<readonly string[]> {
  const { orders, counts, say } = course;
  await situation.prepare();
  orders.reached();
  await situation.act();
  const moments = orders.reached();
  await situation.goOn();
  for (const word of situation.must)
    if (!moments.some((moment) => moment.includes(word))) {
      counts.missed += 1;
      say(`${situation.name}: NEVER CAME TO ${word}`);
    }
  return moments;
}

export async function goThrough(situation: Situation, course: Course): Promise<void> {
  const { orders, only, tried, owed, counts, say } = course;
  const all = await momentsOf(situation, course);
  const isOpen = (moment: string): boolean => !tried.has(moment) || owed?.has(moment) === true;
  const moments = all.filter((moment) => moment.includes(only) && isOpen(moment));
  say(`\n${situation.name}: ${all.length} moments, ${moments.length} to go through`);
  for (const moment of moments) {
    tried.add(moment);
    if (owed?.delete(moment)) counts.missed -= 1;
    const started = performance.now();
    const took = (): string => `${((performance.now() - started) / 1000).toFixed(1)} s`;
    try {
      const isKilled = await killAt(orders, situation, moment);
      if (isKilled) counts.killed += 1;
      else {
        counts.missed += 1;
        owed?.add(moment);
      }
      say(`  killed ${moment}: ${isKilled ? 'nothing lost' : 'NEVER CAME AGAIN'}, ${took()}`);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      counts.failed += 1;
      say(`  killed ${moment}: FAILED: ${error.message}`);
    }
  }
}

/** Whether everything was seen and nothing was lost. */
export function told({ killed, failed, missed }: Counts, say: Course['say']): boolean {
  say(`${killed} kills lost nothing, ${failed} failed, ${missed} moments never came`);
  return killed > 0 && failed === 0 && missed === 0;
}
