// One seed of the drill: a community from `busbar setup` lives through months with accidents.
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { until } from '../support/until.js';
import { ACCIDENTS, type Accident, drawKind } from './accidents.js';
import type { Community } from './community.js';
import { heal, checkBlocksGoOn } from './health.js';
import { Losses } from './losses.js';
import { Office } from './office.js';
import { PrepaidCommunity } from './prepaid.js';
import { Operator } from './remedies.js';
import { SharingCommunity } from './sharing.js';
import { Site } from './site.js';

export interface DrillOptions {
  readonly seed: number;
  /** An empty folder. */
  readonly root: string;
  /** The number of months with an accident. One without follows them. */
  readonly months: number;
  /** Periods of an hour in a prepaid market on one machine too, which take less time to settle. */
  readonly isHourly: boolean;
  /** Retention is short, and time passes in steps that count as age. */
  readonly expires: boolean;
  /** The kinds of accident to choose from; by default all. */
  readonly only?: readonly string[] | undefined;
  readonly report: (line: string) => void;
}

const START_MS = Date.UTC(2026, 0, 27, 9, 5);
const STEP_MS = 47 * HOUR_MS;
/** An accident strikes at the latest at this block of the month's work. */
const MAX_BLOCKS = 4;
/** It follows that block within the time in which a command learns of the block. */
const MAX_DELAY_MS = 100;
/** A prepaid month can be closed a day after its end, even if a meter is silent. */
const CLOSING_MS = DAY_MS + 2 * HOUR_MS;

/** Four consecutive seeds cover both kinds of community on one and on four machines. */
export function describeSeed(seed: number): { market: string; machines: number } {
  const prepaid = seed % 8 < 4 ? 'metered' : 'call';
  return { market: seed % 2 === 0 ? 'sharing' : prepaid, machines: seed % 4 < 2 ? 1 : 4 };
}

interface Drill {
  readonly site: Site;
  readonly operator: Operator;
  readonly community: Community;
  readonly losses: Losses;
  readonly random: Random;
}

/** Resolves at a random moment of `work`: just after one of its blocks, or else at its end. */
async function awaitMoment({ site, random }: Drill, work: Promise<unknown>): Promise<void> {
  const [blocks, delayMs] = [random.below(MAX_BLOCKS + 1), random.below(MAX_DELAY_MS)];
  const { client } = site.centre;
  const readHeight = async () => Number((await client.call('node_status', {})).height.final);
  let isOver = false;
  const noteEnd = (): void => {
    isOver = true;
  };
  void work.then(noteEnd, noteEnd);
  const height = (await readHeight()) + blocks;
  await until('the moment of the accident', async () => isOver || (await readHeight()) >= height);
  await sleep(delayMs);
}

async function workThrough(drill: Drill, accident: Accident, month: string): Promise<void> {
  const { site, operator, community, losses } = drill;
  const keepBooks = () => operator.persist(`close ${month}`, () => community.keepBooks(month));
  const work = community.doBusiness(accident.losesDisk === true).then(keepBooks);
  const strike = async (): Promise<void> => {
    operator.isAway = true;
    await accident.strike();
    operator.isAway = false;
  };
  site.report(`${site.time.today}: ${accident.name}`);
  if (accident.isAfterWork) await work.then(strike);
  else await Promise.all([work, awaitMoment(drill, work).then(strike)]);
  await heal(site, operator);
  await losses.returnToFour();
  await keepBooks();
}

/** Makes a block every 47 hours until shortly before `ms`. */
async function stepTowards(site: Site, ms: number): Promise<void> {
  while (site.time.nowMs + STEP_MS < ms) {
    site.time.pass(STEP_MS);
    await checkBlocksGoOn(site, [site.centre]);
  }
}

async function liveMonths(drill: Drill, { months, only, expires }: DrillOptions): Promise<void> {
  const { site, operator, community, losses, random } = drill;
  for (let index = 0; index <= months; index++) {
    const month = new Date(Date.UTC(2026, index)).toISOString().slice(0, 7);
    const closingMs = Date.UTC(2026, index + 1) + CLOSING_MS;
    // A week of each month is enough for the retention of sharing, and the rest is one jump.
    const endMs = community instanceof SharingCommunity ? site.time.nowMs + 7 * DAY_MS : closingMs;
    if (expires) await stepTowards(site, Math.min(endMs, closingMs));
    await community.liveUntil(closingMs);
    await heal(site, operator);
    if (index === months) {
      await community.rest();
      return operator.persist(`close ${month}`, () => community.keepBooks(month));
    }
    const accident = ACCIDENTS[drawKind(site, random, only)](site, losses, random, community);
    await workThrough(drill, accident, month);
    if (random.chance(0.5)) await losses.keepFile();
  }
}

/** Throws at the first broken promise. */
export async function runDrill(options: DrillOptions): Promise<void> {
  const { seed, root, report } = options;
  const [random, { market, machines }] = [createRandom(seed), describeSeed(seed)];
  const site = new Site(root, START_MS, report);
  const [operator, office] = [new Operator(site), new Office(site)];
  operator.remedies.push(...office.listRemedies());
  const community =
    market === 'sharing'
      ? new SharingCommunity(office)
      : new PrepaidCommunity(market, office, operator, createRandom(random.next()));
  const losses = new Losses(office, operator, random);
  try {
    // Four nodes would spend most of the drill settling quarters of an hour.
    const isHourly = market !== 'sharing' && (options.isHourly || machines > 1);
    await site.found([...community.answers, ...(isHourly ? ['--interval', '60'] : [])]);
    const genesis = join(root, 'genesis.json');
    copyFileSync(join(site.centre.dir, 'genesis.json'), genesis);
    const days = market === 'sharing' ? '2' : '30';
    const retention = ['--centre-days', days, '--node-days', days, '--yes', '--wait'];
    if (options.expires) await site.centre.run('retention', 'propose', ...retention);
    for (let count = 1; count < machines; count++) await site.addMachine();
    if (machines > 1) await site.centre.run('validator', 'promote', '--yes');
    await community.begin();
    await losses.keepFile();
    await liveMonths({ site, operator, community, losses, random }, options);
    for (const { name, client } of options.expires ? site.nodes : [])
      await until(
        `blocks expire on ${name}`,
        async () => (await client.call('chain_retention', {})).firstHeight !== '1',
      );
    await community.check();
    // One member's documents span all months, and so every change of the validators.
    for (const { file, memberNumber } of office.outside.documents)
      if (memberNumber === '1') await site.centre.run('verify', file, '--genesis', genesis);
  } catch (error) {
    const { documents, ...rest } = office.outside;
    const outside = { ...rest, documents: documents.map(({ proof: _, ...one }) => one) };
    writeFileSync(join(root, 'outside.txt'), inspect(outside, { depth: 3, maxArrayLength: null }));
    await site.keepDisks();
    throw error;
  } finally {
    await site.close();
  }
}
