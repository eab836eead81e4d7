// The prepaid balances of households: what they hold, what they owe, and whose money is running
// out (docs/operators/prepaid.md).
import { divHalfAway, largest, sumOf } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ignoreRefusal } from '../../../core/src/errors.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import { netOf } from '../../../core/src/totals.js';
import { type Account, accountsOf, nameOfHome } from '../../../operator/src/connection/allPages.js';
import { type Parameters, scaleOf } from '../../../operator/src/connection/client.js';
import { finalTime } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import type { Obstacle } from '../register/extension.js';
import { listMembers, type Member } from '../register/members.js';
import { findSettings } from '../register/settings.js';
import type { Office } from '../register/office.js';
import { computeUnitsPerCent } from '../bank/pointLedger.js';
import { sumBetween } from './collect.js';
import { skipExpired } from '../register/history.js';

/** A household is named if its balance lasts fewer days, at the rate of its last week. */
const WARNING_DAYS = 14;
const RECENT_MS = BigInt(7 * DAY_MS);
const RATE_LIFE_MS = 6n * 3_600_000n;
const CALLS_AT_ONCE = 8;

export interface ShortBalance {
  readonly member: number | undefined;
  readonly name: string;
  readonly account: string;
  /** Negative: arrears. */
  readonly cents: bigint;
  /** 0 once the money has run out. */
  readonly daysLeft: number;
}

export interface Balances {
  /** All positive balances, which the bank account and the cash must cover. */
  readonly heldCents: bigint;
  readonly arrearsCents: bigint;
  /** The most urgent first. */
  readonly homes: readonly ShortBalance[];
}

/** In base units. What a neighbour still owes counts, as it does on an invoice. */
export const computeBalance = ({ available, locked, receivable, arrears }: Account): bigint =>
  BigInt(available) + BigInt(locked) + BigInt(receivable) - BigInt(arrears);

export const convertToCents = (parameters: Parameters, units: bigint): bigint =>
  divHalfAway(units * 100n, 10n ** BigInt(scaleOf(parameters).money));

/** Why a member should not be erased, as far as only the chain knows it. */
export async function fetchAccountObstacles(
  register: Register,
  { account }: Member,
  connect: () => RpcClient,
): Promise<Obstacle[]> {
  if (account === '' || findSettings(register) !== undefined) return [];
  const fetchReasons = async () => {
    const client = connect();
    const parameters = await client.call('chain_parameters', {});
    const found = (await accountsOf(client)).find((one) => one.account === account);
    if (found === undefined) return [];
    const { meter } = await client.call('account_get', { account });
    // The console clears less than a cent by itself.
    const cents = computeBalance(found) / computeUnitsPerCent(parameters);
    const amount = `${printFixed(cents, 2)} ${parameters.money.currency}`;
    return [
      ...(cents === 0n ? [] : [explain('errors.office.hasBalance', { amount })]),
      ...(meter?.market ? [explain('errors.office.hasMeter')] : []),
    ];
  };
  const reasons = (await fetchReasons().catch(ignoreRefusal)) ?? [
    explain('errors.office.balanceUnknown'),
  ];
  return reasons.map((reason) => ({ reason, canForce: true }));
}

export async function mapHomes<Result>(
  homes: readonly Account[],
  work: (home: Account) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let i = 0; i < homes.length; i += CALLS_AT_ONCE)
    results.push(...(await Promise.all(homes.slice(i, i + CALLS_AT_ONCE).map(work))));
  return results;
}

interface Chain {
  readonly client: RpcClient;
  readonly parameters: Parameters;
}

/** What a household gained between each two `edges` of chain time, and over how much time. */
export async function fetchIncomes(
  { client, parameters }: Chain,
  account: string,
  edges: readonly bigint[],
) {
  const incomes = edges.slice(1).map(() => ({ units: 0n, settledMs: 0n }));
  if (!supports(Number(parameters.version), 'keepsTotals')) return incomes;
  const at = edges.map(String);
  for (const { id: market, periodMs } of parameters.markets.filter(takesMeters)) {
    const { lines } = await client.call('account_totals', { account, market, at });
    for (const [i, income] of incomes.entries()) {
      const sum = sumBetween(lines[i], lines[i + 1]);
      income.units += netOf(sum);
      income.settledMs += sum.periods * BigInt(periodMs);
    }
  }
  return incomes;
}

/** Every visit of the overview needs all of these, and they change slowly. */
const dailyCosts = new Map<string, { readonly atMs: bigint; readonly units: bigint }>();

async function fetchDailyCost(
  chain: Chain,
  account: string,
  [fromMs, nowMs]: readonly [bigint, bigint],
): Promise<bigint> {
  const known = dailyCosts.get(account);
  if (known !== undefined && nowMs >= known.atMs && nowMs < known.atMs + RATE_LIFE_MS)
    return known.units;
  const [income] = await fetchIncomes(chain, account, [fromMs, nowMs]);
  const { units: gained = 0n, settledMs = 0n } = income ?? {};
  // One evening says little about a whole day.
  const units = (-gained * BigInt(DAY_MS)) / largest(settledMs, BigInt(DAY_MS));
  if (settledMs >= DAY_MS) dailyCosts.set(account, { atMs: nowMs, units });
  return units;
}

/** Empty for a community that does not prepay. */
export async function summariseBalances({
  register,
  client,
}: Pick<Office, 'register' | 'client'>): Promise<Balances> {
  const parameters = await client.call('chain_parameters', {});
  const accounts = parameters.markets.some(takesMeters) ? await accountsOf(client) : [];
  const homes = accounts.filter(({ role }) => role === 'prosumer');
  const nowMs = await finalTime(client);
  const week = [await skipExpired(client, nowMs - RECENT_MS), nowMs] as const;
  const members = new Map(listMembers(register).map((member) => [member.account, member]));
  const short = await mapHomes(homes, async (home): Promise<ShortBalance[]> => {
    const { account } = home;
    const balance = computeBalance(home);
    const cents = convertToCents(parameters, balance);
    const cost = cents < 0n ? 1n : await fetchDailyCost({ client, parameters }, account, week);
    const daysLeft = cost > 0n ? Number(largest(balance, 0n) / cost) : WARNING_DAYS;
    if (daysLeft >= WARNING_DAYS) return [];
    // A household that has moved out uses nothing more.
    if (cents >= 0n && !(await client.call('account_get', { account })).meter?.market) return [];
    const member = members.get(account);
    return [
      { member: member?.id, name: member?.name || nameOfHome(home), account, cents, daysLeft },
    ];
  });
  const all = homes.map((home) => convertToCents(parameters, computeBalance(home)));
  return {
    heldCents: sumOf(all.filter((cents) => cents > 0n)),
    arrearsCents: -sumOf(all.filter((cents) => cents < 0n)),
    homes: short.flat().sort((a, b) => a.daysLeft - b.daysLeft || Number(a.cents - b.cents)),
  };
}
