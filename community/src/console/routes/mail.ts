// The mail server, and mailing invoices.
import { z } from 'zod';
import { resendDocument, sendRun, sendTestMail } from '../../mail/send.js';
import { SECURITIES, showMailSettings, writeMailSettings } from '../../register/mailSettings.js';
import { defineAction, defineQuery } from '../route.js';
import { documentNumber } from './billing.js';
import { LANGUAGES } from '../../../../messages/generated/languages.js';
import { MAX_MAIL_TEXT_CHARS, readMailTexts, writeMailTexts } from '../../mail/texts.js';

const MAX_CHARS = 254;
const MAX_URL_CHARS = 2000;
const MAX_PORT = 65_535;

const text = z.string().max(MAX_MAIL_TEXT_CHARS).default('');
const address = z.email({ pattern: z.regexes.html5Email }).max(MAX_CHARS);

export const mailRoutes = {
  mail_settings: defineQuery({
    summary: 'Returns the settings of the mail server, without its password.',
    scope: 'settings',
    params: z.strictObject({}),
    run: ({ register }) => ({ settings: showMailSettings(register) }),
  }),
  mail_setSettings: defineAction({
    summary: 'Sets the mail server.',
    scope: 'settings',
    params: z.strictObject({
      host: z
        .string()
        .trim()
        .toLowerCase()
        .max(MAX_CHARS)
        .regex(/^[a-z0-9._:-]+$/),
      port: z.int().min(1).max(MAX_PORT),
      security: z.enum(SECURITIES),
      allowSelfSigned: z.boolean().default(false),
      user: z.string().trim().max(MAX_CHARS).default(''),
      password: z
        .string()
        .max(MAX_CHARS)
        .optional()
        .describe('Left out, the stored one stays unless the host or the user changes.'),
      from: address,
      treasurer: z
        .union([address, z.literal('')])
        .optional()
        .describe('Where Busbar reports what needs the treasurer; empty for nowhere.'),
      consoleUrl: z
        .url({ protocol: /^https?$/ })
        .max(MAX_URL_CHARS)
        .optional()
        .describe('The address of the console in those mails, while the pages are not published.'),
    }),
    needsPassword: true,
    describe: ({ host, port }) => `${host}:${port}`,
    run({ register }, settings) {
      writeMailSettings(register, settings);
      return { settings: showMailSettings(register) };
    },
  }),
  mail_texts: defineQuery({
    summary: 'Returns the wording of mails in one language.',
    scope: 'settings',
    params: z.strictObject({ language: z.enum(LANGUAGES) }),
    run: ({ register }, { language }) => readMailTexts(register, language),
  }),
  mail_setTexts: defineAction({
    summary: 'Changes the wording of mails in one language; an empty text restores the default.',
    scope: 'settings',
    params: z.strictObject({
      language: z.enum(LANGUAGES),
      subject: text,
      opening: text,
      reminder: text,
      closing: text,
    }),
    needsPassword: true,
    describe: () => '',
    run: ({ register }, { language, ...texts }) => writeMailTexts(register, language, texts),
  }),
  mail_test: defineAction({
    summary: "Sends a test mail to the community's own address.",
    scope: 'settings',
    params: z.strictObject({}),
    isLong: true,
    describe: () => '',
    run: async ({ register }) => ({ to: await sendTestMail(register) }),
  }),
  mail_send: defineAction({
    summary:
      'Mails the documents of a run that have not been sent yet; deferred ones follow later.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({
      run: z.int().positive(),
      includesUncertain: z
        .boolean()
        .optional()
        .describe('Also repeats mails that may have left already.'),
    }),
    isLong: true,
    describe: ({ run, includesUncertain }) => `run ${run}${includesUncertain ? ', again' : ''}`,
    run: sendRun,
  }),
  mail_resend: defineAction({
    summary: 'Mails one document again.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({ number: documentNumber }),
    isLong: true,
    describe: ({ number }) => number,
    run: (office, { number }) => resendDocument(office, number),
  }),
};
