// Transactions of the home on their way: which node gets them, and when they are in the chain. A
// node may say that it took one and pass it to nobody: so only a proof ends the matter, and what
// was taken and did not arrive goes to another node.
import { toHex } from '../../../core/src/bytes.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { REPLAY } from '../../../state/src/schema.js';
import {
  isOver,
  Outbox,
  type OutboxOptions,
  type Parcel,
  type Submitted,
} from '../agent/outbox.js';
import type { Link, Nodes } from '../nodes.js';
import type { InclusionCheck } from './inclusion.js';

export interface OutboundOptions
  extends Required<Pick<OutboxOptions, 'now' | 'patienceMs' | 'onRefused'>> {
  readonly nodes: Pick<Nodes, 'ask' | 'leave' | 'tellAll'>;
  /** Takes a transaction's bytes. A transaction without such a check is proved by its id. */
  readonly findInclusionCheck?: (bytes: string) => InclusionCheck | undefined;
}

interface Sent {
  readonly id: string;
  readonly untilMs: number;
  check: InclusionCheck | undefined;
  /** Who said that it took it; undefined: nobody yet. */
  takenBy: string | undefined;
  isRefused: boolean;
}

/** A transaction that a node took, and how the state would show it. */
export interface AwaitedTx {
  readonly id: string;
  readonly check: InclusionCheck;
}

export class Outbound {
  readonly #options: OutboundOptions;
  readonly #outbox: Outbox;
  /** By their bytes. */
  readonly #sent = new Map<string, Sent>();
  /** Ids of the newest ones, those that arrived too. */
  readonly #own = new Set<string>();

  constructor(options: OutboundOptions) {
    const { now, patienceMs, onRefused } = options;
    this.#options = options;
    this.#outbox = new Outbox({
      now,
      patienceMs,
      submit: (bytes) => this.#submit(bytes),
      onRefused: (parcel, code) => {
        const sent = this.#sent.get(parcel.bytes);
        if (sent !== undefined) Object.assign(sent, { takenBy: undefined, isRefused: true });
        onRefused(parcel, code);
      },
    });
  }

  /** Wall ms that transactions waited. */
  get waitsMs(): readonly number[] {
    return this.#outbox.waitsMs;
  }

  /** Something was taken by a node, and is not proven to be in the chain. */
  get isAwaited(): boolean {
    return [...this.#sent.values()].some(({ takenBy }) => takenBy !== undefined);
  }

  findDueMs(chainNow: number, rate: number): number {
    return this.#outbox.findDueMs(chainNow, rate);
  }

  add(parcel: Parcel): void {
    const { id, bytes, untilMs } = parcel;
    if (this.#sent.has(bytes)) return;
    this.#own.add(id);
    for (const old of this.#own) if (this.#own.size > MOST_OWN) this.#own.delete(old);
    const check = this.#options.findInclusionCheck?.(bytes);
    this.#sent.set(bytes, { id, untilMs, check, takenBy: undefined, isRefused: false });
    this.#outbox.add(parcel);
  }

  /** It was handed in here, not long ago. */
  isOwn(id: string): boolean {
    return this.#own.has(id);
  }

  /** The chain does not take it, and will not as long as these bytes are good. */
  isRefused({ bytes }: Pick<Parcel, 'bytes'>): boolean {
    return this.#sent.get(bytes)?.isRefused === true;
  }

  async flush(chainNow: number): Promise<void> {
    for (const [bytes, { untilMs }] of this.#sent)
      if (untilMs <= chainNow) this.#sent.delete(bytes);
    await this.#outbox.flush(chainNow);
  }

  /** A transaction that only its id proves is listed once a node names the block that has it. */
  async listAwaited(): Promise<readonly AwaitedTx[]> {
    const awaited = [...this.#sent.values()].filter(({ takenBy }) => takenBy !== undefined);
    const known = awaited.flatMap(({ id, check }) => (check ? { id, check } : []));
    const others = awaited.filter(({ check }) => check === undefined);
    if (others.length === 0) return known;
    const found = await this.#options.nodes.ask((link) =>
      Promise.all(
        others.map(async ({ id }) => {
          const { status, height = '' } = await link.call('tx_get', { id });
          if (status !== 'final' || !HEIGHT.test(height)) return [];
          const key = { height: BigInt(height), lastMs: 0n as never };
          const check: InclusionCheck = (read) => idsIn(read(REPLAY, key)?.ids).includes(id);
          return { id, check };
        }),
      ),
    );
    return [...known, ...found.flat()];
  }

  /** It is in the chain. */
  end(id: string): void {
    for (const [bytes, sent] of this.#sent) if (sent.id === id) this.#sent.delete(bytes);
    this.#outbox.onFinal(id);
  }

  async #submit(all: readonly string[]) {
    // A later transaction may have overwritten what the check reads, so the id proves it now.
    for (const sent of all.map((bytes) => this.#sent.get(bytes)))
      if (sent?.takenBy !== undefined) sent.check = undefined;
    const late = all.map((bytes) => this.#sent.get(bytes)?.takenBy).find((by) => by !== undefined);
    if (late !== undefined)
      this.#options.nodes.leave(late, 'accepted a transaction that did not reach the chain');
    const answers = await this.#options.nodes.ask((link) =>
      Promise.all(all.map((bytes) => this.#hand(link, bytes))),
    );
    return Promise.all(
      answers.map((answer, i) => (isOver(answer) ? this.#elsewhere(all[i] ?? '', answer) : answer)),
    );
  }

  /** A node may refuse what the chain would take: that is over once no other node takes it. */
  #elsewhere(bytes: string, refusal: Submitted): Promise<Submitted> {
    return new Promise((resolve, reject) => {
      const asked = this.#options.nodes.tellAll(async (link) => {
        const answer = await this.#hand(link, bytes);
        if (!isOver(answer)) resolve(answer);
      });
      asked.then(() => resolve(refusal), reject);
    });
  }

  async #hand(link: Link, bytes: string): Promise<Submitted> {
    try {
      const answer = await link.call('tx_submit', { bytes });
      const sent = this.#sent.get(bytes);
      if (sent !== undefined && answer.status !== 'rejected') sent.takenBy = link.name;
      return answer;
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code !== 'MEMPOOL_FULL') throw error;
      return { status: 'rejected' as const, code: error.code };
    }
  }
}

/** Those of some days. */
const MOST_OWN = 1000;

/** As nodes write one. */
const HEIGHT = /^[1-9][0-9]{0,18}$/;

const idsIn = (bytes: Uint8Array = new Uint8Array()): readonly string[] =>
  Array.from({ length: bytes.length / HASH_BYTES }, (_, i) =>
    toHex(bytes.subarray(i * HASH_BYTES, (i + 1) * HASH_BYTES)),
  );
