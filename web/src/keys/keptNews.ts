// What a home in a browser did, and what came of it: it is there again when the page is.
import type { AgentEvent } from '../../../client/src/agent/events.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { MyNews } from '../../../client/src/my/my.js';
import { type NewsBook, newestOf, newsOf } from '../../../client/src/my/news.js';

const NAME = 'news';
const MOST = 100;

export class KeptNews implements NewsBook {
  readonly #keep: Keep;
  #all: readonly MyNews[] = [];

  constructor(keep: Keep) {
    this.#keep = keep;
    for (const [name, text] of keep.entries())
      if (name === NAME) this.#all = JSON.parse(text) as readonly MyNews[];
  }

  note(event: AgentEvent): void {
    const id = String(Number(this.#all.at(-1)?.id ?? 0) + 1);
    this.#all = [...this.#all, newsOf(event, id)].slice(-MOST);
    this.#keep.put(NAME, JSON.stringify(this.#all));
  }

  newest(limit: number, before?: string): readonly MyNews[] {
    return newestOf(this.#all, limit, before);
  }
}
