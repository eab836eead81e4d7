// An alert as one HTTP request to an address of the owner: as JSON with a field `text`, which chat
// programs show, or as plain text. Only the address's host appears in errors: the rest is a secret.
import { request as plainRequest } from 'node:http';
import { request as tlsRequest } from 'node:https';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Trust } from './certificate.js';
import { lineOf, type Message } from './message.js';
import type { AlertSettings } from './settings.js';

/** Ms in which a message has to be out. */
export const SEND_MS = 20_000;

export interface WebhookRoute {
  readonly settings: NonNullable<AlertSettings['webhook']>;
  readonly address: string;
  readonly trust: Trust;
}

const isWeb = (text: string): boolean =>
  URL.canParse(text) && /^https?:$/.test(new URL(text).protocol);

/** The address as it may be kept. Throws USAGE. */
export function webAddress(text: string): string {
  if (isWeb(text)) return text;
  throw new ProtocolError('USAGE', 'the address of a webhook must begin with https:// or http://');
}

/**
 * What chat programs read as a mention, a link or formatting: `<!channel>`, `@everyone`, `[a](b)`,
 * `*a*`, `_a_`, `&lt;`. An underscore inside a word and a lone ampersand are no markup.
 */
const MARKUP = /[<>@[\]*~`|\\]|&(?=#?\w+;)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;
const FULL_WIDTH_OFFSET = 0xfee0;

/**
 * Slack, Mattermost and Discord share no escape, and the address does not say which one listens.
 * The full-width form of a character reads the same, and is markup in none of them.
 */
const disarmMarkup = (text: string): string =>
  text.replace(MARKUP, (mark) => String.fromCharCode(mark.charCodeAt(0) + FULL_WIDTH_OFFSET));

export function sendWebhook(message: Message, route: WebhookRoute): Promise<void> {
  const { home, account, about, isOn, standing } = message;
  const isJson = route.settings.as === 'json';
  const text = isJson ? disarmMarkup(lineOf(message)) : lineOf(message);
  const body = isJson ? JSON.stringify({ text, home, account, about, isOn, standing }) : text;
  const type = isJson ? 'application/json' : 'text/plain; charset=utf-8';
  return postTo(route.address, { type, body, trust: route.trust });
}

export interface Post {
  readonly type: string;
  readonly body: string;
  /** Ends it before its time. */
  readonly stop?: AbortSignal;
  readonly trust?: Trust;
}

/** Rejects where the answer is no success. */
export function postTo(address: string, { type, body, stop, trust }: Post): Promise<void> {
  const url = new URL(webAddress(address));
  const start = url.protocol === 'https:' ? tlsRequest : plainRequest;
  return new Promise((resolve, reject) => {
    const sent = start(url, {
      ...trust,
      method: 'POST',
      headers: {
        'content-type': type,
        'content-length': Buffer.byteLength(body),
      },
      signal: AbortSignal.timeout(SEND_MS),
    });
    const end = (): void => void sent.destroy();
    stop?.addEventListener('abort', end);
    sent.once('close', () => stop?.removeEventListener('abort', end));
    sent.once('error', reject);
    sent.once('response', (answer) => {
      const { statusCode = 0 } = answer;
      answer.destroy();
      if (statusCode >= 200 && statusCode < 300) resolve();
      else
        reject(
          new ProtocolError('ALERT_FAILED', `${url.host} responded with HTTP status ${statusCode}`),
        );
    });
    sent.end(body);
  });
}
