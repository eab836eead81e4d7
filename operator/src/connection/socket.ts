// The socket on which a node tells of events.
import { WebSocket } from 'ws';
import { type Socket, socketUrlOf } from '../../../rpc/src/client/follow.js';
import type { NodeAddress } from './client.js';

export function openSocket({ url, token }: NodeAddress): Socket {
  const headers = { authorization: `Bearer ${token}` };
  return new WebSocket(socketUrlOf(url), { headers }) as unknown as Socket;
}
