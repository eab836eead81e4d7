// A real home on a stepped chain, whose only node can be made to refuse every request.
import type { Money } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import { person } from '../../state/test/harness.js';
import { Community, type Lie } from './community.js';

/** Issues or redeems whole units of the currency for `ann`, in a block of its own. */
export function bookPoints(community: Community, kind: 'issue' | 'redeem', units: bigint): void {
  const { view } = community;
  const body = {
    market: '',
    account: view.test.id(person('ann')),
    amount: (units * 1_000_000n) as Money,
    reference: new Uint8Array(0),
  };
  view.block(community.nowMs, [view.test.tx(person('centre'), kind, body)]);
}

export async function openBalanceScene() {
  const node = { isOff: false };
  const refuse: Lie = (methods) =>
    Object.fromEntries(
      Object.entries(methods).map(([name, honest]) => {
        const call: typeof honest.call = (context, given) => {
          if (node.isOff) throw new ProtocolError('NOT_READY', 'the node is stopping');
          return honest.call(context, given);
        };
        return [name, { ...honest, call }];
      }),
    );
  const params = { feedIn: '0.08', retail: '0.30' };
  const community = await Community.open({
    homes: ['ann'],
    rate: 'step',
    startMs: Date.UTC(2026, 5, 28, 12),
    change: { markets: [{ id: 'spot', mechanism: 'metered', params }] },
    nodes: { centre: refuse },
  });
  return { community, node, dir: community.folder('ann', { uses: 0, makes: 0 }) };
}
