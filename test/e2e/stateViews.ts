// Everything that tells the owner of one validator about the chain's state: the page of
// `busbar run`, `busbar why`, and a real Prometheus with the shipped files.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { loadOptions } from '../../node/src/config.js';
import { until } from '../support/until.js';
import type { Host } from './fourMachines.js';

export const noPrometheus =
  spawnSync('prometheus', ['--version']).status !== 0 && 'prometheus is not installed';

const [LAUNCHER_PORT, PROMETHEUS_PORT] = [9500, 9090];

interface Alert {
  readonly labels: { readonly alertname: string };
  readonly annotations: { readonly summary: string };
}

export const openPage = async (browser: Browser, url: string, script = ''): Promise<Page> => {
  const page = await browser.newPage({ locale: 'en', ignoreHTTPSErrors: true });
  await page.addInitScript(script);
  await page.goto(url);
  return page;
};

export class ValidatorViews {
  readonly host: Host;
  readonly name: string;
  readonly #monitoring: string;
  #prometheusUrl = '';
  #launcherUrl = '';
  #page: Page | undefined;

  constructor(host: Host, folder: string) {
    this.host = host;
    this.name = host.machine.name;
    this.#monitoring = join(folder, `${this.name}-monitoring`);
  }

  get page(): Page {
    return this.#page ?? assert.fail(`the page of ${this.name} is not open`);
  }

  /** Follows docs/operators/monitoring.md, with shorter intervals. Returns the token. */
  async prepare(): Promise<string> {
    const { machine, dir } = this.host;
    cpSync('deploy/monitoring', this.#monitoring, { recursive: true });
    const token = await machine.run('token', '--dir', dir);
    writeFileSync(join(this.#monitoring, 'token'), token);
    const file = join(this.#monitoring, 'prometheus.yml');
    const shipped = readFileSync(file, 'utf8').replaceAll('15s', '3s');
    // Only the centre has another port, because the test reaches its console by its folder.
    const port = this.name === 'centre' ? loadOptions(dir).rpc.port : 9400;
    writeFileSync(file, shipped.replace(':9400"', `:${port}"`));
    this.#prometheusUrl = `http://127.0.0.1:${await machine.expose(PROMETHEUS_PORT, 0)}/`;
    this.#launcherUrl = `https://127.0.0.1:${await machine.expose(LAUNCHER_PORT, 0)}/`;
    return token.trim();
  }

  startPrometheus(): void {
    this.host.machine.spawn([
      'prometheus',
      `--config.file=${join(this.#monitoring, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(this.#monitoring, String(performance.now()))}`,
      `--web.listen-address=127.0.0.1:${PROMETHEUS_PORT}`,
      '--log.level=error',
    ]);
  }

  /** Starts `busbar run`, and opens a neighbour's page as its owner does. */
  async startBusbar(browser: Browser): Promise<void> {
    const { machine, dir, client } = this.host;
    const from = machine.log.length;
    machine.start('run', '--dir', dir);
    await until(`${this.name} responds`, () => client.call('node_status', {}));
    if (this.name === 'centre') return;
    if (this.#page === undefined) {
      const code = await until(
        'a sign-in code',
        () => /Sign-in code: (\S+)/.exec(machine.log.slice(from))?.[1],
      );
      this.#page = await openPage(browser, this.#launcherUrl);
      await this.page.getByRole('textbox').fill(code);
      await this.page.keyboard.press('Enter');
    } else await this.page.goto(this.#launcherUrl);
    await this.page.locator('.machine-role').waitFor();
  }

  async #askPrometheus(path: string) {
    const response = await fetch(`${this.#prometheusUrl}api/v1/${path}`).catch(() => undefined);
    return response?.ok ? ((await response.json()) as { data: object }).data : undefined;
  }

  /** Pending and firing alerts, as "name: summary"; undefined before the first scrape. */
  async listAlerts(): Promise<string[] | undefined> {
    const scraped = (await this.#askPrometheus('query?query=up')) as { result: [] } | undefined;
    const found = (await this.#askPrometheus('alerts')) as { alerts: Alert[] } | undefined;
    if (!scraped?.result.length) return undefined;
    return found?.alerts.map((one) => `${one.labels.alertname}: ${one.annotations.summary}`).sort();
  }

  run(command: string): Promise<string> {
    return this.host.machine.run(command, '--dir', this.host.dir);
  }
}
