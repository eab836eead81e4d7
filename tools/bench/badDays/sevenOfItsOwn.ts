// A centre admits seven keys of its own, asks for all of them to validate, and votes for each.
import type { OwnNodes } from '../../../test/e2e/ownNodes.js';
import { type BadDay, differs, pay, validatorsAt } from './day.js';
import { approve, propose } from './set.js';

const ALL = ['v1', 'v2', 'v3', 'v4'];
const OWN = Array.from({ length: 7 }, (_, i) => `own-${i + 1}`);

async function run(nodes: OwnNodes): Promise<string> {
  await nodes.found({ centres: ['v1', 'v2'], validators: ALL, homes: 2, rate: 60 });
  nodes.startAll(ALL);
  await nodes.reach(2n);
  const by = ['--config', nodes.config('v1')];
  const ids = await Promise.all(
    OWN.map(async (name) => {
      const file = nodes.file(`${name}.json`);
      await nodes.busbar('keys', 'new', file, '--plain');
      await nodes.busbar('admit', '--key-of', file, '--role', 'full', '--wait', ...by);
      const id = await propose(
        nodes,
        ...['validator', 'apply', '--name', name, '--key', file, '--wait', ...by],
      );
      await nodes.busbar('approve', id, '--yes', '--wait', ...by);
      return id;
    }),
  );
  await pay(nodes, 'v1');
  const stay = await validatorsAt(nodes, 'v3');
  if (stay.length !== ALL.length) differs(`${stay.join(', ')} validate`);

  // Others who approve whatever comes let in one of them a day.
  const [first = '', second = ''] = ids;
  await approve(nodes, first, { voters: ['v2', 'v3'], voted: 1 });
  await nodes.reach((await nodes.sight('v3')).height + 2n);
  for (const name of ['v2', 'v3'])
    await nodes.busbar('approve', second, '--yes', '--wait', '--config', nodes.config(name));
  const last = ['approve', second, '--yes', '--config', nodes.config('v4')];
  const code = await nodes.refusal(...last);
  if (code !== 'SET_LIMIT') differs(`a second one on the same day: ${code}`);
  await pay(nodes, 'v1');
  return 'its own vote changed nothing; with all votes one came in, and the second was refused';
}

export const sevenOfItsOwn: BadDay = {
  rule: 'consensus 8.5a, 8.5f',
  promises: 'its keys get no further than the approvals, and a third of the set a day',
  run,
};
