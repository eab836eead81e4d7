// A household in a random history: it has the home's auditor, asks the real methods with a
// household's rights, and can restart from its notebook.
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
import type { FakeView } from '../../../node/test/fakeView.js';
import { served } from '../../../rpc/src/methods/serve.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import type { Built } from '../../../state/src/transition.js';
import { termsIn } from '../../../state/src/versions/versions.js';
import { MemoryKeep } from '../../src/agent/keep.js';
import { Auditor } from '../../src/audit/auditor.js';
import type { Difference } from '../../src/audit/difference.js';
import type { proven } from '../../src/verify/proven.js';
import { Countersigner } from '../../src/confirm/countersigner.js';
import { takeVerifierTurn, type Turn } from '../../src/confirm/turn.js';
import { HomeEvents } from '../../src/events.js';
import type { Notice } from '../../src/notices/notices.js';
import { type Link, Nodes } from '../../src/nodes.js';

const MAX_STEPS = 1000;
/** The histories' signatures are zeros. A forged one begins with FORGED. */
export const FORGED = 0xff;
export const OWN_KEY = {
  publicKey: new Uint8Array(32) as never,
  verify: (_: Uint8Array, __: Uint8Array, signature: Uint8Array) => signature[0] !== FORGED,
};

export type Journal = ResultOf<'account_changes'>;

/** A node as a household's link reaches it. */
export function linkTo(
  view: FakeView,
  account: AccountId,
  alter?: (journal: Journal) => Journal,
): Link {
  const { methods } = served(view);
  const session = { scopes: new Set(['read']), accounts: new Set([printAccount(account)]) };
  const call = async (name: string, params: unknown) => {
    const method = methods[name];
    if (method === undefined) throw new ProtocolError('NOT_FOUND', name);
    const result = toJson(
      await method.call({ session } as never, method.params.parse(params) as never),
    );
    return alter && name === 'account_changes' ? alter(result as Journal) : result;
  };
  return { name: 'v1', call, callAny: call } as unknown as Link;
}

export class Tally extends Map<string, number> {
  count(name: string, more = 1): void {
    this.set(name, (this.get(name) ?? 0) + more);
  }
}

export class Household {
  readonly alarms: Difference[] = [];
  readonly omissions = new Set<string>();
  readonly notices: Notice[] = [];
  /** Another program signs with the household's key, so the home has only the node's list. */
  hasSecondProgram = false;
  /** How often the audit has refused the node as outdated. */
  refusals = 0;
  /** What a cheating node makes of the journal. */
  alterJournal = (journal: Journal): Journal => journal;
  readonly #keep = new MemoryKeep();
  readonly #totals = new Map<string, Amounts>();
  readonly #corrections = new Map<string, bigint>();
  #gapHeight: bigint | undefined;
  #auditor: Auditor;
  #signer: Countersigner | undefined;

  readonly view: FakeView;
  readonly account: AccountId;
  /** Proofs are most of the time of a seed, so most seeds read the state itself. */
  readonly #usesProofs: boolean;

  constructor(view: FakeView, account: AccountId, usesProofs: boolean) {
    this.view = view;
    this.account = account;
    this.#usesProofs = usesProofs;
    this.#auditor = this.restart();
  }

  get books() {
    return this.#auditor.books;
  }

  restart(): Auditor {
    const { view, account } = this;
    let known: { at: unknown; chain: FakeView['chain'] } | undefined;
    const home = {
      get chain() {
        // A home's own copy of the chain never lists upgrades.
        if (known?.at !== view.test.at) {
          const chain = { ...view.chain, upgrades: [] };
          const current = supports(chain.version, 'terms') ? termsIn(view.world(), chain) : chain;
          known = { at: view.test.at, chain: current };
        }
        return known.chain;
      },
    };
    const nodes = new Nodes({
      links: [linkTo(view, account, (journal) => this.alterJournal(journal))],
      now: () => 0,
      events: new HomeEvents(),
    });
    const readState: typeof proven = async (question, { chain, header }) => {
      const world = view.world();
      return question({ read: world.get.bind(world), chain, timeMs: header.time });
    };
    const options = { account, home, nodes, keep: this.#keep, ...OWN_KEY };
    this.#auditor = new Auditor(this.#usesProofs ? options : { ...options, prove: readState });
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
    } else if (isParty(tx.sender) && !this.hasSecondProgram && tx.signature[0] !== FORGED)
      notes.noteTx({ ...tx, id: toHex(tx.id), untilMs: tx.validUntil });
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
      const step = await this.#auditor.audit(block.head).catch((error: ProtocolError) => {
        if (error.code !== 'NODE_OUTDATED') throw error;
        this.refusals++;
      });
      if (step === undefined) return;
      this.#auditor.commit(step);
      const { differences, notices, omissions } = step.report;
      this.alarms.push(...differences);
      this.notices.push(...notices);
      tally.count('records priced again', step.records);
      if (step.isAgreed) tally.count('balances reconciled');
      for (const { kind } of notices) tally.count(`shown: ${kind}`);
      for (const one of omissions) tally.count(`not checked: ${one}`);
      for (const one of omissions) this.omissions.add(one);
      hasMore = step.hasMore;
    }
    if (this.#usesProofs) await this.#confirm(block.head, tally);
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
