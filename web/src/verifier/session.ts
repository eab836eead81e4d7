// The files on the verifier's page, and what the member's actions do to them and to the memory.
import { batch, computed, signal } from '@preact/signals';
import type { ComparedSeries } from '../../../bills/src/sharing/compare.js';
import { areInConflict, describeInvoice, keepConsistent } from './judge.js';
import {
  eraseMemory,
  type KnownInvoice,
  type Memory,
  readCommunities,
  readMemory,
  writeGenesis,
  writeMemory,
} from './memory.js';
import { runCheck } from './payload.js';
import type { Community, Result } from './results.js';

export interface Entry {
  readonly id: number;
  readonly file: File;
  readonly result: Result;
}

/** The newest drop first. */
export const entries = signal<readonly Entry[]>([]);
export const memory = signal<Memory>(readMemory());
export const canRemember = signal(writeMemory(memory.peek()));
export const progress = signal({ done: 0, total: 0 });

export const shownInvoices = computed(() =>
  entries.value.flatMap(({ result }) => describeInvoice(result) ?? []),
);

/** A forged invoice introduces no community. */
const listCommunities = (all: readonly Entry[]): Community[] =>
  all.flatMap(({ result }) => {
    const isSound = result.kind === 'genesis' || (result.kind === 'invoice' && !result.faults[0]);
    return (isSound && result.community) || [];
  });

const isIn = ({ communities }: Memory, { chainId }: { readonly chainId: string }): boolean =>
  communities.some((one) => one.chainId === chainId);

/** Communities on the page that are not the remembered ones. */
export const strangers = computed(() => {
  const all = listCommunities(entries.value).filter((one) => !isIn(memory.value, one));
  return [...new Map(all.map((one) => [one.chainId, one])).values()];
});

const byAge = (a: KnownInvoice, b: KnownInvoice): number => a.printedMs - b.printedMs;

/** Applies a change to what is stored now, because another tab may have written since. */
function updateMemory(change: (stored: Memory) => Memory = (stored) => stored): void {
  const stored = change(readMemory());
  const seen = listCommunities(entries.value);
  const first = seen.slice(0, 1).map(({ chainId, name }) => ({ chainId, name, isCompared: false }));
  const known = { ...stored, communities: stored.communities[0] ? stored.communities : first };
  const shown = shownInvoices.value.filter((one) => isIn(known, one)).sort(byAge);
  memory.value = { ...known, invoices: keepConsistent([...stored.invoices, ...shown]) };
  const isKept = writeMemory(memory.value);
  const geneses = seen.filter((one) => isIn(known, one)).map(writeGenesis);
  canRemember.value = isKept && !geneses.includes(false);
}

let nextId = 0;

/** Reads each download again, in the time zone of the invoices that are now on the page. */
async function compareDownloads(all: Entry[]): Promise<void> {
  const invoices = all
    .filter(({ result }) => result.kind === 'invoice' && result.faults.length === 0)
    .map(({ id, file }) => ({ id, file }));
  if (invoices.length === 0) return;
  for (const [i, { id, file, result }] of all.entries())
    if (result.kind === 'download' || (result.kind === 'obstacle' && result.why !== undefined))
      all[i] = { id, file, result: await runCheck({ file, communities: [], invoices }) };
}

/** What the downloads on the page have of an invoice's meter values. */
export const listCompared = (id: number): ComparedSeries[] =>
  entries.value
    .flatMap(({ result }) => (result.kind === 'download' ? result.comparisons : []))
    .flatMap((one) => (one.id === id ? one.series : []))
    .filter(
      (one, _, all) =>
        one.compared > 0 ||
        !all.some((other) => other.compared > 0 && nameSeries(other) === nameSeries(one)),
    );

const nameSeries = ({ point, direction, quantity }: ComparedSeries): string =>
  `${point} ${direction} ${quantity}`;

async function checkFiles(files: readonly File[]): Promise<void> {
  const all = [...entries.value];
  const listKnown = (): Community[] => [...readCommunities(), ...listCommunities(all)];
  for (const [i, file] of files.entries()) {
    const result = await runCheck({ file, communities: listKnown() });
    all.splice(i, 0, { id: nextId++, file, result });
    progress.value = { ...progress.value, done: progress.value.done + 1 };
  }
  // A later file may have brought the genesis file that an earlier one lacked.
  const communities = listKnown();
  for (const [i, entry] of all.entries()) {
    const { result, file } = entry;
    const lacksGenesis =
      (result.kind === 'invoice' && result.community === undefined) ||
      (result.kind === 'proof' && result.content === undefined) ||
      (result.kind === 'finding' && result.verdict === undefined);
    if (!lacksGenesis) continue;
    if (communities.some(({ chainId }) => chainId === result.chainId))
      all[i] = { ...entry, result: await runCheck({ file, communities }) };
  }
  await compareDownloads(all);
  batch(() => {
    entries.value = all;
    updateMemory();
    if (progress.value.done === progress.value.total) progress.value = { done: 0, total: 0 };
  });
}

let queue = Promise.resolve();

export function addFiles(files: readonly File[]): void {
  if (files.length === 0) return;
  progress.value = { ...progress.value, total: progress.value.total + files.length };
  queue = queue.then(() => checkFiles(files));
}

/** The member says that a neighbour has the same fingerprint. */
export function confirmCommunity({ chainId, name }: Omit<Community, 'genesis'>): void {
  updateMemory((stored) => {
    // One that was only remembered because it came first gives way.
    const others = stored.communities.filter((one) => one.chainId !== chainId && one.isCompared);
    return { ...stored, communities: [...others, { chainId, name, isCompared: true }] };
  });
}

/** Goes on from the newest history, and drops the invoices that it contradicts. */
export function acceptRewrite(): void {
  const all = [...readMemory().invoices, ...shownInvoices.value];
  const invoices = keepConsistent(all.sort(byAge).reverse()).reverse();
  batch(() => {
    entries.value = entries.value.filter(({ result }) => {
      const own = describeInvoice(result);
      return own === undefined || !invoices.some((one) => areInConflict(own, one));
    });
    updateMemory((stored) => ({ ...stored, invoices }));
  });
}

export function forgetAll(): void {
  eraseMemory();
  batch(() => {
    entries.value = [];
    memory.value = readMemory();
  });
}
