// One validator becomes seven, one of them gets another key, and four stay.
import { readFileSync, writeFileSync } from 'node:fs';
import type { OwnNodes } from '../../../test/e2e/ownNodes.js';
import { type BadDay, differs, signersAt, untilSigns, validatorsAt } from './day.js';
import { admit, approve, dayAfter, dayAt, join, leave, propose } from './set.js';

const FIRST = 'v1';
const LATER = ['v2', 'v3', 'v4', 'v5', 'v6', 'v7'];
/** A day is 8 s long: that is enough for a proposal and its votes. */
const RATE = 10_800;

/** `busbar validator key`, and what it tells its operator to do then. */
async function changeKey(nodes: OwnNodes, name: string, voters: readonly string[]): Promise<void> {
  const file = nodes.file(name, 'new.json');
  await nodes.busbar('keys', 'new', file, '--plain');
  const id = await propose(nodes, 'validator', 'key', file, '--config', nodes.config(name));
  await approve(nodes, id, { voters, voted: 1 });
  await nodes.stop(name);
  const options = readFileSync(nodes.config(name), 'utf8');
  writeFileSync(nodes.config(name), options.replace('keys/node.json', 'new.json'));
  nodes.start(name);
  await untilSigns(nodes, name, FIRST);
}

async function run(nodes: OwnNodes): Promise<string> {
  await nodes.found({ centres: [FIRST], validators: [FIRST], rate: RATE });
  for (const name of LATER) await nodes.newcomer(name);
  nodes.startAll([FIRST, ...LATER]);
  await nodes.reach(1n, [FIRST]);
  await admit(nodes, LATER, { centre: FIRST });

  const set = [FIRST];
  for (const name of LATER) {
    const day = await join(nodes, name, { at: FIRST, voters: set });
    set.push(name);
    await dayAfter(nodes, FIRST, day);
  }
  // Two of seven a day, and two of six.
  const others = set.filter((one) => one !== 'v2');
  await changeKey(nodes, 'v2', others);
  for (const name of ['v7', 'v6', 'v5']) {
    set.pop();
    await leave(nodes, name, { voters: set });
    if (name === 'v7') await dayAfter(nodes, FIRST, await dayAt(nodes, FIRST));
  }
  const stay = (await validatorsAt(nodes, FIRST)).toSorted();
  if (stay.join() !== set.join()) differs(`${stay.join(', ')} validate`);
  // Four tolerate one that fails.
  await nodes.stop('v3', 'SIGKILL');
  const { height } = await nodes.sight(FIRST);
  await nodes.reach(height + 3n);
  const signers = (await signersAt(nodes, FIRST, height + 3n)).toSorted();
  return `7 signed blocks, v2 with a new key, too; ${signers.join(', ')} go on without v3`;
}

export const comeAndGo: BadDay = {
  rule: 'consensus 8.5d, 8.5e, 8.3',
  promises: 'validators come, change keys and go by votes, and blocks go on',
  run,
};
