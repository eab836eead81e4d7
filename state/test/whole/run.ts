// Executes the blocks of a history on one chain and applies every check to each of them.
import { type ChainMs, largest } from '../../../core/src/amount.js';
import { decodeBlock } from '../../../core/src/block.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { supports } from '../../../core/src/rules.js';
import { BATCH_SIZE } from '../../src/boundary/tables.js';
import type { Genesis } from '../../src/genesis/genesis.js';
import { chainOf, genesisState } from '../../src/genesis/start.js';
import { restoreState, type StoredLeaf } from '../../src/restore.js';
import {
  type BuildRequest,
  type Built,
  buildBlock,
  executeBlock,
  nextAt,
  type StateAt,
} from '../../src/transition.js';
import { rootOf } from '../../src/tree/tree.js';
import { admissionRefusal } from '../../src/kinds.js';
import { chainIn, upgraded } from '../../src/versions/versions.js';
import { type LeafWrite, World } from '../../src/world.js';
import { readOnce } from '../harness.js';
import { ConfirmationCheck } from './drawConfirmation.js';
import { GreenCheck } from './drawSources.js';
import { BillingCheck } from './checkBilling.js';
import { BoundsCheck } from './checkBounds.js';
import { ContractTermsCheck } from './checkContractTerms.js';
import { CentreCheck } from './checkCentres.js';
import { IndexCheck } from './checkIndexes.js';
import { BondCheck } from './checkBonds.js';
import { ExpiryCheck } from './checkExpiry.js';
import { NoticeCheck } from './checkNotice.js';
import { SealCheck } from './checkSeals.js';
import { ElectionCheck } from './checkElection.js';
import { GrantCheck } from './checkGrants.js';
import { MandateCheck } from './checkMandates.js';
import { MoneyCheck } from './checkMoney.js';
import { OversightCheck } from './checkOversight.js';
import { PaymentCheck } from './checkPayments.js';
import { ExcessCheck } from './checkExcess.js';
import { PoolCheck } from './checkPool.js';
import { ResidualCheck } from './checkResidual.js';
import { TieCheck } from './checkTies.js';
import { TieTotalsCheck } from './checkTieTotals.js';
import { Coverage } from './coverage.js';
import { DutyCheck } from './drawDuties.js';
import { ACCEPT_SIGNATURES } from './fastCrypto.js';
import { Abandoned, type BlockInput, ensure, type History, Violation } from './history.js';
import { type Check, type Observed, observe } from './observed.js';
import { InjectedBug, injectBug } from './parking.js';
import { checkContainment } from './checkContainment.js';
import { PageStore } from './pageStore.js';
import { Twin } from './twin.js';
import { ForgetCheck } from './checkForgotten.js';

/** Before version 6, a cycle of debts can write so many lines that the checks run out of memory. */
const MAX_OLD_LINES = 200_000;

export class Run {
  at: StateAt;
  /** The inputs so far, including one whose execution failed. */
  readonly blocks: BlockInput[] = [];
  readonly coverage = new Coverage();
  last: Observed | undefined;
  readonly #genesis: Genesis;
  readonly #leaves = new Map<string, StoredLeaf>();
  readonly #billing: BillingCheck;
  readonly #grants: GrantCheck;
  readonly #checks: readonly Check[];
  readonly #twin: Twin | undefined;
  readonly #skipsChecks: boolean;
  readonly #pages = new PageStore();

  constructor(
    { genesis, hasTwin, batchSize = BATCH_SIZE }: Omit<History, 'blocks'>,
    skipsChecks = false,
  ) {
    this.#skipsChecks = skipsChecks;
    this.#genesis = readOnce(genesis);
    this.#twin = hasTwin && !skipsChecks ? new Twin(this.#genesis, this.coverage) : undefined;
    const start = genesisState(this.#genesis);
    this.at = { ...start, chain: { ...start.chain, batchSize } };
    this.#store(start.writes);
    const world = new World(start.base);
    this.#billing = new BillingCheck(world, start.parent.timeMs);
    this.#grants = new GrantCheck(world, start.chain);
    this.#checks = [
      new BoundsCheck(),
      new ElectionCheck(),
      new ExpiryCheck(),
      new SealCheck(),
      new NoticeCheck(),
      new ForgetCheck(this.coverage),
      new BondCheck(),
      new IndexCheck(),
      new MandateCheck(this.coverage),
      new DutyCheck(),
      new ConfirmationCheck(this.coverage),
      new OversightCheck(),
      new CentreCheck(),
      new MoneyCheck(world),
      this.#billing,
      this.#grants,
      new PaymentCheck(this),
      new TieCheck(this.coverage),
      new TieTotalsCheck(),
      new ContractTermsCheck(this.coverage),
      new GreenCheck(),
      new ResidualCheck(this.coverage),
      new PoolCheck(this.coverage),
      new ExcessCheck(this.coverage),
      this.coverage,
    ];
  }

  world(): World {
    return new World(this.at.base);
  }

  #store(writes: readonly LeafWrite[]): void {
    for (const { kind, key, value } of writes) {
      const name = `${kind}/${keyText(key)}`;
      if (value === undefined) this.#leaves.delete(name);
      else this.#leaves.set(name, { kind, key, value });
    }
  }

  /** Continues from the stored leaves and the genesis file alone, as a restarted node does. */
  #restart(): StateAt {
    const { parent, tree } = this.at;
    this.#pages.store(this.at.base.sheets);
    this.#twin?.forgetPast();
    const restored = restoreState(this.#leaves.values());
    if (restored !== undefined) this.#pages.store(restored.base.sheets);
    const chain = restored && chainIn(new World(restored.base), chainOf(this.#genesis));
    ensure(
      restored !== undefined && chain !== undefined,
      'restart',
      () => 'a leaf does not decode',
    );
    ensure(equalBytes(rootOf(restored.tree), rootOf(tree)), 'restart', () => 'the root differs');
    this.coverage.count('restart');
    return { ...restored, chain: { ...chain, batchSize: this.at.chain.batchSize }, parent };
  }

  #upgrade(at: StateAt, { upgradeTo }: BlockInput): StateAt {
    if (upgradeTo === undefined || upgradeTo <= at.chain.version) return at;
    return { ...at, chain: upgraded(at.chain, upgradeTo, at.parent) };
  }

  /** Does what another node would: admit the transactions to its mempool and execute the block. */
  #recheck(at: StateAt, built: Built, { candidates, timeMs }: BlockInput): void {
    const tipMs = at.parent.timeMs;
    const admission = {
      world: new World(at.base),
      chain: at.chain,
      nowMs: largest(timeMs, tipMs),
      tipMs,
      driftMs: 0n,
    };
    for (const tx of candidates) admissionRefusal(admission, tx);
    const received = decodeBlock(built.block.bytes);
    ensure(received !== undefined, 'validation', () => 'the block does not decode');
    const verdict = executeBlock(at, received, ACCEPT_SIGNATURES);
    if ('code' in verdict) throw new Violation('validation', `${verdict.code}: ${verdict.detail}`);
  }

  /** Builds a block of another round, which is never decided and must leave no trace. */
  #tryAnother(at: StateAt, request: BuildRequest): void {
    const random = this.#twin?.random;
    if (!random?.chance(0.04) || !supports(at.chain.version, 'hasSheets')) return;
    const timeMs = (request.timeMs + random.magnitude(0n, 3_600_000n)) as ChainMs;
    const candidates = random.some([...request.candidates], 0.7);
    buildBlock(at, { ...request, timeMs, candidates });
    this.coverage.count('forgotten block');
  }

  execute(input: BlockInput): void {
    this.blocks.push(input);
    const { round, proposer, candidates } = input;
    const { restarts = false, isRechecked = false } = this.#skipsChecks ? {} : input;
    const running = this.#upgrade(this.at, input);
    const at = restarts ? this.#upgrade(this.#restart(), input) : running;
    const request = {
      round,
      proposer,
      candidates,
      timeMs: input.timeMs as ChainMs,
      parentCertificate: new Uint8Array(0),
      ...ACCEPT_SIGNATURES,
    };
    const onWrite =
      input.bug && supports(at.chain.version, 'parksSteps') ? injectBug(input.bug) : undefined;
    this.#tryAnother(at, request);
    const built = buildBlock(at, { ...request, onWrite });
    for (const { cause } of built.faults) if (!(cause instanceof InjectedBug)) throw cause;
    const lines = built.receipts.reduce((sum, receipt) => sum + receipt.lines.length, 0);
    if (lines > MAX_OLD_LINES && !supports(at.chain.version, 'setsOffDebts'))
      throw new Abandoned('a cycle of debts before version 6');
    if (!this.#skipsChecks)
      checkContainment(built, (txs, more) =>
        buildBlock(at, {
          ...request,
          candidates: txs,
          onWrite(unit, write) {
            onWrite?.(unit, write);
            more?.(unit, write);
          },
        }),
      );
    // After a restart, a node that kept running has to arrive at the same block.
    if (isRechecked || restarts || this.#twin?.random.chance(0.1))
      this.#recheck(running, built, input);
    this.#tryAnother(at, request);
    this.#store(built.writes);
    this.at = nextAt(at, built);
    this.#twin?.follow({ before: at, request, built, after: this.at });
    if (this.#twin?.random.chance(0.05)) this.#pages.store(at.base.sheets);
    this.last = observe(built, this.at);
    for (const check of this.#skipsChecks ? [] : this.#checks) check.checkBlock(this.last);
  }

  /** The checks that need every period to be settled. */
  checkEnd(): void {
    if (this.last === undefined || this.#skipsChecks) return;
    this.#twin?.checkEnd(this.at);
    for (const check of this.#checks) check.checkEnd?.(this.last);
    for (const cause of this.#grants.causes) this.coverage.count(`grant ${cause}`);
    for (const [name, count] of Object.entries(this.#billing.intervals))
      this.coverage.count(`intervals ${name}`, count);
  }
}
