// A meter whose registers another program publishes at an MQTT server: both in one message, in the
// form of a post (posted.ts), or each on its topic, as Home Assistant, vzlogger, evcc and Tasmota
// do it.
import { ProtocolError } from '../../../core/src/errors.js';
import { stayConnected } from '../alerts/connected.js';
import { type Meter, type MeterContext, registerWh } from './meter.js';
import { valueAt } from './polled.js';
import { hasTime, openPosted } from './posted.js';
import { secretIn } from './secret.js';
import type { MqttSettings, PublishedRegister } from './settings.js';

const MOST_MESSAGE_BYTES = 65_536;
/** Registers that were read together come one after the other: the first waits for the second. */
const TOGETHER_MS = 300;
/** MQTT 3.1.1 has no headers: the signature is a line before the body. */
const SIGNED = /^(?:([0-9a-f]{128})\r?\n)?(.*)$/s;

interface Listener {
  readonly topics: readonly string[];
  /** `isKept`: the server has kept it from some earlier time. Throws what is wrong with it. */
  hear(topic: string, text: string, isKept: boolean): void;
  /** What is published from now on may be missed. */
  forget(): void;
}

function ofPosts(topic: string, settings: MqttSettings, context: MeterContext): Listener {
  const { post } = openPosted(settings, context);
  return {
    topics: [topic],
    hear(_, text, isKept) {
      const [, signature, body = ''] = SIGNED.exec(text) ?? [];
      if (!isKept || hasTime(body)) post(body, signature);
    },
    forget: () => undefined,
  };
}

function whIn(text: string, { path, unit }: PublishedRegister): bigint {
  if (path === '') return registerWh(text, unit, 'the message');
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new ProtocolError(
      'FILE_FORMAT',
      'the message is not JSON: remove "path" from the meter settings',
    );
  }
  return registerWh(valueAt(json, path), unit, `at "${path}"`);
}

/** A kept message tells a register that stands still, as export does at night, but not when. */
function ofTopics(settings: MqttSettings, context: MeterContext): Listener {
  const { needs = 'import' } = context;
  if (settings[needs] === undefined)
    throw new ProtocolError('FILE_FORMAT', `this meter needs the setting "${needs}" with a topic`);
  const registers = [settings.import, settings.export].filter((one) => one !== undefined);
  const values = new Map<PublishedRegister | undefined, bigint>();
  let timer: NodeJS.Timeout | undefined;
  const handOn = (atMs: number): void => {
    timer = undefined;
    if (values.size < registers.length) return;
    const [importWh = 0n, exportWh = 0n] = [
      values.get(settings.import),
      values.get(settings.export),
    ];
    try {
      context.take({ atMs, importWh, exportWh });
    } catch (error) {
      context.trouble((error as Error).message);
    }
  };
  return {
    topics: [...new Set(registers.map(({ topic }) => topic))],
    hear(topic, text, isKept) {
      for (const one of registers.filter((register) => register.topic === topic)) {
        values.delete(one);
        values.set(one, whIn(text, one));
      }
      if (!isKept) timer ??= setTimeout(handOn, TOGETHER_MS, context.now());
    },
    forget() {
      clearTimeout(timer);
      timer = undefined;
      values.clear();
    },
  };
}

export function openMqtt(settings: MqttSettings, context: MeterContext): Meter {
  const { server, user, passwordFile, topic: both } = settings;
  const listener =
    both === undefined ? ofTopics(settings, context) : ofPosts(both, settings, context);
  const client = stayConnected({
    ...{ server, user, topics: listener.topics },
    password: passwordFile && secretIn(context.dir, passwordFile),
    ...{ onTrouble: context.trouble, onBreak: listener.forget },
    hear(topic, bytes, isKept) {
      if (bytes.length > MOST_MESSAGE_BYTES)
        return context.trouble(
          `${topic}: a meter message may have at most ${MOST_MESSAGE_BYTES} bytes`,
        );
      try {
        listener.hear(topic, bytes.toString('utf8'), isKept);
      } catch (error) {
        context.trouble(`${topic}: ${(error as Error).message}`);
      }
    },
  });
  return {
    about: `MQTT at ${server}, ${listener.topics.join(' and ')}`,
    close() {
      listener.forget();
      client.close();
    },
  };
}
