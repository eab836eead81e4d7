// Tells the trading centre of an alarm about the home's bills, so that an honest operator learns of
// it, and withdraws the report once the owner has dismissed the alarm (joining 1.7).
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HOME_MAX_FINDING_BYTES, MAX_REPORTED_DIFFERENCES } from '../../../core/src/alarmLimits.js';
import type { Clock } from '../../../rpc/src/client/clock.js';
import type { ParamsOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { readIfThere } from '../folder/durable.js';
import type { HomePaths } from '../folder/paths.js';
import { readAlarm } from './auditing.js';

export interface AlarmReportOptions {
  readonly wallet: Pick<Wallet, 'account'>;
  readonly paths: Pick<HomePaths, 'alarm'>;
  readonly events: Pick<HomeEvents, 'standing'>;
  readonly clock: Pick<Clock, 'monotonicMs'>;
}

/** A node that restarts forgets the report. Wall ms. */
const AGAIN_MS = 300_000;
const RETRY_MS = 60_000;

/** An alarm that a full disk has kept from being stored is reported without details. */
function describeAlarm(path: string): ParamsOf<'home_reportAlarm'>['alarm'] {
  const { differences = [], file } = readAlarm(path) ?? {};
  const text = file === undefined ? undefined : readIfThere(file);
  const fits = Buffer.byteLength(JSON.stringify(text ?? '')) <= HOME_MAX_FINDING_BYTES;
  return {
    differences: differences.slice(0, MAX_REPORTED_DIFFERENCES).map((one) => ({
      subject: one.subject,
      expected: String(one.expected),
      found: String(one.found),
      isLimit: one.isLimit === true,
      startMs: one.startMs?.toString(),
    })),
    finding: fits ? text : undefined,
  };
}

export class AlarmReport {
  readonly #options: AlarmReportOptions;
  readonly #centre: Pick<RpcClient, 'call'>;
  /** Undefined after a start: the owner may have dismissed an alarm while the home was off. */
  #wasOn: boolean | undefined;
  #dueMs = 0;
  #isSending = false;

  constructor(options: AlarmReportOptions, centre: Pick<RpcClient, 'call'>) {
    this.#centre = centre;
    this.#options = options;
  }

  async turn(): Promise<void> {
    const { events, clock } = this.#options;
    const isOn = events.standing.has('wrongBill');
    if (this.#isSending || (isOn === this.#wasOn && clock.monotonicMs() < this.#dueMs)) return;
    [this.#wasOn, this.#isSending] = [isOn, true];
    const pauseMs = isOn ? AGAIN_MS : Number.POSITIVE_INFINITY;
    const isDone = await this.#send(isOn);
    this.#dueMs = clock.monotonicMs() + (isDone ? pauseMs : RETRY_MS);
    this.#isSending = false;
  }

  async #send(isOn: boolean): Promise<boolean> {
    const { wallet, paths } = this.#options;
    try {
      const alarm = isOn ? describeAlarm(paths.alarm) : null;
      await this.#centre.call('home_reportAlarm', { account: wallet.account, alarm });
      return true;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      return false;
    }
  }
}
