// Every maximum in the system, with the relations between them asserted on import.
// Limits that a chain may choose are parameters (params.ts); these are the same for every node.
import { assert } from './assert.js';

const KIB = 1024;
const MIB = 1024 * KIB;

/** Validators of a set; upper end of the parameter maxValidators. */
export const MAX_VALIDATORS = 1000;
/** A header takes about 500 bytes. */
export const MAX_HEADER_BYTES = 1 * KIB;
/** A certificate that every validator signed. */
export const MAX_CERTIFICATE_BYTES = 72 * KIB;
/** Upper end of the parameter maxBlockBytes. */
export const MAX_BLOCK_BYTES = 4_000_000;
/** A whole block: transactions with their lengths, header, certificate, system transactions. */
export const MAX_ENCODED_BLOCK_BYTES = MAX_BLOCK_BYTES + 512 * KIB;
/** Upper end of the parameter maxTxBytes. */
export const MAX_TX_BYTES = 64 * KIB;
/** Ordinary transactions in a block, whatever their size. */
export const MAX_TXS_PER_BLOCK = 20_000;
/** One message on a direct stream between validators. */
export const MAX_DIRECT_MESSAGE_BYTES = 5 * MIB;
/** One gossip message; a batch of transactions stays below it. */
export const MAX_GOSSIP_BYTES = 1 * MIB;
/** Transactions in one gossip message. */
export const MAX_GOSSIP_BATCH = 500;
/** Ids in one Open message. */
export const MAX_OPEN_IDS = 64;
/** Pending transactions that a node holds, and their bytes. */
export const MEMPOOL_MAX_TXS = 20_000;
export const MEMPOOL_MAX_BYTES = 32 * MIB;
/** Markets of a chain. */
export const MAX_MARKETS = 64;
/** Accounts that the genesis file may open. */
export const MAX_ACCOUNTS_AT_GENESIS = 100_000;
/** Boundary transactions in a block. */
export const MAX_SYSTEM_TXS_PER_BLOCK = 1024;
/** Body of one JSON-RPC request, and how many calls a batch holds. */
export const RPC_MAX_BODY_BYTES = 1 * MIB;
export const RPC_MAX_BATCH = 1000;
/** Items in one page of an answer. */
export const RPC_PAGE = 100;
/** Meters of feeders of which a node keeps the last finding, for the page of its operator. */
export const MAX_FEEDER_FINDINGS = 64;
/** Meters that one such finding names. */
export const MAX_FEEDER_SUSPECTS = 20;
/** Letters of each name in it. */
export const MAX_FINDING_NAME = 64;
/** Moments of one question for running totals. */
export const MAX_TOTALS = 64;
/** Likewise for all homes together: each moment is a look-up a home. */
export const MAX_COMMUNITY_TOTALS = 40;
/** Periods that a node adds up at once for a chain without running totals: a month of quarters. */
export const MAX_BILL_PERIODS = 3000n;
/** Arrays and objects within each other in a request. */
export const RPC_MAX_DEPTH = 32;
/** Answers of one batch. */
export const RPC_MAX_REPLY_BYTES = 32 * MIB;
/** How long a client of JSON-RPC may take to send a request, its body included. */
export const RPC_SENDING_MS = 15_000;
/** Connections of all clients of JSON-RPC. */
export const RPC_MAX_CONNECTIONS = 1000;
/** WebSockets of one token. */
export const RPC_MAX_SOCKETS = 64;
/**
 * How often a node asks a WebSocket whether its client is there; one without an answer by the next
 * time is ended. And how long a client that follows events waits for a sign of its node.
 */
export const RPC_PING_MS = 30_000;
/** How long the typed client waits for an answer. */
export const RPC_ANSWER_MS = 60_000;
/** Calls under way on one WebSocket; above it, no more are read. */
export const RPC_MAX_CALLS = 64;
/** Bytes that may wait for a slow reader of a WebSocket before more is made for it. */
export const RPC_MAX_UNREAD_BYTES = 1 * MIB;
/** Subscriptions of one WebSocket. */
export const RPC_MAX_SUBSCRIPTIONS = 64;
/** Part of the event loop that all clients have together, in equal parts (decision 0018). */
export const RPC_SHARE_PERCENT = 25;
/** Time of the event loop that a token may use at once, if it was quiet before. */
export const RPC_BURST_MS = 100;
/** How long a call waits for its turn before it is refused. */
export const RPC_PATIENCE_MS = 2000;
/** Charged for a request of HTTP: 126 us in a warm process, up to 750 in a fresh one. */
export const RPC_REQUEST_US = 300;
/**
 * And for a transaction or a question for status. Not measured: on a busy machine transactions were
 * refused because others had the core.
 */
export const RPC_VITAL_US = 50;
/** Connections of homes to one node (joining 1), and those that one key may have. */
export const HOME_MAX_CONNECTIONS = 2048;
export const HOME_MAX_CONNECTIONS_OF_KEY = 4;
/** Of them, connections with keys that no home has: they are told so, and nothing else. */
export const HOME_MAX_STRANGERS = 32;
/** Streams of one such connection, and calls under way on each. */
export const HOME_MAX_STREAMS = 4;
export const HOME_MAX_CALLS = 16;
/** A request of a home: the largest transaction in hex, and what stands around it. */
export const HOME_MAX_TEXT_BYTES = 256 * KIB;
/** And what it takes of an answer. */
export const HOME_MAX_ANSWER_BYTES = 4 * MIB;
/** Answers that wait for one home to read them, over all its connections. */
export const HOME_MAX_UNREAD_BYTES = 16 * MIB;
/** How long a home waits for an answer. */
export const HOME_ANSWER_MS = 20_000;
/** Invitations that one node keeps, and a request to join with its signatures (joining 2, 3). */
export const MAX_INVITATIONS = 1000;
export const JOIN_MAX_BYTES = 4 * KIB;
/** Part of the event loop that all homes have together, beside that of JSON-RPC. */
export const HOME_SHARE_PERCENT = 15;
/** What a home is charged for a transaction: its whole way takes about so long (decision 0018). */
export const HOME_VITAL_US = 150;
/** The code that lets a phone open the page of a home: short enough to type, so it is soon over. */
export const PHONE_CODE_DIGITS = 6;
export const PHONE_CODE_TRIES = 5;
export const PHONE_CODE_MS = 5 * 60_000;
export const MAX_PHONES = 32;
export const MAX_PHONE_NAME = 40;
/** Heights whose state a node can prove (light-clients 4.1). */
export const PROOF_HEIGHTS = 128;
/** Value of one leaf of the state. */
export const MAX_LEAF_BYTES = 1 * MIB;
/** Leaves that a light client asks for at once, and headers that lead it on (light-clients 3.5). */
export const MAX_LIGHT_LEAVES = 64;
export const MAX_LIGHT_HOPS = 32;
/** The name that a home chooses for its neighbours: 32 Latin letters, 10 Chinese ones. */
export const MAX_NICKNAME_BYTES = 32;
/** Changes that one account has proposed and that are not decided. */
export const MAX_OPEN_CHANGES = 8;
/** A change lapses if it has no quorum by then, and stays in the state as long; chain ms. */
export const CHANGE_OPEN_MS = 2_592_000_000n;
/** Least blocks between the last approval of an upgrade and its height; commands leave more. */
export const UPGRADE_NOTICE_BLOCKS = 10n;
/** Heights in a row at which a centre may miss its turn before others stand in for it. */
export const MISSED_TURNS = 4;
/** A proposer puts so many transactions into a block, however slow the others are. */
export const LEAST_BLOCK_TXS = 100;
/** A proposer answers for reveals that came so long before their window closes, wall ms. */
export const REVEAL_NOTICE_MS = 2000;
/** How often it can take its turn back by itself, chain ms. */
export const RECLAIM_EVERY_MS = 3_600_000n;
/** Bands of a tariff: four seasons with 24 hours of their own. */
export const MAX_TARIFF_BANDS = 96;
/** Later terms of all markets of a chain that its state still needs. */
export const MAX_MARKET_TERMS = 64;
/** Lines of one receipt. */
export const MAX_RECEIPT_LINES = 1_000_000;
/** Reads and writes of the state that every transaction and step may make, whatever its size. */
export const BASE_STATE_OPERATIONS = 200_000;
/** Further reads and writes for each account, and for each order and trade of the period. */
export const STATE_OPERATIONS_PER_ITEM = 1000;
/** Further reads and writes for each recorded debt, and for each period that a reading can span. */
export const STATE_OPERATIONS_PER_RECORD = 32;
/** Reads and writes that a node spends on transactions that hit a bug, for one block. */
export const MAX_WASTED_OPERATIONS = 1_600_000;
/** Parked periods at which a market stops taking new orders. */
export const PAUSE_AT_PARKED_PERIODS = 3;
/** One line of a receipt. */
export const MAX_LINE_BYTES = 1 * KIB;
/** An event proof, and the longest path in it: a list of 2^53 items. */
export const MAX_PATH_HASHES = 53;
export const MAX_EVENT_PROOF_BYTES = 8 * KIB;
/** Blocks asked for in one sync request, and bytes of one answer. */
export const SYNC_MAX_BLOCKS = 64;
export const SYNC_MAX_BYTES = 4 * MIB;
/** Of a snapshot that a new node fetches from its peers, in one answer. */
export const SNAPSHOT_PIECE_BYTES = 1 * MIB;
/** Newest blocks that no pruning touches: a start looks into them, and peers that were away. */
export const PRUNE_LEAST_BLOCKS = 1000n;
/** Peers that a node keeps links with. */
export const MAX_PEERS = 256;
/** A file of `market clear|settle`: 100,000 orders take about 25 MB. */
export const MAX_MARKET_FILE_BYTES = 64 * MIB;
/**
 * A file of loads and generation: a year of 200 homes in quarters of an hour takes about 250 MB.
 */
export const MAX_DATA_FILE_BYTES = 256 * MIB;
/** Homes in such files. */
export const MAX_DATA_HOMES = 1000;
/** A file of `busbar sim market`. */
export const MAX_EXPERIMENT_BYTES = 1 * MIB;
/** Its runs. */
export const MAX_EXPERIMENT_RUNS = 100;
/** Homes times days of each: all their bills are in memory. */
export const MAX_EXPERIMENT_HOME_DAYS = 10_000;
/** What the connection of a member may carry, kW; a value above it in such a file is a mistake. */
export const MAX_CONNECTION_KW = 1000;
/** Settings that one `sim network` simulates. */
export const SIZING_MAX_SETTINGS = 256;
/** Frames of one height after which `sim network` gives up; 1,000 validators need 2.6 million. */
export const SIZING_MAX_FRAMES = 5_000_000;
/** Simulated ms without a further final block after which it does. */
export const SIZING_PATIENCE_MS = 600_000;
/** Feasible partners that the printed board of a bidding round lists; above it, none. */
export const MAX_BOARD_PARTNERS = 1_000_000;

assert(MAX_CERTIFICATE_BYTES >= MAX_VALIDATORS * 67 + 256, 'a full certificate fits its limit');
assert(
  MAX_ENCODED_BLOCK_BYTES + MAX_CERTIFICATE_BYTES + 64 * KIB <= MAX_DIRECT_MESSAGE_BYTES,
  'a full block fits a direct message',
);
assert(MAX_TX_BYTES * 2 < MAX_GOSSIP_BYTES, 'a gossip batch holds more than one transaction');
assert(2 * MAX_TX_BYTES + KIB <= HOME_MAX_TEXT_BYTES, 'a home can send any transaction');
assert(MEMPOOL_MAX_BYTES > 2 * MAX_BLOCK_BYTES, 'the mempool holds more than a block');
assert(
  MAX_LINE_BYTES + MAX_HEADER_BYTES + 3 * MAX_PATH_HASHES * 34 + 128 <= MAX_EVENT_PROOF_BYTES,
  'an event proof with the longest paths fits its limit',
);
assert(SYNC_MAX_BYTES <= MAX_DIRECT_MESSAGE_BYTES, 'a sync answer fits a message');
assert(SNAPSHOT_PIECE_BYTES < SYNC_MAX_BYTES, 'a piece of a snapshot fits a message');
/** Delivery periods, or days, of one answer of a home to its owner: a month of quarter hours. */
export const MY_MAX_PERIODS = 3000;
/** So far ahead an owner may buy and sell by hand, chain ms: a week. */
export const MY_WISH_AHEAD_MS = 604_800_000;
/** How often what was bid for one period may be changed by hand. */
export const MY_MAX_CHANGES = 32;
/** Events of one such answer. */
export const MY_MAX_NEWS = 200;
/** A battery or charger that has told nothing for so long is left out of the plan, chain ms. */
export const DEVICE_SILENT_MS = 1_200_000;
/** What it tells at a time. */
export const DEVICE_MAX_REPORT_BYTES = 4 * KIB;
/** Most that `maxOrders` of a market may be. */
export const MAX_ORDERS_PER_MARKET = 100_000;
/** Live orders of one account in a period of a market of continuous. */
export const MAX_ORDERS_OF_ACCOUNT = 32;
/** Contracts that one transaction may name (settlement 8). */
export const MAX_CONTRACTS_PER_TX = 64;
/** Prices that the scan of the internal price may try on a chain. */
export const MAX_PRICE_STEPS = 1000n;
/** Requests times the hops that one may travel: what the clearing of an interval may cost. */
export const MAX_AUCTION_WORK = 200_000;
/**
 * Lines that the check of one interval may look at: pairs that may meet, times the hops of a
 * request, times the lines between two nodes; below a second where every pair is refused.
 */
export const MAX_CHECK_WORK = 2_000_000;
/** Edges of the trading graph of a neighbourhood market: room for a feeder of 1000 buses. */
export const MAX_EDGES = 1024;
/** Lines of the feeder that genesis may give; by its maxTxBytes fewer (state/src/genesis). */
export const MAX_FEEDER_LINES = 7_000;
/** Bytes of `gridData`: of one base flow, and of all that stands beside them. */
export const BASE_FLOW_BYTES = 9;
export const GRID_DATA_REST_BYTES = 256;
/** Scalars and arrays of one transaction: its longest list, and what stands beside it. */
export const MAX_TX_ITEMS = 7_064;
/** One file of an OpenDSS script, and all that a script reads. */
export const MAX_DSS_FILE_BYTES = 64 * MIB;
export const MAX_DSS_BYTES = 512 * MIB;
/** Files that an OpenDSS script reads, each time counted, and how deep it may redirect. */
export const MAX_DSS_FILES = 50_000;
export const MAX_DSS_DEPTH = 16;
/** Elements of an OpenDSS script, and properties that it sets. */
export const MAX_DSS_ELEMENTS = 200_000;
export const MAX_DSS_SETTINGS = 4_000_000;
/** Customers of a co-simulation. */
export const MAX_COSIM_CUSTOMERS = 5000;
/** Customers or branches times steps in one of its files; a row takes 2 kB of memory. */
export const MAX_COSIM_ROWS = 300_000;
/** Iterations of the power flow in one step; a sound feeder takes fewer than 20. */
export const MAX_FLOW_ITERATIONS = 300;
/** Partners that one choice may name. */
export const MAX_PARTNERS = 256;
/** How many periods ahead a listing of a bilateral market may begin. */
export const MAX_PERIODS_AHEAD = 2976;
/** How far ahead new terms of a market may begin, chain ms: ten years. */
export const MAX_TERMS_AHEAD_MS = 315_576_000_000n;
/** Periods of one listing. */
export const MAX_LISTING_PERIODS = 96;
/** Coarsest step of a register, Wh: no shortfall up to the step of its meter costs a home. */
export const MAX_RESOLUTION_WH = 1000n;
/** Least value at which a register may roll over, Wh. */
export const MIN_WRAP_WH = 1_000_000n;
/** Enrolments of one meter that corrections can still reach: more than one move a day. */
export const MAX_ENROLMENTS = 512;
/** How long the key of a home has to object to another one in its place, chain ms: three days. */
export const KEY_NOTICE_MS = 259_200_000n;
/** How long after that the other one can be put in, chain ms: a week. */
export const KEY_WINDOW_MS = 604_800_000n;
/** Labels of one certificate, and so the most ranges that it can list as its origin. */
export const LABELS_PER_CERTIFICATE = 1000;
/** Ranges of labels in one leaf of a queue: a producer may keep thousands for years. */
export const LABEL_RANGES_PER_LEAF = 64;
/** Longest that an offer of points may stand, chain ms (market-reputation 1.11). */
export const MAX_POINT_OFFER_MS = 604_800_000n;
/** How long points that were taken wait for the seller to release them, chain ms. */
export const POINT_RESERVATION_MS = 86_400_000n;
/** Size of a bank statement that `busbar points` reads, bytes. */
export const MAX_BANK_STATEMENT_BYTES = 16 * 1024 * 1024;
/** Live offers of points of one account. */
export const MAX_POINT_OFFERS = 64;
/** Live offers, and open listings, of one account in the bilateral markets. */
export const MAX_OPEN_OF_ACCOUNT = 64;
/** Signatures of listings that a node keeps for those who agree, 300 bytes each. */
export const MAX_LISTING_SIGNATURES = 4096;

assert(
  MAX_FEEDER_LINES * BASE_FLOW_BYTES + GRID_DATA_REST_BYTES <= MAX_TX_BYTES,
  'the base flows of the longest feeder fit a transaction',
);
assert(
  MAX_TX_ITEMS >= Math.max(MAX_FEEDER_LINES, MAX_PARTNERS, MAX_CONTRACTS_PER_TX) + 64,
  'the longest list of a transaction decodes',
);
