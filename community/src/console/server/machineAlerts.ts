// The alerts of a neighbour's machine: the requests of its page, and the watch on its node. Their
// code is loaded only once the owner has opened that part of the page.
import { ProtocolError } from '../../../../core/src/errors.js';
import type { Alerts } from '../../../../home/src/alerts/alerts.js';
import { prepareNodeFolder } from '../../../../home/src/alerts/owner.js';
import { createAlertMethods } from '../../../../home/src/setup/alerts.js';
import { HOUSEHOLD_METHODS } from '../../../../home/src/setup/householdMethods.js';
import type { RpcClient } from '../../../../rpc/src/client/typedClient.js';
import { noteDiagnosis, openNodeAlerts } from '../../neighbours/alerts.js';
import type { ServerOptions } from './app.js';

export type AlertMethod = keyof ReturnType<typeof createAlertMethods>;

const LOOK_MS = 5000;

interface MachineAlertsOptions extends Pick<ServerOptions, 'log'> {
  readonly dir: string;
  readonly client: RpcClient;
  readonly findAccount: (chainId: string) => string;
}

export class MachineAlerts {
  readonly #options: MachineAlertsOptions;
  #alerts: Alerts | undefined;
  #lastError = '';

  constructor(options: MachineAlertsOptions) {
    this.#options = options;
    setInterval(() => this.#look().catch((error) => this.#report(error)), LOOK_MS).unref();
  }

  /** A mistake in a form is a result, because a failure cannot name its field to the page. */
  async handle(method: AlertMethod, params: unknown): Promise<unknown> {
    const parsed = HOUSEHOLD_METHODS[method].params.safeParse(params);
    if (!parsed.success) return { wrongField: String(parsed.error.issues[0]?.path[0] ?? '') };
    const methods = createAlertMethods(this.#options, await this.#prepare());
    try {
      return await methods[method](parsed.data as never);
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code !== 'USAGE') throw error;
      return { wrongField: String(error.data.field ?? '') };
    }
  }

  /** Returns the account of the node. */
  async #prepare(): Promise<string> {
    const { client, dir, findAccount } = this.#options;
    const { name, chainId } = await client.call('node_status', {});
    prepareNodeFolder(dir, name);
    return findAccount(chainId);
  }

  async #look(): Promise<void> {
    const { client, dir, log } = this.#options;
    const say = (text: string): void => log({ level: 'info', fields: { text }, message: 'alerts' });
    const account = await this.#prepare();
    this.#alerts ??= openNodeAlerts({ dir, account, say });
    const { diagnosis } = await client.call('node_why', {});
    if (diagnosis !== undefined) noteDiagnosis(this.#alerts, diagnosis);
    this.#lastError = '';
  }

  #report({ message: error }: Error): void {
    if (error !== this.#lastError)
      this.#options.log({ level: 'error', fields: { error }, message: 'alerts cannot be sent' });
    this.#lastError = error;
  }
}
