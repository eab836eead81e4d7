// The node that gets a home's live readings and alarms: the one that issued its invitation, or
// after a failure the trading centre that the chain names. A neighbour's machine never gets them.
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { NETWORK } from '../../../state/src/schema.js';
import type { ProvenState } from '../../../client/src/verify/state.js';
import type { Links } from '../link/link.js';
import type { Link } from '../../../client/src/nodes.js';

/** Wall ms: a header of this age is new enough to name the centre. */
const MAX_AGE_MS = 60_000;

export function createRegisterLink(
  links: Pick<Links, 'all'>,
  state: Pick<ProvenState, 'ask'>,
): Pick<RpcClient, 'call'> {
  const first = present(links.all[0], 'a home has a node');
  let link = first;
  const findNext = async (): Promise<Link> => {
    if (links.all.length === 1) return first;
    const { value } = await state.ask(({ read }) => read(NETWORK, '')?.centres[0], MAX_AGE_MS);
    const centre = value && toHex(value.publicKey);
    const choices = links.all.filter((one) => one === first || one.node.publicKey === centre);
    return choices[(choices.indexOf(link) + 1) % choices.length] ?? first;
  };
  return {
    async call(method, params) {
      try {
        return await link.call(method, params);
      } catch (error) {
        link = await findNext().catch(() => link);
        throw error;
      }
    },
  };
}
