// Audits households through the random histories of the whole state machine (state/test/whole).
// Each has the home's auditor, asks the real methods with a household's rights, is offline at
// random, and restarts from its notebook.
import assert from 'node:assert/strict';
import { computeGridCharge, hidesEnergy } from '../../../bills/src/statement/prices.js';
import type { Header } from '../../../core/src/header.js';
import { type Amounts, amountsBy } from '../../../core/src/totals.js';
import { GAP_CORRECTIONS } from '../../../state/src/meters/tables.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import type { Tx } from '../../../core/src/tx.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { served } from '../../../rpc/src/methods/serve.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { ACCOUNTS, METERS } from '../../../state/src/schema.js';
import { type Built, buildBlock, nextAt } from '../../../state/src/transition.js';
import { termsIn, upgraded } from '../../../state/src/versions/versions.js';
import { ACCEPT_SIGNATURES } from '../../../state/test/whole/fastCrypto.js';
import type { BlockInput } from '../../../state/test/whole/history.js';
import { injectBug } from '../../../state/test/whole/parking.js';
import { createRandom, type Random } from '../../../state/test/whole/random.js';
import { drawHistory, type ScenarioOptions } from '../../../state/test/whole/scenario.js';
import { MemoryKeep } from '../../src/agent/keep.js';
import { Auditor } from '../../src/audit/auditor.js';
import type { Difference } from '../../src/audit/difference.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { Countersigner } from '../../src/confirm/countersigner.js';
import { takeVerifierTurn, type Turn } from '../../src/confirm/turn.js';
import { HomeEvents } from '../../src/events.js';
import { type Link, Nodes } from '../../src/nodes.js';
import { buildLying, type LieName } from './lies.js';

const AUDITED_HOMES = 4;
const MAX_STEPS = 1000;

/** A node as a household's link reaches it. */
export function linkTo(view: FakeView, account: AccountId): Link {
  const { methods } = served(view);
  const session = { scopes: new Set(['read']), accounts: new Set([printAccount(account)]) };
  const call = async (name: string, params: unknown) => {
    const method = methods[name];
    if (method === undefined) throw new ProtocolError('NOT_FOUND', name);
    return toJson(await method.call({ session } as never, method.params.parse(params) as never));
  };
  return { name: 'v1', call, callAny: call } as unknown as Link;
}

export class Tally extends Map<string, number> {
  count(name: string, more = 1): void {
    this.set(name, (this.get(name) ?? 0) + more);
  }
}

class Household {
  readonly alarms: Difference[] = [];
  readonly omissions = new Set<string>();
  readonly #keep = new MemoryKeep();
  readonly #totals = new Map<string, Amounts>();
  readonly #corrections = new Map<string, bigint>();
  #gapHeight: bigint | undefined;
  #auditor: Auditor;
  #signer: Countersigner | undefined;

  readonly view: FakeView;
  readonly account: AccountId;
  /** The chance that it looks after a block. */
  readonly attention: number;

  constructor(view: FakeView, account: AccountId, attention: number) {
    this.view = view;
    this.account = account;
    this.attention = attention;
    this.#auditor = this.restart();
  }

  restart(): Auditor {
    const { view, account } = this;
    const home = {
      get chain() {
        // A home's own copy of the chain never lists upgrades.
        const chain = { ...view.chain, upgrades: [] };
        return supports(chain.version, 'terms') ? termsIn(view.world(), chain) : chain;
      },
    };
    const nodes = new Nodes({
      links: [linkTo(view, account)],
      now: () => 0,
      events: new HomeEvents(),
    });
    this.#auditor = new Auditor({ account, home, nodes, keep: this.#keep });
    // The history is fixed, so what the home signs goes nowhere; the generators send their own.
    const sign = () => ({ id: new Uint8Array(32), bytes: new Uint8Array(0) });
    this.#signer = new Countersigner({
      wallet: { id: account, account: printAccount(account), sign } as never,
      home,
      nodes,
      keep: this.#keep,
      auditor: this.#auditor,
      verify: () => true,
    });
    return this.#auditor;
  }

  /** Notes what the household would have signed. */
  sign(tx: Tx, isAccepted: boolean): void {
    const { notes } = this.#auditor;
    const meter = this.view.world().get(ACCOUNTS, this.account)?.partner;
    const isParty = (one: AccountId) => equalBytes(one, this.account);
    if (tx.kind === 'reading') {
      if (isAccepted && meter && equalBytes(tx.sender, meter))
        notes.noteReading(tx.body.endMs, tx.body);
    } else if (isParty(tx.sender)) notes.noteTx(toHex(tx.id), tx.kind, tx.body);
    else if (tx.kind === 'list' || tx.kind === 'listWithSource')
      if (isParty(tx.body.seller) || isParty(tx.body.buyer)) notes.noteTerms(tx.body, toHex(tx.id));
  }

  /** What `busbar verify` recomputes of a statement that spans the time since the last look. */
  #priceStatement(tally: Tally): void {
    const { chain } = this.view;
    if (!supports(chain.version, 'keepsTotals')) return;
    const { terms } = supports(chain.version, 'terms') ? termsIn(this.view.world(), chain) : chain;
    const gapHeight = this.view
      .world()
      .get(GAP_CORRECTIONS, this.account)
      ?.corrections.at(-1)?.height;
    const hasNewGap = gapHeight !== this.#gapHeight;
    this.#gapHeight = gapHeight;
    for (const { id, params } of chain.markets) {
      const now = this.view.world().get(TOTALS, { market: id, account: this.account });
      const isVaried = params.tariffs.length > 0 || terms.some(({ market }) => market.id === id);
      if (now === undefined || isVaried) continue;
      const net = amountsBy((name) => now.added[name] - now.back[name]);
      const sum = amountsBy((name) => net[name] - (this.#totals.get(id)?.[name] ?? 0n));
      this.#totals.set(id, net);
      const prices = { ...params, paysByContract: params.payment === 'contract' };
      const isCorrected = now.number - now.periods !== (this.#corrections.get(id) ?? 0n);
      this.#corrections.set(id, now.number - now.periods);
      if (hasNewGap || (hidesEnergy(prices) && isCorrected)) continue;
      const expected = computeGridCharge(sum, prices);
      tally.count('statements priced again');
      if (expected !== sum.gridCharge)
        this.alarms.push({ subject: 'gridCharge', expected, found: sum.gridCharge });
    }
  }

  async look({ block }: Built, tally: Tally): Promise<void> {
    this.#priceStatement(tally);
    for (let hasMore = true, steps = 0; hasMore; steps++) {
      assert.ok(steps < MAX_STEPS, 'the audit of one block does not end');
      const step = await this.#auditor.audit(block.head);
      this.#auditor.commit(step);
      const { differences, notices, omissions } = step.report;
      this.alarms.push(...differences);
      tally.count('records priced again', step.records);
      if (step.isAgreed) tally.count('balances reconciled');
      for (const { kind } of notices) tally.count(`shown: ${kind}`);
      for (const one of omissions) tally.count(`not checked: ${one}`);
      for (const one of omissions) this.omissions.add(one);
      hasMore = step.hasMore;
    }
    await this.#confirm(block.head, tally);
  }

  async #confirm(header: Header, tally: Tally): Promise<void> {
    const turn: Turn = {
      block: { header, trusted: this.view.test.at.parent },
      markets: this.view.chain.markets,
      billsHeight: header.height,
      hasAlarm: () => this.alarms.length > 0,
      report: async ({ input, report }) => {
        this.alarms.push(...report.differences);
        const isWhole = input.kind === 'tally' && Object.keys(input.whole).length > 0;
        tally.count(isWhole ? 'tallies checked whole' : 'tallies checked');
        for (const one of report.omissions) tally.count(`not checked in a tally: ${one}`);
      },
      send: ({ kind }) => tally.count(`signed: ${kind}`),
    };
    for (let steps = 0; this.#signer && (await takeVerifierTurn(this.#signer, turn)); steps++)
      assert.ok(steps < MAX_STEPS, 'the check of the tallies does not end');
  }
}

function build(view: FakeView, input: BlockInput): Built {
  const { test } = view;
  const { upgradeTo, bug, timeMs, ...rest } = input;
  if (upgradeTo !== undefined && upgradeTo > test.at.chain.version)
    test.at = { ...test.at, chain: upgraded(test.at.chain, upgradeTo, test.at.parent) };
  const onWrite = bug && supports(test.at.chain.version, 'parksSteps') ? injectBug(bug) : undefined;
  const request = { ...rest, ...ACCEPT_SIGNATURES, parentCertificate: new Uint8Array(0), onWrite };
  const built = buildBlock(test.at, { ...request, timeMs: timeMs as never });
  test.at = nextAt(test.at, built);
  return built;
}

function pickHouseholds(view: FakeView, random: Random): Household[] {
  const all = view
    .world()
    .entries(METERS)
    .map(({ value }) => value.participant);
  const start = random.below(all.length);
  return [...all.slice(start), ...all.slice(0, start)]
    .slice(0, AUDITED_HOMES)
    .map((account, i) => new Household(view, account, [1, 0.5, 0.15, 0.02][i] ?? 1));
}

export interface Verdict {
  /** Of honest blocks. */
  readonly falseAlarms: readonly string[];
  /** Undefined: the history had no place for the lie. */
  readonly lie?: 'alarm' | 'not checked' | 'unseen' | undefined;
}

interface AuditOptions
  extends Pick<ScenarioOptions, 'countersigns' | 'omitted' | 'highestVersion'> {
  readonly lie?: LieName | undefined;
}

/** With a lie, the first household is its victim from the middle of the history on. */
export async function auditSeed(
  seed: number,
  tally: Tally,
  { lie, countersigns = false, omitted, highestVersion }: AuditOptions = {},
): Promise<Verdict> {
  const history = drawHistory(seed, {
    injectsBugs: lie === undefined,
    countersigns,
    omitted,
    highestVersion,
  });
  const random = createRandom(seed);
  const view = new FakeView(history.genesis, { statesKept: 2 });
  if (history.batchSize)
    view.test.at = { ...view.test.at, chain: { ...view.chain, batchSize: history.batchSize } };
  const homes = pickHouseholds(view, random);
  const [victim] = homes;
  // The second home begins to audit in the middle of a history, as after an update of its program.
  const lateStart = random.below(history.blocks.length);
  const listFalse = () =>
    homes.flatMap(({ account, alarms }) =>
      alarms.map(
        (one) =>
          `${printAccount(account)} ${writeTaggedJson(one).replace(/\{"\$n":"(-?\d+)"\}/g, '$1')}`,
      ),
    );
  let before: readonly string[] | undefined;
  for (const [index, input] of history.blocks.entries()) {
    const next = () => view.append(() => build(view, input));
    const mayLie = lie && victim && before === undefined && index > history.blocks.length / 4;
    const target = victim && {
      victim: victim.account,
      grid: view.chain.system.grid,
      amount: 1n + BigInt(random.below(1000)),
    };
    const { built, isTold } =
      mayLie && target ? buildLying(lie, target, next) : { built: next(), isTold: false };
    if (isTold) {
      // The chain's own invariants have refused the lie.
      if (built.faults.length > 0) return { falseAlarms: listFalse() };
      before = listFalse();
      victim?.omissions.clear();
    }
    const accepted = new Set(
      built.receipts.filter(({ code }) => code === 'OK').map(({ id }) => toHex(id)),
    );
    for (const home of before === undefined ? homes : homes.slice(0, 1)) {
      const first = home === homes[1] ? lateStart : 0;
      if (index < first) continue;
      for (const tx of input.candidates) home.sign(tx, accepted.has(toHex(tx.id)));
      if (random.chance(0.02)) home.restart();
      if (index === first || index === history.blocks.length - 1 || random.chance(home.attention))
        await home.look(built, tally);
    }
    if (before !== undefined && listFalse().length > before.length)
      return { falseAlarms: before, lie: 'alarm' };
  }
  if (before === undefined) return { falseAlarms: listFalse() };
  const wasWarned = ['order', 'unwound', 'earlier'].some((one) => victim?.omissions.has(one));
  return { falseAlarms: before, lie: wasWarned ? 'not checked' : 'unseen' };
}
