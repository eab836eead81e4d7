// A member's energy and money in a prepaid market, from the running totals of their own account.
import { computeNeighbourEnergy, mapExcessFields } from '../../../core/src/excess.js';
import { parseAccount } from '../../../core/src/ids.js';
import { MAX_TOTALS } from '../../../core/src/limits.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { printReference, referenceOf } from '../../../bills/src/payment/reference.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { rowsOf, type Span } from '../../../bills/src/statement/span.js';
import { fetchFirstBlockMs } from '../../../operator/src/chainTime.js';
import { type Bucket, type Coverage, type SpanEnergy, sumEnergy } from './model.js';
import type { Register } from '../register/database.js';
import { findDayStart } from '../../../bills/src/calendar.js';
import { fetchFirstWholeDay } from '../register/history.js';

export type ChainFacts = ResultOf<'chain_parameters'>;
type Line = ResultOf<'account_totals'>['lines'][number];
type Field = 'importWh' | 'exportWh' | 'boughtWh' | 'soldWh';

export interface PrepaidAccount {
  readonly client: RpcClient;
  readonly chain: ChainFacts;
  readonly account: string;
}

/** How far wall clocks are ahead of chain time. */
export const findAheadMs = (chain: ChainFacts): number => Number(toldBy(chain).community.aheadMs);

/** The chain time at which a local day begins. */
export const findChainMs = (chain: ChainFacts, zone: string, day: number): bigint =>
  BigInt(Math.max(0, findDayStart(zone, day) - findAheadMs(chain)));

/** For each market in which the account has totals, its line at each of the times. */
async function fetchLines({ client, account }: PrepaidAccount, chainMs: readonly number[]) {
  const { markets } = await client.call('account_totals', { account, at: ['0'] });
  const at = chainMs.map((ms) => String(Math.max(0, ms)));
  const all: { market: string; lines: Line[] }[] = [];
  for (const market of markets) {
    const lines: Line[] = [];
    for (let from = 0; from < at.length; from += MAX_TOTALS) {
      const part = { account, market, at: at.slice(from, from + MAX_TOTALS) };
      lines.push(...(await client.call('account_totals', part)).lines);
    }
    all.push({ market, lines });
  }
  return all;
}

const readNet = (line: Line | undefined, field: Field): number =>
  line ? Number(line[field]) - Number((line as Record<string, unknown>)[`${field}Back`]) : 0;

export async function readPrepaidEnergy(of: PrepaidAccount, span: Span): Promise<SpanEnergy> {
  const rows = rowsOf(span);
  const aheadMs = findAheadMs(of.chain);
  const keptMs = findDayStart(span.zone, await fetchFirstWholeDay(of.client, span.zone));
  const edges = [...rows.map(({ fromMs }) => fromMs), rows.at(-1)?.toMs ?? 0];
  const markets = await fetchLines(
    of,
    edges.map((ms) => Math.max(ms, keptMs) - aheadMs),
  );
  const buckets = rows.flatMap(({ fromMs: startMs }, i): Bucket[] => {
    const grow = (read: (line: Line | undefined) => number): number =>
      markets.reduce((sum, { lines }) => sum + read(lines[i + 1]) - read(lines[i]), 0);
    if (grow((line) => Number(line?.periods ?? 0)) === 0) return [];
    // A correction can take back more than a later row adds.
    const count = (field: Field): number =>
      Math.max(
        0,
        grow((line) => readNet(line, field)),
      );
    const [importWh, exportWh] = [count('importWh'), count('exportWh')];
    const near = computeNeighbourEnergy({
      importWh: BigInt(importWh),
      exportWh: BigInt(exportWh),
      boughtWh: BigInt(count('boughtWh')),
      soldWh: BigInt(count('soldWh')),
      ...mapExcessFields((name) => BigInt(grow((line) => Number(line?.shared?.[name] ?? 0)))),
    });
    const shared = { importWh: Number(near.importWh), exportWh: Number(near.exportWh) };
    return [{ startMs, importWh, exportWh, shared, isProvisional: false }];
  });
  return { buckets, periodMs: HOUR_MS, total: sumEnergy(buckets), isOpen: false, isPending: false };
}

export interface Balance {
  /** In base units of money; negative for arrears. */
  readonly units: bigint;
  /** For a bank transfer that tops the account up. */
  readonly reference: string;
}

export async function readPrepaidAccount(
  of: PrepaidAccount,
  zone: string,
  register: Register,
): Promise<Coverage & { readonly balance: Balance }> {
  const { client, chain, account } = of;
  const { meter, available, locked, arrears } = await client.call('account_get', { account });
  const balance = {
    units: BigInt(available ?? 0) + BigInt(locked ?? 0) - BigInt(arrears ?? 0),
    reference: printReference(referenceOf(parseAccount(account))),
  };
  if (meter === null) return { meters: [], range: undefined, balance };
  const aheadMs = findAheadMs(chain);
  const hasReported = meter.sequence !== '0';
  const lastDay = hasReported
    ? formatDay(findLocalDay(zone, Number(meter.endMs) + aheadMs - 1))
    : undefined;
  // The chain may hold only a salted hash of the number.
  const sql = 'SELECT number FROM hashed_meters WHERE stored = ?';
  const { number = '' } = meter.number?.startsWith('~')
    ? (register.get<{ number: string }>(sql, meter.number) ?? {})
    : meter;
  const meters = [{ number, lastDay }];
  const keptMs = findDayStart(zone, await fetchFirstWholeDay(client, zone));
  if (Number(meter.endMs) + aheadMs <= keptMs) return { meters, range: undefined, balance };
  const ends = (await fetchLines(of, [Number(meter.endMs) + DAY_MS])).flatMap(
    ({ market, lines }) => {
      const periodMs = Number(chain.markets.find(({ id }) => id === market)?.periodMs ?? 0);
      return lines.flatMap((line) => (line ? (Number(line.period) + 1) * periodMs : []));
    },
  );
  if (!hasReported || ends.length === 0) return { meters, range: undefined, balance };
  const firstMs = Math.max(keptMs, (await fetchFirstBlockMs(of.client)) + aheadMs);
  return { meters, range: { firstMs, lastMs: Math.max(...ends) + aheadMs - 1 }, balance };
}
