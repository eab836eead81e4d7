// The view Explorer: the chain's blocks, transactions and accounts, with names from the register.
import { z } from 'zod';
import { EXPLORER_QUERIES as QUERIES } from '../../explorer/queries.js';
import type { ChainSource } from '../../explorer/source.js';
import { listInvited } from '../../neighbours/invitations.js';
import { readCommunity } from '../../register/community.js';
import { listMembers } from '../../register/members.js';
import type { Office } from '../../register/office.js';
import { defineQuery } from '../route.js';
import { CHAIN_MONEY, CHAIN_PRICE, HEIGHT } from './fields.js';

/** Parameters come from the page's address, so they are text. */
const whole = z.string().regex(/^[0-9]{1,15}$/);
const account = z.string().max(100);

const TRADE_UNITS = { price: CHAIN_PRICE, amount: CHAIN_MONEY };

/** Runs a query with the names of the register. */
const addNames =
  <Params, Result>(query: (source: ChainSource, params: Params) => Result) =>
  ({ client, register }: Office, params: Params): Result => {
    const machines = new Map(listInvited(register).map(({ label, name }) => [label, name]));
    const given = { members: listMembers(register), machines, zone: readCommunity(register).zone };
    return query({ client, given }, params);
  };

export const explorerRoutes = {
  explorer_blocks: defineQuery({
    summary: 'Lists blocks, newest first, with empty ones grouped.',
    scope: 'read',
    units: { tip: HEIGHT, lowest: HEIGHT, older: HEIGHT },
    params: z.strictObject({ from: whole.optional().describe('The `older` of the page before.') }),
    run: addNames(QUERIES.explorer_blocks),
  }),
  explorer_confirmed: defineQuery({
    summary: 'Counts the settled and the confirmed periods of yesterday and today.',
    scope: 'read',
    params: z.strictObject({}),
    run: ({ client }) => QUERIES.explorer_confirmed({ client }),
  }),
  explorer_verifiers: defineQuery({
    summary:
      'Lists the households drawn for the newest periods, and how often validators are drawn.',
    scope: 'read',
    params: z.strictObject({}),
    run: addNames(QUERIES.explorer_verifiers),
  }),
  explorer_search: defineQuery({
    summary: 'Finds a block, a transaction, an account or a member.',
    scope: 'read',
    params: z.strictObject({ text: z.string().trim().min(1).max(200) }),
    run: addNames(QUERIES.explorer_search),
  }),
  explorer_block: defineQuery({
    summary: 'Describes a block, with one page of its transactions.',
    scope: 'read',
    units: { tip: HEIGHT, ...TRADE_UNITS },
    params: z.strictObject({
      height: whole,
      from: whole.optional().describe('The `next` of the page before.'),
    }),
    run: addNames(QUERIES.explorer_block),
  }),
  explorer_transaction: defineQuery({
    summary: 'Describes a transaction, its trades, and the money that it moved.',
    scope: 'read',
    units: { available: CHAIN_MONEY, locked: CHAIN_MONEY, ...TRADE_UNITS },
    params: z.strictObject({ id: z.string().regex(/^[0-9a-f]{64}$/), height: whole.optional() }),
    run: addNames(QUERIES.explorer_transaction),
  }),
  explorer_account: defineQuery({
    summary: 'Describes an account, with one page of its journal.',
    scope: 'read',
    units: { available: CHAIN_MONEY, locked: CHAIN_MONEY, arrears: CHAIN_MONEY, ...TRADE_UNITS },
    params: z.strictObject({
      account,
      from: z.string().max(64).optional().describe('The `older` of the page before.'),
    }),
    run: addNames(QUERIES.explorer_account),
  }),
  explorer_trail: defineQuery({
    summary: 'Follows the trade of two households in one period, from their bids to the payment.',
    scope: 'read',
    units: { paid: CHAIN_MONEY, ...TRADE_UNITS },
    params: z.strictObject({
      market: z.string().max(100),
      period: whole,
      account,
      other: account
        .optional()
        .describe("By default, the other party of the account's largest trade."),
    }),
    run: addNames(QUERIES.explorer_trail),
  }),
};
