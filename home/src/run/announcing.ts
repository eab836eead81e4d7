// Runs the watcher of the community's terms beside a home's trading (client/src/terms).
import { existsSync } from 'node:fs';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { TermsWatcher, type TermsWatcherOptions } from '../../../client/src/terms/watcher.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Belief } from '../belief/belief.js';
import { readMoveOut } from '../folder/moveOut.js';
import { homePaths } from '../folder/paths.js';
import type { Auditing } from './auditing.js';
import type { NoticeFile } from './noticeFile.js';

export interface AnnouncingOptions extends Omit<TermsWatcherOptions, 'account'> {
  readonly dir: string;
  readonly wallet: Pick<Wallet, 'account'>;
  readonly trading: Pick<Trading, 'known'>;
  readonly belief: Pick<Belief, 'newest'>;
  readonly auditing: Pick<Auditing, 'raise'>;
  readonly notices: NoticeFile;
  readonly events: HomeEvents;
}

/** Fewer failures in a row are usually a node that is busy or restarts. */
const WARN_AFTER_FAILURES = 10;

export class Announcing {
  readonly #options: AnnouncingOptions;
  readonly #watcher: TermsWatcher;
  #isRunning = false;
  #height: bigint | undefined;
  #failures = 0;

  constructor(options: AnnouncingOptions) {
    const { dir, wallet, home, nodes, keep } = options;
    this.#options = options;
    this.#watcher = new TermsWatcher({ account: wallet.account, home, nodes, keep });
    // Without a trusted header, the owner has accepted another chain while the home was stopped.
    if (!existsSync(homePaths(dir).trusted)) this.reset();
  }

  reset(): void {
    this.#watcher.reset();
  }

  /** Does nothing until trading has proved another block. */
  async turn(): Promise<void> {
    const { dir, trading, belief, auditing, notices, events } = this.#options;
    const { known } = trading;
    if (known === undefined || this.#isRunning || known.height === this.#height) return;
    this.#isRunning = true;
    this.#height = known.height;
    try {
      // The community's terms no longer concern a household that is leaving it.
      if (readMoveOut(dir) !== undefined) return;
      await this.#watcher.takeTurn({
        known,
        notices,
        fetchBlock: () => belief.newest(Number.POSITIVE_INFINITY),
        raise: (checked, block) => auditing.raise(checked, block),
      });
      this.#failures = 0;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const text = `the home cannot check the community's terms for changes: ${error.message}`;
      if (++this.#failures === WARN_AFTER_FAILURES) events.tell('warning', 'market', text);
    } finally {
      this.#isRunning = false;
    }
  }
}
