// Replays a random history with one generated theft (thefts.ts), and holds what the victim's home
// reports against what it has lost beside the honest history.
import { largest, sumOf } from '../../../core/src/amount.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { MONEY_MORE } from '../../../core/src/decimal.js';
import type { AccountId } from '../../../core/src/ids.js';
import { readLine } from '../../../core/src/line.js';
import { NEWEST_VERSION, type Version } from '../../../core/src/rules.js';
import type { FakeView } from '../../../node/test/fakeView.js';
import { ARREARS, BALANCES } from '../../../state/src/schema.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import type { Built } from '../../../state/src/transition.js';
import type { BlockInput, History } from '../../../state/test/whole/history.js';
import { createRandom } from '../../../state/test/whole/random.js';
import { drawHistory } from '../../../state/test/whole/scenario.js';
import { SUBJECTS } from '../../src/audit/difference.js';
import { FORGED, Household, Tally } from './household.js';
import { appendBlock, format, listAccepted, listHouseholds, openView } from './replay.js';
import { drawCoverUp, listThefts, type Theft, type Victim } from './thefts.js';

const HISTORY_BLOCKS = 45;

type Noticed = ReadonlyMap<string, bigint>;

function readWorth(view: FakeView, account: AccountId): bigint {
  const { available = 0n, locked = 0n, arrears = 0n } = view.world().get(BALANCES, account) ?? {};
  const debts = view.world().entries(ARREARS);
  const claims = debts.filter(({ value }) => equalBytes(value.creditor, account));
  return available + locked - arrears + sumOf(claims.map(({ value }) => value.amount));
}

function readTraded(view: FakeView, account: AccountId): bigint {
  const totals = view.chain.markets.flatMap(
    ({ id }) => view.world().get(TOTALS, { market: id, account }) ?? [],
  );
  return sumOf(
    totals.map(({ added, back }) => added.soldWh + added.boughtWh - back.soldWh - back.boughtWh),
  );
}

const countTrades = ({ receipts }: Built, account: AccountId): number =>
  receipts
    .flatMap(({ lines }) => lines.flatMap((line) => readLine(line) ?? []))
    .filter((event) => event.kind === 'trade' && equalBytes(event.account, account)).length;

/** The home signs the readings of the honest history, whatever the chain does with them. */
async function follow(home: Household, input: BlockInput, built: Built, honestIds: Set<string>) {
  for (const tx of input.candidates) home.sign(tx, honestIds.has(toHex(tx.id)));
  await home.look(built, new Tally());
}

/** The amount of each notice of a home, and of those that only wait for their deadline. */
function listNoticed({ notices, books }: Household): Noticed {
  const owed = (books?.figures.claims ?? 0n) - (books?.knownClaims ?? 0n);
  const noticed = new Map([
    ['excess', books?.meter.excess?.amount ?? 0n],
    ['owed', largest(owed, 0n)],
    ['estimates', books?.estimates?.amount ?? 0n],
  ]);
  for (const { kind, atMs, amount } of notices)
    noticed.set(`${kind} ${atMs}`, (noticed.get(`${kind} ${atMs}`) ?? 0n) + (amount || 1n));
  return noticed;
}

/** What the robbed home reports beyond the honest one. */
const sumNew = (robbed: Noticed, honest: Noticed | undefined): bigint =>
  sumOf([...robbed].map(([key, amount]) => largest(amount - (honest?.get(key) ?? 0n), 0n)));

export interface Honest {
  readonly history: History;
  readonly victim: Victim;
  readonly thefts: readonly Theft[];
  /** Of the accepted transactions. */
  readonly ids: Set<string>;
  /** After each block. */
  readonly worth: readonly bigint[];
  readonly noticed: readonly Noticed[];
  /** At the end. */
  readonly tradedWh: bigint;
  readonly trades: number;
  readonly knownLocked: bigint | undefined;
  readonly alarms: readonly string[];
}

/** A seed draws the same history only under the same `highestVersion`. */
export async function runHonestly(
  seed: number,
  isWhole = false,
  highestVersion: Version = NEWEST_VERSION,
): Promise<Honest | undefined> {
  const history = drawHistory(seed, {
    injectsBugs: false,
    countersigns: false,
    length: HISTORY_BLOCKS,
    highestVersion,
  });
  const random = createRandom(seed);
  const view = openView(history);
  const countTxs = (id: AccountId): number =>
    history.blocks.flatMap(({ candidates }) => candidates).filter((tx) => equalBytes(tx.sender, id))
      .length;
  const [account] = listHouseholds(view, random)
    .slice(0, 4)
    .sort((a, b) => countTxs(b) - countTxs(a));
  if (account === undefined) return undefined;
  const victim = {
    isWhole,
    account,
    random,
    cent: 10n ** BigInt(view.chain.priceDecimals + MONEY_MORE - 2),
  };
  const home = new Household(view, account, false);
  const run = {
    ids: new Set<string>(),
    thefts: [] as Theft[],
    worth: [] as bigint[],
    noticed: [] as Noticed[],
    trades: 0,
  };
  for (const [index, input] of history.blocks.entries()) {
    const isOpen = home.books !== undefined;
    const { built, thefts } = listThefts(victim, view, input, index);
    for (const { id } of listAccepted(built)) run.ids.add(toHex(id));
    await follow(home, input, built, run.ids);
    if (isOpen && index < HISTORY_BLOCKS) run.thefts.push(...thefts);
    run.worth.push(readWorth(view, account));
    run.noticed.push(listNoticed(home));
    run.trades += countTrades(built, account);
  }
  return {
    history,
    victim,
    ...run,
    tradedWh: readTraded(view, account),
    knownLocked: home.books?.knownLocked,
    alarms: home.alarms.map(format),
  };
}

/** An added debit has to be reported with at least its amount. */
function isNamed(home: Household, amount: bigint, noticed: bigint): boolean {
  const gaps = home.alarms
    .filter(({ subject }) => SUBJECTS[subject] === 'money')
    .map(({ expected, found }) => largest(expected - found, found - expected));
  return sumOf(gaps) + noticed >= amount;
}

/** The block lacks an order of the victim, or a payment to it, that the honest one has. */
function hasLostTx({ ids, victim }: Honest, { candidates }: BlockInput, built: Built): boolean {
  const accepted = new Set(listAccepted(built).map(({ id }) => toHex(id)));
  const isVictim = (one: unknown) => one instanceof Uint8Array && equalBytes(one, victim.account);
  return candidates.some(
    ({ id, sender, body }) =>
      ids.has(toHex(id)) &&
      !accepted.has(toHex(id)) &&
      [sender, ...Object.values(body)].some(isVictim),
  );
}

export type Outcome =
  | 'no place'
  | 'no loss'
  | 'lost trade'
  | 'own order'
  | 'suspended'
  | 'still locked'
  | 'alarm'
  | 'notice'
  | 'MISSED';

export async function rob(
  honest: Honest,
  theft: Theft,
  lastIndex = honest.history.blocks.length - 1,
): Promise<{ outcome: Outcome; loss?: bigint; home?: Household }> {
  const { history, victim } = honest;
  const view = openView(history);
  const home = new Household(view, victim.account, false);
  let taken: bigint | undefined;
  /** The chain has taken a signed transaction of the victim that it would have refused. */
  let hasOwnOrder = false;
  /** The first loss came with or after the refusal of a transaction that the honest chain took. */
  let isPrevented = false;
  let [loss, noticed, trades] = [0n, 0n, 0];
  for (const [index, input] of history.blocks.entries()) {
    let built: Built;
    try {
      if (index === theft.index) ({ built, amount: taken } = theft.build(view, input));
      else built = appendBlock(view, input);
    } catch {
      // The state machine cannot store the wrong value, or go on with it.
      break;
    }
    if (built.faults.length > 0 && index >= theft.index) break;
    if (taken === 0n) return { outcome: 'no place' };
    if (index === theft.index && !victim.isWhole && victim.random.chance(0.4))
      home.alterJournal = theft.coverUp ?? drawCoverUp(victim.random);
    await follow(home, input, built, honest.ids);
    hasOwnOrder ||= listAccepted(built).some(
      ({ id, sender, signature }) =>
        equalBytes(sender, victim.account) && signature[0] !== FORGED && !honest.ids.has(toHex(id)),
    );
    trades += countTrades(built, victim.account);
    if (index < theft.index) continue;
    isPrevented ||= loss <= victim.cent && hasLostTx(honest, input, built);
    loss = (honest.worth[index] ?? 0n) - readWorth(view, victim.account);
    noticed = sumNew(listNoticed(home), honest.noticed[index]);
    const isReported = taken === undefined ? home.alarms.length > 0 : isNamed(home, taken, noticed);
    if (isReported) return { outcome: home.alarms.length > 0 ? 'alarm' : 'notice', home };
    if (index < lastIndex) continue;
    if (taken === undefined && loss <= victim.cent) return { outcome: 'no loss' };
    // SECURITY.md: a centre can keep a household from trading, which leaves it with the grid.
    const hasLostTrade =
      isPrevented || trades < honest.trades || readTraded(view, victim.account) < honest.tradedWh;
    const isSilent = taken === undefined && noticed === 0n;
    if (isSilent && hasLostTrade) return { outcome: 'lost trade' };
    if (isSilent && hasOwnOrder) return { outcome: 'own order' };
    // A suspension ends the shares of penalties. The home shows it, but not through its audit.
    if (isSilent && theft.name === 'suspend') return { outcome: 'suspended' };
    // A lock of a running listing or of an unsettled period is reported when that has ended.
    if (
      taken !== undefined &&
      loss === 0n &&
      home.books?.knownLocked === honest.knownLocked &&
      theft.name.match(/lock|bond/)
    )
      return { outcome: 'still locked' };
    const isNoticed = taken === undefined && noticed > 0n;
    return { outcome: isNoticed ? 'notice' : 'MISSED', loss: (taken ?? loss) / victim.cent, home };
  }
  return { outcome: 'no place' };
}

export interface RobberyOptions {
  /** Counts the thefts of each name, so that the next seeds prefer the rare ones. */
  readonly tried: Tally;
  /** Thefts of each family in one seed. */
  readonly families: readonly Theft['family'][];
  readonly only?: string | undefined;
}

/** Returns false alarms and missed thefts. */
export async function robSeed(
  seed: number,
  tally: Tally,
  options: RobberyOptions,
): Promise<string[]> {
  const { tried, families, only } = options;
  const honest = await runHonestly(seed);
  if (honest === undefined || honest.alarms.length > 0) return [...(honest?.alarms ?? [])];
  const failures: string[] = [];
  const label = ({ family, name }: Theft): string => `${family} ${name}`;
  for (const family of families) {
    const own = honest.thefts.filter(
      (one) => one.family === family && (only ?? one.name) === one.name,
    );
    const [theft] = honest.victim.random
      .shuffle(own)
      .sort((a, b) => (tried.get(label(a)) ?? 0) - (tried.get(label(b)) ?? 0));
    if (theft === undefined) continue;
    const { outcome, loss, home } = await rob(honest, theft);
    tried.count(label(theft), outcome === 'no place' ? 0.5 : 1);
    tally.count(`${family}: ${outcome}`);
    if (outcome !== 'MISSED') continue;
    const where = `${label(theft)} in block ${theft.index + 1}`;
    failures.push(`${where} took ${loss} cents; the home's alarms: ${format(home?.alarms)}`);
  }
  return failures;
}
