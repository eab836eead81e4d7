// The file in which the DSO's control system says what plants and loads outside the market feed in
// or draw at each bus. It is read again whenever it changes.
import { statSync } from 'node:fs';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { MAX_FLOWS_FILE_BYTES } from '../../../core/src/limits.js';
import { momentIn } from '../chainTime.js';
import type { Parameters } from '../connection/client.js';
import { readText } from '../../../formats/src/files/read.js';
import { issueText } from '../meters/words.js';
import type { BusPower, FlowSource } from './branches.js';

/** A gigawatt: no feeder carries more, so it is a mistake of the unit. */
const MAX_KW = 1e6;

const stepForm = z.strictObject({
  from: z.string().max(40),
  kW: z.record(z.string(), z.number().min(-MAX_KW).max(MAX_KW)),
});
const fileForm = z.strictObject({
  forecast: z.array(stepForm).default([]),
  measured: z.array(stepForm).default([]),
});

/** Holds until the next step begins. */
interface Step {
  readonly fromMs: number;
  readonly kW: Readonly<Record<string, number>>;
}

/** The mean over the part of a span that the steps cover. */
function averagePower(steps: readonly Step[], startMs: number, endMs: number) {
  const coveredMs = endMs - Math.max(startMs, steps[0]?.fromMs ?? endMs);
  if (coveredMs <= 0) return undefined;
  const power = new Map<string, number>();
  steps.forEach(({ fromMs, kW }, i) => {
    const lastsMs = Math.min(endMs, steps[i + 1]?.fromMs ?? endMs) - Math.max(startMs, fromMs);
    if (lastsMs <= 0) return;
    for (const [bus, value] of Object.entries(kW))
      power.set(bus, (power.get(bus) ?? 0) + (1000 * value * lastsMs) / coveredMs);
  });
  return power;
}

export class FlowsFile implements FlowSource {
  readonly #path: string;
  readonly #parameters: Parameters;
  #version = '';
  #steps: Readonly<Record<'forecast' | 'measured', readonly Step[]>> = {
    forecast: [],
    measured: [],
  };

  constructor(path: string, parameters: Parameters) {
    this.#path = path;
    this.#parameters = parameters;
  }

  /** Throws NOT_FOUND or FILE_FORMAT, and then keeps the values that it read last. */
  refresh(): void {
    const path = this.#path;
    const stats = statSync(path, { throwIfNoEntry: false });
    const version = `${stats?.ino}/${stats?.mtimeMs}/${stats?.size}`;
    if (version === this.#version) return;
    const parsed = fileForm.safeParse(parseJson(readText(path, MAX_FLOWS_FILE_BYTES), path));
    if (!parsed.success)
      throw new ProtocolError('FILE_FORMAT', `${path}: ${issueText(parsed.error)}`, { path });
    const { forecast, measured } = parsed.data;
    this.#steps = { forecast: this.#sort(forecast), measured: this.#sort(measured) };
    this.#version = version;
  }

  forecast(startMs: number, endMs: number): BusPower | undefined {
    return averagePower(this.#steps.forecast, startMs, endMs);
  }

  measure(startMs: number, endMs: number): BusPower | undefined {
    const { measured } = this.#steps;
    const isFresh = measured.some(({ fromMs }) => fromMs >= startMs && fromMs < endMs);
    return isFresh ? averagePower(measured, startMs, endMs) : undefined;
  }

  #sort(steps: readonly z.output<typeof stepForm>[]): readonly Step[] {
    return steps
      .map(({ from, kW }) => ({ fromMs: this.#parseTime(from), kW }))
      .sort((a, b) => a.fromMs - b.fromMs);
  }

  #parseTime(text: string): number {
    try {
      return Number(momentIn({ parameters: this.#parameters }, text, 'from'));
    } catch {
      throw new ProtocolError(
        'FILE_FORMAT',
        `${this.#path}: "${text}" is not a time with its offset from UTC, such as ` +
          '2026-12-22T10:40+01:00',
      );
    }
  }
}
