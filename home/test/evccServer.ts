// A mock of evcc's HTTP API, written from the behaviour of evcc 0.313.2 with its demo devices. The
// old form (`result`, a list of batteries, no slots of a plan) follows the source of 0.204.
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';

const MODES = ['unknown', 'normal', 'hold', 'charge', 'holdcharge'];
const HOUR_MS = 3_600_000;

const createLoadpoint = (): Record<string, unknown> => ({
  title: 'Carport',
  mode: 'pv',
  connected: true,
  chargedEnergy: 0,
  limitEnergy: 0,
  chargerFeatureHeating: false,
  chargerPhases1p3p: true,
  chargerSinglePhase: false,
  phasesConfigured: 0,
  phasesActive: 1,
  effectiveMinCurrent: 6,
  effectiveMaxCurrent: 16,
  vehicleName: 'golf',
  vehicleSoc: 40,
  effectiveLimitSoc: 100,
  effectivePlanSoc: 0,
  effectivePlanTime: null,
  planEnergy: 0,
  planOverrun: 0,
  plan: null,
  planProjectedStart: null,
  planProjectedEnd: null,
});

export class MockEvcc {
  /** Every request but those for the state, as `POST batterymode/hold`. */
  readonly commands: string[] = [];
  readonly point = createLoadpoint();
  readonly loadpoints = [this.point];
  readonly battery = { power: 0, capacity: 10, soc: 4, controllable: true };
  readonly grid: Record<string, number> = { power: 400, energy: 1200.5 };
  mode = 'unknown';
  external = 'unknown';
  isOld = false;
  isGridCharging = false;
  isStarting = false;
  /** The mode of the battery itself, which outlives evcc. */
  applied = 'normal';
  /** evcc applies a mode in its next cycle; until this is false, no cycle runs. */
  isBetweenCycles = false;
  /** What a proxy in front of evcc asks for. */
  token: string | undefined;
  reads = 0;
  #mustReset = false;
  readonly #server = createServer((request, response) => {
    const [status, body] = this.#answer(request);
    response.writeHead(status).end(JSON.stringify(this.isOld ? { result: body } : body));
  });

  static async start(): Promise<MockEvcc> {
    const evcc = new MockEvcc();
    await new Promise<void>((resolve) => evcc.#server.listen(0, '127.0.0.1', resolve));
    return evcc;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** What evcc does a minute after the last mode. */
  expireMode(): void {
    [this.external, this.#mustReset] = ['unknown', true];
  }

  /** After a crash evcc knows no mode, and sets none. */
  crash(): void {
    [this.mode, this.external, this.#mustReset] = ['unknown', 'unknown', false];
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #answer({ method, url = '', headers }: IncomingMessage): readonly [number, unknown] {
    if (this.token && headers.authorization !== `Bearer ${this.token}`) return [401, {}];
    if (url === '/api/state') return [200, this.#readState()];
    const command = `${method} ${url.slice('/api/'.length)}`;
    this.commands.push(command);
    const mode = /^POST batterymode\/(\w+)$/.exec(command)?.[1];
    if (mode !== undefined && !MODES.includes(mode)) return [400, { error: 'no such mode' }];
    if (mode !== undefined && this.battery.controllable) this.external = mode;
    if (command === 'DELETE batterymode' && this.external !== 'unknown') this.expireMode();
    if (command.includes(' batterymode')) return [200, MODES.indexOf(this.external)];
    const plan =
      /^POST (?:vehicles\/golf\/plan\/(soc)|loadpoints\/(\d)\/plan\/energy)\/(.+)\/(.+)$/;
    const [, soc, number, value, end] = plan.exec(command) ?? [];
    const point = soc ? this.point : this.loadpoints[Number(number) - 1];
    if (end === undefined || point === undefined) return [404, {}];
    const start = new Date(Date.parse(end) - HOUR_MS).toISOString();
    Object.assign(point, {
      effectivePlanTime: end,
      planProjectedStart: start,
      planProjectedEnd: end,
      [soc ? 'effectivePlanSoc' : 'planEnergy']: Number(value),
      plan: this.isOld ? undefined : [{ start, end, value: 0 }],
    });
    return [200, { [soc ?? 'energy']: Number(value), time: end }];
  }

  /** As in evcc's core/site.go, one that sleeps has no `energy`, and counts as 0 in the sum. */
  inverters: { energy?: number }[] = [{ energy: 830.25 }, { energy: 120 }];

  #readState(): object {
    this.reads++;
    if (this.isStarting) return { apiReady: false, loadpoints: [] };
    if (!this.isBetweenCycles) {
      if (this.external !== 'unknown') this.mode = this.external;
      else if (this.#mustReset) this.mode = 'normal';
      this.#mustReset = false;
      if (this.mode !== 'unknown') this.applied = this.mode;
    }
    const { power, soc, capacity } = this.battery;
    return {
      version: this.isOld ? '0.204.0' : '0.313.2',
      grid: this.grid,
      pvPower: 0,
      pvEnergy: this.inverters.reduce((sum, { energy = 0 }) => sum + energy, 0),
      pv: this.inverters,
      loadpoints: this.loadpoints,
      batteryMode: this.mode,
      batteryModeExternal: this.external,
      batteryGridChargeActive: this.isGridCharging,
      vehicles: { golf: { title: 'e-Golf', capacity: 44 } },
      ...(this.isOld
        ? { battery: [this.battery], batteryPower: power, batterySoc: soc }
        : { battery: { power, soc, capacity, devices: [this.battery] } }),
    };
  }
}
