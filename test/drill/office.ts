// The monthly work that both kinds of community share: closing, handing out and the bank. Like an
// operator, it looks at what the console shows and does what is missing, so it can be repeated.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { readInvoicePdf } from '../../community/src/invoicePdf/read.js';
import {
  type Booking,
  COMMUNITY,
  formatStatement,
  listTransfers,
} from '../../community/test/monthFiles.js';
import type { Remedy } from './remedies.js';
import type { Site } from './site.js';

/** A document in a member's hands. */
export interface Received {
  readonly number: string;
  readonly run: number;
  readonly memberNumber: string;
  readonly dueCents: bigint;
  readonly file: string;
  readonly proof: unknown;
}

/** What has happened outside the community's machines, and so survives every accident. */
export interface Outside {
  documents: Received[];
  /** What the bank has executed. */
  readonly bookings: Booking[];
  readonly bankFiles: string[];
  /** Runs whose documents the product has declared lost. */
  readonly lostRuns: number[];
  /** A restore has said that redeemed points may not have been paid out. */
  mayLackPayouts: boolean;
  /** By home, in cents. */
  readonly paidIn: bigint[];
  readonly askedBack: bigint[];
}

export const createOutside = (): Outside => ({
  documents: [],
  bookings: [],
  bankFiles: [],
  lostRuns: [],
  mayLackPayouts: false,
  paidIn: [0n, 0n],
  askedBack: [0n, 0n],
});

export class Office {
  readonly site: Site;
  outside = createOutside();

  constructor(site: Site) {
    this.site = site;
  }

  listRemedies(): readonly Remedy[] {
    const createRemedy = (name: string, named: RegExp, work: () => Promise<unknown>): Remedy => ({
      name,
      named,
      apply: () => work().then(() => true),
    });
    return [
      createRemedy('adopt the runs of the chain', /^billing_.*\badopt/is, () => this.#adopt()),
      createRemedy('abandon the open run', /^billing_.*\babandon/is, () =>
        this.site.call('billing_abandon', {}),
      ),
      createRemedy('compare with the bank account', /^bank_.*restored/is, async () => {
        await this.#importStatement();
        await this.#assignLostPayments();
        await this.site.call('bank_hold_lift', {});
      }),
    ];
  }

  async #adopt(): Promise<void> {
    const { onChain } = await this.site.call('billing_runs', {});
    const runs = onChain?.closed ?? [];
    const isSent = (run: number) => this.outside.documents.some((one) => one.run === run);
    const unsent = runs.find(({ run, mayBeSent }) => mayBeSent && !isSent(run));
    await this.site.call('billing_adopt', { unsentFrom: unsent?.run });
    this.outside.lostRuns.push(...runs.map(({ run }) => run));
  }

  /** This bank names no payer, so the operator finds the member by the lost document. */
  async #assignLostPayments(): Promise<void> {
    const { site, outside } = this;
    const lost = outside.documents.filter(({ run }) => outside.lostRuns.includes(run));
    const members = await site.call('members_list', {});
    for (const { id, cents } of await site.call('bank_unmatched', {})) {
      const document = lost.find(({ dueCents }) => dueCents === cents);
      const member = members.find(({ number }) => number === document?.memberNumber)?.id;
      if (member !== undefined)
        await site.call('bank_assign', { entries: [id], target: { kind: 'member', member } });
    }
  }

  /** Closes every month up to `lastMonth`, and hands out what members do not have yet. */
  async bill(lastMonth: string): Promise<void> {
    const { site } = this;
    if ((await site.call('settings_get', {})).details.iban === '')
      await site.call('settings_save', COMMUNITY);
    for (;;) {
      const { next, interrupted, held, runs } = await site.call('billing_runs', {});
      if (interrupted !== undefined || held.length > 0) {
        const { backupError } = await site.call('billing_close', {});
        if (backupError) throw new Error(`no backup: ${JSON.stringify(backupError)}`);
        continue;
      }
      for (const { run, documents } of runs.toReversed())
        if (documents > 0) await this.#handOut(run);
      if (next === undefined || next.month > lastMonth) return;
      await site.call('billing_close', { month: next.month });
    }
  }

  async #handOut(run: number): Promise<void> {
    const { site, outside } = this;
    const rows = await site.call('billing_documents', { run });
    const findKnown = (number: string) => outside.documents.find((one) => one.number === number);
    for (const { number, dueCents, memberNumber } of rows) {
      const known = findKnown(number) ?? { dueCents, memberNumber };
      assert.deepEqual([known.dueCents, known.memberNumber], [dueCents, memberNumber], number);
    }
    const missing = rows.filter(({ number }) => findKnown(number) === undefined);
    const files =
      missing.length === 0 ? {} : unzipSync(await site.download('billing_zip', { run }));
    const received = missing.map(async ({ number, memberNumber, dueCents }): Promise<Received> => {
      const [, bytes] =
        Object.entries(files)
          .filter(([name]) => name.includes(number))
          .sort(([a], [b]) => a.length - b.length)[0] ?? assert.fail(`no file for ${number}`);
      const file = join(site.root, `${number}.pdf`);
      writeFileSync(file, bytes);
      const { proof } = await readInvoicePdf(file, bytes);
      return { number, run, memberNumber, dueCents, file, proof };
    });
    outside.documents.push(...(await Promise.all(received)));
    const numbers = rows.filter(({ sentMs }) => sentMs === undefined).map(({ number }) => number);
    if (numbers.length > 0) await site.call('billing_markSent', { numbers });
  }

  /** Collects and pays all that is open, and reads the bank's statement. */
  async settle(): Promise<void> {
    const { site, outside } = this;
    for (const kind of ['debit', 'payout'] as const)
      if ((await site.call('bank_plan', { kind })).count > 0)
        await site.call('bank_file_create', { kind });
    const pending = (await site.call('bank_files', {})).filter(({ state }) => state === 'pending');
    for (const { id, kind } of pending) {
      const xml = String(await site.download('bank_file_download', { id }));
      // A bank refuses a file whose id it has seen.
      const [, name = ''] = /<MsgId>([^<]*)/.exec(xml) ?? [];
      if (outside.bankFiles.includes(name)) continue;
      outside.bankFiles.push(name);
      const bookedOn = site.time.today;
      outside.bookings.push(...listTransfers(xml).map((one) => ({ ...one, kind, bookedOn })));
    }
    if (pending.length > 0) await this.#importStatement();
  }

  async #importStatement(): Promise<void> {
    const { site, outside } = this;
    if (outside.bookings.length === 0) return;
    const text = formatStatement(outside.bookings, site.time.today);
    await site.call('bank_import', { upload: await site.upload('statement.xml', text) });
  }

  /** In cents: what the bank has collected from an account, less what it has paid to it. */
  sumCollected(iban: string): bigint {
    return this.outside.bookings
      .filter((booking) => booking.iban === iban)
      .map(
        ({ kind, amount }) =>
          BigInt(Math.round(Number(amount) * 100)) * (kind === 'debit' ? 1n : -1n),
      )
      .reduce((sum, cents) => sum + cents, 0n);
  }
}
