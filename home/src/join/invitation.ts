// Reads a household's invitation, and asks its node which community it leads to (joining 2, 3.1).
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { INVITATION, type Invitation } from '../../../core/src/joining.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { invitedIn } from '../../../rpc/src/client/inviting.js';
import { requireCurrent } from '../../../rpc/src/client/outdated.js';

export interface ReadInvitation {
  readonly invitation: Invitation;
  /** The household's name; the text of a QR code has none. */
  readonly name: string | undefined;
}

/** A home that has asked in time may go on later. Throws FILE_FORMAT, INVITATION_OVER. */
export function readHomeInvitation(text: string, hasAsked: boolean): ReadInvitation {
  const invitation = INVITATION.read(text);
  if (invitation === undefined)
    throw new ExplainedError('FILE_FORMAT', explain('errors.setup.noInvitation'));
  if (hasAsked || invitation.expiresMs > BigInt(Date.now()))
    return { invitation, name: invitedIn(text) };
  const day = new Date(Number(invitation.expiresMs)).toISOString().slice(0, 10);
  throw new ExplainedError('INVITATION_OVER', explain('errors.setup.invitationExpired', { day }));
}

const community = z.object({ name: z.string().max(200), storesReadings: z.boolean() });
export type InvitingCommunity = z.output<typeof community>;

/**
 * Returns undefined for a malformed response. Throws RPC_UNREACHABLE, NODE_OUTDATED, and the
 * node's refusal: NOT_ADMITTED, INVITATION_USED, INVITATION_OVER.
 */
export async function fetchCommunity(
  invitation: Invitation,
): Promise<InvitingCommunity | undefined> {
  const [first] = invitation.nodes;
  if (first === undefined)
    throw new ExplainedError('FILE_FORMAT', explain('errors.setup.noInvitation'));
  const node = { name: first.address, publicKey: toHex(first.publicKey), address: first.address };
  const { openLinks } = await import('../link/link.js');
  const { all, close } = await openLinks({ seed: invitation.secret, nodes: [node] });
  try {
    const call = present(all[0], 'one node has one link').callAny('community', {});
    return community.safeParse(await requireCurrent(node.name, 'community', call)).data;
  } finally {
    await close();
  }
}
