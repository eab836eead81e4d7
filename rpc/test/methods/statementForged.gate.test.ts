// Statements that somebody made to say something else, of proofs that are all true: whatever is put
// together of them, it is not taken for a statement.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { checkStatement, type KnownGenesis } from '../../../bills/src/statement/check.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import { sealOf, statementPage } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import { faultsIn, made } from './statements.js';

let statement: Statement;
let known: KnownGenesis;

before(async () => {
  ({ built: statement, known } = await made());
});

/** With other proofs, and with every figure as these seem to have it. */
function fitted(marks: Statement['proof']['marks']): Statement {
  const proof = { ...statement.proof, marks };
  try {
    return { ...checkStatement({ ...statement, neighbours: [], proof }, known).proved, proof };
  } catch {
    return { ...statement, neighbours: [], proof };
  }
}

test('the lines of a market count once', () => {
  const { marks } = statement.proof;
  assert.match(faultsIn(fitted([...marks, ...marks]), known), /^BAD_PROOF/);
});

test('a home of which nothing is proved did not use nothing', () => {
  const [mark] = statement.proof.marks;
  assert.ok(mark);
  const [none, last] = [mark.lines.map(() => ''), mark.lines.map(() => mark.lines.at(-1) ?? '')];
  for (const lines of [none, last])
    assert.match(faultsIn(fitted([{ ...mark, lines }]), known), /^BAD_PROOF/);
});

test('a market in which the home was not is named', () => {
  const [market] = statement.markets;
  assert.ok(market);
  const more = { ...statement, markets: [market, { ...market, id: 'other' }] };
  assert.match(faultsIn(more, known), /markets/);
});

test('a header that is trusted says of which chain it is, and who signed it', () => {
  const { hash, signers } = checkStatement(statement, known);
  assert.equal(checkStatement(statement, { header: hash }).signers, signers);
  const community = { ...statement.community, chainId: '00'.repeat(32) };
  assert.match(faultsIn({ ...statement, community }, { header: hash }), /^WRONG_CHAIN/);
});

test('a page says what its statement says, word by word', () => {
  const seal = sealOf(checkStatement(statement, known));
  for (const language of ['en', 'de', 'zh'] as const)
    for (const given of [undefined, seal]) {
      const page = statementPage(statement, language, given);
      assert.deepEqual(pageFaults(page, statement, seal), []);
      assert.deepEqual(pageFaults(page.replaceAll('\n', '\r\n'), statement, seal), []);
    }
  const page = statementPage(statement, 'en', seal);
  const changes: readonly (readonly [string, string, string])[] = [
    ['You pay', 'You get', 'You get'],
    ['1 January 1970</h1>', '1 February 1970</h1>', '1 February 1970'],
    ['<h2>', '<p>This bill is paid.</p><h2>', 'This bill is paid.'],
    ['</style>', '.amount{display:none}</style>', '.amount{display:none}'],
    ['</body>', '<b>Void</b></body>', 'Void'],
  ];
  for (const [from, to, says] of changes) {
    assert.ok(page.includes(from), from);
    const [fault] = pageFaults(page.replace(from, to), statement, seal);
    assert.equal(fault?.field, 'page');
    assert.ok(fault.says.includes(says), `${says}: ${fault.says}`);
  }
});
