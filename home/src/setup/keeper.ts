// Connects the methods of SETUP_METHODS with the parts of a running home.
import { existsSync } from 'node:fs';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Past } from '../../../client/src/agent/past.js';
import { Promises } from '../../../client/src/agent/promises.js';
import { readMoveOut } from '../folder/moveOut.js';
import { homePaths } from '../folder/paths.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { type Auditing, dismissAlarm } from '../run/auditing.js';
import type { NoticeFile } from '../run/noticeFile.js';
import { listAlarms, listNotices } from './alarms.js';
import { forgetNeighbour, type WarningOptions } from '../run/confirming.js';
import { parseCheckpoint, trustCheckpoint } from '../folder/trust.js';
import { Payouts } from '../money/payouts.js';
import { createRecoveryFile, readPassphrase, readRecoveryState } from '../recovery/save.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import { getTimeZone } from '../../../client/src/timeZone.js';
import { createAlertMethods } from './alerts.js';
import { listFirstSteps } from './firstDay.js';
import type { FirstStep } from './householdMethods.js';
import type { SetupKeeper } from './methods.js';
import { createMoveOutMethods, type MoveOutOptions } from './moveOut.js';
import { Setup, type SetupOptions } from './setup.js';

export interface SetupKeeperOptions extends SetupOptions, Omit<MoveOutOptions, 'trading'> {
  readonly trading: Trading;
  readonly events: HomeEvents;
  readonly past: Past;
  readonly notices: NoticeFile;
  readonly auditing: Pick<Auditing, 'checks'>;
  readonly signer: WarningOptions['signer'];
  /** undefined: not known yet, or the meter is in none. */
  readonly market: () => MarketConfig | undefined;
  /** Whether the register of a `sharing` community has a reading. */
  readonly hasLiveReading: () => boolean;
  /** Begins to verify again from the checkpoint in home.json. */
  readonly restartBelief: () => void;
}

function describeFirstDay(options: SetupKeeperOptions): FirstStep[] {
  const { dir, home, trading, past, gauge, keep } = options;
  const market = options.market() ?? home.chain.markets.find(takesMeters);
  const { meter, available = 0n, locked = 0n } = trading.known?.profile ?? {};
  if (market === undefined || meter === undefined || readMoveOut(dir) !== undefined) return [];
  const countedMs = past.since(0)[0]?.endMs;
  const hasReading = trading.hasReadings === true || options.hasLiveReading();
  const orders = [...new Promises(keep).all].map(({ startMs }) => startMs);
  const bills = trading.bill.between(0, Number.POSITIVE_INFINITY).filter((one) => !one.isGuess);
  return listFirstSteps({
    market,
    nowMs: home.clock.now(),
    timeZone: getTimeZone(home),
    hasMeter: gauge.counter.newest !== undefined || countedMs !== undefined || hasReading,
    countedMs,
    hasReading,
    boundMs: Number(meter?.endMs ?? 0),
    hasMoney: available + locked > 0n,
    orderedMs: orders.length > 0 ? Math.min(...orders) : undefined,
    settledMs: bills.map(({ startMs }) => startMs).sort((a, b) => a - b),
  });
}

export function createSetupKeeper(options: SetupKeeperOptions): SetupKeeper {
  const { dir, wallet, events } = options;
  const payouts = new Payouts(options);
  return {
    ...new Setup(options),
    ...createAlertMethods(options, wallet.account),
    ...createMoveOutMethods(options, payouts),
    my_payout: async ({ key, amount }) => ({ payout: await payouts.request(key, amount) }),
    my_payouts: async () => ({ payouts: await payouts.list() }),
    my_recovery() {
      const { savedMs, ...state } = readRecoveryState(dir);
      const needsPassword = !existsSync(homePaths(dir).password);
      return { savedAt: savedMs?.toString() ?? null, ...state, needsPassword };
    },
    my_recovery_passphrase({ password }) {
      const passphrase = readPassphrase(dir, password);
      events.tell('news', 'program', 'the passphrase of the recovery files was shown');
      return { passphrase };
    },
    my_recovery_file({ passphrase, password }) {
      const file = createRecoveryFile(dir, passphrase, password);
      events.tell('news', 'program', "a recovery file with the home's keys was downloaded");
      return file;
    },
    my_alarms: () => listAlarms(dir, events, options.auditing.checks),
    my_dismiss() {
      const dismissed = dismissAlarm(homePaths(dir).alarm);
      events.condition('wrongBill', false);
      return { dismissed };
    },
    my_notices: () => ({ notices: listNotices(options.notices.entries) }),
    my_acknowledge: ({ ids }) => ({ acknowledged: options.notices.acknowledge(ids) }),
    my_neighbour_gone: ({ account }) => ({ forgotten: forgetNeighbour(options, account) }),
    my_trust({ height, hash }) {
      trustCheckpoint(dir, parseCheckpoint(height, hash));
      options.restartBelief();
      return { saved: true };
    },
    my_first_day: () => ({
      steps: describeFirstDay(options),
      isMovedOut: readMoveOut(dir)?.state === 'finished',
    }),
  };
}
