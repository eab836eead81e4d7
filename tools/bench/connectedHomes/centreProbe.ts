// Is imported into the centre's process before the program, with its settings in the URL's query.
// It skips time and records a CPU profile on command.
import { writeFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { isMainThread } from 'node:worker_threads';
import { serveControl } from './control.js';
import { installSkippingClock, trackLongTimeouts } from './skippingClock.js';

const query = new URL(import.meta.url).searchParams;
const skipClock = installSkippingClock(Number(query.get('offsetMs')));
const timeouts = trackLongTimeouts();
const session = new Session();

const commands = {
  skip(ms: number): void {
    skipClock(ms);
    for (const timeout of timeouts.values()) timeout.reschedule();
  },
  async startProfile(): Promise<void> {
    session.connect();
    await session.post('Profiler.enable');
    await session.post('Profiler.start');
  },
  async saveProfile(file: string): Promise<void> {
    writeFileSync(file, JSON.stringify((await session.post('Profiler.stop')).profile));
    session.disconnect();
  },
};
export type CentreCommands = typeof commands;

if (isMainThread) await serveControl(`${query.get('socket')}`, commands);
