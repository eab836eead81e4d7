// home_invite, home_invitations, home_withdraw: who may join with a one-time key, and who has asked
// to (joining 2 to 4). The node keeps them; the operator admits with a transaction of his own.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INVITATIONS } from '../../../core/src/limits.js';
import { count, integer, list } from './forms.js';
import { type HomeInvitations, homeNode, invitation, newInvitation } from './invitationForm.js';
import { method } from './method.js';
import type { NodeView } from './view.js';

function homePortOf({ homes }: NodeView): HomeInvitations {
  if (homes !== undefined) return homes;
  throw new ProtocolError(
    'CONFIG',
    'this node does not serve homes: set homes.listen in its node.toml, for example to ' +
      '/ip4/0.0.0.0/tcp/9200, and restart it',
    { option: 'homes.listen' },
  );
}

export const invitationMethods = {
  home_invite: method({
    scope: 'operate',
    forHomes: 'same',
    summary: 'Registers invitations, each with a one-time key that lets a household ask to join.',
    params: z.strictObject({
      invitations: z.array(newInvitation).min(1).max(MAX_INVITATIONS),
      expiresMs: integer('expiry time, UTC ms'),
    }),
    result: z.object({
      numbers: list(count('invitation number, in the order of the request')),
      nodes: list(homeNode).describe('nodes that serve homes; the first stores the invitations'),
    }),
    run(view, { invitations, expiresMs }) {
      if (view.isStepped === true)
        throw new ProtocolError(
          'NOT_SUPPORTED',
          'a real home cannot join a chain whose clock is stepped: start demo or dev with --rate',
        );
      const port = homePortOf(view);
      const nodes = port.nodes();
      return { numbers: port.invite(invitations, expiresMs), nodes };
    },
  }),
  home_nodes: method({
    scope: 'read',
    household: true,
    forHomes: 'same',
    summary: 'Lists the nodes that serve homes, the responding node first.',
    params: z.strictObject({}),
    result: z.object({ nodes: list(homeNode) }),
    run: (view) => ({ nodes: homePortOf(view).nodes() }),
  }),
  home_invitations: method({
    scope: 'operate',
    forHomes: 'same',
    summary:
      'Lists the invitations that this node stores, and the households that await admission.',
    params: z.strictObject({}),
    result: z.object({ invitations: list(invitation) }),
    run: (view) => ({ invitations: homePortOf(view).list() }),
  }),
  home_withdraw: method({
    scope: 'operate',
    forHomes: 'same',
    summary: 'Withdraws an invitation: its one-time key is refused from now on.',
    params: z.strictObject({ number: count('invitation number') }),
    result: z.object({ number: count('invitation number') }),
    run(view, { number }) {
      if (homePortOf(view).withdraw(number)) return { number };
      throw new ProtocolError('NOT_FOUND', `invitation ${number} was not found`);
    },
  }),
};
