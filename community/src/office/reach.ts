// Sets the community's public address, and checks that members can reach their pages there.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { loadOptions } from '../../../node/src/config.js';
import type { Office } from '../register/office.js';
import { editNodeFile } from './nodeFile.js';

export interface Reach {
  /**
   * `local`: there is no public address. `unencrypted`: it answers, but without TLS. `other`:
   * something else answers there. Only this machine has tried, not one outside its network.
   */
  readonly kind: 'local' | 'reachable' | 'unencrypted' | 'other' | 'unreachable';
  readonly url: string;
  /** The system's or the server's reason, such as ENOTFOUND or HTTP 502; empty if there is none. */
  readonly reason: string;
}

const PING_MS = 5000;
const MAX_ANSWER_CHARS = 1024;

async function readStart({ body }: Response): Promise<string> {
  let text = '';
  for await (const part of body ?? []) {
    text += Buffer.from(part).toString();
    if (text.length > MAX_ANSWER_CHARS) break;
  }
  return text;
}

/** Asks which chain's console answers at `url`, which ends in a slash. */
export async function ping(url: string): Promise<{ chainId?: string; reason: string }> {
  try {
    const options = { signal: AbortSignal.timeout(PING_MS), redirect: 'manual' } as const;
    const response = await fetch(`${url}api/ping`, options);
    const text = await readStart(response);
    if (!response.ok) return { reason: `HTTP ${response.status}` };
    return { chainId: /"chainId":"([0-9a-f]{64})"/.exec(text)?.[1] ?? '', reason: '' };
  } catch (error) {
    const { name, cause } = error as Error & { cause?: NodeJS.ErrnoException };
    return { reason: cause?.code ?? cause?.message ?? name };
  }
}

export async function checkReach(
  office: Pick<Office, 'config' | 'client' | 'publicUrl'>,
): Promise<Reach> {
  const url = office.publicUrl;
  if (loadOptions(office.config).console?.url === undefined)
    return { kind: 'local', url, reason: '' };
  const { chainId, reason } = await ping(url);
  if (chainId === undefined) return { kind: 'unreachable', url, reason };
  const own = await office.client.call('node_status', {});
  if (chainId !== own.chainId) return { kind: 'other', url, reason };
  return { kind: url.startsWith('https:') ? 'reachable' : 'unencrypted', url, reason };
}

const MAX_PUBLIC_URL_CHARS = 200;
const PUBLIC_URL = /^https:\/\/([a-z\d][a-z\d.-]*|\[[\da-f:]+\])(:[1-9]\d*)?\/([\w.~-]+\/)*$/;

/** A bare host name will do. Throws USAGE. */
function parsePublicUrl(text: string): string {
  const whole = /^https?[:/]|:\/\//i.test(text) ? text : `https://${text}`;
  const url = URL.canParse(whole) ? new URL(whole).href.replace(/\/?$/, '/') : '';
  // The guide would then have the operator open the port of `busbar run` to the internet.
  if (url.includes(':9500/')) throw new ExplainedError('USAGE', explain('errors.setup.ownPort'));
  if (url.length < MAX_PUBLIC_URL_CHARS && PUBLIC_URL.test(url)) return url;
  throw new ExplainedError('USAGE', explain('errors.setup.url'));
}

/** Without `text`, it removes the address. Throws USAGE, CONFIG. */
export function setPublicUrl(config: string, text: string | undefined): void {
  editNodeFile(config, (file) => {
    if (text === undefined) delete file.console?.url;
    else file.console = { ...file.console, url: parsePublicUrl(text) };
  });
}
