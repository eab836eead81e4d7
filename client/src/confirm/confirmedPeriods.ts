// Counts the confirmed periods of yesterday and today from the home's own draws, and from the
// signatures that it has verified (confirmation 9.2). After a restart it reads the tallies again.
import { largest } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import { isConfirmed, type Roster } from '../../../core/src/countersigning.js';
import { MAX_COUNTED_ROSTER, MAX_COUNTED_TALLIES } from '../../../core/src/countersigningLimits.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { Chain } from '../../../state/src/chain.js';
import type { PeriodCounts } from '../../../state/src/confirmation/report.js';
import type { Countersigning, RosterId } from '../../../state/src/confirmation/tables.js';
import { addProvedRules } from '../audit/rules.js';
import { findTally, type FoundTally, repeatDraw } from './check.js';
import type { StateReader } from './reading.js';
import type { Signatures, Signer } from './signatures.js';

interface Period {
  readonly number: bigint;
  readonly day: bigint;
  readonly roster: bigint | undefined;
  readonly isRosterTooLarge: boolean;
  /** Empty if the tally names others than those whom the home draws. */
  readonly verifiers: readonly Signer[];
  signed: readonly Signer[];
}

export interface CountOptions {
  readonly chain: Chain;
  readonly state: Countersigning;
  /** The numbers of the rosters whose weights were wrong. Their periods are never confirmed. */
  readonly wrongRosters: readonly bigint[];
  readonly loadRoster: (id: RosterId) => Promise<Roster | undefined>;
}

const countTalliesOfTwoDays = ({ markets }: Chain): bigint =>
  markets.reduce((sum, { periodMs }) => sum + (2n * CHAIN_DAY_MS) / periodMs, 0n);

export class ConfirmedPeriods {
  readonly #signatures: Signatures;
  /** By tally number; undefined for one that has expired. */
  readonly #periods = new Map<bigint, Period | undefined>();

  constructor(signatures: Signatures) {
    this.#signatures = signatures;
  }

  reset(): void {
    this.#periods.clear();
  }

  async add(reader: StateReader, found: FoundTally, roster: Roster | undefined): Promise<void> {
    const { key, tally, market } = found;
    const { number } = tally;
    if (number === undefined) return;
    const isRosterTooLarge = (roster?.candidates.length ?? 0) > MAX_COUNTED_ROSTER;
    const { drawn, picked } = isRosterTooLarge
      ? { drawn: [], picked: 0 }
      : await reader.prove((leaves) => repeatDraw(leaves, found, { roster, isListed: true }));
    this.#periods.set(number, {
      number,
      day: (key.period * market.periodMs) / CHAIN_DAY_MS,
      roster: tally.roster?.number,
      isRosterTooLarge,
      verifiers: picked > 0 ? [] : drawn.flatMap((index) => roster?.candidates[index] ?? []),
      signed: [],
    });
  }

  async #load(reader: StateReader, first: bigint, options: CountOptions): Promise<void> {
    const { tallies } = options.state;
    for (const number of this.#periods.keys())
      if (number < first || number >= tallies) this.#periods.delete(number);
    const numbers: bigint[] = [];
    for (let number = first; number < tallies; number++)
      if (!this.#periods.has(number)) numbers.push(number);
    if (numbers.length === 0) return;
    const all = await reader.prove((given) => {
      const leaves = addProvedRules(given);
      return numbers.map((number) => [number, findTally(leaves, number)] as const);
    });
    for (const [number, found] of all) {
      const id = found?.tally.roster;
      if (found === undefined) this.#periods.set(number, undefined);
      else await this.add(reader, found, id && (await options.loadRoster(id)));
    }
  }

  /** Fetches the signatures that can still confirm a period, and notes those that cover it. */
  async #addSignatures(reader: StateReader, open: readonly Period[]): Promise<void> {
    const signatures = this.#signatures;
    const due = new Map<string, Signer>();
    for (const { number, verifiers } of open)
      for (const one of verifiers)
        if ((signatures.find(one)?.until ?? 0n) <= number) due.set(keyText(one.publicKey), one);
    await signatures.fetch(reader, [...due.values()]);
    for (const period of open)
      period.signed = period.verifiers.filter((one) => {
        const { since = 0n, until = 0n } = signatures.find(one) ?? {};
        return period.signed.includes(one) || (since <= period.number && period.number < until);
      });
  }

  /** Returns undefined if there are too many households or periods for a home to count. */
  async count(reader: StateReader, options: CountOptions): Promise<PeriodCounts | undefined> {
    const { chain, state, wrongRosters } = options;
    const most = countTalliesOfTwoDays(chain);
    if (most > MAX_COUNTED_TALLIES) {
      this.reset();
      return undefined;
    }
    await this.#load(reader, largest(0n, state.tallies - most), options);
    const yesterday = reader.block.header.time / CHAIN_DAY_MS - 1n;
    const settled = [...this.#periods.values()].flatMap((one) =>
      one && one.day >= yesterday ? one : [],
    );
    if (settled.some((one) => one.isRosterTooLarge)) return undefined;
    const fair = settled.filter(({ roster }) => !wrongRosters.some((one) => one === roster));
    const signable = state.checkpoint?.tallies ?? 0n;
    await this.#addSignatures(
      reader,
      fair.filter((one) => one.number < signable && !isConfirmed(one)),
    );
    return { settled: settled.length, confirmed: fair.filter(isConfirmed).length };
  }
}
