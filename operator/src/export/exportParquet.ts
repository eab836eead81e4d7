// `busbar export --parquet`: reads a node's events from where the folder's last run stopped up to
// the node's newest block, and appends their rows to the folder.
import { ProtocolError } from '../../../core/src/errors.js';
import { EXPORT_PART_ROWS } from '../../../core/src/limits.js';
import { readLine } from '../../../core/src/line.js';
import { asHash } from '../../../core/src/hash.js';
import { MARKET_PARAMS } from '../../../core/src/markets.js';
import { hasTrait, takesMeters } from '../../../core/src/mechanismTraits.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { findZone } from '../../../bills/src/calendar.js';
import { spanOf } from '../connection/spanOptions.js';
import { moneyOf, type Parameters } from '../connection/client.js';
import {
  type ExportState,
  lockFolder,
  readState,
  removeUncountedParts,
  saveState,
} from './folder.js';
import { Part } from './part.js';
import { EVENT_KINDS, RowMaker } from './rows.js';
import { NEWEST_FORMAT, type TableName } from './tables.js';
import { timeOf } from '../chainTime.js';
import { formatCount } from '../../../core/src/plural.js';

type Caller = Pick<RpcClient, 'call'>;

export interface ExportOptions {
  readonly dir: string;
  readonly zone?: string | undefined;
  readonly fromHeight?: string | undefined;
  /** Called after each page of events. */
  readonly onProgress: (progress: { height: bigint; tip: bigint; rows: number }) => void;
}

export interface ExportResult {
  readonly dir: string;
  /** The newest block that the folder includes. */
  readonly height: string;
  /** Added by this run. */
  readonly rows: Readonly<Record<TableName, number>>;
  readonly zone: string;
  readonly currency: string;
  readonly moneyDecimals: string;
  /** What the tables leave out. */
  readonly notes: readonly string[];
}

const SHARING_ADVICE =
  "a sharing market keeps its members' values and bills off the chain: write them with busbar " +
  'sharing bills';

export async function exportParquet(client: Caller, options: ExportOptions): Promise<ExportResult> {
  const { dir, zone, fromHeight } = options;
  if (zone !== undefined) findZone(zone);
  if (fromHeight !== undefined && !/^[1-9]\d{0,17}$/.test(fromHeight))
    throw new ProtocolError('USAGE', '--from-height: expected a block height, 1 or more');
  const parameters = await client.call('chain_parameters', {});
  if (!parameters.markets.some(takesMeters))
    throw new ProtocolError('WRONG_MECHANISM', `there is nothing to export; ${SHARING_ADVICE}`);
  try {
    const unlock = await lockFolder(dir);
    try {
      const saved = readState(dir);
      if (saved !== undefined) await checkContinues(client, saved, { ...options, parameters });
      const kept = await client.call('chain_retention', {});
      const first = Number(kept.days) > 0 ? kept.firstHeight : undefined;
      const state =
        saved ?? createState({ ...options, fromHeight: fromHeight ?? first }, parameters);
      const result = await copyEvents(client, state, { ...options, parameters });
      if (first === undefined || state.fromHeight === '1') return result;
      const time =
        kept.firstHeight === state.fromHeight
          ? ` of ${timeOf({ parameters }, kept.firstTime)}`
          : '';
      const note = `the tables begin with block ${state.fromHeight}${time}`;
      return { ...result, notes: [...result.notes, note] };
    } finally {
      await unlock();
    }
  } catch (error) {
    const { syscall, code } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const advice = 'check its permissions and free space, then run the command again';
    throw new ProtocolError('FILE_FORMAT', `${dir}: cannot write (${code}): ${advice}`);
  }
}

interface Run extends ExportOptions {
  readonly parameters: Parameters;
}

function createState({ zone, fromHeight = '1' }: ExportOptions, chain: Parameters): ExportState {
  return {
    format: NEWEST_FORMAT,
    chainId: chain.chainId,
    zone: zone ?? spanOf({}, chain).zone,
    fromHeight,
    cursor: fromHeight,
    parts: 0,
    carried: { totals: [], payments: [] },
  };
}

async function checkContinues(client: Caller, state: ExportState, run: Run): Promise<void> {
  const { dir, parameters, zone = state.zone, fromHeight = state.fromHeight } = run;
  const otherChain = new ProtocolError(
    'WRONG_CHAIN',
    `${dir} was exported from another chain or history: export into a new folder`,
  );
  if (state.chainId !== parameters.chainId) throw otherChain;
  if (zone !== state.zone || fromHeight !== state.fromHeight)
    throw new ProtocolError(
      'USAGE',
      `${dir} was begun with --zone ${state.zone} --from-height ${state.fromHeight}: omit ` +
        'these options, or export into a new folder',
    );
  if (state.tip === undefined) return;
  const { height, hash } = state.tip;
  if (BigInt(parameters.at.height) < BigInt(height))
    throw new ProtocolError(
      'NOT_READY',
      `the node has not reached block ${height}, which ${dir} has seen: wait until it has, or ` +
        'export into a new folder',
    );
  if ((await readTip(client, height))?.hash !== hash) throw otherChain;
}

async function readTip(client: Caller, height: string): Promise<ExportState['tip']> {
  if (height === '0') return undefined;
  const { hash } = await client.call('chain_header', { height }).catch(explainRefusal);
  return { height, hash };
}

function explainRefusal(error: unknown): never {
  if (!(error instanceof ProtocolError)) throw error;
  const { code, message, data } = error;
  const later = `, or export into a new folder with --from-height ${data.from}`;
  const advice = {
    RPC_TOKEN: 'use a token with the scope operate or oversee; a household has busbar statement',
    HISTORY_PRUNED: `use a node that has the whole history${data.from === undefined ? '' : later}`,
  }[code as string];
  throw advice === undefined ? error : new ProtocolError(code, `${message}: ${advice}`, data);
}

function readPage(client: Caller, { markets, version }: Parameters, cursor: string) {
  const needsPayments = markets.some(({ mechanism }) => hasTrait(mechanism, 'sharesByMeter'));
  const kinds = [...EVENT_KINDS, 'tie' as const];
  const payments = needsPayments
    ? { kinds: [...kinds, 'entry' as const], entryType: 'energy' }
    : { kinds };
  // A market may have had residual sharing at any time under these rules.
  const shared = Number(version) >= MARKET_PARAMS.residualSharing.broughtBy && {
    kinds: [...kinds, 'entry' as const, 'shared' as const],
    entryTypes: ['shared-energy'],
  };
  return client.call('chain_events', { ...payments, ...shared, cursor }).catch(explainRefusal);
}

function addPage(maker: RowMaker, { receipts }: ResultOf<'chain_events'>): void {
  for (const receipt of receipts) {
    const lines = receipt.lines.map((hex) => {
      const line = readLine(Buffer.from(hex, 'hex'));
      if (line !== undefined) return line;
      const message = `the node sent an unreadable event of block ${receipt.height}`;
      throw new ProtocolError('RPC_FAULT', `${message}: use the same release as the node`);
    });
    maker.addReceipt({ height: BigInt(receipt.height), time: BigInt(receipt.time), lines });
  }
}

/** The newest block whose events all lie before the cursor. */
const findLastHeight = (cursor: string): bigint => BigInt(cursor.split(':')[0] ?? '') - 1n;

async function copyEvents(client: Caller, start: ExportState, run: Run): Promise<ExportResult> {
  const { dir, parameters } = run;
  const { chainId, zone, format, carried } = start;
  const tip = BigInt(parameters.at.height);
  if (BigInt(start.fromHeight) > tip + 1n)
    throw new ProtocolError('USAGE', `--from-height: the node's newest block is ${tip}`);
  // A refusal of the first page leaves a new folder empty, free for other options.
  let page = await readPage(client, parameters, start.cursor);
  let state = start;
  saveState(dir, state);
  removeUncountedParts(dir, state);
  const money = moneyOf(parameters);
  const metadata = { chainId, zone, ...money };
  const createPart = (): Part => new Part({ dir, number: state.parts + 1, format, zone, metadata });
  let part = createPart();
  const rows = { trades: 0, readings: 0, bills: 0 };
  const maker = new RowMaker({
    chainId: asHash(Buffer.from(chainId, 'hex')),
    markets: parameters.markets,
    aheadMs: BigInt(toldBy(parameters).community.aheadMs),
    carried,
    emit(table, row) {
      rows[table]++;
      part.add(table, row);
    },
  });
  for (;;) {
    addPage(maker, page);
    const height = findLastHeight(page.next);
    run.onProgress({ height, tip, rows: rows.trades + rows.readings + rows.bills });
    if (height >= tip || part.rowCount >= EXPORT_PART_ROWS) {
      const seen = await readTip(client, page.at.height);
      part.publish();
      const parts = state.parts + (part.rowCount > 0 ? 1 : 0);
      state = { ...state, cursor: page.next, tip: seen, parts, carried: maker.getCarried() };
      saveState(dir, state);
      part = createPart();
    }
    if (height >= tip)
      return {
        dir,
        height: `${height}`,
        rows,
        zone,
        ...money,
        notes: listNotes(parameters, maker, state),
      };
    page = await readPage(client, parameters, page.next);
  }
}

const OLD_FORMAT_ADVICE =
  'this folder was begun without the columns that tell shared energy from contracts: export ' +
  'into a new folder to get them';

function listNotes(
  { markets }: Parameters,
  { omittedBills }: RowMaker,
  { format }: ExportState,
): readonly string[] {
  const hasPool = markets.some(({ params }) => params.residualSharing === true);
  const omitted =
    `${formatCount(omittedBills, 'settlement has', 'settlements have')} no row in ` +
    'bills: such settlements precede rules version 4, or are ' +
    "a household's first in this folder";
  return [
    ...(omittedBills > 0 ? [omitted] : []),
    ...(hasPool && format === 1 ? [OLD_FORMAT_ADVICE] : []),
    ...(markets.every(takesMeters) ? [] : [SHARING_ADVICE]),
  ];
}
