// Loads the light client when a connection first verifies something.
import { RPC_ANSWER_MS } from '../../core/src/limits.js';
import type { Call, ConnectOptions } from './transport.js';
import type { Markets } from './types.js';
import type { Verifier } from './verifier.js';

export function createVerifyEvent(call: Call, connection: ConnectOptions): Markets['verifyEvent'] {
  let verifier: Verifier | undefined;
  return async (request, options = {}) => {
    const loaded = await import('./verifier.js');
    verifier ??= new loaded.Verifier(call, connection.timeoutMs ?? RPC_ANSWER_MS);
    return verifier.verifyEvent(request, options);
  };
}
