// One meter of a gateway, store and forward: it is counted as that of a home is (run/gauge.ts), its
// readings go out in order as those of a home do (run/readings.ts), and each is deleted when the
// final state has a later one. Sending again is safe: the chain takes a moment once.
import { setTimeout as pause } from 'node:timers/promises';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import { isOver } from '../../../client/src/agent/outbox.js';
import { MeterPast } from '../../../client/src/agent/past.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import { HomeEvents, timeText, type Weight } from '../../../client/src/events.js';
import type { ChainMeter } from '../../../home/src/meters/carried.js';
import type { MeterSettings } from '../../../home/src/meters/settings.js';
import { Gauge } from '../../../home/src/run/gauge.js';
import { findLiveMarket, LiveSender } from '../../../home/src/run/live.js';
import {
  type ChainRegisters,
  nextReading,
  type Reading,
} from '../../../client/src/trading/readings.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
import type { Parameters } from '../connection/client.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { hasKind } from '../connection/rulesOfChain.js';
import type { Batcher, Member } from './batcher.js';
import { countsText, registersText } from './words.js';

type MeterWallet = Pick<Wallet, 'account' | 'id' | 'read' | 'sign' | 'signLive'>;

export interface ForwarderOptions {
  readonly dir: string;
  readonly settings: MeterSettings;
  readonly client: RpcClient;
  readonly parameters: () => Promise<Parameters>;
  readonly clock: ChainClock;
  /** A node knows for which account its key signs: it may have replaced a lost one. */
  readonly wallet: () => Promise<MeterWallet>;
  readonly batcher: Batcher;
  readonly entry: Pick<Member, 'place' | 'publicKey'>;
  readonly keep: Keep;
  readonly say: (weight: Weight, text: string) => void;
}

/** What a node said last. */
interface Binding extends ChainMeter {
  readonly known: ChainRegisters;
  readonly market: MarketConfig;
  readonly maxTxWindowMs: number;
  readonly maxTxBytes: number;
  readonly wallet: MeterWallet;
  /** undefined: the chain takes its readings only one by one. */
  readonly member: Member | undefined;
  /** The readings go to the register of a sharing market, and never to the chain. */
  readonly isLive: boolean;
}

const READINGS = 'meter/';
/** Wall ms between two turns: a part of a period, since a chain's clock may be fast. */
const TURN = { parts: 20, leastMs: 20, mostMs: 1000 };
/** A node that took a reading may have died with it: turns until it is handed in again. */
const PATIENCE_TURNS = 5;
/** A reading waits for those of other meters for this part of the time until its deadline. */
const GATHERING_PARTS = 20;
/** The chain will never take these registers; it may take the next, which end the gap. */
const WRONG_VALUE = new Set(['READING_IMPLAUSIBLE', 'READING_FALLING', 'AMOUNT_RANGE']);
/** It has this reading or a later one, as the next look shows, or wants it signed anew. */
const OVERTAKEN = new Set(['DUPLICATE_TX', 'READING_REPLAYED', 'READING_ORDER', 'EXPIRED']);

export class Forwarder {
  readonly #options: ForwarderOptions;
  readonly #events = new HomeEvents();
  readonly #past: MeterPast;
  readonly #gauge: Gauge;
  readonly #stop = new AbortController();
  #running: Promise<unknown> | undefined;
  #binding: Binding | undefined;
  #sent: { readonly id: string; turns: number } | undefined;
  #live: LiveSender | undefined;
  #refusedMs = 0;
  /** The newest reading that was offered to the batcher, and whether it went with others. */
  #offered = { endMs: 0, isCarried: false };
  #hasFallen = false;

  constructor(options: ForwarderOptions) {
    const { dir, settings, clock, keep, say } = options;
    this.#options = options;
    this.#past = new MeterPast(keep, READINGS);
    this.#events.listen((event) => {
      if (event.kind === 'told') say(event.weight, event.text);
      else if (event.isOn) say('warning', event.text);
      else
        say(
          'news',
          event.name === 'noNode'
            ? 'readings are being submitted again'
            : 'the meter is sending values again',
        );
    });
    this.#gauge = new Gauge({
      ...{ dir, settings, home: { clock }, keep, past: this.#past, events: this.#events },
      market: () => this.#binding?.market,
      hasSeenChain: () => this.#binding !== undefined,
      onChain: () => (this.#binding?.isLive ? undefined : this.#binding),
      onCounted: (what, registers) =>
        say('detail', `${what} ${timeText(registers.atMs)}, ${registersText(registers)}`),
    });
  }

  /** Until it is closed. Throws what is wrong with the settings of the meter. */
  run(): Promise<void> {
    const running = this.#turns();
    this.#running = running.catch(() => undefined);
    return running;
  }

  async close(): Promise<void> {
    this.#stop.abort();
    this.#gauge.close();
    await this.#running;
    const { counts } = this.#gauge;
    if (counts !== undefined) this.#options.say('news', `frames: ${countsText(counts)}`);
  }

  async #turns(): Promise<void> {
    const { signal } = this.#stop;
    await this.#gauge.open({ endMs: 0n, importWh: 0n, exportWh: 0n });
    this.#options.say('news', this.#gauge.about);
    while (!signal.aborted) {
      try {
        await this.#turn();
        this.#events.condition('noNode', false);
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        this.#events.condition(
          'noNode',
          true,
          `readings cannot be submitted yet: ${error.code}: ${error.message}`,
        );
      }
      this.#gauge.check(this.#hasFallen);
      await pause(this.#turnMs, undefined, { signal }).catch(() => undefined);
    }
  }

  get #turnMs(): number {
    const { rate, isStepped } = this.#options.clock;
    const periodMs = isStepped ? 0 : Number(this.#binding?.market.periodMs ?? 900_000) / rate;
    return Math.max(TURN.leastMs, Math.min(TURN.mostMs, periodMs / TURN.parts));
  }

  async #turn(): Promise<void> {
    const { clock, client } = this.#options;
    await clock.refresh?.(client);
    const doneMs = Math.max(
      Number(this.#binding?.known.endMs ?? 0),
      this.#refusedMs,
      this.#live?.untilMs ?? 0,
    );
    const isInDoubt = this.#gauge.wrong !== undefined || this.#gauge.isFallen;
    const isIdle = this.#past.since(doneMs).length === 0 && !isInDoubt;
    if (this.#binding !== undefined && isIdle) return;
    const binding = await this.#look();
    this.#binding = binding;
    if (binding.isLive) return this.#sendLive(binding);
    if (binding.member !== undefined) this.#options.batcher.join(binding.member);
    const { known, market, maxTxWindowMs, wallet } = binding;
    this.#deleteBefore(Number(known.endMs));
    const options = { past: this.#past, wallet, market, maxTxWindowMs, refusedMs: this.#refusedMs };
    const next = nextReading(options, known, clock.now());
    this.#hasFallen = next === 'fallen';
    if (typeof next === 'object' && !(await this.#carry(next, binding))) await this.#send(next);
  }

  /** Whether the reading went with those of other meters. */
  async #carry(next: Reading, { member, market, maxTxBytes }: Binding): Promise<boolean> {
    if (member === undefined) return false;
    const { batcher, clock } = this.#options;
    const { endMs, registers, fromMs, untilMs } = next;
    if (this.#offered.endMs === endMs) {
      if (this.#offered.isCarried) batcher.doubt(member);
      return false;
    }
    const { settle } = periodTimes(market, (BigInt(endMs) / market.periodMs - 1n) as PeriodIndex);
    const leftMs = endMs + (Number(settle) - endMs) / GATHERING_PARTS - clock.now();
    const turnMs = this.#turnMs;
    const waitMs = Math.max(2 * turnMs, leftMs / clock.rate);
    const window = { from: BigInt(fromMs - 1), until: BigInt(untilMs) };
    const isCarried = await batcher.carry({
      member,
      registers,
      window,
      maxTxBytes,
      waitMs,
      turnMs,
    });
    this.#offered = { endMs, isCarried };
    return isCarried;
  }

  async #sendLive({ wallet }: Binding): Promise<void> {
    const { client: node, say } = this.#options;
    this.#live ??= new LiveSender({ node, wallet, say, past: this.#past });
    await this.#live.turn();
    this.#deleteBefore(this.#live.untilMs ?? 0);
  }

  async #look(): Promise<Binding> {
    const { client, parameters } = this.#options;
    const wallet = this.#binding?.wallet ?? (await this.#options.wallet());
    const { account } = wallet;
    const chain = await parameters();
    const { markets, consensus } = chain;
    const found = await client.call('account_get', { account }).catch((error: unknown) => {
      if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return undefined;
      throw error;
    });
    const live = findLiveMarket(markets, found?.meter);
    const market = live ?? markets.find(({ id }) => id === found?.market);
    if (found?.meter?.id !== account || !(found.meter.market || live) || market === undefined)
      throw new ProtocolError(
        'UNKNOWN_METER',
        `${account} is not a bound meter: see busbar meter bind`,
      );
    const { meter, connection } = found;
    if (meter.importWh === undefined || meter.exportWh === undefined || !connection)
      throw new ProtocolError(
        'RPC_TOKEN',
        "the token has no access to this meter: add the meter's home to the token",
      );
    const member = { ...this.#options.entry, wallet, keyHolder: meter.keyHolder ?? 'unknown' };
    return {
      wallet,
      member: hasKind(chain, 'readings') ? member : undefined,
      maxTxBytes: Number(consensus.maxTxBytes),
      isLive: live !== undefined,
      market: configOf(market),
      maxTxWindowMs: Number(consensus.maxTxWindowMs),
      known: {
        endMs: BigInt(meter.endMs),
        importWh: BigInt(meter.importWh),
        exportWh: BigInt(meter.exportWh),
        wrapWh: BigInt(meter.wrapWh ?? 0),
      },
      connection: {
        pMaxImportW: BigInt(connection.pMaxImportW),
        pMaxExportW: BigInt(connection.pMaxExportW),
      },
    };
  }

  /** The newest final one stays: counting goes on from it after a start. */
  #deleteBefore(finalMs: number): void {
    const { keep } = this.#options;
    const isFinal = (name: string): boolean =>
      name.startsWith(READINGS) && Number(name.slice(READINGS.length)) < finalMs;
    keep.drop([...keep.entries()].map(([name]) => name).filter(isFinal));
  }

  async #send({ id, bytes, endMs }: Reading): Promise<void> {
    if (this.#sent?.id === id && this.#sent.turns++ < PATIENCE_TURNS) return;
    const answer = await this.#options.client.call('tx_submit', { bytes });
    this.#sent = answer.status === 'accepted' ? { id, turns: 0 } : undefined;
    const { code = '' } = answer;
    if (!isOver(answer) || OVERTAKEN.has(code)) return;
    const refused = `the chain refused the reading of ${timeText(endMs)} (${code})`;
    if (!WRONG_VALUE.has(code)) throw new ProtocolError('RPC_FAULT', refused);
    this.#refusedMs = endMs;
    this.#options.say(
      'warning',
      `${refused}: the reading is skipped, and the next valid one closes the gap`,
    );
  }
}
