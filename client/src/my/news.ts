// What the agent of a home did, as its owner reads it: newest first. `busbar home` keeps it in a
// file (folder/newsFile.ts); here it is that of a home whose life is one process.
import { toJson } from '../../../rpc/src/protocol/encode.js';
import type { AgentEvent } from '../agent/events.js';
import type { MyNews } from './my.js';

export interface NewsBook {
  note(event: AgentEvent): void;
  /** `before`: id of an event; those of before it alone. */
  newest(limit: number, before?: string): readonly MyNews[];
}

export const newsOf = (event: AgentEvent, id: string): MyNews =>
  ({ ...(toJson(whole(event)) as object), id }) as MyNews;

/** Chain times by a clock that runs faster have parts of a ms. */
const whole = (event: AgentEvent): AgentEvent => ({ ...event, atMs: Math.floor(event.atMs) });

/** Of a list in order of time. */
export function newestOf(
  all: readonly MyNews[],
  limit: number,
  before: string | undefined,
): readonly MyNews[] {
  const end = before === undefined ? all.length : all.findLastIndex(({ id }) => id === before);
  return all.slice(Math.max(0, end - limit), Math.max(0, end)).reverse();
}

const MOST = 500;

export class MemoryNews implements NewsBook {
  #all: MyNews[] = [];
  #count = 0;

  note(event: AgentEvent): void {
    this.#count += 1;
    this.#all.push(newsOf(event, String(this.#count)));
    if (this.#all.length > 2 * MOST) this.#all = this.#all.slice(-MOST);
  }

  newest(limit: number, before?: string): readonly MyNews[] {
    return newestOf(this.#all, limit, before);
  }
}
