// `busbar appoint`: proposes a key for the regulator or the grid company (consensus 8.5j).
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import { type GivenKey, givenKey } from '../../../operator/src/keys/keyInfo.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { openNode, propose } from './proposal.js';

export async function proposeAppointment(
  role: string,
  options: SubmitOptions & GivenKey,
): Promise<void> {
  if (role !== 'regulator' && role !== 'grid')
    throw new ProtocolError('USAGE', 'the role must be regulator or grid');
  const publicKey = givenKey(options);
  const actor = await openNode(options);
  if (!hasKind(actor.parameters, 'appoint'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      'appointments need rules version 6: see busbar upgrade --help',
    );
  const about = { role, publicKey: toHex(publicKey) };
  await propose(actor, { kind: 'appoint', body: { market: '', role, publicKey }, about }, options);
}
