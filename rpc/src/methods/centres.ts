// The present and former centres, as `chain_validators` returns them (consensus 8.5o).
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import { FORMER_CENTRES } from '../../../state/src/centres/tables.js';
import { networkOf } from '../../../state/src/draw.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { accountText, bytes, integer, list, text } from './forms.js';
import type { NodeView } from './view.js';

const identity = {
  account: accountText("the centre's account"),
  publicKey: bytes("the centre's signing key", 32),
};

export const centreFields = {
  centres: list(z.object({ ...identity, name: text('name of the centre') })).describe(
    'the present centres in their order, whatever height was requested',
  ),
  formerCentres: list(
    z.object({
      ...identity,
      successor: accountText('the account that took over the role'),
      height: integer('height of the block that approved the handover'),
      time: integer('time of that block, chain ms'),
      gridKey: bytes("the grid's new key, if the handover replaced it", 32).optional(),
    }),
  ).describe('centres whose role the validators have given to another key'),
};

export function listCentres(view: NodeView) {
  const world = view.world();
  return {
    centres: networkOf(world).centres.map(({ publicKey, name }) => ({
      account: printAccount(accountIdOf(view.chain.chainId, publicKey)),
      publicKey,
      name,
    })),
    formerCentres: world.entries(FORMER_CENTRES).map(({ key, value }) => ({
      account: printAccount(key),
      publicKey: present(world.get(ACCOUNTS, key), 'a former centre has an account').publicKey,
      successor: printAccount(value.successor),
      height: value.height,
      time: value.timeMs,
      ...(value.gridKey && { gridKey: value.gridKey }),
    })),
  };
}
