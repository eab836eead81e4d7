// The methods for alerts, payouts, the recovery file, moving out and the first day. They are part
// of SETUP_METHODS (methods.ts).
import { z } from 'zod';
import { SUBJECTS, type Subject } from '../../../client/src/audit/difference.js';
import {
  NOTICE_LEVELS,
  type NoticeKind,
  VALUE_UNITS,
} from '../../../client/src/notices/notices.js';
import {
  account,
  accountText,
  flag,
  hash,
  integer,
  list,
  signed,
  text,
} from '../../../rpc/src/methods/forms.js';

const none = z.strictObject({});
const OWN_TOKEN = " Needs the home's own token.";

const channel = z.enum(['mail', 'mqtt', 'webhook']).describe('alert channel');
const short = (about: string) => z.string().min(1).max(300).describe(about).optional();

const alertChannel = z.object({
  channel,
  server: text('mail, mqtt: address of the server').optional(),
  user: text('mail, mqtt: user name').optional(),
  from: text('mail: sender').optional(),
  to: text('mail: recipient').optional(),
  format: z.enum(['json', 'text']).describe('webhook: format of the body').optional(),
  hasCertificate: flag('true: the channel trusts only a certificate that the owner gave'),
});

const alerts = z.object({
  channels: list(alertChannel).describe('the channels that are set up'),
  broker: text('address of the MQTT broker that the installation offers; null: none').nullable(),
});

const payoutRequest = {
  key: z
    .string()
    .regex(/^[\w-]{8,64}$/)
    .describe('8 to 64 letters, digits, - and _ that the caller chooses anew for each payout'),
  amount: integer('money in base units; whole cents'),
};

const payout = z.object({
  key: text('key of the request'),
  id: hash('id of the transaction'),
  amount: integer('money in base units'),
  at: integer('time of the request, chain ms'),
  state: z
    .enum(['pending', 'booked', 'failed'])
    .describe('booked: the money has left the account; failed: it has not and will not'),
});

const moveOut = z.object({
  state: z.enum(['none', 'started', 'finished']).describe('how far the household has moved out'),
  isInvoiced: flag('true: a `sharing` community, in which the account holds no money'),
  isPaused: flag('true: the home places no new orders'),
  hasMandate: flag('true: an aggregator may still bid for the home'),
  openUntil: integer(
    "when the last of the home's orders and contracts is settled, chain ms; null: none is open",
  ).nullable(),
  available: signed('money available for a payout'),
  locked: integer('money locked for orders and contracts'),
  arrears: integer('money that the account owes'),
  reading: z
    .object({
      at: integer('chain ms'),
      importWh: integer('import register'),
      exportWh: integer('export register'),
    })
    .nullable()
    .describe('the newest meter reading, or the last one once finished; null: there is none'),
  billedUntil: integer(
    'when the last period is settled, chain ms; null: the operator has not ended the meter',
  ).nullable(),
});

const firstStep = z.object({
  step: z.enum(['meter', 'reading', 'money', 'order', 'settlement', 'bill']).describe('the step'),
  isDone: flag('true: it has happened'),
  at: integer(
    'when it is expected if the meter works from now on, chain ms; null: it is done, or it waits ' +
      'for a person',
  ).nullable(),
});

const findingFile = z
  .object({ name: text('file name'), text: text('content') })
  .describe('the file from which `busbar verify` repeats the finding')
  .optional();

const holdings = z.object({
  balance: signed('available and locked money and claims on others, less arrears'),
  importWh: signed('all energy that was billed as drawn'),
  exportWh: signed('all energy that was billed as fed in'),
});

const alarms = z.object({
  agreedMs: integer('when the balance last agreed with the bills, chain ms').optional(),
  omissions: list(z.enum(['meter', 'order', 'unwound', 'events', 'earlier', 'share'])).describe(
    'why parts of the bills of the last day could not be checked',
  ),
  confirmation: z
    .object({
      neighbours: z.number().describe('the neighbours whose signatures the home follows'),
      signers: z.number().describe('those who have signed its history within two days'),
      settled: z.number().describe('the settled periods of yesterday and today, in UTC'),
      confirmed: z.number().describe('those of them that are confirmed'),
      beginsMs: z
        .number()
        .describe('while none is confirmed: the earliest time at which one can be, chain ms')
        .optional(),
      countedBy: z
        .enum(['home', 'operator'])
        .describe(
          'whose figures `settled` and `confirmed` are; home: it has verified the signatures',
        ),
      missing: list(
        z.object({
          account: accountText('the household'),
          nickname: text('the name that it chose; empty: none'),
        }),
      ).describe('the known neighbours who have not signed for two days'),
    })
    .describe('absent unless households countersign')
    .optional(),
  bill: z
    .object({
      count: z.number().describe('the number of figures that differ'),
      differences: list(
        z.object({
          subject: z.enum(Object.keys(SUBJECTS) as Subject[]),
          isLimit: flag('true: `expected` is a limit that `found` passes'),
          expected: signed('the right value'),
          found: signed('the value on the chain'),
          startMs: integer('start of the delivery period, chain ms').optional(),
        }),
      ).describe('the first ten'),
      file: findingFile,
    })
    .optional(),
  chain: z
    .object({
      other: z
        .object({
          height: integer('pass it to `my_trust` to accept the other chain'),
          hash: text('hash of that block, hex'),
          before: holdings.describe('on the chain that the home had verified').optional(),
          after: holdings.describe('on the other chain').optional(),
        })
        .optional(),
      file: findingFile,
    })
    .describe('blocks that the home had verified are lost or replaced')
    .optional(),
});

const notice = z.object({
  id: text('for `my_acknowledge`; it changes when the entry grows'),
  kind: z.enum(Object.keys(NOTICE_LEVELS) as NoticeKind[]).describe('later releases may add kinds'),
  level: z
    .enum(['notice', 'warning'])
    .describe("notice: an operator's act; warning: the home could not prove something"),
  atMs: integer('when it first happened, chain ms'),
  count: z.number().describe('how many notices add up in this entry'),
  amount: integer('what they have cost the household, in base units'),
  energyWh: integer('the energy that they concern'),
  values: z
    .record(z.string(), z.object({ unit: z.enum(VALUE_UNITS), value: text('in base units') }))
    .describe('further values of the newest one, by name'),
});

const keyPassword = z
  .string()
  .max(1000)
  .describe('password of the keys, if they have one')
  .optional();

export const HOUSEHOLD_METHODS = {
  my_alerts: {
    scope: 'operate',
    summary: `Lists the alert channels, without their secrets.${OWN_TOKEN}`,
    params: none,
    result: alerts,
  },
  my_alert_set: {
    scope: 'operate',
    summary:
      'Sets up an alert channel, or replaces it. A secret or certificate that is left out is ' +
      `kept while the server and user stay the same.${OWN_TOKEN}`,
    params: z.strictObject({
      channel,
      server: short('mail: smtp:// or smtps://HOST:PORT; mqtt: mqtt:// or mqtts://HOST:PORT'),
      user: short('mail, mqtt: user name'),
      from: short('mail: sender'),
      to: short('mail: recipient'),
      format: alertChannel.shape.format,
      secret: z
        .string()
        .regex(/^[^\r\n]{1,1000}$/)
        .describe("the user's password, or the address of the webhook")
        .optional(),
      certificate: z.string().max(65_536).describe('the only certificate to trust, PEM').optional(),
      useBroker: flag('mqtt: use the broker that the installation offers').optional(),
    }),
    result: alerts,
  },
  my_alert_test: {
    scope: 'operate',
    summary: `Sends a test message through an alert channel.${OWN_TOKEN}`,
    params: z.strictObject({ channel }),
    result: z.object({
      problem: text('in English: why it was not sent; null: it was').nullable(),
      isUntrusted: flag("true: the server's certificate was refused"),
    }),
  },
  my_alert_remove: {
    scope: 'operate',
    summary: `Removes an alert channel with its secret.${OWN_TOKEN}`,
    params: z.strictObject({ channel }),
    result: alerts,
  },
  my_payout: {
    scope: 'operate',
    summary:
      'Requests a payout to the bank. A request with the key of one of the last 20 payouts pays ' +
      `nothing again and returns that payout, also after a restart.${OWN_TOKEN}`,
    params: z.strictObject(payoutRequest),
    result: z.object({ payout }),
  },
  my_payouts: {
    scope: 'operate',
    summary: `Lists the last 20 payouts of my_payout, newest first.${OWN_TOKEN}`,
    params: none,
    result: z.object({ payouts: list(payout) }),
  },
  my_recovery: {
    scope: 'operate',
    summary: `Returns whether the newest recovery file has the current settings.${OWN_TOKEN}`,
    params: none,
    result: z.object({
      savedAt: integer('when it was made, UTC ms; null: no file has the settings').nullable(),
      isCurrent: flag('false: there is none, it is unencrypted, or settings have changed since'),
      isUnencrypted: flag('true: it is a file of release 0.10.0 or earlier, without a passphrase'),
      needsPassword: flag('true: the keys have a password, which the next two methods need'),
    }),
  },
  my_recovery_passphrase: {
    scope: 'operate',
    summary: `Returns the passphrase that opens every recovery file of this home.${OWN_TOKEN}`,
    params: z.strictObject({ password: keyPassword }),
    result: z.object({ passphrase: text('keep it apart from the files') }),
  },
  my_recovery_file: {
    scope: 'operate',
    summary: `Returns an encrypted recovery file, with the home's keys and settings.${OWN_TOKEN}`,
    params: z.strictObject({
      passphrase: z.string().max(100).describe('from my_recovery_passphrase'),
      password: keyPassword,
    }),
    result: z.object({ name: text('suggested file name'), text: text('content of the file') }),
  },
  my_alarms: {
    scope: 'operate',
    summary: `Returns what the home has found wrong, and what it could not check.${OWN_TOKEN}`,
    params: none,
    result: alarms,
  },
  my_dismiss: {
    scope: 'operate',
    summary: `Ends the alarm about wrong bills. The saved findings stay.${OWN_TOKEN}`,
    params: none,
    result: z.object({ dismissed: flag('false: there was no such alarm') }),
  },
  my_notices: {
    scope: 'read',
    summary: 'Lists the notices and warnings that the owner has not acknowledged, oldest first.',
    params: none,
    result: z.object({ notices: list(notice) }),
  },
  my_acknowledge: {
    scope: 'operate',
    summary: `Ends notices and warnings.${OWN_TOKEN}`,
    params: z.strictObject({
      ids: z.array(z.string().max(500)).max(1000).describe('from `my_notices`'),
    }),
    result: z.object({ acknowledged: z.number().describe('how many of them still stood') }),
  },
  my_neighbour_gone: {
    scope: 'operate',
    summary:
      'Stops expecting the signatures of a missing neighbour. If it is on a later roster, the ' +
      `home follows it as a new one.${OWN_TOKEN}`,
    params: z.strictObject({ account: account('one of `confirmation.missing` in my_alarms') }),
    result: z.object({ forgotten: flag('false: that household was not missing') }),
  },
  my_trust: {
    scope: 'operate',
    summary: `Sets the checkpoint from which the home verifies the chain again.${OWN_TOKEN}`,
    params: z.strictObject({
      height: z.string().max(100).describe('height of the block, from the operator'),
      hash: z.string().max(100).describe('hash of that block, hex'),
    }),
    result: z.object({ saved: flag('always true') }),
  },
  my_move_out: {
    scope: 'operate',
    summary: `Returns how far the household has moved out, and what is still open.${OWN_TOKEN}`,
    params: none,
    result: moveOut,
  },
  my_move_out_set: {
    scope: 'operate',
    summary:
      'Changes the state of moving out. `started` pauses trading. `finished` needs every order ' +
      'and contract to be settled, and stops the meter and the devices. `none` undoes both. ' +
      `Nothing is deleted.${OWN_TOKEN}`,
    params: z.strictObject({
      state: moveOut.shape.state,
      payout: z
        .strictObject(payoutRequest)
        .describe('with `finished`: as for my_payout')
        .optional(),
    }),
    result: z.object({ state: moveOut.shape.state }),
  },
  my_first_day: {
    scope: 'read',
    summary: 'Returns the first steps of a new home, with the times at which they are expected.',
    params: none,
    result: z.object({
      steps: list(firstStep).describe('in order; empty: the first day is over'),
      isMovedOut: flag('true: the household has finished moving out'),
    }),
  },
} as const;

export type AlertChannel = z.input<typeof alertChannel>;
export type Alarms = z.input<typeof alarms>;
export type ListedNotice = z.input<typeof notice>;
export type Payout = z.input<typeof payout>;
export type MoveOut = z.input<typeof moveOut>;
export type FirstStep = z.input<typeof firstStep>;
