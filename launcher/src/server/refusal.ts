// Tells people why the launcher refused a request: on a page in their language, and in the log
// (docs/operators/web-access.md).
import type { IncomingMessage } from 'node:http';
import { escaped } from '../../../bills/src/statement/markup.js';
import { errorsPart } from '../../../messages/generated/errors.js';
import { LANGUAGES, type Language } from '../../../messages/generated/languages.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import {
  type Explanation,
  formatExplanation,
  type Reason,
} from '../../../messages/src/explanation.js';
import type { Problem } from './api.js';
import type { Exchange } from './forward.js';
import { REFUSAL_LOG_MS } from './limits.js';
import { findStatus, sendText } from './respond.js';

/** The refusals that a setting of Busbar or of a proxy can cure. */
const LOGGED: ReadonlySet<Reason> = new Set([
  'errors.launcher.unknownHost',
  'errors.launcher.foreignSite',
  'errors.launcher.proxyNeedsTls',
  'errors.launcher.outside',
] as const);

export function createRefusalLog(log: (text: string) => void): (why: Explanation) => void {
  const loggedMs = new Map<Reason, number>();
  return (why) => {
    const sinceMs = performance.now() - (loggedMs.get(why.reason) ?? -Infinity);
    if (!LOGGED.has(why.reason) || sinceMs < REFUSAL_LOG_MS) return;
    loggedMs.set(why.reason, performance.now());
    log(`A request was refused: ${formatEnglish(why)}`);
  };
}

/** Some HTTP libraries accept `text/html` by default, but only browsers name XHTML as well. */
export const wantsPage = ({ method, headers: { accept = '' } }: IncomingMessage): boolean =>
  method === 'GET' && (accept === 'text/html' || accept.includes('application/xhtml+xml'));

/** Browsers list their languages in the order of preference. */
function findLanguage({ headers }: IncomingMessage): Language {
  const tags = (headers['accept-language'] ?? '').split(/[,;]\s*/);
  const wanted = tags.flatMap((tag) => [tag, tag.split('-')[0]]);
  return wanted.flatMap((tag) => LANGUAGES.filter((known) => known === tag))[0] ?? 'en';
}

const STYLE = `:root { color-scheme: light dark; font: 17px/1.5 system-ui, sans-serif; }
main { max-width: 40em; margin: 10vh auto; padding: 0 16px; overflow-wrap: anywhere; }
h1 { font-size: 1.5em; } p::first-letter { text-transform: uppercase; } li { margin: 8px 0; }`;
const POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'";

/** The page needs no further request, which would be refused too. */
export async function sendRefusalPage(
  { request, response, caller }: Exchange,
  { code, explanation }: Problem,
): Promise<void> {
  const language = findLanguage(request);
  const { messages } = await errorsPart[language]();
  const { title, ...packages } = messages.refusalPage;
  const items = Object.values(packages).map(
    (format) => `<li>${escaped(format({ name: caller.hostName }))}</li>`,
  );
  const html = `<!doctype html>
<html lang="${language}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)}</title>
<style>${STYLE}</style>
<main>
<h1>${escaped(title)}</h1>
<p>${escaped(formatExplanation(explanation, messages, 'page'))}</p>
${explanation.reason === 'errors.launcher.unknownHost' ? `<ul>${items.join('')}</ul>` : ''}
</main>
</html>`;
  response.setHeader('content-security-policy', POLICY);
  sendText(response, 'text/html; charset=utf-8', html, findStatus(code));
}
