// Tells a chain that is shorter than the home remembers from a node that is only catching up
// (light-clients 3.7). One instance watches one attempt to get the newest header from the nodes.
import { ProtocolError } from '../../../core/src/errors.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { HEADER_METHODS, hasLaterTip } from '../../../rpc/src/client/given.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { Link } from '../../../client/src/nodes.js';
import { toHex } from '../../../core/src/bytes.js';
import type { Believed } from './believed.js';

/** Proves to a restored node that it lacks blocks (joining 1.3). Other nodes refuse the call. */
export async function showHeader(link: Link, own: Believed): Promise<void> {
  const signed = { header: toHex(own.headerBytes), certificate: toHex(own.certificateBytes) };
  await link.callAny('showHeader', signed).catch(() => undefined);
}

export class ShorterChain {
  readonly #trusted: TrustedHeader;
  readonly #behind: Link[] = [];
  #asked = 0;
  /** A node has the trusted height, whether with the same header or with another. */
  #isReached = false;

  constructor(trusted: TrustedHeader) {
    this.#trusted = trusted;
  }

  /** Returns the same link, which now notes how the node responds to the trusted header. */
  watch(link: Link): Link {
    this.#asked++;
    const call: Link['callAny'] = async (method, params) => {
      if (!HEADER_METHODS.includes(method)) return link.callAny(method, params);
      try {
        const path = await link.callAny(method, params);
        this.#isReached = true;
        return path;
      } catch (error) {
        const code = error instanceof ProtocolError ? error.code : undefined;
        if (code === 'NOT_FOUND') this.#behind.push(link);
        if (code === 'CONFLICT') this.#isReached = true;
        throw error;
      }
    };
    return { ...link, call: call as Link['call'] };
  }

  /**
   * While no node says anything about the header, an earlier report stands. `describe` saves the
   * evidence from a node, and returns the owner's choice.
   */
  async report(events: HomeEvents, describe: (link: Link) => Promise<string>): Promise<void> {
    if (this.#isReached) return events.condition('shorterChain', false);
    const [link] = this.#behind;
    if (link === undefined || !(await this.#isShorter())) return;
    events.condition(
      'shorterChain',
      true,
      'the chain is shorter than this home remembers: no node has block ' +
        `${this.#trusted.height}, which the home has verified. ${await describe(link)}`,
    );
  }

  async #isShorter(): Promise<boolean> {
    if (this.#asked > 0 && this.#behind.length === this.#asked) return true;
    // A node that did not respond may be ahead, which explains only a node with older blocks.
    for (const link of this.#behind)
      if (await hasLaterTip(link, this.#trusted).catch(() => false)) return true;
    return false;
  }
}
