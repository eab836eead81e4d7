// EDA's mailbox on loopback: Dovecot and an SMTP server, with a mock grid operator behind them.
import assert from 'node:assert/strict';
import { mailServer } from '../../home/test/alertServers.js';
import { startDovecot } from '../../test/support/dovecot.js';
import { composeMail } from './deliveries.js';
import { IDS, type Message, MockGrid } from './mockGrid.js';
import { refuse } from './provider.js';
import { readMail } from './readLetters.js';

const DOMAIN = 'eda.example.org';

export async function startEda(now: () => number = () => Date.now()) {
  const imap = await startDovecot();
  const state = { refusal: undefined as Error | undefined, sent: [] as Message[] };
  function deliver({ code, xml }: Message): void {
    const attachments = [{ name: `${code}.xml`, bytes: Buffer.from(xml) }];
    imap.deliver(composeMail({ from: `AT009999@${DOMAIN}`, subject: `[${code}]`, attachments }));
  }
  const grid = new MockGrid((message) => {
    state.sent.push(message);
    deliver(message);
  }, now);
  const smtp = await mailServer({
    key: imap.key,
    cert: imap.certificate,
    disableReverseLookup: true,
    logger: false,
    onAuth: ({ username, password }, _, done) =>
      done(password === imap.password ? null : refuse(535, 'wrong password'), { user: username }),
    onMailFrom: ({ address }, _, done) =>
      done(address === `${IDS.partnerId}@${DOMAIN}` ? undefined : refuse(550, 'not yours')),
    onRcptTo: ({ address }, _, done) =>
      done(address === `AT009999@${DOMAIN}` ? state.refusal : refuse(550, 'no such partner')),
  });
  /** Lets the grid operator answer the mails that it has got. */
  async function answer(): Promise<void> {
    for (const raw of smtp.got.splice(0)) {
      const { subject, pdfs: attachments } = await readMail(raw);
      assert.equal(attachments.length, 1);
      const xml = Buffer.from(attachments[0]?.bytes ?? []).toString();
      const [, process, version, id] =
        /^\[(\w+)_(\d\d\.\d\d) MessageId=(\w{35})\]$/.exec(subject) ?? [];
      assert.ok(
        xml.includes(`MessageId>${id}<`) && xml.includes(`/${process}/${version}/`),
        subject,
      );
      grid.receive(xml);
    }
  }
  const form = {
    ...IDS,
    domain: DOMAIN,
    user: imap.user,
    password: imap.password,
    certificate: imap.certificate,
    imapHost: imap.host,
    imapPort: imap.starttlsPort,
    smtpHost: imap.host,
    smtpPort: Number(smtp.address.split(':')[1]),
  };
  const stop = () => Promise.all([imap.stop(), smtp.stop()]);
  return Object.assign(state, { grid, form, imap, deliver, answer, stop });
}

export type Eda = Awaited<ReturnType<typeof startEda>>;
