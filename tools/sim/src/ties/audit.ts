// Compares the states of the chains with the simulator's records and with each other (ties 8):
// after every block, and again when the relay has delivered everything.
import { type ChainMs, largest, least } from '../../../../core/src/amount.js';
import { equalBytes, keyText } from '../../../../core/src/bytes.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';
import { amountsBy, netOf } from '../../../../core/src/totals.js';
import { ARREARS, BALANCES, SUPPLY } from '../../../../state/src/schema.js';
import {
  TIE_CLIENTS,
  TIE_FLOWS,
  TIE_LOCKS,
  TIE_SALES,
  TIE_TABLES,
  TIES,
  type TieClient,
} from '../../../../state/src/ties/tables.js';
import type { Table } from '../../../../state/src/table.js';
import { TOTALS } from '../../../../state/src/totals/tables.js';
import { isBought, isLocked, isSold, sumAmounts, sumEnergy, sumTiedWh } from './judge.js';
import {
  type Bill,
  check,
  checkEqual,
  type Deal,
  type End,
  type Home,
  LOCAL_PRICE,
  listHomes,
  PERIOD_MS,
  type Region,
  readClient,
  type Scene,
  type Site,
  sumOver,
  TRUSTING_PERIOD_MS,
} from './scene.js';

const readBalance = ({ region, account }: End | Home) =>
  region.site.chain.world.get(BALANCES, account) ?? { available: 0n, locked: 0n, arrears: 0n };

function auditLeaves(end: End, table: typeof TIE_LOCKS, deals: readonly Deal[]): void {
  const leaves = end.region.site.chain.world.entries(table, keyText(end.account));
  const isStored = ({ id }: Deal) => leaves.some(({ key }) => equalBytes(key.contract, id));
  check(
    leaves.length === deals.length && deals.every(isStored),
    `ties 5: leaves of kind ${table.kind}`,
  );
}

/** `before`: the client before the block, unless the validators have replaced it. */
export function auditClient(scene: Scene, end: End, before: TieClient | undefined): void {
  const client = readClient(end);
  if (client === undefined) return;
  const { chain, fork } = end.peer.region.site;
  client.headers.forEach(({ height, hash }, index) => {
    const isFork = fork !== undefined && equalBytes(fork.hash, hash);
    const real = chain.history[Number(height) - 1];
    check(isFork || (real !== undefined && equalBytes(real.hash, hash)), 'ties 3.1: final headers');
    check(!isFork || index === client.headers.length - 1, 'ties 3.2: headers of one history');
    check(height > (client.headers[index - 1]?.height ?? 0n), 'ties 3.1: headers ascend');
  });
  const old = before?.headers.at(-1);
  const hasExpired = old && end.region.site.chain.tip.head.time - old.time >= TRUSTING_PERIOD_MS;
  check(!hasExpired || client.headers.at(-1)?.height === old.height, 'ties 3.1: trust expires');
  const isFrozen = client.frozenAt !== undefined;
  check(!isFrozen || fork !== undefined, 'ties 3.3: only two histories freeze an end');
  check(isFrozen || !(end.mustFreeze || end.isFrozen), 'ties 3.3: two histories freeze an end');
  const isPaused = client.peerVersion > end.region.site.chain.at.chain.version;
  check(isPaused === end.sawNewerRules, 'ties 3.4: newer rules, and only they, pause an end');
  if (isFrozen && !end.isFrozen) scene.coverage.count('end frozen');
  if (isPaused && !end.isPaused) scene.coverage.count('end paused');
  Object.assign(end, { isFrozen, isPaused, mustFreeze: false });
}

export function auditEnd(end: End): void {
  const { world, tip } = end.region.site.chain;
  const tie = world.get(TIES, end.account);
  if (tie === undefined) return;
  const [purchases, sales] = [end.purchases, end.peer.purchases];
  const [locks, bought] = [purchases.filter(isLocked), purchases.filter(isBought)];
  const [sold, open] = [sales.filter(isSold), sales.filter(({ sale }) => sale === 'accepted')];
  auditLeaves(end, TIE_LOCKS, locks);
  auditLeaves(end, TIE_SALES, open);
  const balance = readBalance(end).available;
  checkEqual(balance, end.balance, "ties 5: an end's balance");
  const exposure = largest(-balance, balance + sumAmounts(locks));
  check(exposure <= end.highestLimit, 'ties 8.3: a loss stays within the limit');
  checkEqual(tie.lockedMoney, sumAmounts(locks), 'ties 5.1: locked money');
  checkEqual(tie.openLocks, locks.length, 'ties 5.5: open locks');
  checkEqual(tie.openSales, open.length, 'ties 5.5: open acceptances');
  checkEqual(tie.importedWh, sumEnergy(bought), 'ties 5.3: imported energy');
  checkEqual(tie.exportedWh, sumEnergy(sold), 'ties 5.2: exported energy');
  const writtenOff = purchases.filter(({ lock }) => lock === 'writtenOff');
  checkEqual(tie.writtenOff, sumAmounts(writtenOff), 'ties 6.3: money written off');
  for (const period of new Set([...purchases, ...sold].map(({ contract }) => contract.period))) {
    const startMs = (period * PERIOD_MS) as ChainMs;
    const flow = world.get(TIE_FLOWS, { tie: end.account, startMs });
    checkEqual(flow?.pendingWh ?? 0n, sumEnergy(locks, period), 'ties 5.1: pending flow');
    if (flow === undefined && tip.head.time > startMs + 4n * PERIOD_MS) continue;
    checkEqual(flow?.importWh ?? 0n, sumEnergy(bought, period), 'ties 5.3: booked import');
    checkEqual(flow?.exportWh ?? 0n, sumEnergy(sold, period), 'ties 5.2: booked export');
  }
}

/** Ties 8.2, from the states of both ends. */
export function auditTie(end: End): void {
  const deals = [...end.purchases, ...end.peer.purchases];
  for (const deal of deals.filter(({ isLie, lock }) => !isLie && lock !== 'writtenOff'))
    check(isLocked(deal) || isBought(deal) === isSold(deal), 'ties 8.2: on both chains or neither');
  const underWay = sumAmounts(deals.filter(isSold)) - sumAmounts(deals.filter(isBought));
  const balances = sumOver([end, end.peer], (one) => readBalance(one).available + one.incoming);
  checkEqual(balances + underWay, 0n, 'ties 8.2: the balances and the money under way');
}

export function auditHome(home: Home): void {
  checkEqual(home.eventsDue, 0, 'ties 5.5: events that a party lacks');
  if (home.hasOrdered) return;
  const expected = sumOver(home.deals, (deal) => {
    const { energyWh, period } = deal.contract;
    if (deal.buyer === home) return isLocked(deal) ? deal.amount + deal.fee : 0n;
    return home.bills.has(period) ? 0n : largest(deal.amount, energyWh * home.region.retail);
  });
  checkEqual(readBalance(home).locked, expected, "ties 5: a household's locked money");
}

/** A region has at most one trade between neighbours in a period. */
function findLocalWh({ homes, mechanism }: Region, period: bigint, bill: Bill): bigint {
  if (bill.tradedWh === 0n || hasTrait(mechanism, 'paysByContract')) return bill.tradedWh;
  return homes
    .flatMap(({ bills }) => bills.get(period) ?? [])
    .filter(({ tradedWh }) => tradedWh > 0n)
    .map(({ side, importWh, exportWh }) => (side === 'sell' ? exportWh : importWh))
    .reduce(least, bill.tradedWh);
}

/** Ties 7.2 in energy. In `call`, the grid does not pay for a local purchase that was not used. */
function computeExchange(home: Home, period: bigint, bill: Bill) {
  const localWh = findLocalWh(home.region, period, bill);
  const [soldWh, boughtWh] = bill.side === 'sell' ? [localWh, 0n] : [0n, localWh];
  const [overIn, overOut] = [bill.importWh - boughtWh, bill.exportWh - soldWh];
  const drawnWh = largest(overIn, 0n) + largest(-overOut, 0n) - sumTiedWh(home, 'buy', period);
  const fedWh = largest(overOut, 0n) - sumTiedWh(home, 'sell', period);
  return {
    soldWh,
    boughtWh,
    unpaidWh: largest(-overIn, 0n),
    drawnWh: largest(drawnWh, 0n) + largest(-fedWh, 0n),
    fedWh: largest(fedWh, 0n) + largest(-drawnWh, 0n),
  };
}

/** Checks a household's running totals and money; returns its share of the energy balance. */
function auditBills(scene: Scene, home: Home): bigint {
  const { region, account, deals, bills } = home;
  const { retail, feedIn } = region;
  const record = region.site.chain.world.get(TOTALS, { market: region.at.market, account });
  const totals = amountsBy((name) => (record ? record.added[name] - record.back[name] : 0n));
  const sold = deals.filter(({ seller }) => seller === home);
  const bought = deals.filter((deal) => deal.buyer === home && isBought(deal));
  for (const { contract } of [...sold, ...bought])
    check(bills.has(contract.period), 'ties 7.1: a period with a contract is settled');
  const periods = [...bills].map(([period, bill]) => computeExchange(home, period, bill));
  const sum = (name: keyof (typeof periods)[number]) => sumOver(periods, (one) => one[name]);
  if (sum('soldWh') > 0n && sold.length > 0) scene.coverage.count('sold locally and over a tie');
  if (sum('unpaidWh') > 0n) scene.coverage.count('unused local purchase');
  for (const [name, expected] of [
    ['gridCharge', sum('drawnWh') * retail],
    ['gridCredit', sum('fedWh') * feedIn],
    ['soldWh', sum('soldWh') + sumEnergy(sold)],
    ['boughtWh', sum('boughtWh') + sumEnergy(bought)],
    ['soldMoney', sum('soldWh') * LOCAL_PRICE + sumAmounts(sold)],
    ['boughtMoney', sum('boughtWh') * LOCAL_PRICE + sumAmounts(bought)],
    ['fees', sumOver(bought, ({ fee }) => fee)],
  ] as const)
    checkEqual(totals[name], expected, `ties 7.2: ${name} in the running totals`);
  const { available, locked, arrears } = readBalance(home);
  checkEqual(locked, 0n, 'ties 8.4: money that stays locked');
  // After a correction, a neighbour can owe the household money that its totals already count.
  const claims = sumOver(region.site.chain.world.entries(ARREARS), ({ value }) =>
    equalBytes(value.creditor, account) ? value.amount : 0n,
  );
  const gain = available + claims - arrears - home.startMoney;
  checkEqual(gain, netOf(totals), "ties 7.2: a household's money");
  const gridWh = totals.gridCredit / feedIn - totals.gridCharge / retail + sum('unpaidWh');
  return totals.exportWh - totals.importWh - gridWh;
}

/** When every contract is decided and every period has expired. */
export function auditDrained(scene: Scene, site: Site): void {
  const { world } = site.chain;
  for (const { homes, ends } of site.regions) {
    const tiedWh = sumOver(ends, ({ account }) => {
      const tie = world.get(TIES, account);
      return tie === undefined ? 0n : tie.exportedWh - tie.importedWh;
    });
    const restWh = sumOver(homes, (home) => auditBills(scene, home));
    checkEqual(restWh, tiedWh, 'ties 7.2: metered net export less net sales to the grid');
  }
  for (const table of TIE_TABLES.filter((one) => one !== TIES && one !== TIE_CLIENTS)) {
    const left = world.entries(table as Table<unknown, unknown>).length;
    checkEqual(left, 0, `ties 8.4: leaves of kind ${table.kind} that are left over`);
  }
  const { grid, ...pools } = site.chain.at.chain.system;
  const accounts = [...listHomes(site), ...site.regions.flatMap(({ ends }) => ends)];
  const held = sumOver(
    [grid, ...Object.values(pools), ...accounts.map(({ account }) => account)],
    (account) => world.get(BALANCES, account)?.available ?? 0n,
  );
  const supply = world.get(SUPPLY, '');
  checkEqual(held, (supply?.issued ?? 0n) - (supply?.redeemed ?? 0n), 'ties 8.1: all money');
}
