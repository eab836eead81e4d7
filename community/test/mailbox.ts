// A real SMTP server for a community whose members have the addresses m1@example.org and so on.
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { mailServer } from '../../home/test/alertServers.js';
import { sealDocuments } from '../src/billing/seals.js';
import { releaseHeld } from '../src/invoices/held.js';
import { sendRun } from '../src/mail/send.js';
import { writeMailSettings } from '../src/register/mailSettings.js';
import type { Office } from '../src/register/office.js';
import { readMail, readPdfText } from './readLetters.js';

export async function openMailbox(t: TestContext, office: Office) {
  const server = await mailServer({ authOptional: true, disableReverseLookup: true });
  t.after(() => server.stop());
  const port = Number(server.address.split(':')[1]);
  const account = { user: '', allowSelfSigned: false, from: 'office@example.org' };
  writeMailSettings(office.register, { host: '127.0.0.1', port, security: 'none', ...account });
  async function receive() {
    const mails = await Promise.all(server.got.splice(0).map(readMail));
    return new Map(mails.map((mail) => [Number(/m(\d+)@/.exec(`${mail.to}`)?.[1]), mail]));
  }
  /** Returns a function that opens a member's mail and its first PDF. */
  async function send(run: number) {
    await sealDocuments(office);
    releaseHeld(office.register);
    await sendRun(office, { run });
    const mails = await receive();
    return async (member: number) => {
      const { subject, text, pdfs } = mails.get(member) ?? assert.fail(`no mail to ${member}`);
      return { subject, text, pdfs, page: await readPdfText(pdfs[0]?.bytes ?? assert.fail()) };
    };
  }
  return { receive, send };
}
