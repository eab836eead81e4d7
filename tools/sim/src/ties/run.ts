// One seed: ties open, households trade for some periods under faults, and an honest relay then
// delivers what is left.
import { equalBytes } from '../../../../core/src/bytes.js';
import type { TxKind } from '../../../../core/src/tx.js';
import { createPrng } from '../../../../lab/src/discreteEvents/prng.js';
import { upgraded } from '../../../../state/src/versions/versions.js';
import type { Coverage } from '../coverage.js';
import { auditDrained } from './audit.js';
import { makeBlock } from './block.js';
import { forgeHeader, forgeStep, inventHeader, signSecondHistory } from './forgeries.js';
import { readMeter, sendOffer, TICKS_MS, tradeLocally } from './households.js';
import { isBought, isLocked, isSold } from './judge.js';
import {
  drawTerms,
  governChain,
  governEnd,
  prepareChain,
  propose,
  proposeTie,
  square,
} from './operators.js';
import {
  createHeaderMessage,
  createStepMessage,
  createUpdate,
  drawLock,
  listTasks,
} from './relay.js';
import {
  check,
  createMessage,
  drawAmount,
  type End,
  isLocal,
  listEnds,
  listHomes,
  type Message,
  nameEnd,
  PERIOD_MS,
  readClient,
  type Scene,
  type Site,
  TRUSTING_PERIOD_MS,
} from './scene.js';
import { drawNetwork } from './setup.js';

export const PROTOCOL_STEPS: readonly TxKind[] = [
  ...(['tieOffer', 'tieLock', 'tieAccept', 'tieCommit', 'tieRefund', 'tieReceipt'] as const),
];
const MAX_DRAIN_ROUNDS = 8;
const HOUR_MS = 3_600_000n;

interface Run extends Scene {
  readonly faults: {
    /** The relay keeps this step back until the end. */
    readonly withheld: TxKind | undefined;
    /** Chances: of losing a message, and of a forgery or a second history in a tick. */
    readonly loss: number;
    readonly forgery: number;
    readonly lie: number;
  };
  readonly delayed: { readonly site: Site; readonly tick: number; readonly message: Message }[];
}

/** Halts the chain that took a step of the protocol, or the other one, once in a run. */
function planHalt(scene: Scene): Scene['onAccepted'] {
  const { random } = scene;
  let step = random.chance(0.7) ? random.pick(PROTOCOL_STEPS) : undefined;
  return (end, { kind }) => {
    if (kind !== step || isLocal(end) || random.chance(0.4)) return;
    const isOwn = random.chance(0.5);
    (isOwn ? end : end.peer).region.site.haltedUntil = scene.tick + random.between(2, 12);
    scene.coverage.count(`${isOwn ? 'same' : 'other'} chain halts after ${kind}`);
    step = undefined;
  };
}

function openTies(scene: Scene): void {
  const { sites, coverage } = scene;
  coverage.count(`${sites.length} chains`);
  for (const site of sites) {
    prepareChain(scene, site);
    makeBlock(scene, site, 1n);
  }
  // The first checkpoint of a chain that upgrades is a header of its old rules.
  for (const end of scene.ends) proposeTie(end, drawTerms(scene), true);
  for (const site of sites) {
    const { chain } = site;
    if (chain.at.chain.version === 5) {
      chain.at = { ...chain.at, chain: upgraded(chain.at.chain, 6, chain.at.parent) };
      coverage.count('upgrade from version 5');
    }
    makeBlock(scene, site, 2n);
  }
}

/** The relay drops, delays and repeats. */
function carry(run: Run, site: Site, message: Message | undefined): void {
  const { random, faults, coverage } = run;
  if (message === undefined) return;
  const fault = random.chance(faults.loss) ? random.pick(['dropped', 'delayed']) : undefined;
  const isRepeated = fault === undefined && random.chance(faults.loss / 2);
  if (fault === undefined) site.inbox.push(message);
  if (fault === 'delayed' || isRepeated)
    run.delayed.push({ site, tick: run.tick + random.between(isRepeated ? 0 : 1, 6), message });
  if (fault !== undefined || isRepeated) coverage.count(`message ${fault ?? 'repeated'}`);
}

/** The header that shows an end the history that it does not follow, once there is one. */
function findEvidence(end: End): Message | undefined {
  const { fork, chain } = end.peer.region.site;
  const newest = readClient(end)?.headers.at(-1);
  if (fork === undefined || newest === undefined || end.isFrozen) return undefined;
  const followsFork = equalBytes(newest.hash, fork.hash);
  const reached = followsFork ? chain.tip.head.height : newest.height;
  if (reached < fork.head.height) return undefined;
  const other = followsFork ? chain.tip : fork;
  if (other.head.time <= (readClient(end)?.thawedMs ?? 0n)) return undefined;
  return createHeaderMessage(end, { ...createUpdate(end, other), set: other.set });
}

/** Sends a header that must freeze or pause the end, ahead of all other headers. */
function sendAlarm(run: Run, end: End): void {
  const { random, faults } = run;
  const { inbox } = end.region.site;
  const { chain, fork } = end.peer.region.site;
  const evidence = random.chance(0.5) ? findEvidence(end) : undefined;
  if (evidence !== undefined) {
    inbox.unshift(evidence);
    end.mustFreeze = true;
  } else if (fork === undefined && random.chance(faults.lie / 5)) {
    const upgrade = inventHeader(chain, {}, { version: 7 });
    inbox.unshift(createHeaderMessage(end, createUpdate(end, upgrade)));
    end.sawNewerRules = true;
  }
}

function relayTo(run: Run, end: End): void {
  const { random, faults } = run;
  const { site } = end.region;
  const peer = end.peer.region.site;
  for (const task of listTasks(run, end))
    if (task.step !== faults.withheld) carry(run, site, createStepMessage(end, task));
  for (let left = random.below(4); left > 0; left--) carry(run, site, drawLock(run, end));
  for (let left = 3; left > 0; left--)
    if (random.chance(faults.forgery)) carry(run, site, forgeStep(run, end));
  if (isLocal(end)) return;
  if (random.chance(0.1))
    carry(run, site, createHeaderMessage(end, createUpdate(end, random.pick(peer.chain.history))));
  if (peer.fork !== undefined) return;
  if (random.chance(faults.lie) && end.offers.length > 0)
    site.inbox.push(...signSecondHistory(run, end));
  else if (random.chance(faults.forgery / 3)) site.inbox.push(forgeHeader(run, end));
}

function startPeriod(run: Run, site: Site, trades: boolean): void {
  const { random, tick } = run;
  const isSilent = random.chance(0.1);
  for (const home of listHomes(site)) {
    const message = readMeter(run, home);
    // A late reading comes after the period is settled; a missing one leaves a gap.
    const delay = random.chance(0.12) ? random.pick([3, 3, Number.POSITIVE_INFINITY]) : 0;
    if (!isSilent) run.delayed.push({ site, tick: tick + delay, message });
  }
  if (!trades || site.haltedUntil > tick) return;
  for (const region of site.regions.filter(() => random.chance(0.4)))
    for (const message of tradeLocally(run, region))
      run.delayed.push({ site, tick: tick + 1, message });
}

function deliverDelayed(run: Run, site: Site): void {
  const due = run.delayed.filter((one) => one.site === site && one.tick <= run.tick);
  for (const one of due) run.delayed.splice(run.delayed.indexOf(one), 1);
  site.inbox.push(...due.map(({ message }) => message));
}

function runTick(run: Run, site: Site, trades: boolean): void {
  const { random } = run;
  const isFirst = run.nowMs % PERIOD_MS === 0n;
  if (isFirst) startPeriod(run, site, trades);
  if (site.haltedUntil > run.tick) return;
  const own = site.inbox.splice(0);
  const ends = listEnds(site);
  for (const end of ends) relayTo(run, end);
  site.inbox = random.shuffle(site.inbox);
  deliverDelayed(run, site);
  site.inbox.push(...own);
  for (const end of ends) {
    for (const home of trades ? end.region.homes : [])
      if (random.chance(isFirst ? 0.8 : 0.06)) sendOffer(run, end, home);
    square(run, end);
    if (!isLocal(end)) sendAlarm(run, end);
  }
  for (const end of ends) governEnd(run, end);
  governChain(run, site);
  // The clocks of the chains differ a little.
  const skewMs = drawAmount(run, isFirst ? 0 : -1, 1);
  if (site.inbox.length > 0 || random.chance(0.2)) makeBlock(run, site, run.nowMs + skewMs);
}

/** Lets time pass. Old periods expire only together with the id of a transaction. */
function wait(run: Run, waitMs: bigint): void {
  run.nowMs += waitMs + HOUR_MS;
  for (const site of run.sites) {
    const body = { market: '', account: site.chain.at.chain.system.reserve, amount: 1n };
    const reference = new Uint8Array(0);
    site.inbox.push(createMessage(site.chain.centre, 'issue', { ...body, reference }));
    makeBlock(run, site, run.nowMs - HOUR_MS);
    makeBlock(run, site, run.nowMs);
  }
}

/** What honest operators and an honest relay do for an end. */
function repair(run: Run, end: End): void {
  const { site } = end.region;
  const newest = readClient(end)?.headers.at(-1);
  const hasExpired = newest !== undefined && run.nowMs - newest.time >= TRUSTING_PERIOD_MS;
  const { fork } = end.peer.region.site;
  const followsFork = newest && fork && equalBytes(newest.hash, fork.hash);
  if (hasExpired) {
    const header = createHeaderMessage(end, createUpdate(end, end.peer.region.site.chain.tip));
    site.inbox.push({ ...header, forgery: 'header after the trust has expired' });
  }
  if (end.isFrozen && run.random.chance(0.5)) propose(site, 'writeOffTie', nameEnd(end));
  const evidence = followsFork ? findEvidence(end) : undefined;
  if (end.isFrozen || hasExpired || (followsFork && evidence === undefined))
    proposeTie(end, end.terms ?? drawTerms(run), true);
  else if (evidence !== undefined) {
    site.inbox.push(evidence);
    end.mustFreeze = true;
  } else site.inbox.push(...listTasks(run, end).map((task) => createStepMessage(end, task)));
}

function drain(run: Run): void {
  for (let round = 0; round < MAX_DRAIN_ROUNDS; round++) {
    run.nowMs += 1000n;
    let isIdle = true;
    for (const site of run.sites) {
      for (const end of listEnds(site)) repair(run, end);
      if (site.inbox.length === 0) continue;
      isIdle = false;
      makeBlock(run, site, run.nowMs);
    }
    if (isIdle) break;
  }
  for (const end of run.ends)
    for (const deal of end.purchases) {
      check(!isLocked(deal) && deal.sale !== 'accepted', 'ties 5: every contract is decided');
      const isSplit = isBought(deal) !== isSold(deal);
      if (isSplit) run.coverage.count(`on one chain only: ${deal.isLie ? 'a lie' : 'written off'}`);
      if (!isBought(deal) || isSplit) continue;
      run.coverage.count(isLocal(end) ? 'contract within a chain' : 'contract between chains');
      run.coverage.count(`bought in ${end.region.mechanism}`);
      run.coverage.count(`sold in ${end.peer.region.mechanism}`);
    }
}

/** Throws Violation if a rule does not hold. */
export function runTieSeed(seed: number, coverage: Coverage, trace?: Scene['trace']): void {
  const random = createPrng(seed);
  const run: Run = {
    random,
    coverage,
    trace,
    ...drawNetwork(random),
    tick: 0,
    nowMs: 0n,
    delayed: [],
    faults: {
      withheld: random.pick([undefined, undefined, undefined, 'tieCommit', 'tieRefund']),
      loss: random.pick([0, 0.15, 0.3, 0.6]),
      forgery: random.pick([0, 0.3, 0.8]),
      lie: random.pick([0, 0, 0.03, 0.1]),
    },
    onAccepted: () => undefined,
  };
  run.onAccepted = planHalt(run);
  openTies(run);
  const tradingPeriods = drawAmount(run, 1, 3);
  for (let period = 1n; period <= tradingPeriods + 2n; period++) {
    const trades = period <= tradingPeriods;
    for (const offsetMs of trades ? TICKS_MS : [TICKS_MS[0]]) {
      run.tick += 1;
      run.nowMs = period * PERIOD_MS + offsetMs;
      for (const site of random.shuffle(run.sites)) runTick(run, site, trades);
    }
  }
  run.onAccepted = () => undefined;
  run.tick += TICKS_MS.length;
  for (const site of run.sites) deliverDelayed(run, site);
  wait(run, random.chance(0.05) ? TRUSTING_PERIOD_MS : random.pick([HOUR_MS, 5n * PERIOD_MS]));
  drain(run);
  wait(run, 6n * PERIOD_MS);
  for (const site of run.sites) auditDrained(run, site);
}
