// One visit's check of the books (docs/households/personal-page.md): the chain must still contain
// what the browser remembers, and each invoice must follow from a proof under that chain.
import { toHex } from '../../../../core/src/bytes.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { DAY_MS } from '../../../../core/src/time.js';
import type { SignedHeader } from '../../../../light/src/follow.js';
import type { KnownGenesis } from '../../../../bills/src/statement/check.js';
import { type Call, compareHistory, describeHeader, fetchGenesis, fetchTip } from './chain.js';
import {
  addFinding,
  type Finding,
  type InvoiceFacts,
  isLostHistory,
  isWarning,
  type KnownInvoice,
  listOpenFindings,
  type Memory,
} from './memory.js';
import { verifyFees } from './fees.js';
import { type Proved, verifyInvoice } from './invoice.js';

export interface Visit {
  /** The chain id that the link names; empty if the link was cut short. */
  readonly chain: string;
  readonly member: number;
  readonly isSharing: boolean;
  /** The community's; empty if it has none. */
  readonly iban?: string;
  /** As the page shows them. */
  readonly invoices: readonly InvoiceFacts[];
  readonly memory: Memory;
  readonly nowMs: number;
}

/** `unproved`: the server gave no proof, as after the values behind an old invoice are deleted. */
export type SealKind = 'proved' | 'unproved' | 'broken' | 'raised';

interface Outcome extends Partial<Pick<Proved, 'raises'>>, Pick<KnownInvoice, 'hasProvedFees'> {
  readonly seal: SealKind;
}

export interface Report {
  /** `failed`: the server did not give what the check needs. */
  readonly state: 'running' | 'done' | 'failed';
  readonly memory: Memory;
  readonly seals: Readonly<Record<string, SealKind>>;
}

const FACTS = ['date', 'from', 'to', 'side', 'grossCents', 'feeCents', 'prepaidCents'] as const;

const isSame = (a: InvoiceFacts, b: InvoiceFacts): boolean =>
  a.number === b.number && FACTS.every((name) => a[name] === b[name]);

/** Retention deletes the oldest first, and at the earliest a year after the end of their year. */
function mayHaveExpired({ date }: InvoiceFacts, { invoices, nowMs }: Visit): boolean {
  // A day allows for clocks that differ.
  const expiryMs = Date.UTC(Number(date.slice(0, 4)) + 2, 0) - DAY_MS;
  return nowMs >= expiryMs && invoices.every((shown) => shown.date > date);
}

class Check {
  memory: Memory;
  readonly seals: Record<string, SealKind> = {};
  readonly #call: Call;
  readonly #visit: Visit;
  #tip: SignedHeader | undefined;
  /** Whether the chain contains all that was remembered; only then does the memory move on. */
  #isIntact = true;
  /** The history changed within this visit, so the seals do not all speak of one chain. */
  #hasSwitched = false;

  constructor(call: Call, visit: Visit) {
    this.#call = call;
    this.#visit = visit;
    this.memory = visit.memory;
  }

  async run(onProgress: () => void): Promise<void> {
    const { chain, invoices } = this.#visit;
    // This needs nothing from the server, which therefore cannot hold it up.
    this.#compareInvoices();
    this.#compareAccount();
    const known = await fetchGenesis(this.#call);
    const own = toHex(known.chainId);
    if ([chain, this.memory.chain].some((id) => id !== '' && id !== own)) {
      this.#record({ kind: 'otherChain', chain: this.memory.chain || chain });
      return;
    }
    this.memory = { ...this.memory, chain: own };
    await this.#advance(known);
    for (const invoice of invoices) {
      onProgress();
      this.seals[invoice.number] = await this.#checkInvoice(invoice, known);
    }
    if (!this.#isIntact && this.#isLossHarmless()) this.#acceptLoss();
  }

  /**
   * Even the newest backup lacks the idle blocks after it. In a `sharing` market the member has
   * nothing on the chain but invoices, whereas a prepaid balance changes with any block.
   */
  #isLossHarmless(): boolean {
    const { isSharing, member, invoices } = this.#visit;
    const proved = invoices.filter(({ number }) => this.seals[number] === 'proved');
    // Retention takes the proofs of the oldest invoices.
    const isSafe = ({ member: owner, number, date, isVerified }: KnownInvoice): boolean =>
      owner === member &&
      (!isVerified || proved.some((one) => one.number === number || one.date > date));
    return (
      isSharing &&
      !this.#hasSwitched &&
      listOpenFindings(this.memory).every((one) => isLostHistory(one) || isWarning(one)) &&
      !Object.values(this.seals).includes('broken') &&
      this.memory.invoices.every(isSafe)
    );
  }

  #acceptLoss(): void {
    const { invoices, findings } = this.memory;
    this.memory = {
      ...this.memory,
      header: this.#tip && describeHeader(this.#tip),
      invoices: invoices.map((one) => ({
        ...one,
        isVerified: this.seals[one.number] === 'proved',
      })),
      findings: findings.map(
        (one): Finding => (isWarning(one) ? one : { end: 'harmless', ...one }),
      ),
    };
  }

  #record(finding: Omit<Finding, 'foundMs' | 'header' | 'end'>): void {
    const { header } = this.memory;
    this.memory = addFinding(this.memory, { ...finding, header, foundMs: this.#visit.nowMs });
  }

  #compareAccount(): void {
    const [{ iban }, previous] = [this.#visit, this.memory.iban];
    if (!iban || iban === previous) return;
    if (previous === undefined) this.memory = { ...this.memory, iban };
    else this.#record({ kind: 'account', accounts: { previous, iban } });
  }

  #compareInvoices(): void {
    const { invoices, member } = this.#visit;
    for (const invoice of this.memory.invoices.filter((one) => one.member === member)) {
      const shown = invoices.find(({ number }) => number === invoice.number);
      if (shown === undefined) {
        if (!mayHaveExpired(invoice, this.#visit)) this.#record({ kind: 'vanished', invoice });
      } else if (!isSame(shown, invoice)) this.#record({ kind: 'changed', invoice });
    }
  }

  /** Moves on to the newest header, which must have the last one among its ancestors. */
  async #advance(known: KnownGenesis): Promise<void> {
    const last = this.#tip === undefined ? this.memory.header : describeHeader(this.#tip);
    const tip = await fetchTip(this.#call, known);
    const relation = last === undefined ? 'contained' : await compareHistory(this.#call, tip, last);
    this.#hasSwitched ||= this.#tip !== undefined && relation !== 'contained';
    this.#tip = tip;
    if (relation !== 'contained') {
      this.#isIntact = false;
      this.#record({ kind: relation });
    }
    if (!this.#isIntact || tip === undefined) return;
    // A node that was catching up has proved that it lost nothing.
    const findings = this.memory.findings.map(
      (one): Finding => (one.kind === 'shorter' ? { end: 'recovered', ...one } : one),
    );
    this.memory = { ...this.memory, header: describeHeader(tip), findings };
  }

  async #checkInvoice(facts: InvoiceFacts, known: KnownGenesis): Promise<SealKind> {
    const { member } = this.#visit;
    const isThis = (one: KnownInvoice): boolean =>
      one.member === member && one.number === facts.number;
    const before = this.memory.invoices.find(isThis);
    const isChanged = before !== undefined && !isSame(before, facts);
    if (isChanged) return 'broken';
    // A closed run never changes on the chain, so an intact history proves the invoice again.
    if (before?.isVerified && this.#isIntact) return 'proved';
    const { seal, raises = [], ...fees } = await this.#verify(facts, known);
    const invoice = { ...facts, ...fees, member, isVerified: seal === 'proved' && this.#isIntact };
    if (raises.length > 0) this.#record({ kind: 'raised', invoice, details: raises });
    if (seal === 'broken') this.#record({ kind: 'invalid', invoice });
    if (before === undefined || invoice.isVerified) {
      const others = this.memory.invoices.filter((one) => !isThis(one));
      this.memory = { ...this.memory, invoices: [...others, invoice] };
    }
    return seal;
  }

  async #verify(facts: InvoiceFacts, known: KnownGenesis): Promise<Outcome> {
    const given = await this.#call('member_proof', { number: facts.number }).catch(() => undefined);
    let energy: ReturnType<typeof verifyInvoice> | undefined;
    let fees: ReturnType<typeof verifyFees> | undefined;
    try {
      energy = given?.proof && verifyInvoice(facts, given.proof, known);
      fees = given?.fees && verifyFees(facts, given.fees, known);
    } catch (error) {
      if (error instanceof ProtocolError) return { seal: 'broken' };
      throw error;
    }
    const proofs = [energy, fees].filter((one) => typeof one === 'object');
    for (const under of proofs) {
      // Signatures alone would also fit a proof from another version of the chain.
      if (BigInt(under.height) > (this.#tip?.header.height ?? 0n)) await this.#advance(known);
      const relation = await compareHistory(this.#call, this.#tip, under);
      if (relation !== 'contained') return { seal: 'broken' };
    }
    const hasProvedFees = fees?.isWhole === true;
    const isProved = energy !== undefined || (hasProvedFees && facts.feeCents === undefined);
    return {
      seal: typeof energy === 'string' ? energy : isProved ? 'proved' : 'unproved',
      raises: proofs.flatMap(({ raises }) => raises),
      ...(hasProvedFees && { hasProvedFees }),
    };
  }

  /** The seal of an invoice with a raised price says so, also once the finding is dismissed. */
  listSeals(): Report['seals'] {
    const seals = { ...this.seals };
    for (const { kind, invoice } of this.memory.findings)
      if (kind === 'raised' && invoice && seals[invoice.number] === 'proved')
        seals[invoice.number] = 'raised';
    return seals;
  }
}

/** Reports after each step, because a first visit verifies every invoice. Never rejects. */
export async function checkBooks(
  call: Call,
  visit: Visit,
  onProgress: (report: Report) => void = () => {},
): Promise<Report> {
  const check = new Check(call, visit);
  const report = (state: Report['state']): Report => ({
    state,
    memory: check.memory,
    seals: check.listSeals(),
  });
  try {
    await check.run(() => onProgress(report('running')));
    return report('done');
  } catch {
    return report('failed');
  }
}
