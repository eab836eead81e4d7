// Sets a running home up from its web UI: tests and changes how its meters are read, and keeps the
// community's bank account. No parameter can name a file, or a token could send a key elsewhere.
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { readIfThere, writeDurably } from '../folder/durable.js';
import { changeSettings, readSettings } from '../folder/settings.js';
import { findModbusMap, listSerialDevices } from '../meters/choices.js';
import { readFirstValue, TrialFault } from '../meters/firstValue.js';
import { findSupervisor } from '../meters/http/supervisor.js';
import {
  type BehindSettings,
  behindForm,
  type MeterSettings,
  type ModbusModel,
  meterForm,
} from '../meters/settings.js';
import { parsePayee } from '../../../bills/src/payment/transfer.js';
import { RESTORED_PREFIX } from '../recovery/settings.js';
import type { Gauge } from '../run/gauge.js';
import type { ApplySettings } from '../run/supervisor.js';
import type { MeterRole, MeterTrial, SetupKeeper } from './methods.js';

export interface OfferedBroker {
  /** mqtt://HOST:PORT or mqtts://HOST:PORT. */
  readonly server: string;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
}

export interface SetupOptions {
  readonly dir: string;
  readonly gauge: Pick<
    Gauge,
    'counter' | 'settings' | 'switchTo' | 'pause' | 'checkValue' | 'behind'
  >;
  /** Aborted when the home stops. */
  readonly signal: AbortSignal;
  readonly applySettings: ApplySettings;
  readonly broker?: OfferedBroker | undefined;
}

/** As long as `busbar meter try` waits: some devices publish every five minutes. */
const TRIAL_SECONDS = 330;
/** In the home's folder. Each saved secret has a file of its own, named after its test. */
const SECRET_FILE = /^state\/meter-secret-[0-9a-f]{8}$/;
const TRIAL_SECRET_FILE = 'state/meter-secret-test';
const FILE_FIELDS = ['tokenFile', 'passwordFile', 'keyFile', 'certificateFile', 'map', 'profile'];
const DEVICE = /^(\/dev\/(tty|serial\/by-(id|path)\/|cu\.|rfcomm)[^/]+|COM[0-9]+|tcp:\/\/.+)$/;

type AnySettings = MeterSettings | BehindSettings;

/** Throws CONFIG. */
export function requireBroker({ broker }: Pick<SetupOptions, 'broker'>): OfferedBroker {
  if (broker !== undefined) return broker;
  throw new ProtocolError('CONFIG', 'this installation offers no MQTT broker: give a server');
}

/** Throws USAGE, with the field in its data. */
function parseMeter(written: object, role: MeterRole, model: ModbusModel | undefined): AnySettings {
  const refuse = (field: string, why: string): ProtocolError => {
    // The data of an error holds no objects, so the explanation travels as JSON text.
    const explanation = JSON.stringify(
      explain('errors.meter.invalidSetting', {
        field: field.split('.').findLast((name) => !/^\d+$/.test(name)) ?? field,
      }),
    );
    return new ProtocolError('USAGE', `${field}: ${why}`, { field, explanation });
  };
  const file = FILE_FIELDS.find((field) => field in written);
  if (file !== undefined) throw refuse(file, 'a file can only be named in home.json itself');
  const map = model === undefined ? {} : { map: findModbusMap(model) };
  const parsed = (role === 'home' ? meterForm : behindForm).safeParse({ ...written, ...map });
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw refuse(issue?.path.join('.') || 'meter', issue?.message ?? 'invalid settings');
  }
  if (parsed.data.kind === 'simulated') throw refuse('kind', 'expected a real meter');
  if ('port' in parsed.data && !DEVICE.test(parsed.data.port))
    throw refuse('port', 'expected a serial device such as /dev/ttyUSB0, or tcp://HOST:PORT');
  return parsed.data;
}

interface Tested {
  readonly written: object;
  readonly role: MeterRole;
  readonly settings: AnySettings;
  readonly model: ModbusModel | undefined;
  readonly secret: string | undefined;
}

interface Trial extends Tested {
  readonly abort: AbortController;
  shown: MeterTrial;
  ended?: Promise<void>;
}

function findSecretField(settings: AnySettings): string | undefined {
  if (settings.kind === 'p1' || settings.kind === 'dlms') return 'keyFile';
  if (settings.kind === 'homeAssistant') return settings.url && 'tokenFile';
  if (settings.kind === 'poll') return settings.user === undefined ? 'tokenFile' : 'passwordFile';
  return settings.kind === 'mqtt' ? 'passwordFile' : undefined;
}

/** The fields that make a meter read its secret from a file. */
function nameSecret({ settings, secret }: Tested, file: string): object {
  const field = findSecretField(settings);
  return secret === undefined || field === undefined ? {} : { [field]: file };
}

/** A copy in the home's folder stays where it is when Busbar is updated or moved. */
function copyMap(dir: string, model: ModbusModel | undefined): object {
  if (model === undefined) return {};
  const map = `state/modbus-${model}.json`;
  writeDurably(join(dir, map), readIfThere(findModbusMap(model)) ?? '');
  return { map };
}

export function removeUnusedSecrets(dir: string): void {
  const settings = JSON.stringify(readSettings(dir));
  const folders = ['state', dirname(RESTORED_PREFIX)].filter((one) => existsSync(join(dir, one)));
  const files = folders.flatMap((one) =>
    readdirSync(join(dir, one)).map((name) => `${one}/${name}`),
  );
  for (const file of files) {
    const isOwn = SECRET_FILE.test(file) || file.startsWith(RESTORED_PREFIX);
    if (isOwn && !settings.includes(file)) rmSync(join(dir, file));
  }
}

const findPort = (settings: AnySettings | undefined): string | undefined =>
  settings !== undefined && 'port' in settings ? settings.port : undefined;

export class Setup {
  readonly #options: SetupOptions;
  #trial: Trial | undefined;

  constructor(options: SetupOptions) {
    this.#options = options;
    options.signal.addEventListener('abort', () => this.#trial?.abort.abort());
  }

  readonly my_meter: SetupKeeper['my_meter'] = ({ of: role = 'home' }) => {
    const { counter, behind } = this.#options.gauge;
    const settings = this.#findSettings(role);
    const newest = role === 'home' ? counter.newest : settings && behind.findNewest(role);
    return {
      kind: settings?.kind ?? 'none',
      importWh: newest?.importWh.toString() ?? null,
      exportWh: newest?.exportWh.toString() ?? null,
      at: newest === undefined ? null : String(Math.round(newest.atMs)),
      trial: this.#trial?.role === role ? this.#trial.shown : null,
    };
  };

  readonly my_meter_try: SetupKeeper['my_meter_try'] = (asked) => {
    const { of: role = 'home', model } = asked;
    const broker = asked.useBroker === true ? requireBroker(this.#options) : undefined;
    const written = { ...asked.meter, ...(broker && { server: broker.server, user: broker.user }) };
    const secret = broker === undefined ? asked.secret : broker.password;
    const settings = parseMeter(written, role, model);
    if (secret !== undefined && findSecretField(settings) === undefined)
      throw new ProtocolError('USAGE', 'secret: this kind of meter has none', { field: 'secret' });
    const earlier = this.#trial;
    earlier?.abort.abort();
    const id = randomUUID();
    // A meter that another program posts has nothing to read before it is saved.
    const state = settings.kind === 'post' ? 'passed' : 'running';
    const trial: Trial = {
      written,
      role,
      settings,
      model,
      secret,
      abort: new AbortController(),
      shown: { id, state, importWh: null, exportWh: null, problem: null },
    };
    this.#trial = trial;
    trial.ended = Promise.resolve(earlier?.ended).then(() => this.#run(trial));
    return { id };
  };

  readonly my_meter_save: SetupKeeper['my_meter_save'] = async ({ id }) => {
    const { dir, gauge, applySettings } = this.#options;
    const trial = this.#trial;
    if (trial?.shown.id !== id || trial.shown.state !== 'passed')
      throw new ProtocolError('CHECK_FAILED', 'these settings have not passed a test: test them');
    await trial.ended;
    // The old meter needs its own secret until home.json has changed, and must never get this one.
    const file = `state/meter-secret-${id.slice(0, 8)}`;
    if (trial.secret !== undefined) writeDurably(join(dir, file), `${trial.secret}\n`);
    const written = { ...trial.written, ...nameSecret(trial, file), ...copyMap(dir, trial.model) };
    if (trial.role === 'home') changeSettings(dir, { meter: written });
    else await applySettings({ [trial.role]: written });
    if (this.#trial === trial) this.#trial = undefined;
    if (trial.role === 'home') await gauge.switchTo(meterForm.parse(written));
    removeUnusedSecrets(dir);
    return { saved: true };
  };

  readonly my_meter_remove: SetupKeeper['my_meter_remove'] = async ({ of: role }) => {
    await this.#options.applySettings({ [role]: undefined });
    removeUnusedSecrets(this.#options.dir);
    return { saved: true };
  };

  readonly my_meter_choices: SetupKeeper['my_meter_choices'] = () => ({
    serialDevices: [...listSerialDevices()],
    broker: this.#options.broker?.server ?? null,
    isAddOn: findSupervisor() !== undefined,
  });

  readonly my_meter_sensors: SetupKeeper['my_meter_sensors'] = async () => ({
    sensors: await (await import('../meters/homeAssistant.js')).listEnergySensors(),
  });

  readonly my_payee: SetupKeeper['my_payee'] = () => ({
    payee: readSettings(this.#options.dir).payee ?? null,
  });

  readonly my_payee_set: SetupKeeper['my_payee_set'] = (given) => {
    const payee = parsePayee(given);
    if (typeof payee === 'string')
      throw new ProtocolError('USAGE', `${payee}: check it for typing errors`, { field: payee });
    changeSettings(this.#options.dir, { payee });
    return { payee };
  };

  #findSettings(role: MeterRole): AnySettings | undefined {
    const { gauge } = this.#options;
    return role === 'home' ? gauge.settings : gauge.behind.settings[role];
  }

  /** Never rejects: the outcome is in the trial. */
  async #run(trial: Trial): Promise<void> {
    if (trial.shown.state !== 'running' || trial.abort.signal.aborted) return;
    const { gauge } = this.#options;
    const { role } = trial;
    const port = findPort(trial.settings);
    const read = () => this.#read(trial);
    const readAlone = () => (role === 'home' ? gauge.pause(read) : gauge.behind.pause(role, read));
    try {
      // A serial device, and many converters, serve one reader at a time.
      const isShared = port !== undefined && port === findPort(this.#findSettings(role));
      const { shown, warning, isNetted } = await (isShared ? readAlone() : read());
      const { importWh, exportWh } = shown;
      const doubt =
        role === 'home' ? gauge.checkValue({ importWh, exportWh }, isNetted) : undefined;
      const problem =
        doubt === undefined
          ? { problem: warning ?? null }
          : { problem: formatEnglish(doubt), explanation: { ...doubt } };
      const registers = { importWh: String(importWh), exportWh: String(exportWh) };
      trial.shown = { ...trial.shown, ...registers, ...problem, state: 'passed' };
    } catch (error) {
      const cause = error instanceof TrialFault && error.explanation;
      const explained = cause ? { explanation: { ...cause } } : {};
      trial.shown = {
        ...trial.shown,
        ...explained,
        state: 'failed',
        problem: (error as Error).message,
      };
    }
  }

  async #read(trial: Trial) {
    const { dir } = this.#options;
    const secretPath = join(dir, TRIAL_SECRET_FILE);
    try {
      if (trial.secret !== undefined) writeDurably(secretPath, `${trial.secret}\n`);
      const settings = { ...trial.settings, ...nameSecret(trial, TRIAL_SECRET_FILE) };
      return await readFirstValue(settings, {
        dir,
        seconds: TRIAL_SECONDS,
        needs: trial.role === 'home' ? 'import' : 'export',
        signal: trial.abort.signal,
        advice: 'check the settings and the connection',
      });
    } finally {
      rmSync(secretPath, { force: true });
    }
  }
}
