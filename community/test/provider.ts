// A mail provider on loopback that needs a sign-in, and takes only so many mails in an hour.
import { HOUR_MS } from '../../core/src/time.js';
import { mailServer } from '../../home/test/alertServers.js';

export const refuse = (responseCode: number, text: string): Error =>
  Object.assign(new Error(text), { responseCode });

export async function startProvider(t: { after(stop: () => unknown): void }, now: () => number) {
  const state = {
    perHour: Number.POSITIVE_INFINITY,
    overLimit: refuse(450, 'Requested mail action not taken: mailbox unavailable'),
    /** What the server answers to single addresses. */
    refusals: new Map<string, Error>(),
    signIns: 0,
    accepted: [] as { address: string; ms: number }[],
  };
  const server = await mailServer({
    disableReverseLookup: true,
    logger: false,
    onAuth({ password }, _, done) {
      state.signIns++;
      done(password === 'mail secret' ? null : refuse(535, `${password} is wrong`), { user: 'u' });
    },
    onRcptTo({ address }, _, done) {
      const recent = state.accepted.filter(({ ms }) => ms > now() - HOUR_MS);
      const refusal =
        recent.length >= state.perHour ? state.overLimit : state.refusals.get(address);
      if (refusal === undefined) state.accepted.push({ address, ms: now() });
      done(refusal);
    },
  });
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
