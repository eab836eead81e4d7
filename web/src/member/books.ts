// The page's side of the check of the books: it keeps the memory, and starts the worker.
import { signal } from '@preact/signals';
import { connection, type ResultOf } from '../console/kit/api.js';
import { keep, kept } from '../source/kept.js';
import { saveFile } from '../source/save.js';
import type { Report } from './check/check.js';
import {
  describeInvoice,
  dismissFindings,
  keepFindings,
  type Memory,
  NO_MEMORY,
} from './check/memory.js';
import type { Task } from './check/worker.js';
import { linkedChain, nameKept } from './link.js';

export type Home = ResultOf<'member_home'>;
export type Invoice = Home['invoices'][number];

const MEMORY = nameKept('books');

function readMemory(): Memory {
  try {
    return { ...NO_MEMORY, ...JSON.parse(kept(MEMORY) ?? '{}') };
  } catch {
    return NO_MEMORY;
  }
}

export const report = signal<Report>({ state: 'running', memory: readMemory(), seals: {} });
/** False where the browser stores nothing, so that the next visit has nothing to compare with. */
export const canRemember = signal(true);

function saveMemory(own: Memory): Memory {
  const memory = keepFindings(own, readMemory());
  canRemember.value = keep(MEMORY, JSON.stringify(memory));
  return memory;
}

export const hasUnprovedFees = ({ number, feeCents }: Invoice): boolean =>
  feeCents !== 0n &&
  !report.value.memory.invoices.some((one) => one.number === number && one.hasProvedFees);

let worker: Worker | undefined;

export function stopCheck(): void {
  worker?.terminate();
}

export function startCheck(home: Home): void {
  stopCheck();
  const memory = readMemory();
  report.value = { state: 'running', memory, seals: {} };
  const path = document.querySelector<HTMLMetaElement>('meta[name=worker]')?.content ?? '';
  worker = new Worker(path, { type: 'module' });
  worker.onmessage = ({ data }: MessageEvent<Report>) => {
    report.value = { ...data, memory: saveMemory(data.memory) };
    if (data.state !== 'running') stopCheck();
  };
  worker.onerror = () => {
    report.value = { ...report.value, state: 'failed' };
  };
  const invoices = home.invoices.map(describeInvoice);
  const visit = { chain: linkedChain.value, member: home.member.id, invoices, memory };
  const task: Task = {
    token: connection.token.value,
    visit: { ...visit, isSharing: home.isSharing, iban: home.community.iban, nowMs: Date.now() },
  };
  worker.postMessage(task);
}

export function acceptBooks(home: Home): void {
  stopCheck();
  saveMemory(dismissFindings(report.value.memory));
  startCheck(home);
}

export const saveEvidence = (): void =>
  saveFile('evidence.json', 'application/json', JSON.stringify(report.value.memory, null, 2));
