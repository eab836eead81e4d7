// state/news.jsonl: what the agent did, as data, an event a line; for pages and programs, as
// home.log is for people. The newest quarter of a megabyte is kept, and the one before it: a week
// or more. Nothing of it is in memory while nobody asks.
import { appendFileSync, renameSync, statSync } from 'node:fs';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import type { MyNews } from '../../../client/src/my/my.js';
import { newestOf, newsOf, type NewsBook } from '../../../client/src/my/news.js';
import { PRIVATE, readIfThere } from './durable.js';

const MAX_BYTES = 1 << 18;

export class NewsFile implements NewsBook {
  readonly #path: string;
  #newest = 0;

  constructor(path: string) {
    this.#path = path;
  }

  note(event: AgentEvent): MyNews {
    this.#newest = Math.max(this.#newest + 1, Date.now());
    const news = newsOf(event, String(this.#newest));
    const line = `${JSON.stringify(news)}\n`;
    try {
      const size = statSync(this.#path, { throwIfNoEntry: false })?.size ?? 0;
      if (size > MAX_BYTES) renameSync(this.#path, `${this.#path}.1`);
      appendFileSync(this.#path, line, { mode: PRIVATE });
    } catch {
      // As with home.log: a full disk stops what must be durable, and not this.
    }
    return news;
  }

  newest(limit: number, before?: string): readonly MyNews[] {
    const all = [`${this.#path}.1`, this.#path].flatMap((path) =>
      (readIfThere(path) ?? '').split('\n').flatMap(newsIn),
    );
    return newestOf(all, limit, before);
  }
}

/** A line that was being written when the power went is none. */
function newsIn(line: string): readonly MyNews[] {
  try {
    return [JSON.parse(line) as MyNews];
  } catch {
    return [];
  }
}
