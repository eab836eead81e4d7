// Homes go on trading after any one of four machines fails, the centre too (consensus 1.4c).
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { readNodes } from '../../home/src/link/knownNodes.js';
import { SharedClock } from '../support/sharedClock.js';
import { FourMachines, type Host } from './fourMachines.js';
import { createStepper, tradeOnce } from './fourMachinesTrade.js';
import { billFirstDay, billNextDay, computeEveningLagMs, recoverCentre } from './lostCentre.js';
import { noNamespaces } from './namespaces.js';

const clock = new SharedClock(computeEveningLagMs());
const community = new FourMachines();
after(() => community.close());

const findHost = (index: number): Host => community.hosts[index] ?? assert.fail('no such host');

async function failAndTrade(failed: Host): Promise<void> {
  await failed.machine.powerOff();
  await tradeOnce(
    community,
    clock,
    community.hosts.filter((host) => host !== failed),
  );
}

async function bringBack({ machine, dir }: Host): Promise<void> {
  machine.plugIn();
  machine.start('start', '--dir', dir);
  await community.waitForMesh();
}

async function checkLinks(): Promise<void> {
  const { machines, advice } = await community.waitUntil('a verdict', async () => {
    const network = await community.site.call('neighbours_network', {});
    const isTested = network.machines.filter((one) => one.homesPort?.reach === 'reachable');
    return network.survivesAny && isTested.length === 2 && network.advice.length === 0 && network;
  });
  assert.deepEqual(advice, []);
  assert.deepEqual(
    machines.map(({ peerPort, links }) => [
      peerPort?.reach,
      links.filter((one) => one.isRelayed).length,
    ]),
    [
      ['reachable', 0],
      ['reachable', 0],
      [undefined, 1],
      [undefined, 1],
    ],
  );
  await community.waitUntil('both homes know two nodes', () =>
    community.homes.every(({ dir }) => readNodes(dir).length === 2),
  );
}

test('any one of four machines may fail', { skip: noNamespaces }, async (t) => {
  await community.setUp();
  const [centre, reachable, third, fourth] = [findHost(0), findHost(1), findHost(2), findHost(3)];

  await t.test('the console shows the links, and the homes learn of the neighbour', checkLinks);

  await t.test('a machine that dials out loses its data, and votes again by itself', async () => {
    await failAndTrade(third);
    rmSync(join(third.dir, 'data'), { recursive: true });
    await bringBack(third);
    const { step } = createStepper(community, clock, community.hosts);
    await step();
    await community.waitUntil('it votes again', async () => {
      const { degraded } = await third.client.call('node_status', {});
      return !degraded.includes('SIGN_STATE') || step().then(() => false);
    });
  });

  // From here on, every block needs the vote of the machine that lost its data.
  await t.test('the other machine that dials out fails', async () => {
    await failAndTrade(fourth);
    await bringBack(fourth);
  });

  await t.test('the reachable neighbour fails', async () => {
    await failAndTrade(reachable);
    await bringBack(reachable);
  });

  const firstBilling = await billFirstDay(community, clock);
  await t.test('the centre fails', () => failAndTrade(centre));

  await t.test('all other machines and the homes restart while the centre is gone', async () => {
    await centre.machine.powerOff();
    const neighbours = [reachable, third, fourth];
    for (const { machine } of [...neighbours, { machine: community.street }])
      await machine.killPrograms();
    for (const { machine, dir } of neighbours) machine.start('start', '--dir', dir);
    community.startHomes();
    await tradeOnce(community, clock, neighbours);
    assert.match(await third.machine.run('why', '--dir', third.dir), /centre.*: not connected/);
  });

  await t.test('the recovery code and a neighbour bring back register and billing', async () => {
    const neighbours = [reachable, third, fourth];
    rmSync(centre.dir, { recursive: true });
    await recoverCentre(community, neighbours, firstBilling);
    await tradeOnce(community, clock, neighbours);
    await billNextDay(community, clock, firstBilling);
  });
});
