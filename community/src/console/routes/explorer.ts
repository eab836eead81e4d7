// The view Explorer: the chain's blocks, transactions and accounts, with names from the register.
import { z } from 'zod';
import { describeAccount } from '../../explorer/accounts.js';
import { describeBlock, listBlocks } from '../../explorer/blocks.js';
import { searchChain } from '../../explorer/search.js';
import { describeTransaction } from '../../explorer/transactions.js';
import { countConfirmedPeriods, describeVerifiers } from '../../explorer/verifiers.js';
import { defineQuery } from '../route.js';
import { CHAIN_MONEY, HEIGHT } from './fields.js';

/** Parameters come from the page's address, so they are text. */
const whole = z.string().regex(/^[0-9]{1,15}$/);
const height = whole.transform(BigInt);

export const explorerRoutes = {
  explorer_blocks: defineQuery({
    summary: 'Lists blocks, newest first, with empty ones grouped.',
    scope: 'read',
    units: { tip: HEIGHT, lowest: HEIGHT, older: HEIGHT },
    params: z.strictObject({ from: height.optional().describe('The `older` of the page before.') }),
    run: (office, { from }) => listBlocks(office, from),
  }),
  explorer_confirmed: defineQuery({
    summary: 'Counts the settled and the confirmed periods of yesterday and today.',
    scope: 'read',
    params: z.strictObject({}),
    run: countConfirmedPeriods,
  }),
  explorer_verifiers: defineQuery({
    summary:
      'Lists the households drawn for the newest periods, and how often validators are drawn.',
    scope: 'read',
    params: z.strictObject({}),
    run: describeVerifiers,
  }),
  explorer_search: defineQuery({
    summary: 'Finds a block, a transaction, an account or a member.',
    scope: 'read',
    params: z.strictObject({ text: z.string().trim().min(1).max(200) }),
    run: (office, { text }) => searchChain(office, text),
  }),
  explorer_block: defineQuery({
    summary: 'Describes a block, with one page of its transactions.',
    scope: 'read',
    units: { tip: HEIGHT },
    params: z.strictObject({
      height,
      from: whole.transform(Number).optional().describe('The `next` of the page before.'),
    }),
    run: (office, params) => describeBlock(office, params.height, params.from),
  }),
  explorer_transaction: defineQuery({
    summary: 'Describes a transaction, and the money that it moved.',
    scope: 'read',
    units: { available: CHAIN_MONEY, locked: CHAIN_MONEY },
    params: z.strictObject({ id: z.string().regex(/^[0-9a-f]{64}$/), height: height.optional() }),
    run: describeTransaction,
  }),
  explorer_account: defineQuery({
    summary: 'Describes an account, with one page of its journal.',
    scope: 'read',
    units: { available: CHAIN_MONEY, locked: CHAIN_MONEY, arrears: CHAIN_MONEY },
    params: z.strictObject({
      account: z.string().max(100),
      from: z.string().max(64).optional().describe('The `older` of the page before.'),
    }),
    run: (office, { account, from }) => describeAccount(office, account, from),
  }),
};
