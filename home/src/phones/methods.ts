// What the page and the commands of a home ask about its phones. These schemas are the truth, as
// those of my/my.ts are. Times are those of the wall clock, ms: phones do not live by the chain's.
import { z } from 'zod';
import { integer, list, text } from '../../../rpc/src/methods/forms.js';
import type { Scope } from '../../../rpc/src/server/access.js';

const phone = z.object({
  id: text('id of the phone'),
  name: text('name that the owner gave the phone'),
  since: integer('when the phone was paired'),
  seen: integer('the day on which the phone was last used'),
});

const none = z.strictObject({});
const scope: Scope = 'trade';

export const PHONE_METHODS = {
  my_phones: {
    scope,
    summary: "Lists the phones that may open this home's web UI on the local network.",
    params: none,
    result: z.object({
      phones: list(phone),
      address: text(
        'address at which phones reach the home; null: the home is not listening for phones',
      ).nullable(),
      fingerprint: text("start of the SHA-256 fingerprint of the home's certificate").nullable(),
      until: integer('when the pairing code expires; null: no pairing is in progress').nullable(),
    }),
  },
  my_phone_add: {
    scope,
    summary: 'Creates a pairing code for one more phone and invalidates the previous code.',
    params: none,
    result: z.object({
      code: text('pairing code to type on the phone'),
      until: integer('when the pairing code expires'),
      link: text('address that includes the code, for a QR code'),
      address: text('address to type by hand'),
      fingerprint: text("start of the SHA-256 fingerprint of the home's certificate"),
    }),
  },
  my_phone_remove: {
    scope,
    summary: 'Removes a phone and revokes its access.',
    params: z.strictObject({ id: text('id of the phone') }),
    result: z.object({ name: text('name of the phone') }),
  },
};

type Table = typeof PHONE_METHODS;

/** Questions and answers by the name of the method, as JSON. */
export type PhoneMethods = {
  readonly [M in keyof Table]: {
    readonly params: z.input<Table[M]['params']>;
    readonly result: z.input<Table[M]['result']>;
  };
};

export type PhoneKeeper = {
  readonly [M in keyof Table]: (
    asked: z.output<Table[M]['params']>,
  ) => PhoneMethods[M]['result'] | Promise<PhoneMethods[M]['result']>;
};
