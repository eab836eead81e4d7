// Stores a home's notices and warnings, and reports them until the owner acknowledges them.
import { existsSync, rmSync } from 'node:fs';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { createFormats } from '../../../client/src/audit/sentences.js';
import type { HomeEvents } from '../../../client/src/events.js';
import {
  addNotice,
  computeEntryId,
  type Notice,
  type NoticeEntry,
} from '../../../client/src/notices/notices.js';
import { describeEntry, type ValueFormats } from '../../../client/src/notices/wording.js';
import { MONEY_MORE } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { messages } from '../../../messages/generated/en/notices.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { readIfThere, writeDurably } from '../folder/durable.js';

export interface NoticeFileOptions {
  readonly path: string;
  readonly home: HomeChain;
  readonly events: HomeEvents;
}

const ADVICE = 'Run busbar home acknowledge once you have seen this';

/** Throws STORE_DAMAGED. */
function readNotices(path: string): readonly NoticeEntry[] {
  const text = readIfThere(path);
  try {
    return text === undefined ? [] : [...(readTaggedJson(text) as NoticeEntry[])];
  } catch {
    throw new ProtocolError('STORE_DAMAGED', `${path} is damaged: run busbar home acknowledge`, {
      path,
    });
  }
}

export class NoticeFile {
  readonly #options: NoticeFileOptions;
  readonly #formats: ValueFormats;
  #entries: readonly NoticeEntry[];

  constructor(options: NoticeFileOptions) {
    const { currency, chain, clock } = options.home;
    const { priceDecimals } = chain;
    this.#options = options;
    this.#formats = createFormats({ currency, priceDecimals, wallAt: clock.wallAt });
    this.#entries = readNotices(options.path);
    this.#report();
  }

  /** Oldest first. */
  get entries(): readonly NoticeEntry[] {
    this.notePendingAcknowledgement();
    return this.#entries;
  }

  /** One English sentence for each entry. */
  get sentences(): string[] {
    return this.entries.map((entry) => this.#describe(entry));
  }

  /** `busbar home acknowledge` moves the file away, also while the home runs. */
  notePendingAcknowledgement(): void {
    if (this.#entries.length === 0 || existsSync(this.#options.path)) return;
    this.#entries = [];
    this.#report();
  }

  /** Throws STORE_WRITE. The caller must then find the notices again. */
  add(notices: readonly Notice[]): void {
    if (notices.length === 0) return;
    const oneUnit = 10n ** BigInt(this.#options.home.chain.priceDecimals + MONEY_MORE);
    let { entries } = this;
    const news = new Set<string>();
    const formatKey = ({ kind, subject, atMs }: NoticeEntry): string =>
      `${kind}/${subject}/${atMs}`;
    for (const notice of notices) {
      const added = addNotice(entries, notice, oneUnit);
      entries = added.entries;
      if (added.isNews) news.add(formatKey(added.entry));
    }
    this.#store(entries);
    this.#report(entries.filter((entry) => news.has(formatKey(entry))));
  }

  /** Returns how many entries had these ids. Throws STORE_WRITE. */
  acknowledge(ids: readonly string[]): number {
    const { entries } = this;
    const rest = entries.filter((entry) => !ids.includes(computeEntryId(entry)));
    if (rest.length < entries.length) this.#store(rest);
    this.#report();
    return entries.length - rest.length;
  }

  #store(entries: readonly NoticeEntry[]): void {
    const { path } = this.#options;
    if (entries.length === 0) rmSync(path, { force: true });
    else writeDurably(path, writeTaggedJson(entries));
    this.#entries = entries;
  }

  #describe(entry: NoticeEntry): string {
    return describeEntry(entry, messages.kinds, this.#formats);
  }

  /** The log and the alerts get each of the `news` as it arrives. */
  #report(news: readonly NoticeEntry[] = []): void {
    const { events } = this.#options;
    const join = (entries: readonly NoticeEntry[]): string =>
      [...entries.map((entry) => this.#describe(entry)), ADVICE].join(' ');
    if (news.length > 0) events.renew('notices', join(news));
    events.condition('notices', this.#entries.length > 0, join(this.#entries));
  }
}
