// What nobody has written for a while: it takes little memory, and is read, corrected and removed
// as if it had been written just now.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { ChainMs, WattHour } from '../../core/src/amount.js';
import { u32be } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import type { AccountId } from '../../core/src/ids.js';
import { pathBit, treePath } from '../../core/src/treeProof.js';
import { BaseState } from '../src/base.js';
import { imageOf, stateOfImage } from '../src/image.js';
import { restoreState, type StoredLeaf } from '../src/restore.js';
import { REGISTERS, type Registers } from '../src/schema.js';
import { EMPTY_TREE, rootOf, updateTree } from '../src/tree/tree.js';
import { World } from '../src/world.js';

const METERS = 50;
const PERIODS = 200;
const BLOCKS_AFTER = 6000;

const meters = Array.from({ length: METERS }, (_, i) => sha256(u32be(i)).slice(0, 20) as AccountId);
const keyOf = (meter: number, period: number) => ({
  meter: meters[meter] as AccountId,
  endMs: BigInt(period * 900_000) as ChainMs,
});
const registers = (importWh: number): Registers => ({
  importWh: BigInt(importWh) as WattHour,
  ...{ exportWh: 0n as WattHour, sequence: 1n, spread: false },
});

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;
function bytesHeld(): number {
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** A state that blocks write, with its leaves as a store has them. */
class Written {
  readonly base = new BaseState();
  tree = EMPTY_TREE;

  block(write: (world: World) => void): readonly StoredLeaf[] {
    const world = new World(this.base);
    write(world);
    const writes = world.leafWrites();
    const updates = writes.map(({ kind, key, value }) => ({
      path: treePath(kind, key),
      value: value && { bytes: value, hash: sha256(value) },
    }));
    this.tree = updateTree(this.tree, updates);
    world.takeOver();
    this.base.standOn(this.tree);
    return writes.filter((leaf): leaf is StoredLeaf => leaf.value !== undefined);
  }

  get world(): World {
    return new World(this.base);
  }
}

test('a leaf that was settled long ago takes 200 bytes, not 2,000', () => {
  const before = bytesHeld();
  const state = new Written();
  for (let period = 0; period < PERIODS; period++)
    state.block((world) => {
      for (let m = 0; m < METERS; m++) world.set(REGISTERS, keyOf(m, period), registers(period));
    });
  for (let i = 0; i < BLOCKS_AFTER; i++)
    state.block((world) => world.set(REGISTERS, keyOf(0, PERIODS), registers(i)));
  const each = (bytesHeld() - before) / (METERS * PERIODS);
  assert.equal(state.world.get(REGISTERS, keyOf(3, 5))?.importWh, 5n);
  // What else the process holds differs by engine and moment: only the order of size is certain.
  assert.ok(each < 500, `${each.toFixed(0)} bytes for each leaf`);
});

test('what blocks write or read all the time stays as objects', () => {
  const state = new Written();
  for (let period = 0; period < 20; period++)
    state.block((world) => {
      for (let m = 0; m < METERS; m++) world.set(REGISTERS, keyOf(m, period), registers(period));
    });
  const path = treePath(REGISTERS.kind, REGISTERS.keyBytes(keyOf(0, 0)));
  for (let i = 0; i < 500; i++) {
    state.block((world) => world.set(REGISTERS, keyOf(0, 0), registers(i)));
    let node = state.tree;
    for (let depth = 0; node?.kind === 'inner'; depth++)
      node = pathBit(path, depth) === 0 ? node.left : node.right;
    assert.equal(node?.kind, 'leaf', 'never packed');
  }
  const newest = () => state.world.entries(REGISTERS, keyOf(0, 19).endMs.toString())[0];
  assert.equal(newest(), newest(), 'decoded once');
});

test('an old group is read, corrected and removed like a new one', () => {
  const state = new Written();
  const leaves: StoredLeaf[] = [];
  for (let period = 0; period < 200; period++)
    leaves.push(
      ...state.block((world) => {
        for (const m of [0, 1, 2]) world.set(REGISTERS, keyOf(m, period), registers(10 * m));
      }),
    );
  const restored = restoreState(leaves);
  assert.ok(restored);
  assert.deepEqual(rootOf(restored.tree), rootOf(state.tree));
  const again = Object.assign(new Written(), restored);
  for (const { block, world } of [state, again].map((of) => ({
    block: of.block.bind(of),
    world: () => of.world,
  }))) {
    const group = keyOf(0, 7).endMs.toString();
    const amounts = () =>
      world()
        .entries(REGISTERS, group)
        .map(({ value }) => value.importWh);
    assert.deepEqual(amounts().sort(), [0n, 10n, 20n]);
    assert.equal(world().entries(REGISTERS).length, 600);
    assert.equal(world().get(REGISTERS, keyOf(5, 7)), undefined);
    block((w) => w.set(REGISTERS, keyOf(1, 7), registers(99)));
    assert.deepEqual(amounts().sort(), [0n, 20n, 99n]);
    assert.equal(world().oldGroups(REGISTERS, 8n * 900_000n).length, 8);
    block((w) => {
      for (const { key } of w.entries(REGISTERS, group)) w.delete(REGISTERS, key);
      w.delete(REGISTERS, keyOf(2, 6));
    });
    assert.deepEqual(amounts(), []);
    assert.equal(world().oldGroups(REGISTERS, 8n * 900_000n).length, 7);
    assert.equal(world().entries(REGISTERS).length, 596);
  }
  assert.deepEqual(rootOf(again.tree), rootOf(state.tree));
});

test('an image of many pieces gives the state of the moment at which it was begun', () => {
  const state = new Written();
  for (let period = 0; period < PERIODS; period++)
    state.block((world) => {
      for (let m = period % 7 === 0 ? 1 : 0; m < METERS; m++)
        world.set(REGISTERS, keyOf(m, period), registers(m));
    });
  const pieces = imageOf(state)[Symbol.iterator]();
  const change = (world: World): void => {
    for (const period of [3, PERIODS - 1]) world.delete(REGISTERS, keyOf(2, period));
  };
  const leavesOf = ({ world }: Written) =>
    world.entries(REGISTERS).map(({ keyBytes, value }) => `${keyBytes} ${value.importWh}`);
  const before = leavesOf(state);
  state.block(change);
  // One piece overwrites the other, as in a reader of files.
  const room = new Uint8Array(2 ** 18);
  const read = stateOfImage(() => {
    const piece: Uint8Array = pieces.next().value;
    room.fill(0).set(piece);
    return room.subarray(0, piece.length);
  });
  const again = Object.assign(new Written(), read);
  assert.deepEqual(leavesOf(again), before);
  again.block(change);
  assert.deepEqual(rootOf(again.tree), rootOf(state.tree));
});
