// A register in conversation with the mock grid operator, without a node or mail servers.
import assert from 'node:assert/strict';
import { findDayStart } from '../../bills/src/calendar.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { HOUR_MS, MINUTE_MS } from '../../core/src/time.js';
import { createScratchFolder } from '../../platform/src/scratch.js';
import { listPointRows } from '../src/eda/overview.js';
import { queueListRequests } from '../src/eda/plan.js';
import { openMessageReader } from '../src/eda/receive.js';
import { sendRequests } from '../src/eda/send.js';
import { readEdaSettings } from '../src/eda/survey.js';
import { Intake } from '../src/inbox/intake.js';
import type { Delivery, Mail } from '../src/mail/smtp.js';
import { openRegister } from '../src/office/openRegister.js';
import { EDA_META } from '../src/register/edaTables.js';
import { addMember } from '../src/register/members.js';
import { listPoints, savePoint } from '../src/register/points.js';
import { writeSettings } from '../src/register/settings.js';
import { IDS, type Message, MockGrid, namePoint } from './mockGrid.js';

export const START = parseDay('2027-03-15');
const MAILBOX = 1;

export class EdaRegister {
  nowMs = 0;
  /** What the grid operator has sent, and the register has not read yet. */
  readonly mails: Message[] = [];
  readonly grid = new MockGrid(
    (message) => this.mails.push(message),
    () => this.nowMs,
  );
  readonly #folder = createScratchFolder('busbar-eda-');
  readonly register;

  constructor() {
    this.goTo(START);
    const register = openRegister(this.#folder.path, { create: true, now: () => this.nowMs });
    this.register = register;
    register.exec('PRAGMA synchronous = OFF');
    const names = { community: 'Test', market: 'sharing', currency: 'EUR' };
    writeSettings(register, {
      ...names,
      zone: 'Europe/Vienna',
      intervalMs: HOUR_MS,
      key: 'as-delivered',
    });
    const server = { domain: 'eda.example.org', smtpHost: '', smtpPort: 0 };
    register.writeMeta(EDA_META, { ...IDS, ...server, source: MAILBOX, sinceMs: this.nowMs });
  }

  [Symbol.dispose](): void {
    this.register.close();
    this.#folder.remove();
  }

  goTo(day: number, hour = 10): void {
    this.nowMs = findDayStart('Europe/Vienna', day) + hour * HOUR_MS;
  }

  /** Returns the new member's id. */
  addPoint(id: string, firstDay?: number): number {
    const member = addMember(this.register, { name: `Holder of ${id.slice(-3)}` }).id;
    savePoint(this.register, { id, direction: 'consumption', member, firstDay });
    return member;
  }

  /** `transmit` stands for the mail server. */
  async send(transmit = (_: Mail): Delivery['state'] => 'mailed'): Promise<number> {
    const send = async (mail: Mail): Promise<Delivery> => {
      const state = transmit(mail);
      this.nowMs += MINUTE_MS / 60;
      if (state === 'mailed') this.grid.receive(mail.xml?.text ?? assert.fail());
      return { state, reason: '', cause: 'recipient', message: 'the reply' };
    };
    const { register } = this;
    return sendRequests(register, readEdaSettings(register), async () => ({ send, close() {} }));
  }

  read(mails: readonly Pick<Message, 'xml'>[] = this.mails.splice(0), source = MAILBOX): void {
    const readers = {
      readMeters: undefined,
      chain: undefined,
      messages: openMessageReader(this.register),
    };
    const intake = new Intake(this.register, { ...readers, source, origin: 'Mailbox' });
    intake.retry(() => true);
    for (const { xml } of mails)
      intake.take({ name: 'a.xml', sender: 'grid', bytes: Buffer.from(xml) });
  }

  async exchange(): Promise<void> {
    await this.send();
    this.read();
  }

  async requestList(): Promise<void> {
    queueListRequests(this.register, readEdaSettings(this.register));
    await this.exchange();
  }

  /** Adds points that have taken part since long before the set-up. */
  async admit(count = 1): Promise<void> {
    for (let n = 1; n <= count; n++) {
      this.addPoint(namePoint(n), START - 100);
      this.grid.admit(namePoint(n), { direction: 'consumption', first: START - 100, percent: 100 });
    }
    await this.requestList();
  }

  findRow(point: string, member?: number) {
    return (
      listPointRows(this.register, member).find((row) => row.point === point) ?? assert.fail(point)
    );
  }

  /** Each as member, first day, last day and percentage, with days counted from START. */
  listHolds(): (number | undefined)[][] {
    return listPoints(this.register).map(({ member, firstDay, lastDay, factorPpm }) => [
      member,
      firstDay && firstDay - START,
      lastDay && lastDay - START,
      Number(factorPpm) / 10_000,
    ]);
  }
}
