// The folders of `busbar run` for a community and for one of its homes, with the tokens that were
// given out. keepRunFolders.ts records them, and releasedRun.gate.test.ts starts them again.
import { join } from 'node:path';
import { TestLauncher } from '../e2e/launcher.js';
import { writeClock } from '../support/sharedClock.js';
import { createClockEnv } from './community.js';

export const RUN_ARCHIVE = 'run/folders';

/** The content of `recorded.json`, beside the two folders. */
export interface RecordedRun {
  readonly stoppedMs: number;
  /** The tokens of the signed-in browsers. */
  readonly browsers: { readonly centre: string; readonly home: string };
  /** API tokens of the console: one with the scope `read`, and one that was revoked. */
  readonly scripts: { readonly reader: string; readonly revoked: string };
  /** The token of the member's personal link. */
  readonly member: string;
  /** Tokens of the home. */
  readonly program: string;
  readonly phone: string;
  /** What the program read from its home. */
  readonly balance: unknown;
}

/** TLS would check the certificate's dates against the real clock. */
export const LOCAL = { from: '127.0.0.1', isPlain: true } as const;

export class RunFolders {
  readonly centre: TestLauncher;
  readonly home: TestLauncher;
  readonly #clock: string;
  readonly #aheadMs: number;

  constructor(parent: string, program: string, nowMs: number) {
    this.centre = new TestLauncher(join(parent, 'centre'), program);
    this.home = new TestLauncher(join(parent, 'home'), program);
    this.#clock = join(parent, 'clock');
    this.#aheadMs = nowMs - Date.now();
    writeClock(this.#clock, { aheadMs: this.#aheadMs });
  }

  get nowMs(): number {
    return Date.now() + this.#aheadMs;
  }

  start(launcher: TestLauncher): Promise<void> {
    return launcher.start([], createClockEnv(this.#clock));
  }

  async stop(): Promise<void> {
    await this.home.stop();
    await this.centre.stop();
  }

  /** Returns the JSON-RPC response of the home. */
  async askHome(method: string, token: string, params: object = {}) {
    const body = { jsonrpc: '2.0', id: 1, method, params };
    return (await this.home.request('', { body, token, ...LOCAL })).json;
  }
}

export const formatUrl = ({ port }: TestLauncher): string => `http://127.0.0.1:${port}/`;
