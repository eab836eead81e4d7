// The view Explorer: the chain's blocks, transactions and accounts, with names from the register.
import { z } from 'zod';
import { describeAccount } from '../../explorer/accounts.js';
import { describeBlock, listBlocks } from '../../explorer/blocks.js';
import { searchChain } from '../../explorer/search.js';
import { describeTransaction } from '../../explorer/transactions.js';
import { defineQuery } from '../route.js';

/** Parameters come from the page's address, so they are text. */
const whole = z.string().regex(/^[0-9]{1,15}$/);
const height = whole.transform(BigInt);

export const explorerRoutes = {
  explorer_blocks: defineQuery({
    params: z.strictObject({ from: height.optional() }),
    run: (office, { from }) => listBlocks(office, from),
  }),
  explorer_search: defineQuery({
    params: z.strictObject({ text: z.string().trim().min(1).max(200) }),
    run: (office, { text }) => searchChain(office, text),
  }),
  explorer_block: defineQuery({
    params: z.strictObject({ height, from: whole.transform(Number).optional() }),
    run: (office, params) => describeBlock(office, params.height, params.from),
  }),
  explorer_transaction: defineQuery({
    params: z.strictObject({ id: z.string().regex(/^[0-9a-f]{64}$/), height: height.optional() }),
    run: describeTransaction,
  }),
  explorer_account: defineQuery({
    params: z.strictObject({ account: z.string().max(100), from: z.string().max(64).optional() }),
    run: (office, { account, from }) => describeAccount(office, account, from),
  }),
};
