// The explorer's queries by name. The console and a neighbour's page answer them on their server,
// and the web UI of a node or demo in the browser. Parameters come from the page's address, so they
// are text.
import { describeAccount } from './accounts.js';
import { describeBlock, listBlocks } from './blocks.js';
import { searchChain } from './search.js';
import { describeTrail } from './trail.js';
import { describeTransaction } from './transactions.js';
import { countConfirmedPeriods, describeVerifiers } from './verifiers.js';

export const EXPLORER_QUERIES = {
  explorer_blocks: listBlocks,
  explorer_confirmed: countConfirmedPeriods,
  explorer_verifiers: describeVerifiers,
  explorer_search: searchChain,
  explorer_block: describeBlock,
  explorer_transaction: describeTransaction,
  explorer_account: describeAccount,
  explorer_trail: describeTrail,
};

export type ExplorerQuery = keyof typeof EXPLORER_QUERIES;
