// How an explanation is worded for a terminal and for a page.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CODES, ProtocolError } from '../../core/src/errors.js';
import { messages as german } from '../generated/de/errors.js';
import { explainError, formatEnglish } from '../src/explainedError.js';
import { explain, formatExplanation } from '../src/explanation.js';

test('a terminal advises a command where a page advises a step of its own', () => {
  const why = explain('errors.chain.notFinal', { id: '0a' });
  assert.match(formatEnglish(why), /busbar tx 0a$/);
  assert.match(formatExplanation(why, german, 'page'), /Laden Sie die Seite in einer Minute neu/);
});

test("a page shows the meaning of a node's error code, and a terminal the node's text", () => {
  const meaning = explainError(new ProtocolError('ARREARS', 'in arrears'));
  const why = explain('errors.chain.rejected', { stage: 'submitted', meaning });
  assert.equal(formatEnglish(why), 'rejected: in arrears');
  assert.match(formatExplanation(why, german, 'page'), /angenommen: Das Konto ist im Rückstand/);
  for (const code of Object.keys(german.codes)) assert.ok(Object.hasOwn(CODES, code), code);
});

test('an error without a reason or a translated code keeps its English details', () => {
  const why = explainError(new ProtocolError('CONFIG', 'rpc.port is 0'));
  assert.match(formatExplanation(why, german, 'page'), /CONFIG.*rpc\.port is 0/);
});

test('a page joins whole sentences with a space', () => {
  const why = [explain('errors.console.diskFull'), explain('errors.console.signIn')];
  const both = explain('errors.console.invalidField', { field: 'a', why });
  assert.equal(formatEnglish(both), 'a: the disk is full; please sign in');
  assert.match(formatExplanation(both, german, 'page'), /ist voll\. Bitte melden/);
});
