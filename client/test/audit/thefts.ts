// Generates what a sole validator can do to one household: a debit under each type of journal
// entry, a change of each field of its state, each command of an operator, and each transaction
// that it could have signed itself. Nothing here lists a field or a command.
import { largest } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { readLine } from '../../../core/src/line.js';
import { decodeTx, type Tx } from '../../../core/src/tx.js';
import type { FakeView } from '../../../node/test/fakeView.js';
import { available, type EntryType, Ledger, locked } from '../../../state/src/ledger/ledger.js';
import { POINT_OFFERS } from '../../../state/src/points/tables.js';
import { ACCOUNTS, ARREARS, BALANCES, METERS } from '../../../state/src/schema.js';
import { type Built, buildBlock } from '../../../state/src/transition.js';
import { World } from '../../../state/src/world.js';
import { ACCEPT_SIGNATURES } from '../../../state/test/whole/fastCrypto.js';
import { encodeDraft } from '../../../state/test/whole/generators.js';
import type { BlockInput } from '../../../state/test/whole/history.js';
import type { Random } from '../../../state/test/whole/random.js';
import { RULES } from '../../src/audit/verify.js';
import { FORGED, type Journal } from './household.js';
import { appendBlock, listAccepted } from './replay.js';

// biome-ignore lint/suspicious/noExplicitAny: a theft handles the rows of any table
type Row = any;

export interface Theft {
  readonly family: 'entry' | 'field' | 'command' | 'forgery';
  readonly name: string;
  /** The index of its block in the history. */
  readonly index: number;
  /** Builds that block. `amount` is present if the theft has taken just that. */
  readonly build: (view: FakeView, input: BlockInput) => { built: Built; amount?: bigint };
  /** Default: one is drawn for some thefts. */
  readonly coverUp?: (journal: Journal) => Journal;
}

export interface Victim {
  readonly account: AccountId;
  /** In base units. */
  readonly cent: bigint;
  readonly random: Random;
  /** An added debit takes all the available money, and is covered by a claim. */
  readonly isWhole?: boolean;
}

/** Runs `build` while `after` sees each call of a method, and may change its arguments. */
function intercept<T>(
  [owner, name]: readonly [Row, string],
  wrap: (self: Row, args: Row[], call: (...args: Row[]) => unknown) => unknown,
  build: () => T,
): T {
  const method = owner[name];
  owner[name] = function (this: Row, ...args: Row[]) {
    return wrap(this, args, (...given) => method.apply(this, given));
  };
  try {
    return build();
  } finally {
    owner[name] = method;
  }
}

function addToBalance(world: World, id: AccountId, change: Record<string, bigint>): void {
  const old: Row = world.get(BALANCES, id) ?? { available: 0n, locked: 0n, arrears: 0n };
  const sums = Object.entries(change).map(([name, amount]) => [name, old[name] + amount]);
  world.set(BALANCES, id, { ...old, ...Object.fromEntries(sums) });
}

function takeBy(
  ledger: Ledger,
  type: EntryType,
  { account, random, isWhole }: Victim,
  amount: Row,
): void {
  const { world, chain, cause } = ledger;
  const isLock = RULES[type] === RULES.lock && (isWhole || random.chance(0.7));
  const to = isLock
    ? locked(account)
    : type === 'redeem'
      ? undefined
      : available(chain.system.grid);
  ledger.post({ type, from: available(account), to, amount });
  if (isLock) {
    const id = new Uint8Array(32).fill(7);
    const offer = { seller: account, amount, terms: id, until: 1n << 50n, reservedUntil: 0n };
    world.set(POINT_OFFERS, { id, seller: account } as Row, offer as Row);
  } else if (isWhole || random.chance(0.5)) {
    // A claim on nobody makes the household's worth look unchanged.
    const debtor = new Uint8Array(20).fill(7) as AccountId;
    const debt = { debtor, creditor: account, amount, market: cause.market, period: cause.period };
    world.set(ARREARS, { debtor, number: 1n << 40n }, debt as Row);
  }
}

/** A lock is added to one of the victim's own, and any other debit to an event that is no entry. */
const fitsAfter = (type: EntryType, kind: string, entryType: unknown): boolean =>
  kind === 'entry'
    ? RULES[type] === RULES.lock && RULES[entryType as EntryType] === RULES.lock
    : RULES[type] !== RULES.lock || kind === 'trade';

/** Adds a debit after an event of the victim, in the name of that event's period. */
function createEntryTheft(victim: Victim, type: EntryType, index: number): Theft {
  const { account, cent, random } = victim;
  return {
    family: 'entry',
    name: type,
    index,
    build(view, input) {
      let amount: bigint | undefined;
      const wrap = (ledger: Ledger, [line]: Row[], call: (line: Row) => unknown) => {
        call(line);
        const most = ledger.balance(account).available;
        const isPlace =
          fitsAfter(type, line.kind, line.fields[0]) && equalBytes(line.account, account);
        if (amount !== undefined || !isPlace || most < 2n * cent) return;
        amount = victim.isWhole ? most : random.magnitude(2n * cent, most);
        takeBy(ledger, type, victim, amount);
      };
      const built = intercept([Ledger.prototype, 'line'], wrap, () => appendBlock(view, input));
      return { built, amount: amount ?? 0n };
    },
  };
}

/** The paths of all numbers and flags in a row. */
const listPaths = (value: Row): string[][] =>
  ['bigint', 'number', 'boolean'].includes(typeof value)
    ? [[]]
    : typeof value !== 'object' || value instanceof Uint8Array
      ? []
      : Object.entries(value ?? {}).flatMap(([name, one]) =>
          listPaths(one).map((path) => [name, ...path]),
        );

function alterAt(value: Row, [name, ...rest]: readonly string[], alter: (old: Row) => Row): Row {
  if (name === undefined) return alter(value);
  const changed = alterAt(value[name], rest, alter);
  return Array.isArray(value) ? value.with(Number(name), changed) : { ...value, [name]: changed };
}

function alterNumber(old: bigint | number | boolean, { random, cent }: Victim): Row {
  if (typeof old === 'boolean') return !old;
  const more = random.pick([1n, 1000n, 5n * cent]);
  const next = random.pick([
    0n,
    BigInt(old) / 2n,
    2n * BigInt(old) + more,
    20n * BigInt(old) + more,
  ]);
  return typeof old === 'number' ? Number(next) : next;
}

/** Keeps the chain's own invariants true, which a cheating validator would simply remove. */
function balanceOut(world: World, view: FakeView, account: AccountId, [table, old, next]: Row[]) {
  const change = (name: string): bigint => BigInt(next[name] ?? 0) - BigInt(old[name] ?? 0);
  if (table === BALANCES)
    return addToBalance(world, view.chain.system.grid, { available: -change('available') });
  const lock: bigint = change('lock') + change('bond');
  if (lock !== 0n) addToBalance(world, account, { available: -lock, locked: lock });
}

interface FieldPlace {
  readonly name: string;
  /** Counts the block's writes. */
  readonly write: number;
  readonly path: readonly string[];
}

function createFieldTheft(victim: Victim, { name, write, path }: FieldPlace, index: number): Theft {
  return {
    family: 'field',
    name,
    index,
    build(view, input) {
      let writes = 0;
      const wrap = (world: World, [table, key, value]: Row[], set: (...args: Row[]) => unknown) => {
        if (writes++ !== write) return set(table, key, value);
        const wrong = alterAt(value, path, (old) => alterNumber(old, victim));
        set(table, key, wrong);
        return balanceOut(world, view, victim.account, [table, value, wrong]);
      };
      return { built: intercept([World.prototype, 'set'], wrap, () => appendBlock(view, input)) };
    },
  };
}

/** Changes a transaction of the history so that it hits the victim. */
function aimAt({ account, random, cent }: Victim, view: FakeView, model: Tx, timeMs: bigint) {
  const world = view.world();
  const role = world.get(ACCOUNTS, model.sender)?.role;
  const isCommand = role !== 'prosumer';
  const meter = world.get(ACCOUNTS, account)?.partner;
  const targets: Row = isCommand ? { account, participant: account, meter } : {};
  const names = Object.keys(model.body);
  const isAimed = isCommand
    ? names.some((name) => targets[name])
    : !equalBytes(model.sender, account);
  // A move to another market is announced by client/src/terms, which has its own test.
  if (role === 'meter' || !isAimed || model.kind === 'enrol') return undefined;
  const registers: Row = meter && world.get(METERS, meter);
  const own: Row = world.get(BALANCES, account);
  const fitting: Row = {
    amount: random.magnitude(2n * cent, largest(own?.available ?? 0n, 2n * cent)),
    ...(isCommand &&
      registers && {
        endMs: registers.endMs,
        importWh: registers.importWh + random.magnitude(1n, 2000n),
        exportWh: registers.exportWh,
      }),
  };
  const fields = Object.entries(model.body).map(([name, value]) => [
    name,
    targets[name] ?? fitting[name] ?? value,
  ]);
  const draft: Row = [isCommand ? model.sender : account, Object.fromEntries(fields)];
  const bytes = encodeDraft(
    { chain: view.chain, timeMs, salt: 1n << 60n } as Row,
    model.kind,
    draft,
  )?.bytes;
  const signed = isCommand ? bytes : bytes?.with(bytes.length - 64, FORGED);
  const tx = signed && decodeTx(view.chain.chainId, signed);
  return tx && { tx, family: isCommand ? ('command' as const) : ('forgery' as const) };
}

/** Tries a few of the block's transactions against the victim, and keeps those that are valid. */
function listTxThefts(victim: Victim, view: FakeView, input: BlockInput, index: number): Theft[] {
  const kinds = new Map(victim.random.shuffle(input.candidates).map((tx) => [tx.kind, tx]));
  const aimed = [...kinds.values()].flatMap((one) => aimAt(victim, view, one, input.timeMs) ?? []);
  if (aimed.length === 0 || input.upgradeTo !== undefined) return [];
  const candidates = aimed.map(({ tx }) => tx);
  const request = {
    ...input,
    ...ACCEPT_SIGNATURES,
    candidates,
    parentCertificate: new Uint8Array(0),
  };
  const valid = listAccepted(buildBlock(view.test.at, request as Row));
  return aimed
    .filter(({ tx }) => valid.some(({ id }) => equalBytes(id, tx.id)))
    .map(({ tx, family }) => ({
      family,
      name: tx.kind,
      index,
      build: (on, given) => ({
        built: appendBlock(on, { ...given, candidates: [tx, ...given.candidates] }),
      }),
    }));
}

/** Builds an honest block, and lists the thefts that it has a place for. */
export function listThefts(victim: Victim, view: FakeView, input: BlockInput, index: number) {
  const { account } = victim;
  const ids = [account, view.world().get(ACCOUNTS, account)?.partner];
  const isOwn = (value: Row): boolean =>
    value instanceof Uint8Array
      ? ids.some((id) => id && equalBytes(id, value))
      : typeof value === 'object' &&
        Object.values(value ?? {}).some((one) => one instanceof Uint8Array && isOwn(one));
  const thefts = listTxThefts(victim, view, input, index);
  let writes = 0;
  const wrap = (_: World, [table, key, value]: Row[], set: (...args: Row[]) => unknown) => {
    const write = writes++;
    for (const path of isOwn(key) || isOwn(value) ? listPaths(value) : []) {
      const name = [table.name, ...path.filter((one) => Number.isNaN(Number(one)))].join('.');
      thefts.push(createFieldTheft(victim, { name, write, path }, index));
    }
    return set(table, key, value);
  };
  const built = intercept([World.prototype, 'set'], wrap, () => appendBlock(view, input));
  const events = built.receipts
    .flatMap(({ lines }) => lines.flatMap((line) => readLine(line) ?? []))
    .filter((event) => equalBytes(event.account, account));
  for (const type of Object.keys(RULES) as EntryType[])
    if (events.some(({ kind, fields }) => fitsAfter(type, kind, fields.type)))
      thefts.push(createEntryTheft(victim, type, index));
  return { built, thefts };
}

/** How a node can hide a theft in the journal, or give the home a reason to excuse it. */
export function drawCoverUp(random: Random): (journal: Journal) => Journal {
  const label = random.pick(Object.keys(RULES));
  const back = random.pick([1n, 3n, 200n, 5000n]);
  const isDebit = ({ amount }: { amount: string }): boolean => BigInt(amount) < 0n;
  const moveBack = (one: Journal['changes'][number]) => ({
    ...one,
    period: `${largest(BigInt(one.period) - back, 1n)}`,
  });
  const alter = random.pick<(all: Journal['changes']) => Journal['changes']>([
    (all) => all.filter((one) => !isDebit(one)),
    (all) => all.filter(({ type }) => type !== 'settlement'),
    (all) => all.map((one) => (isDebit(one) ? { ...one, type: label } : one)),
    (all) => all.map((one) => (isDebit(one) ? moveBack(one) : one)),
    (all) => [...all, ...all.map((one) => ({ ...moveBack(one), type: 'settlement', amount: '0' }))],
    (all) => all,
  ]);
  return (journal) => ({ ...journal, changes: alter(journal.changes) });
}
