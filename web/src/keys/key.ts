// The page's end of the worker that holds the key (main.ts).
import { effect } from '@preact/signals';
import type { Json } from '../../../rpc/src/protocol/encode.js';
import type { Kept, Place } from '../belief/messages.js';
import { Refused } from '../source/call.js';
import { kept } from '../source/kept.js';
import { keepKey, keptKey, type KeptKey, ownHome } from '../source/ownKey.js';
import { askedPlace } from '../source/place.js';
import { renew } from '../source/renew.js';
import { BELIEVED, session } from '../source/session.js';
import { findOut } from '../source/who.js';
import type { Around, KeyAnswer, KeyQuestion, KeyTask } from './messages.js';

interface Waiting {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Refused) => void;
}

const waiting = new Map<number, Waiting>();
let worker: Worker | undefined;
let count = 0;

function hear({ data }: MessageEvent<KeyAnswer>): void {
  const asked = waiting.get(data.id);
  waiting.delete(data.id);
  if ('result' in data) asked?.resolve(data.result);
  else {
    const { code, message, data: about } = data.error;
    asked?.reject(new Refused(code === 'RPC_UNREACHABLE' ? 'AWAY' : code, message, about));
  }
}

/** Nobody answers any more what was asked. */
function end(): void {
  worker?.terminate();
  worker = undefined;
  for (const { reject } of waiting.values()) reject(new Refused('AWAY', 'the key was closed'));
  waiting.clear();
}

function start(): Worker {
  // The name of the file changes with what is in it: tools/bundleWeb.ts writes it into the page.
  const path = document.querySelector<HTMLMetaElement>('meta[name=keys]')?.content ?? '';
  const made = new Worker(path, { type: 'module' });
  made.addEventListener('message', hear);
  made.addEventListener('error', (event) => {
    // It cannot be loaded: a newer program has other files.
    if (event instanceof ErrorEvent) return;
    end();
    void renew();
  });
  return made;
}

function ask<T>(task: KeyTask): Promise<T> {
  worker ??= start();
  count += 1;
  const id = count;
  worker.postMessage({ id, task } satisfies KeyQuestion);
  return new Promise<unknown>((resolve, reject) => waiting.set(id, { resolve, reject })) as never;
}

/** Other nodes that this one names: a home goes to the next where one does not serve. */
async function places(): Promise<readonly Place[]> {
  const { token } = session.value;
  const others = (await fetch('others.json')
    .then((answer) => answer.json())
    .catch(() => [])) as readonly string[];
  const rest = others.filter((url) => new URL(url).origin !== new URL(askedPlace.value.url).origin);
  return [
    { ...askedPlace.value, token },
    ...rest.map((url) => ({ url: new URL(url).origin, name: new URL(url).host, token })),
  ];
}

async function around(): Promise<Around> {
  const { chain } = session.value;
  const believed = JSON.parse(kept(BELIEVED) ?? 'null') as Kept | null;
  const trusted = believed?.chain === chain ? believed.trusted : null;
  return { chain, places: await places(), trusted };
}

/** Whether the file has a passphrase. Throws Refused: it is no key file, or damaged. */
export const hasPassphrase = (file: string): Promise<boolean> => ask({ is: 'look', file });

/** Content of a new key file. `plain`: of a file without protection that it takes the place of. */
export const makeKey = (passphrase: string, plain?: string): Promise<string> =>
  ask({ is: 'make', plain, passphrase });

/** From now on this page speaks for the home of the key. Throws Refused. */
export async function openKey(key: KeptKey, passphrase: string): Promise<void> {
  const { file, name } = key;
  // Else a browser may clear what it keeps when it needs room.
  void navigator.storage.persist().catch(() => undefined);
  const task = { is: 'open', file, name, passphrase, around: await around() } as const;
  const { account } = await ask<{ readonly account: string }>(task);
  keepKey({ ...key, account });
  ownHome.value = (method, params) =>
    ask({ is: 'my', method, params: params as Readonly<Record<string, Json>> });
  await findOut();
}

/** It ends with its worker. */
export async function closeKey(): Promise<void> {
  end();
  ownHome.value = undefined;
  await findOut();
}

/** Takes out of this browser what it kept for the home of a key, too. */
export async function forgetKey({ account }: KeptKey): Promise<void> {
  keepKey(null);
  await closeKey();
  if (account !== undefined) await ask({ is: 'forget', account });
  end();
}

// Another tab has forgotten the key: then it is in this one no longer, either.
effect(() => {
  if (keptKey.value === null && ownHome.peek() !== undefined) void closeKey();
});
