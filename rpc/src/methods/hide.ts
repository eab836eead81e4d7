// Answers as a token without `operate` gets them: what sight.ts does not let it see is left out,
// and who asks for nothing else is refused. Types say what an owner gets: a field that is left out
// is missing, not empty, so that no program takes it for a zero.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';

const owned = z.registry();

/** Marks a field that others than its owner do not get: rpc.discover demands it of no answer. */
export function own<T extends z.ZodType>(field: T): T {
  owned.add(field);
  return field;
}

export const isOwned = (field: z.core.$ZodType): boolean => owned.has(field);

/** For who asks for nothing but what it may not see. */
export const refused = (what: string): ProtocolError =>
  new ProtocolError('RPC_TOKEN', `this token has no access to ${what}`, { scope: 'operate' });

/** A part of an answer without the fields that its schema marks. */
export function withoutOwn<T extends object>(value: T, { shape }: z.ZodObject): T {
  const kept = Object.entries(value).filter(([name]) => !isOwned(shape[name] as z.ZodType));
  return Object.fromEntries(kept) as T;
}
