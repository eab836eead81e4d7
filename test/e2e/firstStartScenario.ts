// From three empty installations to a trade, in the browser alone: an operator founds a prepaid
// community, two households join it, and one's solar power reaches the other. It uses the
// shortest interval that the page offers, and takes about three minutes on the real clock. The
// households follow docs/households/first-day.md.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { openBrowser } from '../browser.js';
import { Reader } from '../screens/reader.js';
import { BROWSER_FLAGS, type Substitute } from '../screens/screen.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';

/** A running `busbar run` with an empty folder. */
export interface Installation {
  /** Such as https://192.0.2.1:9500/ */
  readonly url: string;
  readLog(): string | Promise<string>;
}

export interface Scenario {
  readonly centre: Installation;
  readonly homes: readonly [Installation, Installation];
  /** The address of this machine at which the homes reach their mock meters. */
  readonly meterHost?: string;
  /** An existing folder on the centre's machine. */
  readonly backupDir?: string;
  /** Called once the households can trade, to skip the wait for the first shared interval. */
  readonly skipTime?: () => Promise<void>;
  /** Called at each screen of the first start. With it, the manual's pictures are compared too. */
  readonly inspect?: (page: Page, name: string) => Promise<void>;
}

interface Household {
  readonly name: string;
  readonly meter: string;
  readonly importW: number;
  readonly exportW: number;
  /** What its page says of a period in which it has traded. */
  readonly trade: RegExp;
  /** The line of its bill for that trade. */
  readonly billed: string;
}

const COMMUNITY = 'Oak Street';
const HOUSEHOLDS: readonly [Household, Household] = [
  {
    name: 'Number 1',
    meter: '1ABC0012345678',
    importW: 0,
    exportW: 9000,
    trade: /You gave\s*0\.\d/,
    billed: 'To neighbours',
  },
  {
    name: 'Number 2',
    meter: '4711',
    importW: 6000,
    exportW: 0,
    trade: /You received\s*0\.\d/,
    billed: 'From neighbours',
  },
];
const GUIDE = 'docs/households/first-day.md';
/** The homes run on the real clock. */
const TIMES: readonly Substitute[] = [
  [/^(Any moment now|(Today|Tomorrow), about .*)$/, 'about hh:mm'],
];
const FIRST_KWH = 1000;
/** Two intervals and a deadline for readings pass in the best case. */
const TRADE_MS = 420_000;

/** Its registers stand at FIRST_KWH until `run` is called. */
async function startMeter(host: string, { importW, exportW }: Household) {
  let startMs: number | undefined;
  const count = (watts: number): string =>
    (FIRST_KWH + (watts * (startMs === undefined ? 0 : Date.now() - startMs)) / 3.6e9).toFixed(3);
  const server = createServer((_, response) => {
    response.setHeader('content-type', 'application/json');
    response.end(`{"in":${count(importW)},"out":${count(exportW)}}`);
  });
  await once(server.listen(0, host), 'listening');
  return {
    url: `http://${host}:${(server.address() as AddressInfo).port}/`,
    run(): void {
      startMs = Date.now();
    },
    close: (): void => server.close().closeAllConnections(),
  };
}

type Meter = Awaited<ReturnType<typeof startMeter>>;

/** A person at the page of one installation. */
class Person extends ConsolePage {
  readonly installation: Installation;
  readonly look: (name: string) => Promise<void>;

  constructor(installation: Installation, inspect?: Scenario['inspect']) {
    super(() => '');
    this.installation = installation;
    this.look = async (name) => inspect?.(this.page, name);
  }

  async claim(browser: Browser): Promise<void> {
    this.page = await this.open(browser, this.installation.url);
    await this.see('Welcome to Busbar');
    const readCode = async () => /.*Sign-in code: (\S+)/s.exec(await this.installation.readLog());
    const code = await until('a code in the log', async () => (await readCode())?.[1]);
    await this.look('code');
    await this.fill({ 'One-time code': code });
    await this.press('Continue');
    await this.see('What is this computer for?');
    await this.look('choice');
  }

  readonly follow = (name: string): Promise<void> =>
    this.page.getByRole('link', { name }).first().click();

  async describe(): Promise<string> {
    const shown = await this.page?.locator('body').innerText().catch(String);
    const log = (await this.installation.readLog()).slice(-2000);
    return `--- ${this.installation.url}\n${shown?.slice(0, 1500)}\n${log}`;
  }
}

interface Member {
  readonly person: Person;
  readonly reader: Reader;
  readonly household: Household;
  readonly meter: Meter;
}

async function found(operator: Person, { centre, backupDir }: Scenario): Promise<void> {
  const { page, fill, press } = operator;
  await operator.follow('Found a community');
  await fill({ 'Name of the community': COMMUNITY, Country: 'AT' });
  assert.equal(await page.getByLabel('Address for households').count(), 0);
  await page.getByLabel('Prepaid, with sealed bids').check();
  await page.locator('[name=price]').waitFor({ state: 'detached' });
  await page.getByText('shared at a price halfway').waitFor();
  await page.getByLabel('Prepaid, at a fixed price').check();
  await fill({ 'Energy from the grid': '0.30', 'Feed-in': '0.08', 'Shared energy': '0.18' });
  await operator.look('found');
  if (backupDir !== undefined) await fill({ 'Folder for backups': backupDir });
  await page.getByText('More options').click();
  await fill({ 'Metering interval': '1' });
  await press('Continue');
  await operator.see('Check, and start');
  await operator.seeFigure('Time zone', 'Europe/Vienna');
  await operator.seeFigure('Address for households', `${new URL(centre.url).hostname}:`);
  await operator.look('review');
  const code = await page.locator('.secret').innerText();
  assert.ok((await operator.save('Save as a file')).toString().includes(`\n${code}\n`));
  await page.getByLabel('I have saved the code').check();
  await press('Start the community');
  await operator.signIn(undefined, 'Continue');
}

/** Returns the invitation's file. */
async function invite(operator: Person, { name }: Household): Promise<string> {
  await operator.goTo('Members');
  await operator.page.getByRole('button', { name: 'Invite a home' }).first().click();
  const dialog = operator.findDialog();
  await dialog.getByLabel('Address of this computer').waitFor();
  const capacities = { 'Connection, import': '17', 'Connection, export': '17' };
  await operator.fill({ 'Name of the household': name, ...capacities }, dialog);
  await operator.look('invite');
  await operator.press('Create invitation');
  const file = (await operator.save('Save the file')).toString();
  await operator.press('Close');
  return file;
}

/** Returns the six digits. */
async function askToJoin({ person, reader, household }: Member, file: string): Promise<string> {
  await reader.follow('Join as a household');
  await person.see('Or paste its text');
  await person.look('invitation');
  await person.drop(/Drop the invitation/, 'invitation.txt', file);
  await person.see(`Join ${COMMUNITY}`);
  await person.see('they cannot be deleted');
  await reader.fill('Meter number', household.meter);
  await reader.fill('Drawn from the grid', `${FIRST_KWH}`);
  await reader.fill('Fed into the grid', `${FIRST_KWH}`);
  await person.look('meter');
  await reader.compare('day-join', { parts: 'h1, form' });
  await reader.press('Ask to join');
  const digits = await person.page.locator('.digits').innerText();
  await person.page.reload();
  await person.see(digits);
  await reader.see('Read these digits to your operator');
  await reader.see('Change the details');
  await person.look('digits');
  const substitutes: Substitute[] = [[new RegExp(`^${digits}$`), '123 456']];
  await reader.compare('day-digits', { parts: 'h1, .read-out', substitutes });
  return digits;
}

async function admit(operator: Person, { name }: Household, digits: string): Promise<void> {
  const request = operator.page.locator('.joining li', { hasText: name });
  await operator.see(digits, request);
  await operator.press('Admit', request);
  await operator.findDialog().getByLabel('The household read out these digits').check();
  await operator.press('Admit', operator.findDialog());
  await operator.page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function topUp(operator: Person, { name }: Household): Promise<void> {
  await operator.openMember(name);
  await operator.press('Top up');
  await operator.submit('Top up', { Amount: '20' });
}

async function setUpMeter({ person, reader, meter }: Member): Promise<void> {
  const { page } = person;
  await person.see('You are admitted');
  await person.look('admitted');
  assert.match(String(await reader.save('Save the recovery file')), /ENCRYPTED BUSBAR HOME KEYS/);
  await reader.findField('I have written the passphrase down').check();
  await reader.press('Continue');
  await reader.see('Your first day');
  await reader.compare('day-steps', { parts: '.section:has(.checklist)', substitutes: TIMES });
  await reader.follow('Set up the meter');
  await reader.findField('How is your meter read?').selectOption('poll');
  await page.getByLabel('Web address', { exact: true }).fill(meter.url);
  await page.getByLabel('Field with the kWh drawn').fill('in');
  await page.getByLabel('Field with the kWh fed').fill('out');
  await reader.press('Test');
  const use = reader.findButton('Use these settings');
  await use.waitFor();
  await reader.compare('day-meter', { parts: '.note:has(.rows)' });
  await use.click();
  meter.run();
  await person.see('Newest value:');
}

async function findReference({ reader }: Member): Promise<void> {
  await reader.follow('Today');
  await reader.follow('Top up');
  await reader.see('Reference');
}

async function seeTrade({ person, reader, household }: Member): Promise<void> {
  await reader.follow('Prices');
  await person.page.getByText(household.trade).first().waitFor({ timeout: TRADE_MS });
  await reader.follow('Bill');
  await reader.see('Breakdown');
  await person.see(household.billed);
  await person.page.locator('.seal.proved').first().waitFor();
  reader.finish();
}

/** Throws with what the pages and logs say if a step fails. */
export async function playFirstStart(scenario: Scenario): Promise<void> {
  const { centre, homes, meterHost = '127.0.0.1', inspect } = scenario;
  const operator = new Person(centre, inspect);
  const homeowners = await Promise.all(
    ([0, 1] as const).map(async (i) => ({
      person: new Person(homes[i], i === 0 ? inspect : undefined),
      household: HOUSEHOLDS[i],
      meter: await startMeter(meterHost, HOUSEHOLDS[i]),
    })),
  );
  const people = [operator, ...homeowners.map(({ person }) => person)];
  const browser = await openBrowser(BROWSER_FLAGS);
  try {
    await Promise.all(people.map((person) => person.claim(browser)));
    const members = homeowners.map((one, i) => {
      const skipsPictures = i > 0 || inspect === undefined;
      return { ...one, reader: new Reader(one.person.page, { path: GUIDE, skipsPictures }) };
    });
    await found(operator, scenario);
    for (const member of members) {
      const digits = await askToJoin(member, await invite(operator, member.household));
      await admit(operator, member.household, digits);
    }
    await Promise.all(members.map(setUpMeter));
    await Promise.all(members.map(findReference));
    for (const { household } of members) await topUp(operator, household);
    await scenario.skipTime?.();
    await Promise.all(members.map(seeTrade));
    assert.deepEqual(
      people.flatMap(({ faults }) => faults),
      [],
    );
  } catch (cause) {
    const states = await Promise.all(people.map((person) => person.describe()));
    throw new Error(`${cause}\n${states.join('\n')}`, { cause });
  } finally {
    await browser.close();
    for (const { meter } of homeowners) meter.close();
  }
}
