// appoint: the validators give the regulator or the grid company a key (consensus 8.5j). Each has
// one account for the life of the chain, so its balance and its debts outlast any key.
import type { ChainMs } from '../../../core/src/amount.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import { checkKey } from '../../../core/src/ed25519.js';
import { ACCOUNTS, KEYS } from '../schema.js';
import { isKeyUsed, openAccount } from '../tx/admit.js';
import type { ChangeRule } from './rule.js';

export const appoint: ChangeRule<'appoint'> = {
  checkProposal: (_, { body }) => (checkKey(body.publicKey) ? undefined : 'BAD_KEY'),
  check: (context, { publicKey }) =>
    isKeyUsed(context, publicKey) ? 'ALREADY_ADMITTED' : undefined,
  carryOut({ world, chain }, { role, publicKey }) {
    const id = role === 'grid' ? chain.system.grid : chain.regulator;
    const old = world.get(ACCOUNTS, id);
    if (old === undefined)
      return openAccount(world, id, {
        publicKey,
        role,
        status: 'active',
        organisation: role,
        expiresMs: 0n as ChainMs,
        pMaxImportW: 0n,
        pMaxExportW: 0n,
        green: false,
        node: '',
        commitment: undefined,
        partner: undefined,
        credit: FULL_CREDIT,
        correct: 0,
        wrong: 0,
      });
    world.delete(KEYS, old.publicKey);
    world.set(KEYS, publicKey, { account: id });
    world.set(ACCOUNTS, id, { ...old, publicKey, status: 'active' });
  },
};
