// Sends the calls of an RPC client to a node on this machine. `fetch` takes a tenth of a second to
// load, and several times as much CPU time as node:http for each call.
import { Agent, type IncomingMessage, request } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';

const OWN_NODE = /^http:\/\/127\.0\.0\.1:\d+$/;

/** Closes an unused connection long before the node would. */
const agent = new Agent({ keepAlive: true, timeout: 4000 });

function readText(response: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    response.on('data', (chunk: Buffer) => chunks.push(chunk)).on('error', reject);
    response.on('end', () => resolve(Buffer.concat(chunks).toString()));
  });
}

interface Call {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body: string;
  readonly signal: AbortSignal;
}

async function send(url: string, { body, ...options }: Call) {
  // Two turns include a poll of the sockets, which drops a connection that the node has closed.
  await nextTurn();
  await nextTurn();
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { agent, ...options }, resolve)
      .on('error', reject)
      .end(body);
  });
  return { status: response.statusCode, json: async () => JSON.parse(await readText(response)) };
}

/**
 * Returns as much of `fetch` as `createClient` uses. Any other address may be a proxy that
 * redirects or compresses, and gets the real one.
 */
export const chooseFetch = (url: string): typeof fetch =>
  OWN_NODE.test(url) ? (send as unknown as typeof fetch) : fetch;
