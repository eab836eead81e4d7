// What the operator enters to set EDA up.
import { z } from 'zod';
import { createIssue } from '../../../formats/src/files/schemaIssue.js';
import { explain } from '../../../messages/src/explanation.js';
import { createServerFields, MAX_SETTING_CHARS } from '../inbox/source.js';
import { MAX_GRID_OPERATORS } from './limits.js';

export const IMAPS_PORT = 993;
const SUBMISSION_PORT = 587;

/** People copy identifiers with spaces, and in either case. */
const defineId = (form: RegExp, field: 'partner' | 'community' | 'operator') =>
  z
    .string()
    .max(MAX_SETTING_CHARS)
    .overwrite((text) => text.replace(/\s/g, '').toUpperCase())
    .refine((text) => form.test(text), createIssue(explain('errors.eda.badId', { field })));

const { host, port, user, certificate } = createServerFields(IMAPS_PORT);

export const setUpForm = z.strictObject({
  partnerId: defineId(/^[A-Z]{2}\d{6}$/, 'partner').describe('Such as RC100001.'),
  communityId: defineId(/^AT[0-9A-Z]{31}$/, 'community').describe('It has 33 characters.'),
  gridOperators: z
    .array(defineId(/^AT\d{6}$/, 'operator'))
    .min(1)
    .max(MAX_GRID_OPERATORS)
    .describe('Such as AT001000.'),
  domain: host.default('edanet.at').describe('Of the mail addresses within EDA.'),
  user,
  password: z
    .string()
    .max(MAX_SETTING_CHARS)
    .optional()
    .describe('Left out, the stored one stays unless a server or the user changes.'),
  imapHost: host,
  imapPort: port.describe('993 uses TLS, and any other STARTTLS.'),
  smtpHost: host,
  smtpPort: createServerFields(SUBMISSION_PORT).port.describe(
    '465 uses TLS, and any other STARTTLS.',
  ),
  certificate,
});
export type Form = z.output<typeof setUpForm>;
