// What a restore could not bring back, for the terminal and the console
// (docs/operators/restore.md). The restore leaves a record in the community's folder; the rest
// follows from register and chain.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { toldBy } from '../../../bills/src/statement/known.js';
import { sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { DAY_MS } from '../../../core/src/time.js';
import { formatPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { accountsOf, pagesOf } from '../../../operator/src/connection/allPages.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import { findLastNumber, isPatternInterrupted } from '../invoices/numbering.js';
import { readSealReview } from '../invoices/restorePoints.js';
import { chooseKind } from '../kinds/choose.js';
import type { Reader } from '../kinds/kind.js';
import { readEncryption } from '../recovery/encryption.js';
import { listMembers } from '../register/members.js';
import { countDocuments, listUnexplainedSeals } from '../sharing/lostSeals.js';
import { readBillingStatus } from './runs.js';
import { fetchFirstWholeDay, skipExpired, fetchHistory } from '../register/history.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { listDocumentRuns } from '../invoices/runTable.js';
import { readCommunity } from '../register/community.js';

/** What is known when the backup is unpacked. Times are in ms since 1970. */
export interface BackupFacts {
  readonly registerMs?: number | undefined;
  /** The register is the last one that a continuous backup saved. */
  readonly isRegisterNewest?: boolean;
  /** The register comes from a neighbour's recovery copy. */
  readonly isRegisterCopy?: boolean;
  /** The restore point that keeps a later register of the community's backup folder. */
  readonly newer?: { readonly point: string; readonly madeMs: number } | undefined;
  /** Files of the backup that could not be read. */
  readonly damaged?: readonly string[];
  /** The highest block that the backup is known to have held. */
  readonly newestHeight?: string;
}

export interface RestoreRecord extends BackupFacts {
  readonly restoredMs: number;
  /** Absent where other validators have the newest blocks. Times are in chain ms. */
  readonly blocks?: {
    readonly height: string;
    readonly hash: string;
    readonly timeMs: string;
    /** Whether any home or neighbour has said how far the chain had come. */
    readonly isWitnessed: boolean;
    /** Homes and neighbours that have not. */
    readonly silent: number;
    readonly lost?: { readonly height: string; readonly timeMs: string | undefined };
  };
}

const locateRecord = (dir: string): string => join(dir, 'restored.json');

export function writeRestoreRecord(dir: string, record: RestoreRecord): void {
  replaceFile(locateRecord(dir), JSON.stringify(record));
}

export function findRestoreRecord(dir: string): RestoreRecord | undefined {
  const file = locateRecord(dir);
  return existsSync(file) ? (JSON.parse(readTextFile(file)) as RestoreRecord) : undefined;
}

export function dismissRestoreReport({ register }: Reader): void {
  rmSync(locateRecord(register.dir), { force: true });
}

const formatTime = (ms: number): string =>
  `${new Date(ms).toISOString().slice(0, 'YYYY-MM-DDThh:mm'.length).replace('T', ' ')} UTC`;

interface Facts extends RestoreRecord {
  /** How far wall clocks are ahead of chain time. */
  readonly aheadMs: number;
  readonly currency: string;
  readonly moneyDecimals: number;
}

const mayLackBlocks = ({ blocks }: Facts): boolean =>
  blocks !== undefined && (blocks.lost !== undefined || !blocks.isWitnessed);

function explainBlocks({ blocks, aheadMs }: Facts): Explanation[] {
  if (blocks === undefined) return [explain('errors.restore.fromValidators')];
  const { height, hash, lost, silent, isWitnessed } = blocks;
  const time = formatTime(Number(blocks.timeMs) + aheadMs);
  const trust = explain('errors.restore.trust', { height, hash });
  if (lost !== undefined) {
    const until = lost.timeMs === undefined ? 'none' : formatTime(Number(lost.timeMs) + aheadMs);
    const first = BigInt(height) + 1n;
    return [explain('errors.restore.blocksLost', { first, last: lost.height, time, until }), trust];
  }
  const reason = isWitnessed
    ? 'errors.restore.blocksConfirmed'
    : 'errors.restore.blocksUnconfirmed';
  const doubts = silent === 0 ? [] : [explain('errors.restore.silent', { silent }), trust];
  return [explain(reason, { height, time }), ...doubts];
}

async function explainHistory({ client }: Reader, { aheadMs }: Facts): Promise<Explanation[]> {
  const { startMs } = await fetchHistory(client);
  const time = formatTime(Number(startMs) + aheadMs);
  return startMs === 0n ? [] : [explain('errors.restore.historyBegins', { time })];
}

async function explainRuns(office: Reader, facts: Facts, isSharing: boolean) {
  const { onChain, next } = await readBillingStatus(office);
  const notes = onChain.closed.map(({ run, from, to }) =>
    explain('errors.restore.runOnChain', { run, from, to }),
  );
  if (onChain.open !== undefined) notes.push(explain('errors.restore.runOpen', onChain.open));
  // Only a `sharing` chain that has all its blocks shows every run.
  const isUnknown = facts.isRegisterNewest !== true && (!isSharing || mayLackBlocks(facts));
  if (
    notes.length === 0 &&
    isUnknown &&
    next !== undefined &&
    Date.parse(next.to) + DAY_MS <= facts.restoredMs
  )
    notes.push(explain('errors.restore.runPossible', { from: next.from }));
  if (isUnknown && isSharing) notes.push(explain('errors.restore.pricesPossible'));
  return notes;
}

/** Payouts that a message names. */
const MAX_NAMED_PAYOUTS = 20;

async function explainMoney({ register, client }: Reader, facts: Facts): Promise<Explanation[]> {
  const { registerMs = 0, restoredMs, aheadMs, currency, moneyDecimals } = facts;
  const toChainTime = (wallMs: number): string => String(Math.max(0, wallMs - aheadMs));
  const from = String(await skipExpired(client, BigInt(toChainTime(registerMs))));
  const span = { from, to: toChainTime(restoredMs) };
  const pages = await pagesOf((more) => client.call('points_audit', { ...span, ...more }));
  const entries = pages.flatMap((page) => page.entries);
  const formatSum = (some: typeof entries): string =>
    `${printMinimal(sumOf(some.map(({ amount }) => BigInt(amount))), moneyDecimals)} ${currency}`;
  const [issued = [], redeemed = []] = ['issue', 'redeem'].map((kind) =>
    entries.filter(({ type }) => type === kind),
  );
  const notes = mayLackBlocks(facts) ? [explain('errors.restore.moneyPossible')] : [];
  const keptDay = await fetchFirstWholeDay(client, readCommunity(register).zone);
  const openDay = (listDocumentRuns(register).at(-1)?.lastDay ?? 0) + 1;
  if (openDay < keptDay || from !== toChainTime(registerMs))
    notes.push(explain('errors.restore.expired', { day: formatDay(keptDay) }));
  if (issued.length > 0)
    notes.push(explain('errors.restore.topUps', { count: issued.length, sum: formatSum(issued) }));
  if (redeemed.length > 0) {
    const named = redeemed.slice(0, MAX_NAMED_PAYOUTS).map((entry) => {
      const number =
        entry.reference === '' ? entry.account : formatPayoutReference(bytesOf(entry.reference));
      return `${number} (${formatSum([entry])})`;
    });
    const values = { count: redeemed.length, sum: formatSum(redeemed), named: named.join(', ') };
    notes.push(explain('errors.restore.payouts', values));
  }
  const known = new Set(listMembers(register).map(({ account }) => account));
  const strangers = (await accountsOf(client)).filter(
    ({ role, account }) => role === 'prosumer' && !known.has(account),
  );
  if (strangers.length > 0)
    notes.push(explain('errors.restore.homes', { count: strangers.length }));
  return notes;
}

async function explainSeals(office: Reader): Promise<Explanation[]> {
  const seals = await listUnexplainedSeals(office);
  if (seals.length === 0) return [];
  const { aheadMs } = toldBy(await office.client.call('chain_parameters', {})).community;
  const times = seals.map(({ sealedMs }) => formatTime(sealedMs + Number(aheadMs)));
  const when = [...new Set([times[0], times.at(-1)])].join(' – ');
  const count = countDocuments(seals) - (readSealReview(office.register).repeated ?? 0);
  const { isSharing } = await chooseKind(office);
  return [explain('errors.restore.seals', { count, when, isSharing })];
}

const explainCode = ({ register }: Reader): Explanation[] =>
  readEncryption({ register, config: join(register.dir, 'node.toml') }) === 'newCode'
    ? [explain('errors.restore.otherCode')]
    : [];

const explainNumbers = ({ register }: Reader): Explanation[] =>
  isPatternInterrupted(register)
    ? [explain('errors.restore.numbers', { last: findLastNumber(register) || 'none' })]
    : [];

/** Empty unless the community was restored. Open questions outlast the report's dismissal. */
export async function explainRestore(office: Reader): Promise<Explanation[]> {
  const record = findRestoreRecord(office.register.dir);
  const questions = [...explainNumbers(office), ...(await explainSeals(office))];
  if (record === undefined) return questions;
  const { community } = toldBy(await office.client.call('chain_parameters', {}));
  const facts: Facts = {
    ...record,
    aheadMs: Number(community.aheadMs),
    currency: community.currency,
    moneyDecimals: Number(community.moneyDecimals),
  };
  const { registerMs, isRegisterNewest = false, damaged = [], newer } = facts;
  const time = registerMs === undefined ? 'none' : formatTime(registerMs);
  const ofBackup = isRegisterNewest ? 'errors.restore.registerNewest' : 'errors.restore.register';
  const { isSharing } = await chooseKind(office);
  return [
    explain(facts.isRegisterCopy === true ? 'errors.restore.registerCopy' : ofBackup, { time }),
    ...(newer !== undefined && newer.madeMs > (registerMs ?? 0)
      ? [
          explain('errors.restore.newerRegister', {
            point: newer.point,
            time: formatTime(newer.madeMs),
          }),
        ]
      : []),
    ...(damaged.length > 0
      ? [explain('errors.restore.damaged', { files: damaged.join(', ') })]
      : []),
    ...explainBlocks(facts),
    ...(await explainHistory(office, facts)),
    ...(await explainRuns(office, facts, isSharing)),
    ...(isSharing ? [] : await explainMoney(office, facts)),
    ...explainCode(office),
    ...questions,
  ];
}
