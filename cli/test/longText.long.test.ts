// Every text that a person can type, 300 characters of it: each command ends with a code that says
// what is wrong, never in an assertion or with a stack.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KEY, leaves, lineOf, node } from './everyCommand.js';

const ann = node.idOf('ann');
/** Plain keys have no password, and of terms only the hash is sent: any length will do. */
const UNREAD: ReadonlySet<string> = new Set(['password-file', 'terms']);

for (const leaf of leaves)
  test(`busbar ${leaf.path.join(' ')}`, async () => {
    const { command } = leaf;
    const options = command.options.filter((option) => option.required || option.optional);
    const names = [
      ...command.registeredArguments.map((argument) => argument.name()),
      ...options.map(({ long = '' }) => long.replace(/^--/, '')),
    ];
    // Here --dir only supplies the default of --key, which every line gives.
    const unused = leaf.path.join(' ') === 'upgrade sign' ? 'dir' : '';
    for (const name of names.filter((one) => !UNREAD.has(one) && one !== unused))
      for (const text of ['x', '9'].map((one) => one.repeat(300))) {
        const line = lineOf(leaf, name, text);
        const { code } = await node.run(line).catch((error: Error) => {
          return assert.fail(`${name}: ${error.stack}`);
        });
        assert.ok(code !== undefined, `${name} of 300 characters is taken: ${line.join(' ')}`);
      }
  });

const sent: readonly (readonly [string, readonly string[]])[] = [
  ['centre', ['admit', '--public-key', KEY, '--organisation']],
  ['centre', ['admit', '--public-key', KEY, '--grid-node']],
  ['centre', ['suspend', ann, '--reason']],
  ['ann', ['meter', 'enrol', '--market', 'spot', '--grid-node']],
];
for (const [who, line] of sent)
  test(`busbar ${line[0]} ${line.at(-1)} says how long its text may be`, async () => {
    const key = ['--key', node.file(`${who}.json`), '--dir', node.dir];
    const { code, message } = await node.run([...line, 'x'.repeat(65), ...key]);
    const says = /(64 bytes, any letters|32 ASCII characters)$/.test(message);
    assert.deepEqual([code, says], ['USAGE', true], message);
    const unseen = await node.run([...line, 'a\u202eb', ...key]);
    assert.equal(unseen.code, 'USAGE');
  });
