// Free TCP ports on loopback for the processes of a network, which take them seconds later.
import { createServer, type Server } from 'node:net';

const HOST = '127.0.0.1';
/**
 * Below those that systems give to connections and to servers that ask for any port: of these one
 * is soon taken by somebody else. Above 10080, which no browser and no `fetch` calls.
 */
const RANGE = { first: 10_081, last: 32_000 };

function bind(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen({ port, host: HOST, exclusive: true }, () => resolve(server));
  });
}

/** Each call goes on from here: the ports of the last call may not be in use yet. */
let nextPort = RANGE.first + Math.floor(Math.random() * (RANGE.last - RANGE.first));

/**
 * So many different ports that were free a moment ago. They follow each other, so that two networks
 * that are made at the same time hardly ever meet.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = nextPort;
    nextPort = port < RANGE.last ? port + 1 : RANGE.first;
    if (await isPortFree(port)) ports.push(port);
  }
  return ports;
}

export async function isPortFree(port: number): Promise<boolean> {
  const server = await bind(port);
  if (server === undefined) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}
