// During a restore, a node that dials with an unknown key may have joined after the backup
// (consensus 8.4). It is asked for blocks, and is given nothing until one of them admits it.
import { ANSWER_TIMEOUT_MS } from '../limits.js';
import type { AskStranger } from '../transport.js';
import type { Gate } from './gate.js';
import type { Host } from './host.js';
import { peerKeyOf } from './keys.js';
import { hangUp } from './link.js';
import { ask, SYNC_PROTOCOL } from './requests.js';

export function receiveStrangers(host: Host, gate: Gate, askStranger: AskStranger): void {
  gate.isOpenToStrangers = true;
  host.addEventListener('connection:open', ({ detail: connection }) => {
    if (gate.admits(peerKeyOf(connection.remotePeer))) return;
    const options = { protocol: SYNC_PROTOCOL, timeoutMs: ANSWER_TIMEOUT_MS };
    void askStranger((bytes) => ask(connection, bytes, options)).then(() =>
      hangUp(connection, 'the peer has no further blocks'),
    );
  });
}
