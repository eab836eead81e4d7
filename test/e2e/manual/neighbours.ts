// Neighbours join a centre, become validators, repair their own machines, and outlive the centre.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { loadOptions } from '../../../node/src/config.js';
import { until } from '../../support/until.js';
import { Computer, YES } from './computer.js';
import { checkWorking, damageStore } from './sharing.js';

/** The first one accepts connections. */
export type Neighbours = readonly [Computer, Computer, Computer];

const ON_LOOPBACK = '--host 127.0.0.1 --port 0';

async function waitForBlocks(centre: Computer, others: readonly Computer[]): Promise<void> {
  const readHeight = async ({ client }: Computer): Promise<number> =>
    Number((await client.call('node_status', {})).at.height);
  const height = await readHeight(centre);
  for (const other of others)
    await until(
      () => other.launcher.log,
      async () => (await readHeight(other)) >= height,
    );
}

export async function joinMachine(centre: Computer, name: string): Promise<Computer> {
  const port = Number(loadOptions(join(centre.dir, 'node.toml')).listen.split('/').at(-1));
  const { text } = await centre.site.call('neighbours_invite', { name, host: '127.0.0.1', port });
  const machine = new Computer(name);
  await machine.start('waiting');
  await machine.press('joinAsNeighbour', { invitation: text });
  await machine.finishChoice();
  await waitForBlocks(centre, [machine]);
  return machine;
}

async function approve(id: string, voters: readonly Computer[]): Promise<void> {
  for (const voter of voters) {
    await until('the proposal', async () =>
      (await voter.begin('validators: busbar changes').finish()).includes(id),
    );
    await voter.type('validators: approve', /vote +for/, { ...YES, fill: { '3f2a9c01': id } });
  }
}

export async function addValidators(centre: Computer): Promise<Neighbours> {
  const oak = await joinMachine(centre, 'oak');
  const fill = { 'oak.example.org': '127.0.0.1' };
  await oak.type('neighbours: --address', /start it: busbar run/, { fill, add: ON_LOOPBACK });
  await oak.stop();
  damageStore(oak);
  await oak.type('backup: store.set-aside', /^$/, { cwd: 'busbar' });
  await oak.start();
  await waitForBlocks(centre, [oak]);
  await oak.type('disputed-bill: account balances', /balances.json/);
  const [elm, ash] = [await joinMachine(centre, 'elm'), await joinMachine(centre, 'ash')];
  const fir = await joinMachine(centre, 'fir');
  await waitForBlocks(centre, [oak, elm, ash]);
  await centre.type('neighbours: promote', /validators/, { add: '--yes oak elm ash' });
  // A new set of validators begins a few blocks after its proposal.
  await until('four validators', async () => {
    const { validators } = await centre.client.call('chain_validators', {});
    return validators.length === 4;
  });
  const [id] = await centre.type('validators: validator replace', /\b[0-9a-f]{8}/, YES);
  await approve(id, [oak, ash]);
  await until('the new validator', async () =>
    /machine-5|fir/.test(await centre.begin('validators: validator list').finish()),
  );
  return [oak, ash, fir];
}

export async function auditBooks(centre: Computer, auditor: Computer): Promise<void> {
  await centre.type('audit: --copy', /Give/, {
    fill: { 'for-auditor': join(auditor.home, 'copy') },
  });
  await auditor.type('audit: --sign', /[Ss]igned/, { fill: { 'my-node': '~/busbar/community' } });
}

export async function loseCentre(centre: Computer, [heir, ...voters]: Neighbours, code: string) {
  await until('copies of the register', async () => {
    const { holders } = await centre.site.call('recovery_status', {});
    return holders.filter(({ state }) => state === 'current').length >= 3;
  });
  await until('links without the centre', async () => {
    return (await heir.client.call('node_peers', {})).peers.length >= 4;
  });
  await centre.launcher.stop('SIGKILL');
  const add = `--recovery-code ${code}`;
  await heir.type('restore: recover --out', /register is in/, { add });
  const recovery = heir.begin('restore: busbar recover', { add: `${add} --yes ${ON_LOOPBACK}` });
  const [, id = ''] = await recovery.waitFor(/busbar approve (\w+)/);
  await approve(id, voters);
  assert.match((await recovery.waitFor(/^Now .*/m))[0], /restart Busbar/);
  await heir.stop();
  await heir.start();
  assert.match(await recovery.finish(), /is restored/);
  await checkWorking(heir);
}

/** Three validators are left, so the chain cannot go on without this one. */
export async function loseSignState([centre, validator]: Neighbours): Promise<void> {
  await validator.stop();
  rmSync(join(validator.dir, 'data', 'sign-state'), { recursive: true });
  await validator.start();
  const height = await until('the advice', async () => {
    const why = JSON.stringify(await validator.client.call('node_why', {}));
    return /assert-unused --height (\d+)/.exec(why)?.[1];
  });
  await validator.stop();
  await validator.type('validators: assert-unused', /will vote again/, {
    ...YES,
    fill: { 1204: height },
  });
  await validator.start();
  await checkWorking(centre);
}
