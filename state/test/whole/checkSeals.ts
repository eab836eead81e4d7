// A naive model of seals and audits follows the accepted transactions, and the state must agree
// with it after each block that has one (settlement 13).
import { toHex } from '../../../core/src/bytes.js';
import { identifyRate } from '../../../core/src/feeList.js';
import { ACCOUNTS } from '../../src/schema.js';
import { AUDITS, FEE_LIST, SEALS } from '../../src/seals/tables.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import { NOBODY } from '../../src/forget/references.js';

export class SealCheck implements Check {
  readonly #roots: string[] = [];
  readonly #audits = new Map<string, string>();

  checkBlock({ built, world }: Observed): void {
    const fees = built.txs.findLast((tx) => tx.kind === 'feeList')?.body.rates.map(identifyRate);
    if (fees !== undefined) {
      const inForce = (world.get(FEE_LIST, '')?.rates ?? [])
        .filter(({ withdrawnMs }) => withdrawnMs === undefined)
        .map(({ rate }) => identifyRate(rate));
      const isNewest = inForce.sort().join(' ') === fees.sort().join(' ');
      ensure(isNewest, 'seals', () => 'the rates in force are not those of the last fee list');
    }
    const txs = built.txs.filter((tx) => tx.kind === 'sealDocuments' || tx.kind === 'signAudit');
    if (txs.length === 0) return;
    for (const tx of txs) {
      const role = world.get(ACCOUNTS, tx.sender)?.role;
      if (tx.kind === 'sealDocuments') this.#roots.push(toHex(tx.body.root));
      else {
        ensure(role !== 'meter', 'seals', () => 'a meter has signed an audit');
        ensure(tx.body.seals <= this.#roots.length, 'seals', () => 'a future seal was audited');
        this.#audits.set(toHex(tx.sender), `${tx.body.seals} ${tx.body.faults}`);
      }
    }
    const seals = world.entries(SEALS);
    const isNumbered =
      seals.length === this.#roots.length &&
      seals.every(({ key, value }) => this.#roots[value.number - 1] === toHex(key.root));
    ensure(isNumbered, 'seals', () => 'the seals are not numbered in the order of their arrival');
    const audits = world.get(AUDITS, '')?.audits ?? [];
    const known = new Set(world.entries(ACCOUNTS).map(({ key }) => toHex(key)));
    const expected = [...this.#audits].map(
      ([id, audit]) => `${known.has(id) ? id : toHex(NOBODY)} ${audit}`,
    );
    const isNewest =
      audits.length === this.#audits.size &&
      audits.every(
        ({ auditor, role, seals, faults }) =>
          role !== 'centre' && expected.includes(`${toHex(auditor)} ${seals} ${faults}`),
      );
    ensure(isNewest, 'seals', () => "the audits are not each auditor's newest");
  }
}
