// A mail provider on loopback that needs a sign-in, and takes only so many mails in an hour.
import { HOUR_MS } from '../../core/src/time.js';
import { mailServer } from '../../home/test/alertServers.js';

export const refuse = (responseCode: number, text: string): Error =>
  Object.assign(new Error(text), { responseCode });

/** A web host's quota with a permanent code. Its words differ from mail to mail. */
export const refuseOverQuota = (address: string, queueId: number): Error =>
  refuse(554, `5.7.0 <${address}>: your allowance is used up (id ${queueId.toString(36)}Qx)`);

export async function startProvider(t: { after(stop: () => unknown): void }, now: () => number) {
  const state = {
    perHour: Number.POSITIVE_INFINITY,
    overLimit: (_address: string, _queueId: number): Error =>
      refuse(450, 'Requested mail action not taken: mailbox unavailable'),
    /** Whether the limit is answered to the recipient, or after the mail's last line. */
    limitsAt: 'RCPT' as 'RCPT' | 'DATA',
    /** The addresses that the user may send from. */
    senders: ['office@example.org'],
    /** What the server answers to single addresses. */
    refusals: new Map<string, Error>(),
    /** Delays the answer to a mail's last line. */
    scan: async (): Promise<void> => undefined,
    signIns: 0,
    attempts: 0,
    accepted: [] as { address: string; ms: number }[],
  };
  function checkLimit(command: typeof state.limitsAt, address: string): Error | undefined {
    const recent = state.accepted.filter(({ ms }) => ms > now() - HOUR_MS);
    const isOver = command === state.limitsAt && recent.length >= state.perHour;
    return isOver ? state.overLimit(address, state.attempts) : undefined;
  }
  /** Like Postfix, it refuses a sender only when it is given a recipient. */
  const checkSender = (from: string): Error | undefined =>
    state.senders.includes(from)
      ? undefined
      : refuse(553, `5.7.1 <${from}>: Sender address rejected: not owned by user office`);
  const server = await mailServer(
    {
      disableReverseLookup: true,
      logger: false,
      onAuth({ password }, _, done) {
        state.signIns++;
        const refusal = password === 'mail secret' ? null : refuse(535, `${password} is wrong`);
        done(refusal, { user: 'u' });
      },
      onRcptTo({ address }, { envelope: { mailFrom } }, done) {
        state.attempts++;
        const from = mailFrom ? mailFrom.address : '';
        done(checkSender(from) ?? checkLimit('RCPT', address) ?? state.refusals.get(address));
      },
    },
    async (recipients) => {
      await state.scan();
      const refusal = checkLimit('DATA', `${recipients}`);
      if (!refusal) state.accepted.push(...recipients.map((address) => ({ address, ms: now() })));
      return refusal;
    },
  );
  t.after(() => server.stop());
  const settings = {
    host: '127.0.0.1',
    port: Number(server.address.split(':')[1]),
    security: 'starttls',
    allowSelfSigned: true,
    user: 'office',
    password: 'mail secret',
    from: 'office@example.org',
  } as const;
  return Object.assign(state, { settings, got: server.got });
}
