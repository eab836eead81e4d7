// What a counter (counter.ts) keeps across a restart besides the registers at period ends, and how
// that is stored in a notebook. A record that is missing or unreadable costs no reading that
// counted.
import { z } from 'zod';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { OverlapStore } from './meter.js';

const register = z
  .string()
  .regex(/^[0-9]{1,30}$/)
  .transform(BigInt);
const value = z.object({ atMs: z.number(), importWh: register, exportWh: register });

const stateForm = z.object({
  /** The newest value that counts. */
  last: value.optional(),
  /** Values on which a period end depends, and which do not count yet. */
  waiting: z.array(value),
  /** Since when the registers have shown `last`, chain ms. */
  stillSinceMs: z.number(),
  /** Between the two newest values that counted; absent: not known yet. */
  intervalMs: z.number().optional(),
  peak: z.object({ importWh: z.number(), exportWh: z.number() }),
  stall: z.object({ sinceMs: z.number(), untilMs: z.number(), leapWh: z.number() }).optional(),
});
export type CounterState = z.output<typeof stateForm>;

export interface CounterStore {
  load(): CounterState | undefined;
  /** Throws STORE_WRITE. */
  save(state: CounterState): void;
}

function parseState(text: string | undefined): CounterState | undefined {
  try {
    return stateForm.safeParse(JSON.parse(text ?? 'null')).data;
  } catch {
    return undefined;
  }
}

/** `meter`: which of a notebook's meters the counter belongs to. */
export function openCounterStore(keep: Keep, meter: string): CounterStore {
  const name = `counter/${meter}`;
  const printBigint = (_: string, field: unknown): unknown =>
    typeof field === 'bigint' ? String(field) : field;
  return {
    load: () => parseState(new Map(keep.entries()).get(name)),
    save: (state) => keep.put(name, JSON.stringify(state, printBigint)),
  };
}

export function openOverlapStore(keep: Keep, meter: string): OverlapStore {
  const name = `overlap/${meter}`;
  return {
    load: () => register.safeParse(new Map(keep.entries()).get(name)).data,
    save: (overlapWh) => keep.put(name, String(overlapWh)),
  };
}
