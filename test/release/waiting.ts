// Waits for machines and containers, which are asked by slow commands.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../support/until.js';
import type { Container } from './container.js';

const LIMIT_MS = 300_000;
const PAUSE_MS = 1000;

/** Repeats `attempt` until it no longer throws. */
export function waitFor<T>(what: string, attempt: () => Promise<T>): Promise<T> {
  let failure: unknown;
  const look = async (): Promise<readonly [T] | undefined> => {
    try {
      return [await attempt()];
    } catch (error) {
      failure = error;
      await sleep(PAUSE_MS);
      return undefined;
    }
  };
  return until(() => `${what}: ${failure}`, look, LIMIT_MS).then(([result]) => result);
}

export const waitForHealth = ({ ip }: Container, status: string): Promise<void> =>
  waitFor(`${ip} is ${status}`, async () => {
    const response = await fetch(`http://${ip}:9500/health`);
    assert.deepEqual(await response.json(), { status });
  });
