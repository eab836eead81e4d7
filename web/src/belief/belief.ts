// The page's end of the worker that checks what nodes tell: it starts it, hands it answers, and
// keeps what it found out about nodes and blocks.
import { effect, signal } from '@preact/signals';
import { unit } from '../show/numbers.js';
import { leave } from '../source/leave.js';
import { keep, kept } from '../source/kept.js';
import { askedPlace } from '../source/place.js';
import { BELIEVED, changeSession, session } from '../source/session.js';
import { who } from '../source/who.js';
import type { Kept, News, Place, Said, Task, ToChecker, Verdict } from './messages.js';

/** undefined: nothing was believed yet. */
export const news = signal<News | undefined>(undefined);

/** Longer than that nobody waits for a proof; the answer is then shown as told. */
const PATIENCE_MS = 8000;
/** Between two looks for a newer block. */
export const LOOK_MS = 5000;

const waiting = new Map<number, (verdict: Verdict) => void>();
let count = 0;

const placeNow = (): Place => ({
  ...askedPlace.value,
  token: session.value.token,
});

/**
 * What was believed of the chain that the link names; of another one it is worth nothing. A link
 * that names none is of a home that had no chain yet: whatever was here before was another one.
 */
function keptNow(): Kept | undefined {
  const { chain } = session.value;
  const before = JSON.parse(kept(BELIEVED) ?? 'null') as Kept | null;
  if (before?.chain === chain) return before;
  return chain === '' ? undefined : { chain, isFirstUse: false, trusted: null };
}

function hear({ data }: MessageEvent<Said>): void {
  if ('news' in data) {
    const { kept: found } = data.news;
    keep(BELIEVED, JSON.stringify(found));
    if (session.value.chain === '') changeSession({ chain: found.chain });
    news.value = data.news;
    return;
  }
  waiting.get(data.id)?.(data.verdict);
  waiting.delete(data.id);
}

/** The name of the file changes with what is in it: tools/bundleWeb.ts writes it into the page. */
const path = document.querySelector<HTMLMetaElement>('meta[name=belief]')?.content ?? '';
/** Loaded at once, beside the page: it begins when there is something to check. */
const made = new Worker(path, { type: 'module' });

function start(): Worker {
  const tell = (message: ToChecker): void => made.postMessage(message);
  made.addEventListener('message', hear);
  tell({ is: 'begin', place: placeNow(), kept: keptNow() });
  effect(() => tell({ is: 'place', place: placeNow() }));
  return made;
}

/** What amounts are counted in stands in the genesis file: a wrong unit makes all of them wrong. */
effect(() => {
  const { currency, priceDecimals } = news.value ?? unit.value;
  const isRight = unit.value.currency === currency && unit.value.priceDecimals === priceDecimals;
  if (who.value === undefined || isRight) return;
  unit.value = { ...unit.value, currency, priceDecimals };
  void leave(askedPlace.value.name, 'BAD_PROOF');
});

let worker: Worker | undefined;

/** What the worker finds; `told` where it does not come to an end. */
export function check(task: Task, patienceMs = PATIENCE_MS): Promise<Verdict> {
  worker ??= start();
  const id = count++;
  worker.postMessage({ id, task } satisfies ToChecker);
  return new Promise((resolve) => {
    waiting.set(id, resolve);
    setTimeout(() => {
      waiting.delete(id);
      resolve({ is: 'told' });
    }, patienceMs);
  });
}
