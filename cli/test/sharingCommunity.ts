// A sharing community for tests: a real register, and a chain in this process behind a real server.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { releaseHeld } from '../../community/src/invoices/held.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import type { Direction } from '../../market/src/sharing/model.js';
import type { Register } from '../../community/src/register/database.js';
import { importData } from '../../community/src/importing/importData.js';
import { addMember } from '../../community/src/register/members.js';
import { type NewPoint, savePoint } from '../../community/src/register/points.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import { type AuditReport, auditBooks } from '../../community/src/sharing/audit.js';
import { writeBills } from '../../community/src/sharing/bills.js';
import { openBooks } from '../../community/src/sharing/books.js';
import { type CloseOptions, closeRun, type RunReport } from '../../community/src/sharing/close.js';
import { publishTariff } from '../../community/src/sharing/publishPrices.js';
import { type SetUp, setUpSharing } from '../../community/src/sharing/setUp.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { type Actor, openActor } from '../../operator/src/signing/submit.js';
import { createLocalDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { type CheckedBill, findBill, verifyBill } from '../../bills/src/sharing/verify.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { testGenesis } from '../../state/test/harness.js';
import * as audit from '../src/commands/audit.js';
import * as sharing from '../src/commands/sharing.js';
import { TestNode } from './testNode.js';

export const ZONE = 'Europe/Vienna';
export const HOUR_MS = 3_600_000;
export const FLAT_TARIFF = `from = 2025-01-01
[[group]]
name = "standard"
buy = "0.20"
sell = "0.10"
`;

/** The values of one point on one day. */
export interface DayRows {
  readonly day: string;
  readonly point: string;
  /** kWh by interval; the other intervals are 0, and null leaves one out. */
  readonly kwh: Readonly<Record<number, string | null>>;
  readonly quality?: string;
  readonly version?: string;
  readonly quantity?: string;
}

/** Points whose id ends in G generate. */
export const findDirection = (id: string): Direction =>
  id.endsWith('G') ? 'generation' : 'consumption';

export function formatRows(rows: readonly DayRows[], intervalMs: number): string {
  const lines = rows.flatMap(({ day, point, kwh, ...more }) => {
    const { quality = 'measured', version = '2025-06-01T00:00:00Z', quantity = 'metered' } = more;
    const { startMs, clockMinutes } = createLocalDay(ZONE, parseDay(day), intervalMs);
    return clockMinutes.flatMap((_, i) => {
      if (kwh[i] === null) return [];
      const ts = new Date(startMs + i * intervalMs).toISOString();
      const cells = [ts, point, findDirection(point), kwh[i] ?? '0', quality, version, quantity];
      return [...cells, intervalMs / 60_000].join();
    });
  });
  return `ts,point,direction,kwh,quality,version,quantity,minutes\n${lines.join('\n')}\n`;
}

export interface CommunityOptions extends Pick<SetUp, 'fallbackKey'> {
  /** The points of each member. */
  readonly members: readonly (readonly (string | (Partial<NewPoint> & { id: string }))[])[];
  readonly key?: string;
  readonly intervalMs?: number;
  readonly tariff?: string;
  readonly currency?: string;
  /** The rules version of the chain. */
  readonly format?: number;
  /** The time of its first block. */
  readonly startMs?: bigint;
}

export class SharingCommunity {
  readonly node: TestNode;
  readonly actor: Actor;
  readonly register: Register;
  readonly intervalMs: number;
  readonly genesis: object;
  #files = 0;

  private constructor(node: TestNode, actor: Actor, intervalMs: number, genesis: object) {
    this.genesis = genesis;
    this.node = node;
    this.actor = actor;
    this.intervalMs = intervalMs;
    this.register = openRegister(node.dir, { create: true, now: () => Date.UTC(2026, 0, 15) });
  }

  static async start(options: CommunityOptions): Promise<SharingCommunity> {
    const { members, key, intervalMs = HOUR_MS, tariff = FLAT_TARIFF, currency = 'CNY' } = options;
    openCrypto(() => undefined);
    const markets = [{ id: 'share', mechanism: 'sharing', periodMs: intervalMs }];
    const genesis = testGenesis([], {
      markets,
      money: { currency, priceDecimals: 3 },
      ...(options.format && { format: options.format }),
    });
    const node = await TestNode.start({
      genesis,
      modules: [sharing, audit],
      keys: ['centre', 'v1'],
    });
    node.view.block(options.startMs ?? 1000n);
    const actor = await openActor({ dir: node.dir, key: node.file('centre.json') });
    const community = new SharingCommunity(node, actor, intervalMs, genesis);
    const { register } = community;
    await setUpSharing(register, actor.client, {
      zone: ZONE,
      key: key ?? 'dynamic',
      fallbackKey: options.fallbackKey ?? 'none',
    });
    register.transact(() => {
      for (const [i, points] of members.entries()) {
        const member = addMember(register, { name: `Member ${i + 1}` }).id;
        for (const point of points.map((one) => (typeof one === 'string' ? { id: one } : one)))
          savePoint(register, { ...point, member, direction: findDirection(point.id) });
      }
    });
    await publishTariff(register, actor, readTariffFile(community.write(tariff, 'toml')));
    return community;
  }

  write(text: string, ending = 'csv'): string {
    const file = this.node.file(`file-${++this.#files}.${ending}`);
    writeFileSync(file, text);
    return file;
  }

  import(...rows: readonly DayRows[]): void {
    const file = this.write(formatRows(rows, this.intervalMs));
    assert.deepEqual(importData(this.register, [file], { accept: ['night', 'jump'] }).refused, []);
  }

  /** This node has no files to back up, so the run's documents are released without a backup. */
  async close(to: string, more: CloseOptions = {}): Promise<RunReport> {
    const report = await closeRun(this.register, this.actor, {
      to,
      allowNoAddress: true,
      allowExposure: true,
      allowUnusualPrices: true,
      ...more,
    });
    releaseHeld(this.register);
    return report;
  }

  async audit(): Promise<AuditReport> {
    return auditBooks(await openBooks(this.register, this.actor.client));
  }

  /** Writes the bills of a run, and asserts that each verifies as a member would check it. */
  async verifyBills(run?: number): Promise<CheckedBill[]> {
    const { view } = this.node;
    const books = await openBooks(this.register, this.actor.client);
    const { bills } = await writeBills(books, { out: this.node.file('bills'), run });
    return bills.map(({ file }) => {
      const found = findBill(readFileSync(file, 'utf8')) ?? assert.fail(file);
      const checked = verifyBill(found, knownGenesis(view.genesis, view.tip().timeMs));
      assert.deepEqual(checked.faults, []);
      return checked;
    });
  }

  async stop(): Promise<void> {
    try {
      this.register.close();
    } finally {
      await this.node.stop();
    }
  }
}

/** The amounts of a run in cents, as "M1 invoice 20". */
export const listAmounts = ({ invoices }: RunReport): string[] =>
  invoices.map(({ member, kind, totalCents }) => `${member} ${kind} ${totalCents}`);
