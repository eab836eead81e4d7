// Sends a meter's readings to the register of a `sharing` community (meters-and-grid "Live
// readings"). They wait on the disk, and the register says where to continue, so nothing is lost or
// sent twice after a break on either side.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasFallen, MAX_LIVE_READINGS } from '../../../core/src/liveReadings.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Past, Registers } from '../../../client/src/agent/past.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { Weight } from '../../../client/src/events.js';

export interface LiveSenderOptions {
  readonly node: Pick<RpcClient, 'call'>;
  readonly past: Pick<Past, 'since'>;
  readonly wallet: Pick<Wallet, 'signLive'>;
  readonly say: (weight: Weight, text: string) => void;
}

/** The pause after a failure doubles from the first value to the second, wall ms. */
const RETRY_MS = { least: 1000, most: 60_000 };

/** The sharing market for which a meter counts: it is bound, and enrolled in no market. */
export function findLiveMarket<Market extends { readonly mechanism: string }>(
  markets: readonly Market[],
  meter: { readonly market: string; readonly fromPeriod: bigint | string } | null | undefined,
): Market | undefined {
  if (meter?.market !== '' || BigInt(meter.fromPeriod) !== 0n) return undefined;
  return markets.findLast(({ mechanism }) => hasTrait(mechanism, 'publishesBooks'));
}

/**
 * The next readings, beginning with the stored one that they continue. A batch ends before a
 * register falls, as it does at a rollover or an exchange: that one interval stays without a value.
 */
export function selectBatch(waiting: readonly Registers[], untilMs: number): readonly Registers[] {
  const fall = waiting.findIndex((one, i) => i > 0 && hasFallen(waiting[i - 1] ?? one, one));
  const batch = waiting.slice(0, Math.min(fall < 0 ? waiting.length : fall, MAX_LIVE_READINGS));
  if (batch.some(({ endMs }) => endMs > untilMs)) return batch;
  return fall < 0 ? [] : selectBatch(waiting.slice(fall), untilMs);
}

export class LiveSender {
  readonly #options: LiveSenderOptions;
  #untilMs: number | undefined;
  #isBusy = false;
  #pauseMs = 0;
  #retryAt = 0;
  /** The register refused the reading that it has already, because it now shows less. */
  #skipsStored = false;

  constructor(options: LiveSenderOptions) {
    this.#options = options;
  }

  /** The end of the newest reading that the register has; undefined while that is not known. */
  get untilMs(): number | undefined {
    return this.#untilMs;
  }

  /** Sends at most one batch. A refusal is reported once and tried again later. */
  async turn(): Promise<void> {
    if (this.#isBusy || performance.now() < this.#retryAt) return;
    const { past, say } = this.#options;
    this.#isBusy = true;
    try {
      // A node gets no reading before it has shown that it has the register.
      const untilMs = this.#untilMs ?? (await this.#submit([]));
      const batch = selectBatch(past.since(this.#skipsStored ? untilMs : untilMs - 1), untilMs);
      if (batch.length > 0) {
        await this.#submit(batch);
        this.#skipsStored = false;
      }
      if (this.#pauseMs > 0) say('news', 'readings reach the register again');
      this.#pauseMs = 0;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      if (this.#pauseMs === 0)
        say('warning', `readings wait for the register: ${error.code}: ${error.message}`);
      this.#skipsStored ||= error.code === 'READING_FALLING';
      this.#untilMs = undefined;
      this.#pauseMs = Math.min(Math.max(2 * this.#pauseMs, RETRY_MS.least), RETRY_MS.most);
      this.#retryAt = performance.now() + this.#pauseMs;
    } finally {
      this.#isBusy = false;
    }
  }

  async #submit(batch: readonly Registers[]): Promise<number> {
    const { node, wallet } = this.#options;
    const readings = batch.map(({ endMs, importWh, exportWh }) => ({
      endMs: String(endMs),
      importWh: String(importWh),
      exportWh: String(exportWh),
    }));
    const answer = await node.call('meter_submitLive', { readings, ...wallet.signLive(batch) });
    this.#untilMs = Number(answer.untilMs);
    return this.#untilMs;
  }
}
