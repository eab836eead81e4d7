// A mock of /api/states in Home Assistant's REST API.
import type { IncomingMessage, ServerResponse } from 'node:http';

export class MockStates {
  token = 'first-token';
  readonly #entities = new Map<string, object>();

  /** `shown` is a state and its unit, such as `12.5 kWh`. */
  set(id: string, shown: string, more: object = {}): void {
    const [state, unit] = shown.split(' ');
    const attributes = { unit_of_measurement: unit, ...more };
    this.#entities.set(id, { entity_id: id, state, attributes });
  }

  serve({ url = '', headers }: IncomingMessage, response: ServerResponse, prefix = ''): void {
    const base = `${prefix}/api/states`;
    const found =
      url === base ? [...this.#entities.values()] : this.#entities.get(url.replace(`${base}/`, ''));
    if (headers.authorization !== `Bearer ${this.token}`) response.writeHead(401).end();
    else response.writeHead(found ? 200 : 404).end(JSON.stringify(found ?? {}));
  }
}
