// What an add-on sees of Home Assistant: the ingress of its core and Supervisor as one proxy, a
// page with the add-on in a frame, and the Supervisor's MQTT service and proxy of the REST API.
import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createGunzip } from 'node:zlib';
import { MockStates } from '../../home/test/homeAssistantStates.js';

/** Not localhost, so that browsers give the page no secure context. Map it to 127.0.0.1. */
export const HOME_ASSISTANT_HOST = 'homeassistant.test';
export const INGRESS_PATH = '/api/hassio_ingress/Zk3vT9qLx0';
const GATEWAY = '127.0.0.9';

interface Broker {
  readonly host: string;
  readonly port: number;
  readonly username: string;
  readonly password: string;
}

export class MockHomeAssistant {
  /** The add-on's `ingress_port`. */
  addOnPort = 0;
  broker: Broker | undefined;
  readonly states = new MockStates();
  /** The paths outside the ingress that a page has asked for. */
  readonly strays: string[] = [];
  readonly #server = createServer((incoming, response) => this.#serve(incoming, response));

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** For the add-on's process. */
  get env(): NodeJS.ProcessEnv {
    return {
      SUPERVISOR_TOKEN: this.states.token,
      BUSBAR_SUPERVISOR_URL: `http://127.0.0.1:${this.port}`,
      BUSBAR_INGRESS_GATEWAY: GATEWAY,
    };
  }

  /** Signs the user in, and shows the add-on's panel. */
  formatPanelUrl(user: string): string {
    return `http://${HOME_ASSISTANT_HOST}:${this.port}/panel?${user}`;
  }

  async start(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }

  #serve(incoming: IncomingMessage, response: ServerResponse): void {
    const { url = '', headers } = incoming;
    const user = /ingress_session=(\w+)/.exec(headers.cookie ?? '')?.[1];
    response.setHeader('x-frame-options', 'SAMEORIGIN');
    if (url.startsWith('/panel?')) {
      const cookie = `ingress_session=${url.slice(7)}; Path=/api/hassio_ingress/; SameSite=Strict`;
      const style = 'position:fixed;inset:0;width:100%;height:100%;border:0';
      response.writeHead(200, { 'content-type': 'text/html', 'set-cookie': cookie });
      response.end(
        `<iframe title="Busbar" style="${style}" src="${INGRESS_PATH}/start/"></iframe>`,
      );
    } else if (url.startsWith('/core/api/')) {
      this.states.serve(incoming, response, '/core');
    } else if (url === '/services/mqtt') {
      const isOffered = headers.authorization === `Bearer ${this.states.token}` && this.broker;
      const data = { ...this.broker, ssl: false, protocol: '3.1.1', addon: 'core_mosquitto' };
      const body = isOffered ? { result: 'ok', data } : { result: 'error' };
      response.writeHead(isOffered ? 200 : 400).end(JSON.stringify(body));
    } else if (!url.startsWith(`${INGRESS_PATH}/`)) {
      if (url !== '/favicon.ico') this.strays.push(url);
      response.writeHead(404).end();
    } else if (user === undefined) response.writeHead(401).end();
    else this.#forward(incoming, response, user);
  }

  /** Bodies lose their length, and responses their compression. */
  #forward(incoming: IncomingMessage, response: ServerResponse, user: string): void {
    const { 'content-length': _, ...given } = incoming.headers;
    const headers = {
      ...given,
      'x-ingress-path': INGRESS_PATH,
      'x-forwarded-for': '192.168.1.20, 172.30.32.1',
      'x-forwarded-host': given.host,
      'x-forwarded-proto': given['x-forwarded-proto'] ?? 'http',
      'x-remote-user-id': Buffer.from(user.padEnd(16)).toString('hex'),
      'x-remote-user-name': user,
    };
    const path = incoming.url?.slice(INGRESS_PATH.length);
    const target = { host: '127.0.0.1', port: this.addOnPort, localAddress: GATEWAY, agent: false };
    const sent = request({ ...target, method: incoming.method, path, headers }, (answer) => {
      const { 'content-encoding': encoding, 'content-length': _length, ...rest } = answer.headers;
      response.writeHead(answer.statusCode ?? 502, rest);
      (encoding === 'gzip' ? answer.pipe(createGunzip()) : answer).pipe(response);
    });
    incoming.pipe(sent).on('error', () => response.destroy());
  }
}
