// The disk of a node: how much is free, how long a write takes that survives a power cut, and what
// a year of blocks takes.
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  statfsSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import type { ConsensusParams } from '../../../core/src/params.js';
import { DAY_MS } from '../../../core/src/time.js';
import { quorumOf } from '../../../core/src/validators.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { type Finding, fault, warning } from './finding.js';
import type { Speed } from './limits.js';
import { formatCount } from '../../../core/src/plural.js';

export interface Disk {
  readonly freeBytes: number;
  /** The median of some; undefined where this user cannot write. */
  readonly syncedWriteMs: number | undefined;
  /** At least, for the homes that the chain has. */
  readonly yearBytes: number;
  /** The part of `yearBytes` that backups on this disk take. */
  readonly backupYearBytes?: number;
  /** Of the chain's clock: nobody runs one that is faster than life for a year. */
  readonly rate: number;
  /** Absent once the forecast comes from the store's real growth. */
  readonly assumedHomes?: number;
}

/** Where a folder is, or will be made. */
function existing(folder: string): string {
  let path = resolve(folder);
  while (!existsSync(path)) path = dirname(path);
  return path;
}

const WRITES = 15;
const PAGE = new Uint8Array(4096).fill(7);

/** In a file of its own, which is gone afterwards. */
function syncedWriteMs(folder: string): number | undefined {
  let own: string;
  try {
    own = mkdtempSync(join(folder, '.doctor-'));
  } catch {
    return undefined;
  }
  try {
    const fd = openSync(join(own, 'probe'), 'w');
    const times = Array.from({ length: WRITES }, () => {
      const from = performance.now();
      writeSync(fd, PAGE);
      fsyncSync(fd);
      return performance.now() - from;
    });
    closeSync(fd);
    return times.sort((a, b) => a - b)[WRITES >> 1];
  } catch {
    return undefined;
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
}

const YEAR_MS = 365 * 86_400_000;
/** Header, receipts and keys of a block without anything in it; a signature with its length. */
const BLOCK_BYTES = 700;
const SIGNATURE_BYTES = 66;

const UNARCHIVED_MS = 7 * DAY_MS;
/** The most that the archive keeps of a block's size (docs/performance.md "On the disk"). */
const ARCHIVED_PART = 0.6;

/** The size of a chain of some age, as a part of what its blocks took when they were written. */
const computeKeptPart = (chainMs: number): number =>
  ARCHIVED_PART + (1 - ARCHIVED_PART) * Math.min(1, UNARCHIVED_MS / chainMs);

/** Idle blocks, and what homes leave in each period. Trades come on top. */
function yearBytes(genesis: Genesis, speed: Speed | undefined, homes: number): number {
  const { consensus, markets, rate, validators } = genesis;
  const certificate = SIGNATURE_BYTES * quorumOf(validators.length);
  // It is stored with its block, and once more in the next one.
  const blocks = (YEAR_MS / consensus.maxIdleMs) * (BLOCK_BYTES + 2 * certificate);
  const market = markets.find(takesMeters);
  const periods = market === undefined ? 0 : (YEAR_MS * rate) / Number(market.periodMs);
  return blocks + homes * periods * (speed?.homes?.bytesPerHome ?? 0);
}

/** Folders of LevelDB have no others in them; its files may go at any time. */
function sizeOf(folder: string): number {
  const sizes = readdirSync(folder).map(
    (name) => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0,
  );
  return sizes.reduce((a, b) => a + b, 0);
}

/** Written when a node begins in this folder (node/src/process), with the id of its chain. */
export const firstStartOf = (dataDir: string): string => join(dataDir, 'genesis-checked');

/** Headers and certificates, as a part of the archive (docs/performance.md "On the disk"). */
const LASTING_PART = 0.15;

function findStoreAge(dataDir: string): number {
  const [note, store] = [firstStartOf(dataDir), join(dataDir, 'store')];
  return existsSync(note) && existsSync(store) ? Date.now() - statSync(note).mtimeMs : 0;
}

/** By how much the store grows in the coming year. */
function forecastBytes({ dataDir, genesis, speed, homes, keptDays }: DiskNeeds): number {
  const { rate, consensus } = genesis;
  const estimate = yearBytes(genesis, speed, homes);
  const keptMs = ((keptDays ?? consensus.centreRetentionDays) * DAY_MS) / rate || Infinity;
  // An idle block has nothing that expires.
  const lasting = Math.max(LASTING_PART, yearBytes(genesis, speed, 0) / estimate);
  const countYears = (ms: number): number =>
    (ms - (1 - lasting) * Math.max(0, ms - keptMs)) / YEAR_MS;
  const [ageMs, store] = [findStoreAge(dataDir), join(dataDir, 'store')];
  // After the first day, the store's real size is better than any estimate.
  const writtenBytes =
    ageMs < DAY_MS ? estimate : sizeOf(store) / countYears(ageMs) / computeKeptPart(ageMs * rate);
  const years = countYears(ageMs + YEAR_MS) - countYears(ageMs);
  return writtenBytes * years * computeKeptPart(YEAR_MS * rate);
}

export interface DiskNeeds {
  readonly dataDir: string;
  readonly genesis: Genesis;
  readonly speed: Speed | undefined;
  readonly homes: number;
  /** The node's retention; 0: for good. Default: that of a centre in the genesis file. */
  readonly keptDays?: number | undefined;
  /** Bytes of backups on this disk for each byte of the store. */
  readonly backupRatio?: number | undefined;
}

export function lookAtDisk(needs: DiskNeeds): Disk {
  const { dataDir, genesis, backupRatio = 0 } = needs;
  const folder = existing(dataDir);
  const { bavail, bsize } = statfsSync(folder);
  const storeBytes = forecastBytes(needs);
  return {
    freeBytes: bavail * bsize,
    syncedWriteMs: syncedWriteMs(folder),
    yearBytes: storeBytes * (1 + backupRatio),
    backupYearBytes: storeBytes * backupRatio,
    rate: genesis.rate,
    ...(findStoreAge(dataDir) < DAY_MS && { assumedHomes: needs.homes }),
  };
}

const GB = 1e9;
const gb = (bytes: number): string => `${(bytes / GB).toFixed(bytes < 10 * GB ? 1 : 0)} GB`;
/** A lock record of the largest block, and room for LevelDB to tidy up. */
const LEAST_FREE = 0.2 * GB;
const WEEKS = 52;

const describeBackups = (bytes = 0): string =>
  bytes > 0 ? ` (${gb(bytes)} of it for backups)` : '';

/** Writes that a vote waits for: lock record and sign-state, and the block before. */
const WRITES_OF_VOTE = 5;

export function diskFindings(
  { freeBytes, syncedWriteMs: ms, yearBytes: year, backupYearBytes, rate }: Disk,
  { voteTimeoutMs }: ConsensusParams,
): readonly Finding[] {
  const found: Finding[] = [];
  if (freeBytes < LEAST_FREE)
    found.push(fault('disk', `the disk is full: ${gb(freeBytes)} are free`, 'free some space'));
  else if (rate > 1 && freeBytes < year / WEEKS)
    found.push(
      warning(
        'disk',
        `${gb(freeBytes)} are free, and one week at this chain's accelerated clock needs ` +
          `${gb(year / WEEKS)}`,
        'delete this network before the disk fills, and create a new one',
      ),
    );
  else if (rate === 1 && freeBytes < year) {
    const months = Math.floor((12 * freeBytes) / year);
    const left = months === 0 ? 'less than a month' : formatCount(months, 'month');
    const what =
      `${gb(freeBytes)} are free and the chain needs ${gb(year)} a year` +
      `${describeBackups(backupYearBytes)}, so the space lasts ${left}`;
    const next = backupYearBytes ? ', or move the backups under Settings, Backups' : '';
    found.push(warning('disk', what, `plan a larger disk${next}`));
  }
  if (ms !== undefined && WRITES_OF_VOTE * ms > voteTimeoutMs)
    found.push(
      warning(
        'disk',
        `a synced write takes ${ms.toFixed(0)} ms, so this node's votes arrive late`,
        'use an SSD, not a network drive or memory card',
      ),
    );
  return found;
}

export const diskLine = ({
  freeBytes,
  yearBytes: year,
  backupYearBytes,
  rate,
  assumedHomes,
}: Disk): string =>
  `disk ${gb(freeBytes)} free, ` +
  (rate === 1
    ? `a year needs ${gb(year)}${describeBackups(backupYearBytes)}`
    : `a week needs ${gb(year / WEEKS)}`) +
  (assumedHomes === undefined ? '' : ` with ${formatCount(assumedHomes, 'active home')}`);
