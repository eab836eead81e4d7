// A client that sends many requests to a server of the test, and reads no response.
import { connect, type Socket } from 'node:net';

export interface Flood {
  readonly url: string;
  readonly token: string;
  readonly body: string;
  readonly connections: number;
}

export const writeBatch = (length: number, method: string, params: object = {}): string =>
  JSON.stringify(Array.from({ length }, (_, id) => ({ jsonrpc: '2.0', id, method, params })));

function openSockets({ url, token, connections }: Flood, verb: string, lines: string): Socket[] {
  const { hostname, port, host, pathname } = new URL(url);
  const head = `${verb} ${pathname} HTTP/1.1\r\nhost: ${host}\r\nauthorization: Bearer ${token}`;
  return Array.from({ length: connections }, () => {
    const socket = connect(Number(port), hostname).on('error', () => undefined);
    socket.write(`${head}\r\n${lines}\r\n\r\n`);
    return socket;
  });
}

/** Sends one request on each connection. */
export function floodOverHttp(flood: Flood): Socket[] {
  const body = Buffer.from(flood.body);
  const lines = `content-type: application/json\r\ncontent-length: ${body.length}`;
  const sockets = openSockets(flood, 'POST', lines);
  for (const socket of sockets) socket.pause().write(body);
  return sockets;
}

export function floodOverWebSockets(flood: Flood, requestsEach: number): Socket[] {
  // A final text frame with a 64-bit length, and a mask of zeros.
  const head = Buffer.alloc(14);
  head.writeUInt16BE(0x81ff);
  head.writeUInt32BE(Buffer.byteLength(flood.body), 6);
  const frame = Buffer.concat([head, Buffer.from(flood.body)]);
  const lines =
    'upgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-version: 13\r\n' +
    `sec-websocket-key: ${Buffer.alloc(16).toString('base64')}`;
  const sockets = openSockets(flood, 'GET', lines);
  for (const socket of sockets)
    socket.once('data', () => {
      socket.pause();
      for (let i = 0; i < requestsEach; i++) socket.write(frame);
    });
  return sockets;
}
