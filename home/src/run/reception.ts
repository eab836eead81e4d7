// What is asked at the door of the running home, by its path: / JSON-RPC, /meter what a meter
// shows, /meter/roof and /meter/battery those behind it, /devices/battery and the like what
// these report, /status, /plan, /signal and /trust for the commands.
import { DEVICE_NAMES } from '../../../client/src/agent/devices/names.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { RunningDevices } from '../devices/running.js';
import { withoutDevice } from '../devices/settings.js';
import {
  type Answer,
  type Answered,
  type Asked,
  type RpcCaller,
  refusal,
} from '../serve/listener.js';
import type { AccessChange } from '../serve/signalPort.js';
import type { Behind } from './behind.js';
import type { Meter } from '../meters/meter.js';
import type { RunningSignal } from './signal.js';
import type { HomeStatus } from './status.js';

export interface RunningHome {
  readonly rpc: (text: string, caller: RpcCaller) => Promise<Answered['text']>;
  /** undefined: the meter is not one that is told. */
  readonly post: (behind?: Behind) => Meter['post'];
  readonly devices: Pick<RunningDevices, 'hear' | 'plan'> | undefined;
  readonly signal?: Pick<RunningSignal, 'setUp'>;
  readonly status: () => Promise<HomeStatus>;
  /** Begins again with the checkpoint in the settings. */
  readonly restart: () => void;
  readonly warn: (message: string) => void;
}

const json = (value: unknown, status = 200): Answered => ({ status, text: JSON.stringify(value) });

const refused = ({ code, message }: ProtocolError, status = 400): Answered =>
  refusal(status, code, message);

function postMeter({ post }: RunningHome, { text, signature }: Asked, behind?: Behind): Answered {
  const take = post(behind);
  if (take === undefined)
    return refused(
      new ProtocolError(
        'NOT_READY',
        'this home does not accept posted meter values: check the kind of meter in home.json',
      ),
      409,
    );
  const { importWh, exportWh } = take(text, signature);
  return json({ importWh: String(importWh), exportWh: String(exportWh) });
}

function devicesOf({ devices }: RunningHome, wanted: string): NonNullable<RunningHome['devices']> {
  if (devices === undefined) throw withoutDevice(wanted);
  return devices;
}

function parseAccessChange(query: string): AccessChange {
  const params = new URLSearchParams(query);
  const readFlag = (name: string): boolean | undefined =>
    params.has(name) ? params.get(name) === 'true' : undefined;
  return { network: readFlag('network'), newToken: readFlag('newToken') };
}

export class Reception {
  #home: RunningHome | undefined;

  open(home: RunningHome): void {
    this.#home = home;
  }

  readonly warn = (message: string): void => this.#home?.warn(message);

  readonly answer: Answer = async (asked) => {
    const home = this.#home;
    if (home === undefined)
      return refused(
        new ProtocolError('NOT_READY', 'the home is starting: try again shortly'),
        503,
      );
    try {
      return await answerAt(home, asked);
    } catch (error) {
      if (error instanceof ProtocolError) return refused(error);
      throw error;
    }
  };
}

async function answerAt(home: RunningHome, asked: Asked): Promise<Answered> {
  const device = DEVICE_NAMES.find((name) => asked.path === `/devices/${name}`);
  if (device !== undefined)
    return json({ target: devicesOf(home, device).hear(device, asked.text) });
  const [route, query = ''] = asked.path.split('?');
  if (route === '/signal' && home.signal !== undefined)
    return json(await home.signal.setUp(parseAccessChange(query)));
  switch (asked.path) {
    case '/':
      return { status: 200, text: await home.rpc(asked.text, asked) };
    case '/meter':
      return postMeter(home, asked);
    case '/meter/roof':
      return postMeter(home, asked, 'roof');
    case '/meter/battery':
      return postMeter(home, asked, 'battery');
    case '/plan':
      return json(devicesOf(home, 'device to plan').plan);
    case '/status':
      return json(await home.status());
    case '/trust':
      home.restart();
      return json({});
    default:
      return refused(new ProtocolError('NOT_FOUND', `unknown path ${asked.path}`), 404);
  }
}
