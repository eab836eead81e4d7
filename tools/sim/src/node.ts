// A simulated node over its lives: started, killed, started again from its disk.
import { toHex } from '../../../core/src/bytes.js';
import type { Input, LockRecord, SignMark } from '../../../consensus/src/input.js';
import { createMachine } from '../../../consensus/src/machine.js';
import type { ConsensusMachine } from '../../../consensus/src/port.js';
import { OtherRules } from '../../../node/src/upgrades/otherRules.js';
import type { Message, ToyBlock } from './messages.js';
import { execute } from './process/blocks.js';
import { giveReason, startHeight } from './process/chain.js';
import { noConduct } from './process/conduct.js';
import { approved, deliver } from './process/deliver.js';
import { beginInDoubt, loseSignState, vouch } from './process/doubt.js';
import { describe, perform } from './process/effects.js';
import { type Conditions, type Life, type NodeNeeds, tipOf } from './process/life.js';
import { signaturesOf } from './signer.js';
import type { LockSlots } from './watch.js';

export interface SimNode {
  readonly index: number;
  readonly conditions: Conditions;
  isUp(): boolean;
  start(): void;
  kill(losePower: boolean): void;
  deliver(from: number, message: Message): void;
  connected(peer: number): void;
  /** Gets the approvals of newer rules from a height on. */
  approve(height: bigint): void;
  tip(): number;
  /** What the files outside the database say. */
  signed(): SignMark | undefined;
  lock(): LockRecord | undefined;
  /** While it is off: its sign-state is gone. */
  loseSignState(): void;
  /** While it is off: an operator says that its key has signed nothing above a height (8.4). */
  vouch(height: bigint): void;
  machine(): ConsensusMachine | undefined;
}

function createLife(needs: NodeNeeds): Life {
  const { index, world, quirks } = needs;
  const key = world.keyOf(index);
  const machine = createMachine();
  const life: Life = {
    needs,
    machine: quirks.wrap === undefined ? machine : quirks.wrap(machine, index),
    key,
    own: { key },
    inbox: [],
    busy: false,
    alive: true,
    pool: new Map(),
    wanted: new Set(),
    executing: new Set(),
    pending: new Map(),
    ownProposals: new Map(),
    otherRules: new OtherRules(),
    doubt: undefined,
    conduct: noConduct(),
    openIds: [],
    lastSyncAt: Number.NEGATIVE_INFINITY,
    appending: false,
    feed: (input) => feed(life, input),
  };
  return life;
}

const setSizeOf = (life: Life): number => life.needs.world.at(BigInt(tipOf(life) + 1)).set.length;

/** One input after the other, the effects of each strictly in order. */
function feed(life: Life, input: Input): void {
  life.inbox.push(input);
  if (life.busy) return;
  life.busy = true;
  for (let next = life.inbox.shift(); next !== undefined; next = life.inbox.shift()) {
    life.needs.coverage.count('inputs');
    const given = next;
    const judged = life.otherRules.heed(next, setSizeOf(life));
    if (judged !== undefined) execute(life, judged);
    life.needs.trace(() => `<- ${describe(given)}`);
    for (const effect of life.machine.handle(next)) {
      life.needs.trace(() => `   -> ${describe(effect)}`);
      perform(life, effect);
    }
  }
  life.busy = false;
}

/** Records of the files outside the database. */
const RECORDS = ['signState', 'lock', 'lockBlock', 'chainLength'];

/** The first height of a process, with what the files outside the database say. */
function begin(life: Life): void {
  const { disk, platter, quirks, watch, index } = life.needs;
  platter.length = tipOf(life);
  // A process that died between write and sync left entries that are seen but not durable: what is
  // read at the start is synced before anything rests on it.
  if (quirks.syncs !== false) for (const name of RECORDS) disk.sync(name);
  const lock = disk.read<LockSlots>('lock')?.slots[0];
  const block = disk.read<ToyBlock>('lockBlock');
  if (block !== undefined) life.pool.set(toHex(block.header.hash), block);
  // What was written and not yet reported counts from now on.
  const last = platter.at(-1);
  if (last !== undefined) watch.appended(index, last);
  const known = lock === undefined || quirks.keepsLock === false ? {} : { lock };
  beginInDoubt(life, (marks = quirks.keepsSignState === false ? [] : signaturesOf(disk)) => {
    startHeight(life, 1_000_000);
    life.feed({ kind: 'resume', signed: marks, ...known });
    giveReason(life);
  });
}

export function createNode(needs: NodeNeeds): SimNode {
  const { index, conditions, disk, coverage, quirks } = needs;
  let life: Life | undefined;
  return {
    index,
    conditions,
    isUp: () => life !== undefined,
    start() {
      const born = createLife(needs);
      life = born;
      coverage.count('started');
      if (quirks.keepsSignState === false) disk.write('signState', undefined);
      needs.guard(() => begin(born));
    },
    kill(losePower) {
      if (life === undefined) return;
      life.alive = false;
      life = undefined;
      coverage.count(losePower ? 'powerLoss' : 'crash');
      if (losePower) coverage.count('unsyncedLost', disk.losePower());
    },
    deliver(from, message) {
      const at = life;
      if (at !== undefined) needs.guard(() => deliver(at, from, message));
    },
    connected(peer) {
      const at = life;
      if (at !== undefined)
        needs.guard(() => at.feed({ kind: 'peerConnected', peer: String(peer) }));
    },
    approve(height) {
      conditions.upgradeAt = height;
      coverage.count('approved');
      const at = life;
      if (at !== undefined) needs.guard(() => approved(at));
    },
    tip: () => disk.read<number>('chainLength') ?? 0,
    signed: () => signaturesOf(disk)[0],
    lock: () => disk.read<LockSlots>('lock')?.slots[0],
    loseSignState: () => loseSignState(disk),
    vouch: (height) => vouch(disk, height),
    machine: () => life?.machine,
  };
}
