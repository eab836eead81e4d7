// What the page and the commands of a home ask about its phones. These schemas are the truth, as
// those of my/my.ts are. Times are those of the wall clock, ms: phones do not live by the chain's.
import { z } from 'zod';
import { integer, list, text } from '../../../rpc/src/methods/forms.js';
import type { Scope } from '../../../rpc/src/server/access.js';

const phone = z.object({
  id: text('of the phone'),
  name: text('that its owner gave it'),
  since: integer('when it was added'),
  seen: integer('the day on which it was used last'),
});

const none = z.strictObject({});
const scope: Scope = 'trade';

export const PHONE_METHODS = {
  my_phones: {
    scope,
    summary: 'The phones that may open the page of this home in its network.',
    params: none,
    result: z.object({
      phones: list(phone),
      address: text('at which they find the home; null: none has to').nullable(),
      fingerprint: text('how the SHA-256 fingerprint of its certificate begins').nullable(),
      until: integer('how long a code is still good; null: no phone is waited for').nullable(),
    }),
  },
  my_phone_add: {
    scope,
    summary: 'Makes a code for one more phone; the one before is void.',
    params: none,
    result: z.object({
      code: text('digits to type'),
      until: integer('how long it is good'),
      link: text('address with the code, for a QR code'),
      address: text('to type by hand'),
      fingerprint: text('how the SHA-256 fingerprint of the certificate of the home begins'),
    }),
  },
  my_phone_remove: {
    scope,
    summary: 'Puts a phone out: it gets nothing any more.',
    params: z.strictObject({ id: text('of the phone') }),
    result: z.object({ name: text('of the phone') }),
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
