// Questions to whoever serves the page: JSON-RPC over POST, as any program asks. What comes back is
// somebody's word; told.ts says what is proved of it.
import { signal } from '@preact/signals';
import { repeatWhileBusy } from '../../../rpc/src/client/busy.js';
import type { ParamsOf, MethodName, ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { MyMethods } from '../../../home/src/methodTypes.js';
import { ownHome } from './ownKey.js';
import { askedPlace, HERE } from './place.js';
import { phoneCode, session } from './session.js';
import { NO_METHOD } from './wire.js';

/** A refusal with its code of docs/reference/errors.md, or AWAY: nobody answers. */
export class Refused extends Error {
  override name = 'Refused';
  readonly code: string;
  readonly data: Readonly<Record<string, unknown>>;

  constructor(code: string, message: string, data: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.code = code;
    this.data = data;
  }
}

interface Envelope {
  readonly result?: unknown;
  readonly error?: {
    readonly code: number;
    readonly message: string;
    readonly data?: { readonly code?: string } & Readonly<Record<string, unknown>>;
  };
}

/** Nobody answered the last question. */
export const isAway = signal(false);

const ANSWER_MS = 15_000;

interface Question {
  readonly url: string;
  readonly method: string;
  readonly params: object;
}

async function post({ url, method, params }: Question): Promise<Envelope> {
  const { token } = session.value;
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    const envelope = (await response.json()) as Envelope;
    isAway.value = false;
    return envelope;
  } catch {
    isAway.value = true;
    throw new Refused('AWAY', 'no response');
  }
}

/** A method of any name, of whoever served the page unless `url` says another. Throws Refused. */
export async function ask<T>(method: string, params: object, url = HERE.href): Promise<T> {
  const { error, result } = await post({ url, method, params });
  if (error === undefined) return result as T;
  // Behind `busbar run`, a browser signs in on the launcher's page.
  if (error.data?.needsSignIn === true && phoneCode.value === '') location.replace('start/');
  const { code = error.code === NO_METHOD ? 'NO_METHOD' : 'RPC_FAULT' } = error.data ?? {};
  throw new Refused(code, error.message, error.data);
}

/** A method of the chain. Throws Refused. */
export const call = <M extends MethodName>(name: M, params: ParamsOf<M>): Promise<ResultOf<M>> =>
  repeatWhileBusy(() => ask(name, params, askedPlace.value.url), { maxMs: ANSWER_MS });

/**
 * What the home itself says or does: whoever serves the page, or the one whose key is open on it.
 * Throws Refused.
 */
export const my = <M extends keyof MyMethods>(
  name: M,
  params: MyMethods[M]['params'],
): Promise<MyMethods[M]['result']> =>
  (ownHome.value?.(name, params) ?? ask(name, params)) as Promise<MyMethods[M]['result']>;
