// What do the blocks of a year take on the disk, and how long does a new node take to begin?
//   npm run bench -- snapshot [--homes 200] [--days 7] [--market call] [--dir DIR] [--phase NAME]
// Homes trade for so many days (community.ts). A snapshot is written, another store begins with it,
// and a node starts on that. Then a copy of the chain is weighed without its state, which stops
// growing after 30 days (month.ts): as it was written, in the archive, and expired.
// `commit` stores the blocks once more, without their state.
import { cpSync, existsSync, mkdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { present } from '../../core/src/assert.js';
import { decodeBlock, decodeReceipts, receiptsField } from '../../core/src/block.js';
import { encode } from '../../core/src/codec/codec.js';
import { TotalLines } from '../../node/src/query/totalLines.js';
import { exportFrom, importInto } from '../../node/src/snapshot/folder.js';
import { openStoredState } from '../../node/src/start.js';
import { archiveSome } from '../../node/src/store/archiving.js';
import { rangeOf, SPACE } from '../../node/src/store/keys.js';
import { openLevel } from '../../node/src/store/level.js';
import { STORE_DIR } from '../../node/src/store/storeDir.js';
import { listTxIds } from '../../node/src/store/parts.js';
import { withStore } from '../../node/src/store/stopped.js';
import type { BlockStore } from '../../node/src/store/store.js';
import { Community, cpuMs, genesisOf, openUnsynced, PERIODS_OF_DAY } from './support/community.js';
import { parseChoice } from './support/options.js';
import { PHASE_OPTIONS, runPhases } from './support/phases.js';
import { chooseSetupChain } from './support/setupChain.js';
import { DRIVEN_MECHANISMS } from './support/traders.js';
import { expireBundle } from '../../node/src/store/expiry.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '200' },
    days: { type: 'string', default: '7' },
    market: { type: 'string', default: 'call' },
    ...PHASE_OPTIONS,
  },
});
const [homes, days] = [Number(values.homes), Number(values.days)];
const homePeriods = homes * days * PERIODS_OF_DAY;
const choices = chooseSetupChain(parseChoice('market', values.market, DRIVEN_MECHANISMS));
const genesis = genesisOf(homes, choices);
const ALL = { keepMs: 0n, least: 1n };
const READS = 10n;
const STATE_SPACES = ['state', 'sheetPage', 'sheetIndex', 'rowLog', 'sheetRemoved'] as const;

/** After `some` has nothing left to do. `readMs`: the receipts of a block that nobody has read. */
const weigh = (dir: string, some: (store: BlockStore) => Promise<number>) =>
  withStore(join(dir, 'weighed'), async (store) => {
    while ((await some(store)) > 0);
    await store.compact(true);
    const [before, tip] = [cpuMs(), store.tip()?.height ?? 0n];
    for (let i = 1n; i <= READS; i++) store.receipts((tip * i) / READS);
    const readMs = ((cpuMs() - before) / Number(READS)).toFixed(2);
    const yearBytes = (store.rawSize() / days) * 365;
    return {
      GBOfYear: (yearBytes / 1e9).toFixed(2),
      MBOfHomeAndYear: (yearBytes / homes / 1e6).toFixed(2),
      bytesOfHomePeriod: Math.round(store.rawSize() / homePeriods),
      readMs,
    };
  });

/** The last bundle may be short, so that a short chain is weighed fairly. */
function archiveAll(store: BlockStore): Promise<number> {
  const most = Number((store.tip()?.height ?? 0n) - (store.archive.end || 1n));
  return most > 0 ? archiveSome(store, { most, ...ALL }) : Promise.resolve(0);
}

async function expireAll(store: BlockStore): Promise<number> {
  if (await expireBundle(store, genesis, store.tip()?.height ?? 0n)) return 1;
  // Where the chain ends, every home seems to pause. Its last totals are kept once, not daily.
  for await (const account of store.scrubber.listAccounts())
    for (const { market } of store.lastTotals.list(account))
      await store.lastTotals.replace(account, market);
  return 0;
}

/** CPU time in all threads, ms, of what the committer does for blocks, receipts and indexes. */
async function commitAgain(from: BlockStore, to: BlockStore): Promise<number> {
  const totalLines = new TotalLines(to);
  let spentMs = 0;
  for (let height = 1n; height <= (from.tip()?.height ?? 0n); height++) {
    const blockBytes = present(from.block(height), 'a stored block');
    const { head, hash } = present(decodeBlock(blockBytes), 'a block');
    const receipts = present(decodeReceipts(present(from.receipts(height), 'bytes')), 'receipts');
    const certificateBytes = present(from.certificate(height), 'a certificate');
    const [txIds, before] = [listTxIds(blockBytes), cpuMs()];
    await to.commitBlock({
      ...{ height, hash, stateRoot: head.stateRoot, blockBytes, certificateBytes, txIds },
      receiptsBytes: encode(receiptsField, receipts),
      stateWrites: [],
      indexWrites: totalLines.notesOf(head, receipts),
    });
    spentMs += cpuMs() - before;
  }
  return spentMs;
}

await runPhases(values, {
  async chain(dir) {
    if (existsSync(join(dir, 'chain'))) return {};
    const store = await openUnsynced(join(dir, 'chain'));
    const community = new Community(store, { homes, idle: true, ...choices });
    for (let i = 0; i < days * PERIODS_OF_DAY; i++) await community.period();
    await store.close();
    return {};
  },
  async export(dir) {
    await exportFrom(join(dir, 'chain'), join(dir, 'snapshot'));
    return { fileMB: Math.round(statSync(join(dir, 'snapshot')).size / 1e6) };
  },
  async import(dir) {
    rmSync(join(dir, 'fresh'), { recursive: true, force: true });
    mkdirSync(join(dir, 'fresh'));
    await importInto(join(dir, 'fresh'), join(dir, 'snapshot'), {
      genesis,
      believe: () => undefined,
    });
    return {};
  },
  async start(dir) {
    await withStore(join(dir, 'fresh'), (store) =>
      openStoredState(genesis, store, { log: console }),
    );
    return {};
  },
  async commit(dir) {
    rmSync(join(dir, 'again'), { recursive: true, force: true });
    const again = await openUnsynced(join(dir, 'again'));
    const ms = await withStore(join(dir, 'chain'), (store) => commitAgain(store, again));
    await again.close();
    return { usOfHomePeriod: ((1000 * ms) / homePeriods).toFixed(1) };
  },
  async written(dir) {
    rmSync(join(dir, 'weighed'), { recursive: true, force: true });
    cpSync(join(dir, 'chain'), join(dir, 'weighed'), { recursive: true });
    const kv = await openLevel(join(dir, 'weighed', STORE_DIR));
    for (const name of STATE_SPACES)
      for await (const page of kv.pages({ ...rangeOf(SPACE[name]), keysOnly: true })) {
        const drops = page.map(([key]) => ({ key }));
        await kv.write(drops, false);
      }
    await kv.close();
    return weigh(dir, async () => 0);
  },
  archived: (dir) => weigh(dir, archiveAll),
  headers: (dir) => weigh(dir, expireAll),
});
