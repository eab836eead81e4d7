// What the readers of JSON formats share.
import { z } from 'zod';
import type { Collector } from './collector.js';

/** As text. A JSON number of up to 15 digits prints exactly as it was written. */
export const decimalText = z.union([z.string(), z.number()]).transform(String);

export const NULL_NOTE = 'values of null were left out';

export const hasKey = (value: unknown, key: string): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && key in value;

export function parseJson(into: Collector, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return into.refuse('the JSON is damaged or cut off');
  }
}

export function checkShape<T>(into: Collector, schema: z.ZodType<T>, json: unknown): T {
  const result = schema.safeParse(json);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  return into.refuse(`${issue?.path.join('.')}: ${issue?.message}`);
}
