// A node that told what does not hold: it is named on the page, and another one is asked. A home
// has several and changes them by itself; the page of a node may ask those that this one allows.
import { signal } from '@preact/signals';
import { my } from './call.js';
import { askedPlace } from './place.js';

export interface Liar {
  readonly by: string;
  /** Of docs/reference/errors.md. */
  readonly code: string;
  /** Another node is asked in its place. */
  readonly isLeft: boolean;
}

export const liars = signal<readonly Liar[]>([]);

async function leaveAtHome(node: string, code: string): Promise<boolean> {
  const { next } = await my('my_blame', { node, code });
  return next !== null && next !== node;
}

/** Origins that the one which served the page names. */
const others = async (): Promise<readonly string[]> => (await fetch('others.json')).json();

async function leaveHere(by: string): Promise<boolean> {
  if (askedPlace.value.name !== by) return true;
  const lied = new Set([by, ...liars.value.map((one) => one.by)]);
  const next = (await others()).find((url) => !lied.has(new URL(url).host));
  if (next !== undefined)
    askedPlace.value = { url: new URL(next).origin, name: new URL(next).host };
  return next !== undefined;
}

const leaving = new Map<string, Promise<boolean>>();

async function leaveNow(by: string, code: string): Promise<boolean> {
  // A node has no such method.
  const isLeft = await leaveAtHome(by, code)
    .catch(() => leaveHere(by))
    .catch(() => false);
  liars.value = [...liars.value.filter((one) => one.by !== by), { by, code, isLeft }];
  return isLeft;
}

/** Whether another one is asked from now on. */
export function leave(by: string, code: string): Promise<boolean> {
  const known = leaving.get(by) ?? leaveNow(by, code);
  leaving.set(by, known);
  return known;
}
