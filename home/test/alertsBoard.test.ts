// What is told, and how often: once when it begins and once when it is over.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Board, keptForm } from '../src/alerts/board.js';
import { CALM_MS, CONDITIONS } from '../../client/src/conditions.js';
import type { ConditionName } from '../../client/src/events.js';

const MINUTE = 60_000;
const WAY = 'mail';

/** A board and a receiver whose server answers, or does not. */
class Desk {
  board = new Board();
  readonly heard: string[] = [];
  answers = true;

  note(condition: ConditionName, isOn: boolean, nowMs: number): void {
    this.board.note(condition, { isOn, text: `at ${nowMs}`, nowMs });
    this.look(nowMs);
  }

  look(nowMs: number): void {
    this.board.settle(nowMs);
    for (const due of this.board.due(WAY, nowMs)) {
      if (!this.answers) return void this.board.failed(WAY, nowMs);
      this.board.told(due);
      this.heard.push(`${due.isOn ? '+' : '-'}${due.condition}`);
    }
  }

  restart(): void {
    this.board = new Board(keptForm.parse(JSON.parse(JSON.stringify(this.board.kept()))));
  }
}

test('a condition is told once, whatever is noted, and its end once', () => {
  const desk = new Desk();
  for (let i = 0; i < 500; i++) desk.note('balanceLow', true, i * MINUTE);
  assert.deepEqual(desk.heard, ['+balanceLow']);
  for (let i = 500; i < 1000; i++) desk.note('balanceLow', false, i * MINUTE);
  assert.deepEqual(desk.heard, ['+balanceLow', '-balanceLow']);
  assert.equal(desk.board.isQuiet, true);
});

test('what passes by itself is no news; what comes and goes is told once', () => {
  const desk = new Desk();
  const { afterMs } = CONDITIONS.noNode;
  desk.note('noNode', true, 0);
  desk.note('noNode', false, afterMs - 1);
  desk.look(10 * afterMs);
  assert.deepEqual(desk.heard, []);

  const start = 100 * afterMs;
  for (let i = 0; i < 99; i++) desk.note('bondAtRisk', i % 2 === 0, start + (i * CALM_MS) / 2);
  assert.deepEqual(desk.heard, ['+bondAtRisk']);
});

test('a new start repeats nothing and forgets nothing', () => {
  const desk = new Desk();
  desk.note('suspended', true, 0);
  desk.restart();
  desk.note('suspended', true, 0);
  assert.deepEqual(desk.heard, ['+suspended']);
  desk.restart();
  desk.note('suspended', false, 0);
  desk.look(CALM_MS);
  assert.deepEqual(desk.heard, ['+suspended', '-suspended']);
});

test('a server that does not answer is asked less often, and learns how things are then', () => {
  const desk = new Desk();
  desk.answers = false;
  let tries = 0;
  const { board } = desk;
  const { failed } = board;
  board.failed = (way, nowMs) => {
    tries++;
    return failed.call(board, way, nowMs);
  };
  const day = 24 * 60;
  desk.note('suspended', true, 0);
  for (let i = 0; i < day; i++) desk.look(i * MINUTE);
  assert.ok(tries > 20 && tries < 32, `${tries} tries in a day`);
  desk.note('suspended', false, day * MINUTE);
  desk.note('twoHeaders', true, day * MINUTE);
  desk.answers = true;
  for (let i = day; i < day + 70; i++) desk.look(i * MINUTE);
  assert.deepEqual(desk.heard, ['+twoHeaders'], 'what is over by then is not told');
});

test('a way that is taken away and set up again begins anew', () => {
  const { board } = new Desk();
  board.note('suspended', { isOn: true, text: 'moved', nowMs: 0 });
  board.settle(0);
  const [due] = board.due(WAY, 0);
  assert.ok(due);
  board.told(due);
  assert.equal(board.due(WAY, 0).length, 0);
  board.forgetOthers([]);
  assert.equal(board.due(WAY, 0)[0]?.text, 'moved');
});
