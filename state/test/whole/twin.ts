// A second chain with the same id that stays on the layout `tree`, beside one that has sheets or
// votes to switch. It gets the same inputs, and has to arrive at the same receipts and values.
import { isDeepStrictEqual } from 'node:util';
import { keyText, toHex } from '../../../core/src/bytes.js';
import { decode, encode } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import { PROOF_HEIGHTS, SHEETS_BOUNDARY_WORK } from '../../../core/src/limits.js';
import { ROW_FORMS } from '../../../core/src/sheets.js';
import { systemTxField } from '../../../core/src/systemTx.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import { stepOf } from '../../src/boundary/step.js';
import type { Chain } from '../../src/chain.js';
import { layout } from '../../src/changes/layout.js';
import type { Unit } from '../../src/containment/fault.js';
import type { Genesis } from '../../src/genesis/genesis.js';
import { genesisState } from '../../src/genesis/start.js';
import { CURSOR, HISTORY, SETTLEMENTS, TABLES } from '../../src/schema.js';
import { findLayout, measureSwitch } from '../../src/sheets/layout.js';
import { PAGE_ROWS } from '../../src/sheets/page.js';
import { type PastState, proveValue, readValue } from '../../src/sheets/prove.js';
import { LAYOUT, SHEET_SEED, SHEET_TABLES } from '../../src/sheets/tables.js';
import type { AnyTable } from '../../src/table.js';
import {
  type BuildRequest,
  type Built,
  buildBlock,
  nextAt,
  type StateAt,
} from '../../src/transition.js';
import { type LeafWrite, World } from '../../src/world.js';
import type { Coverage } from './coverage.js';
import { Abandoned, ensure } from './history.js';
import { InjectedBug } from './parking.js';
import { createRandom, type Random } from './random.js';
import { Answers } from './twinAnswers.js';
import { receiptRootOf } from '../../../core/src/receipt.js';

/** The history holds hashes of headers, and so of state roots. */
const OWN_KINDS = new Set([HISTORY, ...SHEET_TABLES].map(({ kind }) => kind));
const SHARED_TABLES = (TABLES as readonly unknown[] as readonly AnyTable[]).filter(
  ({ kind }) => !OWN_KINDS.has(kind),
);

const { carryOut } = layout;

function replaceSwitch<T>(replacement: typeof carryOut, action: () => T): T {
  const before = layout.carryOut;
  Object.assign(layout, { carryOut: replacement });
  try {
    return action();
  } finally {
    Object.assign(layout, { carryOut: before });
  }
}

/** The twin does all that an approved switch does, except for changing its layout. */
const stayOnTree: typeof carryOut = (context, ...rest) => {
  carryOut(context, ...rest);
  context.world.delete(LAYOUT, '');
  context.world.delete(SHEET_SEED, '');
};

/** In `action`, a switch begins to number just below the end of a page: few homes then fill two. */
export const straddlePages = <T>(action: () => T): T =>
  replaceSwitch((context, ...rest) => {
    carryOut(context, ...rest);
    const first = { home: PAGE_ROWS - 3, meter: 2 * PAGE_ROWS - 5 };
    context.world.set(LAYOUT, '', { ...first, isMoving: true, movedTo: undefined });
  }, action);

const isSameUnit = (a: Unit, b: Unit): boolean =>
  a.kind === 'tx' && b.kind === 'tx' ? a.tx === b.tx : isDeepStrictEqual(a, b);

/** With sheets a block ends after less work, so the twin is told where to end its own. */
function limitSteps(chain: Chain, { block }: Built): Chain {
  const limits = { maxBoundarySteps: Math.max(1, block.systemTxs.length), maxBoundaryWork: 1e9 };
  const isShort = chain.consensus.maxBoundaryWork > SHEETS_BOUNDARY_WORK;
  return isShort ? { ...chain, consensus: { ...chain.consensus, ...limits } } : chain;
}

function hasLongExpiry({ block, world }: Built): boolean {
  const steps = block.systemTxs.map((bytes) => decode(systemTxField, bytes, { maxBytes: 1024 }));
  const cursor = world.get(CURSOR, '');
  const parts = [...steps.filter(({ part }) => part > 0), ...(cursor?.unfinished ? [cursor] : [])];
  return parts.some(({ step }) => stepOf(step)?.step === 'expire');
}

const describeKey = ({ kind, key }: LeafWrite): string => `key ${toHex(key)} of table ${kind}`;

const listEntries = (world: World, table: AnyTable, group?: string): readonly string[] =>
  world
    .entries(table, group)
    .map(({ keyBytes, value }) => keyText(keyBytes) + keyText(encode(table.value, value)));

interface Past {
  readonly own: PastState;
  readonly root: Hash;
  readonly twin: PastState;
  readonly writes: readonly LeafWrite[];
}

interface Transition {
  readonly before: StateAt;
  readonly request: BuildRequest;
  readonly built: Built;
  readonly after: StateAt;
}

export class Twin {
  readonly #answers: Answers;
  /** Decides what is sampled. It is not the history's generator, so a replay samples the same. */
  readonly random: Random;
  readonly #coverage: Coverage;
  #at: StateAt;
  #past: Past[] = [];
  #hasSheets: boolean;

  constructor(genesis: Genesis, coverage: Coverage) {
    this.#at = genesisState({ ...genesis, layout: 'tree' });
    this.#hasSheets = genesis.layout === 'sheets';
    this.#coverage = coverage;
    this.random = createRandom(Number.parseInt(toHex(genesis.chainId).slice(0, 7), 16));
    this.#answers = new Answers(genesis, this.random, coverage);
  }

  /** A restarted node proves nothing of earlier heights. */
  forgetPast(): void {
    this.#past = [];
  }

  /** Executes what the other chain has built under the rules of `before`, and compares. */
  follow({ before, request, built, after }: Transition): void {
    const chain = this.#hasSheets ? limitSteps(before.chain, built) : before.chain;
    const twin = this.#build({ ...this.#at, chain }, request, built);
    this.#at = nextAt({ ...this.#at, chain: before.chain }, twin);
    const own = { tree: after.tree, sheets: after.base.sheets.version };
    const writes = twin.writes.filter(({ kind }) => !OWN_KINDS.has(kind));
    const now = { own, root: built.block.head.stateRoot, twin: { tree: twin.tree }, writes };
    for (const write of writes) this.#compareValue(now, write);
    this.#past = [...this.#past.slice(1 - PROOF_HEIGHTS), now];
    this.#answers.addBlock([built, after], [twin, this.#at]);
    this.#hasSheets = findLayout(new World(after.base)) === 'sheets';
    if (!this.#hasSheets) return;
    this.#count(built, after);
    if (this.random.chance(0.3)) this.#checkProofs();
    if (this.random.chance(0.02)) this.#compareTables(after);
    if (this.random.chance(0.01)) this.#answers.compareNow();
  }

  #build(at: StateAt, request: BuildRequest, built: Built): Built {
    // Only a chain with sheets refuses the proposal and its last approval.
    const refused = built.refused.filter(
      ({ tx, code }) => code !== 'NOT_SUPPORTED' || !['layout', 'approve'].includes(tx.kind),
    );
    const skipped = new Set(built.refused.filter((one) => !refused.includes(one)).map((r) => r.tx));
    const candidates = [...request.candidates].filter((tx) => !skipped.has(tx));
    // The layouts differ in the number of writes, so a bug is injected where it has struck.
    const onWrite = (unit: Unit): void => {
      if (built.faults.some((fault) => isSameUnit(fault.unit, unit))) throw new InjectedBug('twin');
    };
    const twin = replaceSwitch(stayOnTree, () =>
      buildBlock(at, { ...request, candidates, onWrite }),
    );
    // A sheet expires whole, so a long expiry has other parts, and the chains other heights.
    if (this.#hasSheets && hasLongExpiry(twin)) throw new Abandoned('a long expiry on sheets');
    const parts = {
      steps: [twin.block.systemTxs, built.block.systemTxs],
      transactions: [twin.block.txs, built.block.txs],
      refusals: [twin.refused, refused].map((list) => list.map(({ code }) => code)),
      // Salting rows advances the secret, so the layouts have different salts.
      receipts: [twin, built].map(({ receipts }) =>
        receiptRootOf(receipts.map(({ id, code, lines }) => ({ id, code, lines }))),
      ),
    };
    for (const [name, [a, b]] of Object.entries(parts))
      ensure(isDeepStrictEqual(a, b), 'layouts', () => `the ${name} of a block differ`);
    return twin;
  }

  #count({ sheets, parked }: Built, { base }: StateAt): void {
    const seen = {
      'block on sheets': true,
      'switch under way': measureSwitch(new World(base)) !== undefined,
      'expired sheet': sheets.removed.some(({ key }) => key.charCodeAt(0) === SETTLEMENTS.kind),
      'sheet of several pages': sheets.changes.some(({ sheet }) => sheet.pageCount > 1),
      'parked step on sheets': parked.length > 0,
    };
    for (const [name, isSeen] of Object.entries(seen)) if (isSeen) this.#coverage.count(name);
  }

  #compareValue({ own, twin }: Past, at: LeafWrite): Uint8Array | undefined {
    const [value, expected] = [own, twin].map((state) => readValue(state, at.kind, at.key));
    const isSame = (value && keyText(value)) === (expected && keyText(expected));
    ensure(isSame, 'layouts', () => `the value of ${describeKey(at)} differs`);
    return value;
  }

  /** A key that any recent block wrote, at any recent height: before, at or after that write. */
  #checkProofs(): void {
    const { random } = this;
    const past = random.pick(this.#past);
    const { writes } = random.pick(this.#past);
    const rows = writes.filter(({ kind }) => ROW_FORMS.has(kind));
    for (const at of [...random.one(rows), ...random.one(rows), ...random.one(writes)]) {
      const value = this.#compareValue(past, at);
      const proof = proveValue(past.own, at.kind, at.key);
      const proves = (claimed: Uint8Array | undefined): boolean =>
        verifyTreeProof({ root: past.root, kind: at.kind, key: at.key, value: claimed }, proof);
      const wrong = value && random.chance(0.5) ? undefined : Uint8Array.of(...(value ?? []), 0);
      ensure(proves(value), 'proofs', () => `the proof of ${describeKey(at)} fails`);
      ensure(!proves(wrong), 'proofs', () => `a wrong value of ${describeKey(at)} is proved`);
      this.#coverage.count(value === undefined ? 'proved absence' : 'proved value');
    }
  }

  checkEnd(at: StateAt): void {
    if (!this.#hasSheets) return;
    this.#compareTables(at);
    this.#answers.compareNow();
    this.#coverage.count('history on sheets');
  }

  /** Every table, and one group of each, as the rules list them. */
  #compareTables({ base }: StateAt): void {
    const [own, twin] = [new World(base), new World(this.#at.base)];
    for (const table of SHARED_TABLES) {
      const groups = this.random
        .one(twin.entries(table))
        .flatMap((e) => table.group?.(e.key) ?? []);
      for (const group of [undefined, ...groups]) {
        const [a, b] = [own, twin].map((world) => listEntries(world, table, group));
        ensure(isDeepStrictEqual(a, b), 'layouts', () => `the table ${table.name} differs`);
      }
    }
  }
}
