// Everything that tells a household about trading: its page, `home status` and its statement.
import assert from 'node:assert/strict';
import { basename } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { FourMachines, Household } from './fourMachines.js';
import type { Machine } from './namespaces.js';
import { openPage } from './stateViews.js';

/** A statement has more decimals than a page, which rounds half a cent up. */
const readCents = (text: string): string =>
  (Number(/\d+\.\d+/.exec(text)?.[0] ?? assert.fail(text)) + 1e-9).toFixed(2);

export class HomeViews {
  readonly name: string;
  readonly #dir: string;
  readonly #machine: Machine;
  readonly #page: Page;

  private constructor(machine: Machine, dir: string, page: Page) {
    this.name = basename(dir);
    this.#dir = dir;
    this.#machine = machine;
    this.#page = page;
  }

  /** The page stays open, so that it must follow every change by itself. */
  static async open({ street }: FourMachines, { dir }: Household, browser: Browser) {
    const printed = await street.run('home', 'page', '--dir', dir, '--no-open');
    const url = new URL(/http\S+/.exec(printed)?.[0] ?? assert.fail(printed));
    url.port = String(await street.expose(Number(url.port), 0));
    return new HomeViews(street, dir, await openPage(browser, url.href));
  }

  #run(...args: readonly string[]): Promise<string> {
    return this.#machine.run(...args, '--dir', this.#dir);
  }

  /** The cause of an outage on the page, and the warnings of `home status` about one. */
  async readOutage() {
    const banners = await this.#page.locator('[data-outage]').all();
    const status = await this.#run('home', 'status');
    return {
      page: await Promise.all(banners.map((one) => one.getAttribute('data-outage'))),
      status: [...(status.match(/trading has paused: (a node responds|no node)/g) ?? [])],
    };
  }

  async #readAmount(view: string, text: RegExp): Promise<string> {
    await this.#page.getByRole('link', { name: view, exact: true }).click();
    const found = this.#page.getByText(text).first();
    await found.waitFor().catch(async (cause) => {
      const shown = await this.#page.locator('body').innerText();
      throw new Error(`${view} of the ${this.name} shows no amount:\n${shown}`, { cause });
    });
    return readCents(await found.innerText());
  }

  /** What the household has saved today, by each source, and what it has spent or earned. */
  async readAmounts() {
    const { sum } = JSON.parse(await this.#run('statement', '--json', '--no-neighbours'));
    const { today } = JSON.parse(await this.#run('home', 'status', '--json'));
    const onBill = await this.#readAmount('Bill', /(better|worse) than with the grid alone/);
    const totalOnBill = await this.#readAmount('Bill', /\d (spent|earned), /);
    const onToday = await this.#readAmount('Today', /(better|worse) off today/);
    return {
      saved: [readCents(sum.saved), readCents(today.earned), onBill, onToday],
      total: [readCents(sum.total), totalOnBill],
    };
  }
}
