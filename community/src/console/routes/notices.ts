// Telling members of a changed payment plan.
import { z } from 'zod';
import { listNoticeRows, markTold, sendNotices } from '../../mail/notices.js';
import { defineAction, defineQuery } from '../route.js';
import { memberId } from './fields.js';

export const noticeRoutes = {
  notices_list: defineQuery({
    summary: 'Lists the members whose debit or payout differs from what they were last told.',
    scope: 'bank',
    params: z.strictObject({}),
    run: ({ register }) => listNoticeRows(register),
  }),
  notices_send: defineAction({
    summary: 'Mails those members their new payment plan.',
    scope: 'bank',
    params: z.strictObject({}),
    isLong: true,
    describe: () => '',
    run: sendNotices,
  }),
  notices_markTold: defineAction({
    summary: 'Records that a member was told their new payment plan in another way.',
    scope: 'bank',
    params: z.strictObject({ member: memberId }),
    describe: ({ member }) => `member ${member}`,
    run: ({ register }, { member }) => markTold(register, member),
  }),
};
