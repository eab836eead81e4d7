// `busbar dev --step`: four node processes, whose clock a program moves over JSON-RPC.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { createNodeClock } from '../../node/src/clock.js';
import { SteppedClock } from '../../node/src/stepping/steppedClock.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../support/until.js';
import { genesisOf } from './audit.js';
import { DevNetwork, reporting } from './devNetwork.js';
import { inviteHomes } from '../../community/src/members/invitations.js';

const PERIOD_MS = 900_000;
const more = ['--centres-validate', '--live', '--no-open'];
const net = new DevNetwork({ rate: 'step', homes: 6, more });
const told = reporting(net);
before(() => net.up());
after(() => net.close());

const readStatus = (name = 'centre') => net.client(name).call('node_status', {});

async function listRounds(from: bigint): Promise<string[]> {
  const rounds = new Set<string>();
  for (let height = await net.tip(); height > from; height--) {
    const block = await net.client('centre').call('chain_header', { height: `${height}` });
    rounds.add(`${block.round}`);
  }
  return [...rounds];
}

test(
  'the clock stands still, and moves to a time or a phase',
  told(async () => {
    const { time } = await readStatus();
    const later = await net.control('dev_advance', { ms: `${PERIOD_MS}` });
    assert.ok(Math.abs(Number(later.time) - Number(time) - PERIOD_MS) < 10);
    const { start } = await net.control('dev_advance', { phase: 'reveal' });
    const period = `${Number(start) / PERIOD_MS}`;
    for (const client of net.clients())
      assert.equal(
        (await client.call('market_period', { market: 'spot', period })).phase,
        'reveal',
      );
    await assert.rejects(net.control('dev_advance', { time }), { code: 'USAGE' });
    await assert.rejects(net.control('dev_advance', {}), { code: 'USAGE' });
  }),
);

test(
  'no timeout passes while a proposer gets no CPU',
  told(async () => {
    const [from, { pid }] = [await net.tip(), net.node('centre')];
    process.kill(pid, 'SIGSTOP');
    const advanced = net.control('dev_advance', { ms: `${PERIOD_MS}` });
    await sleep(3 * genesisOf(net.dir).consensus.proposeTimeoutMs);
    process.kill(pid, 'SIGCONT');
    await advanced;
    assert.deepEqual(await listRounds(from), ['0']);
  }),
);

test(
  'a killed proposer is noticed, and catches up after its restart',
  told(async () => {
    const from = await net.tip();
    const { time } = await net.control('dev_advance', { ms: '0' });
    const pid = net.kill('centre');
    const later = await net.control('dev_advance', { ms: '10' });
    assert.equal(Number(later.time), Number(time) + 10);
    await net.control('dev_advance', { ms: `${PERIOD_MS}` });
    await net.restarted('centre', pid);
    await net.control('dev_advance', { ms: `${PERIOD_MS}` });
    assert.ok((await net.tip()) > from);
    const hashes = await Promise.all(
      net.names.map(async (name) => (await readStatus(name)).finalHash),
    );
    assert.equal(new Set(hashes).size, 1);
  }),
);

test(
  'after a revert, the same steps give the same trades, and busbar watch prints them again',
  told(async (t) => {
    const { time } = await net.control('dev_advance', { ms: `${4 * PERIOD_MS}` });
    const { id } = await net.control('dev_snapshot', {});
    const cursor = `${await net.tip()}:0`;
    const watch = spawn(process.execPath, [
      PROGRAM,
      'watch',
      'market',
      '--cursor',
      cursor,
      '--dir',
      net.dir,
    ]);
    t.after(() => watch.kill());
    let printed = '';
    watch.stdout.on('data', (text) => {
      printed += text;
    });
    const trade = async () => {
      printed = '';
      await net.control('dev_advance', { ms: `${3 * PERIOD_MS}` });
      const prices = await net
        .client('centre')
        .call('market_prices', { market: 'spot', periods: '3' });
      const traded = prices.energies.filter((wh) => wh !== '0');
      await until(
        () => printed,
        () => traded.every((wh) => printed.includes(`"energyWh":"${wh}"`)),
      );
      return [prices.from, prices.energies, prices.prices];
    };
    const first = await trade();
    assert.ok(
      (first[1] as string[]).some((wh) => wh !== '0'),
      `${first}`,
    );
    assert.deepEqual(await net.control('dev_revert', { id }), { time });
    // Each block at a standing clock is 1 ms later than its parent.
    for (const name of net.names) assert.ok(+(await readStatus(name)).time - Number(time) < 100);
    assert.deepEqual(await trade(), first);
  }),
);

test(
  'the network goes on from its directory at the time at which it stood',
  told(async () => {
    const { time } = await net.control('dev_advance', { ms: '1000' });
    await net.down();
    await net.up();
    assert.equal((await net.control('dev_advance', { ms: '0' })).time, time);
    assert.doesNotMatch(readFileSync(net.logFile, 'utf8'), /error/i);
  }),
);

test('a chain that is no demo refuses a stepped clock', () => {
  const genesis = { ...genesisOf(net.dir), demo: false };
  assert.throws(() => createNodeClock(genesis, new SteppedClock(0)), { code: 'CONFIG' });
});

test('no real home is invited', async () => {
  const invitee = { name: 'Anna' } as Parameters<typeof inviteHomes>[1][number];
  await assert.rejects(inviteHomes(net.client('centre'), [invitee], { days: 1 }), /--rate/);
});
