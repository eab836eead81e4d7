// Members' names and numbers in place of accounts, and the short commands that show them.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  isRegisterCurrent,
  openRegister,
  useRegister,
} from '../../community/src/office/openRegister.js';
import { addMember } from '../../community/src/register/members.js';
import { leaves, lineOf, node } from './everyCommand.js';

const [ann, bob] = [node.idOf('ann'), node.idOf('bob')];
await useRegister(
  node.dir,
  (register) => {
    addMember(register, { number: 'M1', name: 'House A', account: ann });
    addMember(register, { number: '12', name: 'House B', account: bob });
    addMember(register, { number: 'M3', name: '12' });
    addMember(register, { number: 'M4', name: 'Twin' });
    addMember(register, { number: 'M5', name: 'twin' });
    addMember(register, { number: 'M6', name: 'Not Joined' });
  },
  { create: true },
);

const run = (...args: readonly string[]) => node.run([...args, '--dir', node.dir]);
const signAs = (name: string): string[] => ['--key', node.file(`${name}.json`)];

test('a name, number, id and key file mean the same account', async (t) => {
  const shown = node.file('shown.json');
  writeFileSync(shown, (await node.run(['keys', 'show', node.file('ann.json'), '--json'])).out);
  const cwd = process.cwd();
  t.after(() => process.chdir(cwd));
  process.chdir(node.dir);
  mkdirSync('House A');
  for (const text of ['House A', ' house  a', 'M1', 'm1', ann, 'ann.json', shown])
    assert.equal((await node.json('balance', text)).account, ann, text);
  for (const text of ['House', '', 'nobody.json', ann.slice(0, -1)])
    assert.equal(await node.refused('balance', text), 'NOT_FOUND', text);
  assert.equal(await node.refused('balance', 'endpoints.json'), 'KEY_FILE');
});

test('every argument or option for an account refuses an ambiguous name', async () => {
  // The first two take a machine. The third needs another market than this chain's.
  const OTHERS = ['reinstate', 'validator consent', 'contract propose'];
  let count = 0;
  for (const leaf of leaves.filter(({ path }) => !OTHERS.includes(path.join(' ')))) {
    const { registeredArguments, options } = leaf.command;
    if (!options.some(({ long }) => long === '--rpc')) continue;
    const inputs = [
      ...registeredArguments.filter((one) => /^(account|household|meter)$/.test(one.name())),
      ...options.filter(({ flags }) => flags.includes('<account')),
    ];
    for (const input of inputs) {
      const line = [...lineOf(leaf, input.name(), 'Twin')];
      if (leaf.path[0] === 'admit' && input.name() === 'account')
        line.splice(line.indexOf('--public-key'), 2, '--request', '1');
      if (leaf.path[1] === 'replace-key') line.push('--key-of', node.file('bob.json'));
      assert.match(
        (await node.run(line)).message,
        /ambiguous.* M4 \(Twin.* M5 \(twin/,
        line.join(' '),
      );
      count++;
    }
  }
  assert.ok(count > 30, `${count}`);
});

test('money goes neither to a nickname nor to a guess', async () => {
  const credit = (text: string) => run('points', 'issue', text, '1', ...signAs('centre'));
  const rename = (name: string) => node.json('account', 'name', name, ...signAs('bob'), '--wait');
  await rename('House A');
  assert.ok((await credit('House A')).out.includes(`account ${ann} (House A)`));
  for (const name of ['Not Joined', 'Mill Lane']) {
    await rename(name);
    assert.equal((await credit(name)).code, 'NOT_FOUND', name);
  }
  assert.equal((await node.json('balance', 'Mill Lane')).account, bob);
  assert.match((await credit('12')).message, /ambiguous.*12 \(House B.*M3/);
});

test('showing names never migrates the register under an older node', async (t) => {
  const register = openRegister(node.dir);
  const shift = (by: number) => register.run('UPDATE migrations SET count = count + ?', by);
  t.after(() => {
    shift(1);
    register.close();
  });
  shift(-1);
  const { out } = await run('balance', ann);
  assert.ok(out.includes(ann) && !out.includes('House A'), out);
  assert.equal(isRegisterCurrent(node.dir), false);
});

test('send, tx, block and balance show names, which the block does not hold', async () => {
  const sent = await node.json('send', 'House B', '0.25', '--memo', 'cake', ...signAs('ann'));
  assert.deepEqual([sent.status, sent.to], ['final', bob]);
  const [id, height] = [String(sent.id), String(sent.height)];
  assert.match(
    (await run('tx', id)).out,
    /^sender .*House A.*^to .*House B.*^amount +0\.25 \w+\nmemo +cake/ms,
  );
  assert.match((await run('block')).out, new RegExp(`${id} +transfer +OK .*House A`));
  const { hash, blockBytes } = await node.json(
    'rpc',
    'chain_block',
    `height=${height}`,
    'raw=true',
  );
  assert.ok(!Buffer.from(String(blockBytes), 'hex').includes('House'));
  assert.deepEqual(await node.json('block', String(hash)), await node.json('block', height));
  assert.match((await run('block', '9999')).message, new RegExp(`from 1 to ${height},`));
  assert.equal(await node.refused('tx', '0'.repeat(64)), 'NOT_FOUND');
  assert.match((await run('balance')).out, new RegExp(`House A .*${ann}\n +House B .*${bob}`));
  assert.match(
    (await run('members', 'list')).out,
    new RegExp(`metering points +account\n.*${ann}`),
  );
});

test('a refused amount names its unit and scale', async () => {
  const { currency, moneyDecimals } = await node.json('balance', 'M1');
  for (const amount of ['5 EUR', '1e3', '0.0000000001']) {
    const { code, message } = await run('send', bob, amount, ...signAs('ann'));
    assert.equal(code, 'AMOUNT_GRAMMAR');
    assert.ok(message.includes(`in ${currency} with at most ${moneyDecimals} decimals`), message);
  }
  assert.match(
    (await run('send', bob, '9'.repeat(30), ...signAs('ann'))).message,
    new RegExp(`at most [\\d.]+ ${currency}$`),
  );
  const admit = ['admit', '--key-of', node.file('bob.json'), ...signAs('centre')];
  assert.match((await run(...admit, '--max-import', 'x')).message, /in kW with at most 3 /);
});

test('account show marks an ended meter', async () => {
  assert.doesNotMatch((await run('account', 'show', 'M1')).out, /ended/);
  await node.json(
    'meter',
    'end',
    'M1',
    '--import',
    '0',
    '--export',
    '0',
    ...signAs('centre'),
    '--wait',
  );
  assert.match((await run('account', 'show', 'M1')).out, /^meter .*; ended, billed until \d{4}-/m);
});
