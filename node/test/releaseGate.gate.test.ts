// reliability D30: a sole validator shows a block only once its backup holds it, and goes on
// without a backup disk that is missing, hangs, or belongs to another machine.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { until } from '../../test/support/until.js';
import type { DecidedBlock } from '../src/backup/blockLog.js';
import { readLog } from '../src/backup/logFile.js';
import { locateChain } from '../src/backup/repository.js';
import { writeState } from '../src/backup/state.js';
import { degradedOf } from '../src/health/degraded.js';
import { whyView } from '../src/health/whyView.js';
import { FRAMES, proposalMessage, readMessage, voteMessage } from '../src/net/wire.js';
import type { OpenLinks } from '../src/parts.js';
import { Cluster, PATIENT_TIMEOUTS } from './cluster.js';

/** What the validator has sent or reported, with the log as it was on the disk at that moment. */
const shown: { readonly height: bigint; readonly logged: readonly Buffer[] }[] = [];
let isWatched = true;

function note(height: bigint | undefined): void {
  if (!isWatched || height === undefined) return;
  const logged = readdirSync(chain).map((name) => readFileSync(join(chain, name)));
  shown.push({ height, logged });
}

function watchLinks(links: OpenLinks): OpenLinks {
  const see = (frame: number, bytes: Uint8Array): void => {
    if (frame === FRAMES.vote) note(readMessage(voteMessage, bytes)?.height);
    if (frame === FRAMES.proposal) note(readMessage(proposalMessage, bytes)?.height);
  };
  const { broadcast, send } = links;
  links.broadcast = (frame, bytes) => {
    see(frame, bytes);
    return broadcast(frame, bytes);
  };
  links.send = (peer, frame, bytes) => {
    see(frame, bytes);
    return send(peer, frame, bytes);
  };
  return links;
}

const cluster = new Cluster({
  validators: 1,
  consensus: PATIENT_TIMEOUTS,
  liars: { v1: watchLinks },
});
after(() => cluster.close());
const [dataDir, disk] = [join(cluster.dir, 'v1'), join(cluster.dir, 'usb')];
const claim = { repository: join(disk, 'busbar'), generation: 'ab'.repeat(8), isInside: false };
const [chain, owner] = [locateChain(claim), join(claim.repository, 'owner')];
const findNode = () => cluster.nodes.get('v1') ?? assert.fail();

function explain(): string {
  const { causes } = whyView(findNode(), { degraded: degradedOf(findNode()), roles: [] });
  return causes.find(({ code }) => code === 'BACKUP_FAILING')?.detail ?? '';
}

const advance = async (): Promise<void> =>
  assert.ok(await cluster.reach(cluster.height('v1') + 2n), 'blocks go on');

async function expectCompleteLog(): Promise<void> {
  await until('a working backup', () => explain() === '');
  const { store } = findNode();
  const [tip, heights] = [cluster.height('v1'), [] as bigint[]];
  for await (const { height, block } of readLog(chain, 0n)) {
    if (height <= tip) assert.deepEqual(block, new Uint8Array(store.block(height) ?? []));
    heights.push(height);
  }
  assert.ok(heights.includes(tip));
}

test('no vote, proposal or final block is shown before the log holds the block', async () => {
  mkdirSync(dataDir);
  mkdirSync(chain, { recursive: true });
  writeState(dataDir, 'claim', { ...claim, isTaken: false });
  await cluster.startAll();
  findNode().committer.onFinal(({ block }) => note(block.head.height));
  assert.ok(await cluster.reach(4n));
  isWatched = false;
  assert.ok(shown.length >= 9);
  for (const { height, logged } of shown) {
    await cluster.reach(height);
    const block = Buffer.from(findNode().store.block(height) ?? assert.fail());
    assert.ok(
      logged.some((segment) => segment.includes(block)),
      `block ${height}`,
    );
  }
});

test('an unmounted disk is reported and left empty, and the log catches up', async () => {
  renameSync(disk, `${disk}.away`);
  mkdirSync(disk);
  await until('the report', () => /is missing: connect/.test(explain()));
  await advance();
  assert.deepEqual(readdirSync(disk), []);
  renameSync(`${disk}.away`, disk);
  await expectCompleteLog();
});

test("another machine's repository is not written to", async () => {
  const own = readFileSync(owner, 'utf8');
  writeFileSync(owner, own.replace(claim.generation, 'cd'.repeat(8)));
  await until('the report', () => /another machine/.test(explain()));
  const measure = () => readdirSync(chain).map((name) => readFileSync(join(chain, name)).length);
  const before = measure();
  await advance();
  assert.deepEqual(measure(), before);
  writeFileSync(owner, own);
  await expectCompleteLog();
});

test('a disk that does not answer delays one block only', async (t) => {
  const [pipe, link] = [`${disk}.pipe`, `${disk}.link`];
  const own = readFileSync(owner, 'utf8');
  execFileSync('mkfifo', [pipe]);
  execFileSync('ln', [pipe, link]);
  renameSync(link, owner);
  try {
    await until('the report', () => explain() !== '');
    const blockLog = findNode().blockLog ?? assert.fail();
    const hold = blockLog.hold.bind(blockLog);
    const outcomes: string[] = [];
    t.mock.method(blockLog, 'hold', async (block: DecidedBlock) => {
      const held = hold(block);
      outcomes.push(await Promise.race([held.then(() => 'released'), nextTurn('waits')]));
      return held;
    });
    await until('three more blocks', () => outcomes.length >= 3);
    assert.deepEqual(new Set(outcomes), new Set(['released']));
    await advance();
  } finally {
    writeFileSync(link, own);
    renameSync(link, owner);
    writeFileSync(pipe, own);
  }
  await expectCompleteLog();
});

test('a damaged log is written again, and an old copy of the folder signs nothing', async () => {
  await cluster.stop('v1');
  cpSync(dataDir, `${dataDir}.old`, { recursive: true });
  const first = join(chain, '1.log');
  writeFileSync(
    first,
    readFileSync(first).map((byte, i) => (i === 1000 ? byte ^ 1 : byte)),
  );
  await cluster.start('v1');
  await advance();
  await expectCompleteLog();

  for (const name of cluster.names) await cluster.stop(name);
  for (const name of cluster.names) rmSync(join(cluster.dir, name), { recursive: true });
  renameSync(`${dataDir}.old`, dataDir);
  cluster.bugs.set('v1', () => undefined);
  [isWatched, shown.length] = [true, 0];
  await cluster.startAll();
  await until('the stop', () => cluster.stopped.get('v1'));
  assert.match(cluster.stopped.get('v1')?.message ?? '', /is newer than .* restore the backup/);
  assert.deepEqual(shown, []);
});
