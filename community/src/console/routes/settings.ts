// The community's own details and logo, and its operators.
import { readFileSync, statSync } from 'node:fs';
import { z } from 'zod';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { LANGUAGES } from '../../../../bills/src/statement/words.js';
import {
  compactIdentifier,
  isBic,
  isCreditorId,
  readIban,
} from '../../../../formats/src/bank/iban.js';
import { createIssue } from '../../../../formats/src/files/schemaIssue.js';
import { findLogo, readCommunity, writeCommunity, writeLogo } from '../../register/community.js';
import { MAX_FIELD_CHARS } from '../../register/limits.js';
import {
  countInvitations,
  createSignUpLink,
  findRole,
  listOperators,
  ROLES,
  removeOperator,
  withdrawInvitations,
} from '../../access/operators.js';
import { setPublicUrl } from '../../office/reach.js';
import { defineAction, defineQuery, type OperatorContext } from '../route.js';
import { uploadId } from './fields.js';

const MAX_DUE_DAYS = 120;
const MAX_FOOTER_CHARS = 600;

const lines = (most: number) =>
  z
    .string()
    .max(most)
    .transform((text) => text.replace(/\r\n?/g, '\n').trim().normalize('NFC'))
    .refine(
      (text) => !/[^\P{Cc}\n]/u.test(text),
      createIssue(explain('errors.office.controlCharacter')),
    );
const line = lines(MAX_FIELD_CHARS).refine(
  (text) => !text.includes('\n'),
  createIssue(explain('errors.office.oneLine')),
);

const identifier = (
  isValid: (text: string) => boolean,
  kind: 'country' | 'vatId' | 'iban' | 'bic' | 'creditorId',
) =>
  line
    .transform(compactIdentifier)
    .refine(
      (text) => text === '' || isValid(text),
      createIssue(explain('errors.office.badIdentifier', { kind })),
    );

const senderId = line.refine(
  (text) => /^[A-Za-z0-9/?:().,+-]{0,35}$/.test(text),
  createIssue(explain('errors.office.badSenderId')),
);

const details = z.strictObject({
  name: line.refine((text) => text !== '', createIssue(explain('errors.office.nameNeeded'))),
  address: lines(MAX_FIELD_CHARS),
  country: identifier((text) => /^[A-Z]{2}$/.test(text), 'country'),
  vatId: identifier((text) => /^[A-Z]{2}[A-Z0-9.+*-]{2,24}$/.test(text), 'vatId'),
  isSmallBusiness: z.boolean().describe('Whether the small-business exemption from VAT applies.'),
  inputVatFrom: z
    .union([z.literal(''), z.iso.date()])
    .describe('From this day, reports deduct input VAT even if the invoices show no VAT.'),
  iban: identifier((text) => readIban(text) !== undefined, 'iban'),
  bic: identifier(isBic, 'bic'),
  creditorId: identifier(isCreditorId, 'creditorId'),
  holder: line.describe(
    "The holder of the account, if the bank does not use the community's name.",
  ),
  debitSenderId: senderId.describe(
    'Identifies the sender of debit files, if the bank asks for it.',
  ),
  payoutSenderId: senderId.describe('Identifies the sender of payout files.'),
  mail: line.pipe(z.union([z.literal(''), z.email({ pattern: z.regexes.html5Email })])),
  language: z.enum(LANGUAGES),
  dueDays: z
    .int()
    .min(1)
    .max(MAX_DUE_DAYS)
    .describe('An invoice is due this many days after its date.'),
  footer: lines(MAX_FOOTER_CHARS),
});

async function setLogo(context: OperatorContext, upload: string | undefined): Promise<void> {
  if (upload === undefined) return writeLogo(context.register, undefined);
  const { checkLogo, MAX_LOGO_BYTES } = await import('../../invoicePdf/logo.js');
  const { path } = context.findUpload(upload);
  if (statSync(path).size > MAX_LOGO_BYTES) {
    const maxKb = MAX_LOGO_BYTES / 1024;
    throw new ExplainedError('TOO_LARGE', explain('errors.office.logoTooLarge', { maxKb }));
  }
  const logo = readFileSync(path);
  checkLogo(logo);
  writeLogo(context.register, logo);
}

export const settingsRoutes = {
  settings_get: defineQuery({
    summary: "Returns the community's details, its logo and its operators.",
    scope: 'settings',
    params: z.strictObject({}),
    run({ register }) {
      const logo = findLogo(register);
      const type = logo?.[0] === 0xff ? 'jpeg' : 'png';
      const logoUrl = logo && `data:image/${type};base64,${Buffer.from(logo).toString('base64')}`;
      const operators = listOperators(register);
      const auditors = operators.filter((name) => findRole(register, name) === 'auditor');
      const invitations = countInvitations(register);
      return { details: readCommunity(register), logoUrl, operators, auditors, invitations };
    },
  }),
  // The footer and the logo could show another IBAN as well as the field for it.
  settings_save: defineAction({
    summary: "Changes the community's details that are given, and keeps the others.",
    scope: 'settings',
    params: details.partial(),
    needsPassword: true,
    describe: (changes) => Object.keys(changes).join(', '),
    run: ({ register }, changes) => writeCommunity(register, changes),
  }),
  settings_setLogo: defineAction({
    summary: 'Sets the logo on documents, or removes it.',
    scope: 'settings',
    params: z.strictObject({ upload: uploadId.optional() }),
    isLong: true,
    needsPassword: true,
    describe: ({ upload }) => (upload === undefined ? 'removed' : 'replaced'),
    run: (context, { upload }) => setLogo(context, upload),
  }),
  // Members' links and operators' invitations carry their secrets to this address.
  settings_setPublicUrl: defineAction({
    summary: "Sets the public address of the members' pages, or removes it.",
    scope: 'page',
    params: z.strictObject({ url: line.optional() }),
    needsPassword: true,
    describe: ({ url }) => url?.replace(/[^/]*@|[?#].*/g, '') ?? '',
    run: ({ config }, { url }) => setPublicUrl(config, url),
  }),
  settings_invite: defineAction({
    summary: 'Makes a link with which another operator or an auditor signs up.',
    scope: 'page',
    params: z.strictObject({ role: z.enum(ROLES) }),
    needsPassword: true,
    describe: ({ role }) => role,
    run: ({ register, publicUrl, operator }, { role }) => ({
      link: createSignUpLink(register, publicUrl, { role, inviter: operator }),
    }),
  }),
  settings_withdrawInvitations: defineAction({
    summary: 'Withdraws all open invitations of operators.',
    scope: 'page',
    params: z.strictObject({}),
    describe: () => '',
    run: ({ register }) => withdrawInvitations(register),
  }),
  settings_removeOperator: defineAction({
    summary: 'Removes an operator or an auditor.',
    scope: 'page',
    params: z.strictObject({ name: z.string().max(100) }),
    needsPassword: true,
    describe: ({ name }) => name,
    run({ register, operator }, { name }) {
      if (name === operator)
        throw new ExplainedError('USAGE', explain('errors.office.removingSelf'));
      removeOperator(register, name);
    },
  }),
};
