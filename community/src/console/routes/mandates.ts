// The mandate on a member's record.
import { z } from 'zod';
import { formatDay } from '../../../../bills/src/sharing/calendar.js';
import {
  requireMandate,
  resumeMandate,
  revokeMandate,
  saveHolder,
} from '../../mandates/changes.js';
import { findLastDebitDay, findStoredHolder, listMandateEvents } from '../../mandates/mandate.js';
import { MAX_HOLDER_CHARS } from '../../register/limits.js';
import { defineAction, defineQuery } from '../route.js';
import { memberId } from './fields.js';

const ofMember = z.strictObject({ member: memberId });
const createText = (maxChars: number) =>
  z
    .string()
    .trim()
    .max(maxChars)
    .regex(/^\P{Cc}*$/u)
    .default('');
const describe = ({ member }: { readonly member: number }): string => `member ${member}`;

export const mandateRoutes = {
  mandate_get: defineQuery({
    summary: "Returns a member's direct debit mandate, with its state and history.",
    scope: 'members',
    params: ofMember,
    run({ register }, { member }) {
      const lastDay = findLastDebitDay(register, member);
      return {
        ...requireMandate(register, member),
        entered: findStoredHolder(register, member),
        lastDebit: lastDay === undefined ? undefined : formatDay(lastDay),
        history: listMandateEvents(register, member),
      };
    },
  }),
  mandate_save: defineAction({
    summary: "Sets the holder of a member's bank account, where that is someone else.",
    scope: 'members',
    params: ofMember.extend({
      name: createText(MAX_HOLDER_CHARS.name),
      street: createText(MAX_HOLDER_CHARS.street),
      postcode: createText(MAX_HOLDER_CHARS.postcode),
      town: createText(MAX_HOLDER_CHARS.town),
      country: createText(MAX_HOLDER_CHARS.country),
      bic: createText(MAX_HOLDER_CHARS.bic),
    }),
    describe,
    needsPassword: true,
    run: ({ register }, { member, ...holder }) => saveHolder(register, member, holder),
  }),
  mandate_revoke: defineAction({
    summary: "Revokes a member's direct debit mandate.",
    scope: 'members',
    params: ofMember,
    describe,
    needsPassword: true,
    run: ({ register }, { member }) => revokeMandate(register, member),
  }),
  mandate_resume: defineAction({
    summary: 'Resumes direct debits and payouts that a return has stopped.',
    scope: 'members',
    params: ofMember,
    describe,
    needsPassword: true,
    run: ({ register }, { member }) => resumeMandate(register, member),
  }),
};
