// The ledger in the console: balances, a member's account, and opening balances.
import { z } from 'zod';
import { tablesMessages } from '../../../../messages/generated/all/tables.js';
import { LANGUAGES } from '../../../../messages/generated/languages.js';
import { parseDay } from '../../../../bills/src/sharing/calendar.js';
import { nameAccount } from '../../bank/journal.js';
import { CURRENCY_META } from '../../bank/openItems.js';
import { creditItem } from '../../ledger/accounts.js';
import {
  addOpeningItem,
  listOpenings,
  removeOpeningItem,
  setOpeningCash,
} from '../../ledger/opening.js';
import { saveImport } from '../../bank/imports.js';
import { importOpeningList, previewOpeningList } from '../../ledger/openingList.js';
import { listBalances } from '../../ledger/report.js';
import { createLineNamer, listAccountLines } from '../../ledger/statement.js';
import { findToday } from '../../register/community.js';
import type { Office } from '../../register/office.js';
import { readUpload } from '../../importing/uploads.js';
import { defineAction, defineQuery } from '../route.js';
import { memberId, uploadId } from './fields.js';

const date = z.iso.date();
const language = z.enum(LANGUAGES).default('en');
const ofUpload = z.strictObject({ upload: uploadId });

/** An opening item has no document that would name its currency. */
async function noteCurrency({ register, client }: Office): Promise<void> {
  const { currency } = (await client.call('chain_parameters', {})).money;
  register.transact(() => register.writeMeta(CURRENCY_META, currency));
}

export const ledgerRoutes = {
  ledger_balances: defineQuery({
    summary: 'Returns the balance of each ledger account at the end of a day.',
    scope: 'bank',
    isStable: true,
    params: z.strictObject({ date: date.optional().describe('Default: today.'), language }),
    run({ register }, params) {
      const words = tablesMessages[params.language].journal;
      const day = params.date === undefined ? findToday(register) : parseDay(params.date);
      return listBalances(register, day).map((row) => ({
        ...row,
        name: nameAccount(words, row.account),
      }));
    },
  }),
  ledger_account: defineQuery({
    summary: "Lists the entries of a member's account, with the running balance.",
    scope: 'bank',
    isStable: true,
    params: z.strictObject({ member: memberId, language }),
    run({ register }, params) {
      const words = tablesMessages[params.language].journal;
      const lines = listAccountLines(register, params.member);
      const nameLine = createLineNamer(words, lines);
      return lines.map((line) => {
        const kind = nameLine(line);
        const item = line.item === creditItem(params.member) ? '' : line.item;
        return { ...line, item, text: line.isReversal ? words.reversal({ kind }) : kind };
      });
    },
  }),
  ledger_openings: defineQuery({
    summary: 'Lists the opening items and the opening cash.',
    scope: 'bank',
    params: z.strictObject({}),
    run: ({ register }) => listOpenings(register),
  }),
  ledger_addOpening: defineAction({
    summary: 'Adds an open item from the former books.',
    scope: 'bank',
    params: z.strictObject({
      member: memberId,
      number: z.string().trim().max(100).describe("The invoice's number in the former books."),
      cents: z.bigint().describe('In cents; positive where the member owes it.'),
      date,
    }),
    describe: (params) => `member ${params.member}: ${params.cents}`,
    needsPassword: true,
    async run(office, { number: label, date: text, ...item }) {
      await noteCurrency(office);
      addOpeningItem(office.register, { ...item, label, day: parseDay(text) });
    },
  }),
  ledger_previewOpenings: defineQuery({
    summary: 'Checks a list of open items from the former books.',
    scope: 'bank',
    params: ofUpload,
    isLong: true,
    run: ({ register, findUpload }, { upload }) =>
      readUpload(findUpload(upload), (file) => previewOpeningList(register, file)),
  }),
  ledger_importOpenings: defineAction({
    summary: 'Imports a list of open items from the former books.',
    scope: 'bank',
    params: ofUpload,
    describe: () => '',
    needsPassword: true,
    isLong: true,
    async run(office, { upload }) {
      await noteCurrency(office);
      const { register } = office;
      const found = office.findUpload(upload);
      return register.transact(() => {
        const listNumbers = (): string[] =>
          listOpenings(register).items.map(({ number }) => number);
        const known = new Set(listNumbers());
        const result = readUpload(found, (file) => importOpeningList(register, file));
        const { count } = result;
        const marks = JSON.stringify(listNumbers().filter((number) => !known.has(number)));
        if (count > 0) saveImport(register, { name: found.name, kind: 'openings', count, marks });
        return result;
      });
    },
  }),
  ledger_removeOpening: defineAction({
    summary: 'Removes an opening item.',
    scope: 'bank',
    params: z.strictObject({ number: z.string().regex(/^[A-Z0-9-]{1,20}$/) }),
    describe: ({ number }) => number,
    needsPassword: true,
    run: ({ register }, { number }) => removeOpeningItem(register, number),
  }),
  ledger_setCash: defineAction({
    summary: 'Sets the opening balance of the cash box.',
    scope: 'bank',
    params: z.strictObject({ cents: z.bigint().min(0n).describe('In cents.'), date }),
    describe: ({ cents }) => String(cents),
    needsPassword: true,
    run: ({ register }, { cents, date: text }) =>
      setOpeningCash(register, { cents, day: parseDay(text) }),
  }),
};
