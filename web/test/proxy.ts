// A reverse proxy that serves another server below /busbar/ and nothing else, as nginx does with
// `location /busbar/ { proxy_pass TARGET/; proxy_set_header Host $http_host; }`.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

const PATH = '/busbar';

export interface PathProxy {
  /** Without a final slash. */
  readonly url: string;
  /** Paths outside /busbar/ that were asked for. */
  readonly strays: readonly string[];
  close(): void;
}

export async function openProxy(target: string): Promise<PathProxy> {
  const strays: string[] = [];
  const server = createServer((incoming, response) => {
    const { url = '', method, headers } = incoming;
    if (!url.startsWith(`${PATH}/`)) {
      strays.push(url);
      response.writeHead(404).end();
      return;
    }
    const passed = request(target + url.slice(PATH.length), { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(passed.on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${PATH}`,
    strays,
    close() {
      server.closeAllConnections();
      server.close();
    },
  };
}
