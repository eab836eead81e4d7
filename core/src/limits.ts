// Every maximum in the system, with the relations between them asserted on import.
// Limits that a chain may choose are parameters (params.ts); these are the same for every node.
import { assert } from './assert.js';

const KIB = 1024;
const MIB = 1024 * KIB;

/** Validators in a set; the largest value of the parameter maxValidators. */
export const MAX_VALIDATORS = 1000;
/** Size of a block header; a typical one takes about 500 bytes. */
export const MAX_HEADER_BYTES = 1 * KIB;
/** Size of a commit certificate that every validator signed. */
export const MAX_CERTIFICATE_BYTES = 72 * KIB;
/** Largest value of the parameter maxBlockBytes. */
export const MAX_BLOCK_BYTES = 4_000_000;
/** Size of a whole block: transactions with their lengths, header, certificate, boundary steps. */
export const MAX_ENCODED_BLOCK_BYTES = MAX_BLOCK_BYTES + 512 * KIB;
/** Largest value of the parameter maxTxBytes. */
export const MAX_TX_BYTES = 64 * KIB;
/** Ordinary transactions in a block, whatever their size. */
export const MAX_TXS_PER_BLOCK = 20_000;
/** Size of one message on a direct stream between validators. */
export const MAX_DIRECT_MESSAGE_BYTES = 5 * MIB;
/** Size of one gossip message; a batch of transactions stays below it. */
export const MAX_GOSSIP_BYTES = 1 * MIB;
/** Transactions in one gossip message. */
export const MAX_GOSSIP_BATCH = 500;
/** Ids in one Open message. */
export const MAX_OPEN_IDS = 64;
/** Transactions in a node's mempool: a bid of each of 100,000 homes, and half as many more. */
export const MEMPOOL_MAX_TXS = 150_000;
/** Transactions in a mempool above which a validator objects to no omission (consensus 6.3c). */
export const MEMPOOL_BUSY_TXS = 10_000;
/** Total size of the transactions in a node's mempool. */
export const MEMPOOL_MAX_BYTES = 32 * MIB;
/** Markets of a chain. */
export const MAX_MARKETS = 64;
/** Accounts that the genesis file may create. */
export const MAX_ACCOUNTS_AT_GENESIS = 100_000;
/** Boundary steps in a block. */
export const MAX_SYSTEM_TXS_PER_BLOCK = 1024;
/** Size of the body of one JSON-RPC request. */
export const RPC_MAX_BODY_BYTES = 1 * MIB;
/** Calls in one JSON-RPC batch. */
export const RPC_MAX_BATCH = 1000;
/** Items in one page of a response. */
export const RPC_PAGE = 100;
/** Blocks that one call of `chain_events` reads. */
export const EVENT_PAGE_BLOCKS = 2000n;
/** Events after which `chain_events` reads no further receipt. */
export const EVENT_PAGE_LINES = 10_000;
/** Rows that `busbar export` holds in memory before it writes them. */
export const EXPORT_BUFFER_ROWS = 50_000;
/** Rows after which `busbar export` completes its files and saves its position. */
export const EXPORT_PART_ROWS = 2_000_000;
/** Size of the file in which `busbar export` saves its position. */
export const MAX_EXPORT_STATE_BYTES = 256 * MIB;
/** Settled periods of one market in the regulator's overview. */
export const OVERVIEW_PERIODS = 3000;
/** Contracts and pairs after which the regulator's overview reads no earlier period. */
export const OVERVIEW_DEALS = 20_000;
/** Largest sellers, and largest buyers, that the regulator's overview names. */
export const OVERVIEW_SHARES = 10;
/** A household's newest failed credit windows, which a correction can still clear. */
export const MAX_FAILED_WINDOWS = 16;
/** Feeder meters whose last finding a node keeps for the operator's web UI. */
export const MAX_FEEDER_FINDINGS = 64;
/** Suspect meters that one finding of a feeder meter names. */
export const MAX_FEEDER_SUSPECTS = 20;
/** Characters of each name in a finding of a feeder meter. */
export const MAX_FINDING_NAME = 64;
/** Points in time in one request for a household's running totals. */
export const MAX_TOTALS = 64;
/** Points in time in one request for community totals; each costs one lookup per household. */
export const MAX_COMMUNITY_TOTALS = 40;
/** Periods that a node adds up in one request on a chain without running totals: a month. */
export const MAX_BILL_PERIODS = 3000n;
/** Nesting depth of arrays and objects in a request. */
export const RPC_MAX_DEPTH = 32;
/** Total size of the responses to one batch. */
export const RPC_MAX_REPLY_BYTES = 32 * MIB;
/** How long a JSON-RPC client may take to send a request, including its body. */
export const RPC_SENDING_MS = 15_000;
/** Connections of all JSON-RPC clients together; one token gets three quarters of them. */
export const RPC_MAX_CONNECTIONS = 1000;
/** WebSockets of one token. */
export const RPC_MAX_SOCKETS = 64;
/**
 * Interval between a node's pings on a WebSocket; it closes a socket that has not replied by the
 * next ping. Also how long a subscribed client waits for a sign of life from its node.
 */
export const RPC_PING_MS = 30_000;
/** How long the typed client waits for a response. */
export const RPC_ANSWER_MS = 60_000;
/** Concurrent calls on one WebSocket; further calls are not read until some finish. */
export const RPC_MAX_CALLS = 64;
/** Unread bytes on a WebSocket at which the node stops producing more for it. */
export const RPC_MAX_UNREAD_BYTES = 1 * MIB;
/** Subscriptions of one WebSocket. */
export const RPC_MAX_SUBSCRIPTIONS = 64;
/** Share of the event loop for all JSON-RPC clients together, divided equally (decision 0018). */
export const RPC_SHARE_PERCENT = 25;
/** Event loop time that a previously idle token may use in one burst. */
export const RPC_BURST_MS = 100;
/** How long a call waits for its turn before it is refused. */
export const RPC_PATIENCE_MS = 2000;
/** How long a call that reads many or old blocks waits behind others of its token. */
export const RPC_QUEUE_MS = 50_000;
/** How long a command repeats one call that a busy node refuses with `retryAfterMs`. */
export const RPC_MAX_BUSY_MS = 300_000;
/**
 * Time charged for an HTTP request, which takes 126 us in a warm process and up to 750 in a new
 * one.
 */
export const RPC_REQUEST_US = 300;
/**
 * Time charged for a transaction or a status request. It is fixed, because measured times made a
 * busy machine refuse transactions.
 */
export const RPC_VITAL_US = 50;
/** Connections from home programs to one node (joining 1). */
export const HOME_MAX_CONNECTIONS = 2048;
/** Connections to one node with the same household key. */
export const HOME_MAX_CONNECTIONS_OF_KEY = 4;
/** Connections with keys that belong to no household; they get only a refusal. */
export const HOME_MAX_STRANGERS = 32;
/** Streams on one connection of a home program. */
export const HOME_MAX_STREAMS = 4;
/** Concurrent calls on one stream of a home program. */
export const HOME_MAX_CALLS = 16;
/** Size of a home program's request: the largest transaction in hex, plus its envelope. */
export const HOME_MAX_TEXT_BYTES = 256 * KIB;
/** Largest response that a home program accepts. */
export const HOME_MAX_ANSWER_BYTES = 4 * MIB;
/** Responses for one home program that are under construction or unread. */
export const HOME_MAX_UNREAD_BYTES = 16 * MIB;
/** How long a home program waits for a response. */
export const HOME_ANSWER_MS = 20_000;
/** Invitations that one node stores (joining 2). */
export const MAX_INVITATIONS = 1000;
/** Size of a request from a key without an account, such as a request to join (joining 3). */
export const JOIN_MAX_BYTES = 4 * KIB;
/** Share of the event loop for all home programs together, in addition to that of JSON-RPC. */
export const HOME_SHARE_PERCENT = 15;
/**
 * Time charged to a home program for one transaction: about its processing time (decision 0018).
 */
export const HOME_VITAL_US = 150;
/**
 * Digits of the code that pairs a phone with a home program; short to type, so it expires quickly.
 */
export const PHONE_CODE_DIGITS = 6;
/** Attempts allowed for one phone pairing code. */
export const PHONE_CODE_TRIES = 5;
/** Lifetime of a phone pairing code. */
export const PHONE_CODE_MS = 5 * 60_000;
/** Phones paired with one home program. */
export const MAX_PHONES = 32;
/** Characters of a paired phone's name. */
export const MAX_PHONE_NAME = 40;
/** Recent heights whose state a node can prove (light-clients 4.1). */
export const PROOF_HEIGHTS = 128;
/** Size of the value of one state leaf. */
export const MAX_LEAF_BYTES = 1 * MIB;
/** State leaves that a light client may request at once. */
export const MAX_LIGHT_LEAVES = 64;
/** Headers in one response to a light client (light-clients 3.5). */
export const MAX_LIGHT_HOPS = 32;
/** Size of the name that a household shows to neighbours: 32 Latin or 10 Chinese characters. */
export const MAX_NICKNAME_BYTES = 32;
/** Undecided governance proposals of one account. */
export const MAX_OPEN_CHANGES = 8;
/** Full nodes that one proposal makes validators. */
export const MAX_PROMOTED = 8;
/**
 * Chain ms after which a governance proposal without a quorum expires; it then stays in the state
 * for as long again.
 */
export const CHANGE_OPEN_MS = 2_592_000_000n;
/** Fewest blocks between an upgrade's last approval and its height; the commands leave more. */
export const UPGRADE_NOTICE_BLOCKS = 10n;
/** Consecutive heights at which a centre may miss its turn before others propose in its place. */
export const MISSED_TURNS = 4;
/** Transactions that a proposer may always put into a block, however slow the other nodes are. */
export const LEAST_BLOCK_TXS = 100;
/** A proposer must include reveals that arrived this long before their deadline, real ms. */
export const REVEAL_NOTICE_MS = 2000;
/** Shortest interval at which a centre can reclaim its turn to propose, chain ms. */
export const RECLAIM_EVERY_MS = 3_600_000n;
/** Time bands of a tariff: 24 hours in each of four seasons. */
export const MAX_TARIFF_BANDS = 96;
/** Groups in one version of the tariffs of energy sharing. */
export const MAX_TARIFF_GROUPS = 32;
/** Fees of one tariff group. */
export const MAX_TARIFF_FEES = 16;
/** Name of a tariff group, a fee or a price index, bytes. */
export const MAX_TARIFF_NAME_BYTES = 64;
/** Size of a tariff file, or of a table of shares or ranks, bytes. */
export const MAX_TARIFF_FILE_BYTES = 1024 * 1024;
/** Prices that one file may yield: ten years of quarter hours. */
export const MAX_FILE_PRICES = 352_000;
/** Size of a file of index prices: ten years of quarter hours as JSON, bytes. */
export const MAX_PRICE_FILE_BYTES = 64 * 1024 * 1024;
/** Changes of market parameters, over all markets, that the state holds at one time. */
export const MAX_MARKET_TERMS = 64;
/** Events in one receipt. */
export const MAX_RECEIPT_LINES = 1_000_000;
/** State reads and writes that any transaction or step may make, whatever its size. */
export const BASE_STATE_OPERATIONS = 200_000;
/** Further reads and writes for each account, and for each order and trade of the period. */
export const STATE_OPERATIONS_PER_ITEM = 1000;
/** Further reads and writes for each recorded debt, and for each period that a reading can span. */
export const STATE_OPERATIONS_PER_RECORD = 32;
/** Reads and writes that a node spends on transactions that hit a bug, for one block. */
export const MAX_WASTED_OPERATIONS = 1_600_000;
/** Parked periods at which a market stops taking new orders. */
export const PAUSE_AT_PARKED_PERIODS = 3;
/** Size of one event in a receipt. */
export const MAX_LINE_BYTES = 1 * KIB;
/** Hashes in the longest path of an event proof: enough for a list of 2^53 items. */
export const MAX_PATH_HASHES = 53;
/** Size of an event proof. */
export const MAX_EVENT_PROOF_BYTES = 8 * KIB;
/** Blocks in one sync request. */
export const SYNC_MAX_BLOCKS = 64;
/** Size of one sync response. */
export const SYNC_MAX_BYTES = 4 * MIB;
/** Size of one piece of a snapshot that a new node downloads from a peer. */
export const SNAPSHOT_PIECE_BYTES = 1 * MIB;
/** Size of the register's recovery copy, compressed and encrypted. */
export const MAX_COPY_BYTES = 2048 * MIB;
/** Pieces of a recovery copy: one for 256 rows of a table, or for a megabyte of imported files. */
export const MAX_COPY_PIECES = 65_536;
/** Erased members that a recovery copy lists. */
export const MAX_COPY_ERASURES = 262_144;
/** Free disk space that recovery copies leave to the node. */
export const COPY_RESERVE_BYTES = 512 * MIB;
/** Recovery copies from before a restore of the centre that a neighbour keeps. */
export const MAX_FORMER_COPIES = 3;
/** Days for which a neighbour keeps a recovery copy from before a restore of the centre. */
export const FORMER_COPY_DAYS = 90;
/** Newest blocks that are not archived: a restart reads them, and so do peers that were offline. */
export const PRUNE_LEAST_BLOCKS = 1000n;
/** A block may be this far ahead of a machine's clock before the node reports it, wall ms. */
export const CLOCK_BEHIND_MS = 60_000;
/** A second clock confirms the date if it differs by no more than this, wall ms. */
export const CLOCK_AGREEMENT_MS = 600_000;
/** Peers that a node stays connected to. */
export const MAX_PEERS = 256;
/** Size of a node's genesis, token or upgrade file, and of other files without their own limit. */
export const MAX_NODE_FILE_BYTES = 256 * MIB;
/** Size of a file that the home program reads: genesis, settings, a meter's map or profile. */
export const MAX_HOME_FILE_BYTES = 64 * MIB;
/** A home's recovery file, and its settings when they are unpacked. */
export const MAX_RECOVERY_FILE_BYTES = 512 * KIB;
export const MAX_RECOVERY_SETTINGS_BYTES = 4 * MIB;
/** Size of a file for `market clear|settle`; 100,000 orders take about 25 MB. */
export const MAX_MARKET_FILE_BYTES = 64 * MIB;
/** Size of a file of interval data, on disk or unpacked from an archive, bytes. */
export const MAX_INTERVAL_FILE_BYTES = 256 * MIB;
/** Unpacked size of a workbook, or of a ZIP file with the ZIP files inside it, bytes. */
export const MAX_INFLATED_BYTES = 4096 * MIB;
/** Files of interval data in one folder or ZIP file, with those nested in it. */
export const MAX_INTERVAL_FILES = 200_000;
/** Levels of ZIP files inside each other. */
export const MAX_ARCHIVE_DEPTH = 3;
/** Values that reading one file of interval data may store, 24 bytes each. */
export const MAX_INTERVAL_VALUES = 40_000_000;
/** Text in a sheet of no fixed format, which is read as a whole, characters. */
export const MAX_SHEET_CHARS = 64 * MIB;
/** Levels of elements in an XML file. */
export const MAX_XML_DEPTH = 64;
/** Elements of an XML file that are in memory at once. */
export const MAX_XML_ELEMENTS = 2_000_000;
/** Homes in the load and generation files. */
export const MAX_DATA_HOMES = 1000;
/** Size of an experiment file for `busbar sim market`. */
export const MAX_EXPERIMENT_BYTES = 1 * MIB;
/** Runs in one experiment. */
export const MAX_EXPERIMENT_RUNS = 100;
/** Homes times days in one run of an experiment; all their bills are held in memory. */
export const MAX_EXPERIMENT_HOME_DAYS = 10_000;
/** Capacity of a home's grid connection, kW; more in a table is refused, or an import asks. */
export const MAX_CONNECTION_KW = 1000;
/** Power of a plant or factory in an imported table whose unit is stated or confirmed, kW. */
export const MAX_PLANT_KW = 100_000;
/** Configurations that one `sim network` run simulates. */
export const SIZING_MAX_SETTINGS = 256;
/**
 * Messages for one height after which `sim network` gives up; 1,000 validators need 2.6 million.
 */
export const SIZING_MAX_FRAMES = 5_000_000;
/** Simulated ms without a new final block after which `sim network` gives up. */
export const SIZING_PATIENCE_MS = 600_000;
/**
 * Feasible partners that the printout of a bidding round lists; above this number it lists none.
 */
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
/** Delivery periods, or days, in one response of a home program: a month of quarter hours. */
export const MY_MAX_PERIODS = 3000;
/** How far ahead a household may place manual orders, chain ms: a week. */
export const MY_WISH_AHEAD_MS = 604_800_000;
/** Manual changes to a household's bid for one period. */
export const MY_MAX_CHANGES = 32;
/** Notifications in one response of a home program. */
export const MY_MAX_NEWS = 200;
/** Chain ms without a report after which a battery or charger is left out of the plan. */
export const DEVICE_SILENT_MS = 1_200_000;
/** A home offers no flexibility so long after a device or the network has failed it. */
export const FLEXIBILITY_PAUSE_MS = 6 * 3_600_000;
/** Size of one report from a battery or charger. */
export const DEVICE_MAX_REPORT_BYTES = 4 * KIB;
/** Largest value of a market's `maxOrders`. */
export const MAX_ORDERS_PER_MARKET = 100_000;
/** Open orders of one account in one period of a `continuous` market. */
export const MAX_ORDERS_OF_ACCOUNT = 32;
/** Contracts that one transaction may name (settlement 8). */
export const MAX_CONTRACTS_PER_TX = 64;
/** Prices that the search for the internal price may try on a chain. */
export const MAX_PRICE_STEPS = 1000n;
/** Work of clearing one `neighbourhood` period: bids times the hops that each may travel. */
export const MAX_AUCTION_WORK = 200_000;
/**
 * Branches that the capacity check of one period may examine: possible pairs, times the hops of a
 * bid, times the branches between two buses. It takes under a second if every pair is refused.
 */
export const MAX_CHECK_WORK = 2_000_000;
/** Edges of the trading graph of a neighbourhood market: room for a feeder of 1000 buses. */
export const MAX_EDGES = 1024;
/** Feeder branches in a genesis file; its maxTxBytes may allow fewer (state/src/genesis). */
export const MAX_FEEDER_LINES = 7_000;
/** Capacity of a branch, 1 TW: more than any carries, and far within the range of energy. */
export const MAX_CAPACITY_W = 1_000_000_000_000n;
/** Bytes of a feeder file. */
export const MAX_FEEDER_FILE_BYTES = 4_194_304;
/** Bytes of the file from which `busbar grid run` reads forecast and measured power. */
export const MAX_FLOWS_FILE_BYTES = 16_777_216;
/** Bytes of one base flow in a `gridData` transaction. */
export const BASE_FLOW_BYTES = 9;
/** Bytes of a `gridData` transaction without its base flows. */
export const GRID_DATA_REST_BYTES = 256;
/** Scalars and arrays in one transaction: its longest list, plus its other fields. */
export const MAX_TX_ITEMS = 7_064;
/** Size of one file of an OpenDSS script. */
export const MAX_DSS_FILE_BYTES = 64 * MIB;
/** Total size of the files that an OpenDSS script reads. */
export const MAX_DSS_BYTES = 512 * MIB;
/** Files that an OpenDSS script reads, counting repeated reads. */
export const MAX_DSS_FILES = 50_000;
/** Depth of nested redirects in an OpenDSS script. */
export const MAX_DSS_DEPTH = 16;
/** Elements of an OpenDSS script. */
export const MAX_DSS_ELEMENTS = 200_000;
/** Properties that an OpenDSS script sets. */
export const MAX_DSS_SETTINGS = 4_000_000;
/** Customers of a co-simulation. */
export const MAX_COSIM_CUSTOMERS = 5000;
/**
 * Rows in one co-simulation file (customers or branches, times steps); a row takes 2 kB of memory.
 */
export const MAX_COSIM_ROWS = 300_000;
/** Iterations of the power flow in one step; a healthy feeder takes fewer than 20. */
export const MAX_FLOW_ITERATIONS = 300;
/** Partners that one `choose` transaction may name. */
export const MAX_PARTNERS = 256;
/** How many periods ahead a listing of a bilateral market may begin. */
export const MAX_PERIODS_AHEAD = 2976;
/** How far ahead new market parameters may take effect, chain ms: ten years. */
export const MAX_TERMS_AHEAD_MS = 315_576_000_000n;
/** Periods of one listing. */
export const MAX_LISTING_PERIODS = 96;
/** Debts to one account that `account_changes` names. It reports only the sum of further ones. */
export const MAX_LISTED_CLAIMS = 64;
/**
 * Coarsest resolution of a meter, Wh; a shortfall up to its meter's resolution costs a household
 * nothing.
 */
export const MAX_RESOLUTION_WH = 1000n;
/** Smallest value at which a register may roll over, Wh. */
export const MIN_WRAP_WH = 1_000_000n;
/** Meters in one `readings` transaction; it then takes 10.4 kB. */
export const MAX_READINGS_PER_TX = 256;
/** Periods since a meter's last reading, up to which a `readings` transaction carries its next. */
export const MAX_CARRIED_PERIODS = 8n;
/** Enrolments of one meter that corrections can still reach: more than one move a day. */
export const MAX_ENROLMENTS = 512;
/** Chain ms in which a household's old key can object to its replacement: three days. */
export const KEY_NOTICE_MS = 259_200_000n;
/** Chain ms after the notice period in which the new key can be activated: a week. */
export const KEY_WINDOW_MS = 604_800_000n;
/** Changes of an account's energy source, or of its green preference, that the state keeps. */
export const MAX_SOURCE_CHANGES = 32;
/** Guarantees of origin in one green certificate, and so the most ranges that it can list. */
export const LABELS_PER_CERTIFICATE = 1000;
/**
 * Ranges of guarantees of origin in one leaf of a queue; a producer may keep thousands for years.
 */
export const LABEL_RANGES_PER_LEAF = 64;
/** Longest lifetime of an offer of points, chain ms (market-reputation 1.11). */
export const MAX_POINT_OFFER_MS = 604_800_000n;
/** How long reserved points wait for the seller to release them, chain ms. */
export const POINT_RESERVATION_MS = 86_400_000n;
/** Size of a bank statement that `busbar points` reads, bytes. */
export const MAX_BANK_STATEMENT_BYTES = 16 * 1024 * 1024;
/** Open offers of points of one account. */
export const MAX_POINT_OFFERS = 64;
/** Open offers, and open listings, of one account in the bilateral markets. */
export const MAX_OPEN_OF_ACCOUNT = 64;
/** Contracts that one household verifies in a period, and households that verify one contract. */
export const MAX_CHECKS_PER_VERIFIER = 3;
export const MAX_VERIFIERS_PER_CONTRACT = 3;
/** Households that are drawn to verify one period of a market. */
export const MAX_VERIFIERS_PER_PERIOD = 256;
/** Duties in a row that a household may miss; it is then not drawn until it volunteers again. */
export const MAX_MISSED_DUTIES = 3;
/** Listing signatures that a node stores for the other party, 300 bytes each. */
export const MAX_LISTING_SIGNATURES = 4096;

assert(
  MAX_FEEDER_LINES * BASE_FLOW_BYTES + GRID_DATA_REST_BYTES <= MAX_TX_BYTES,
  'the base flows of the longest feeder fit a transaction',
);
assert(
  MAX_TX_ITEMS >= Math.max(MAX_FEEDER_LINES, MAX_PARTNERS, MAX_CONTRACTS_PER_TX) + 64,
  'the longest list of a transaction decodes',
);
/** Commitments, invoices or hashes in one transaction of a `sharing` market. */
export const SHARING_PART_ITEMS = 128;
/** Parts of one direction of a day, or of the invoices or sources of a run: 32,768 items. */
export const MAX_SHARING_PARTS = 256;
/** Documents under one seal (settlement 13.1). */
export const MAX_SEALED_DOCUMENTS = 512;
/** Auditors whose newest signed audit the state keeps (settlement 13.3). */
export const MAX_AUDITORS = 32;
/** Intervals of one day of a `sharing` market: 26 hours of 5 minutes. */
export const MAX_DAY_INTERVALS = 312;
/** Days of one billing run of a `sharing` market. */
export const MAX_RUN_DAYS = 400;
/** The last day that a `sharing` market takes, 9999-12-31, in days since 1970-01-01. */
export const MAX_SHARING_DAY = 2_932_896;
/** Magnitude of a price of an index series, in 10^-5 currency per kWh. */
export const MAX_INDEX_PRICE = 1_000_000_000_000n;
/** Prices in one transaction of an index series. */
export const MAX_INDEX_PRICES = 1024;
/** A community's energy in one interval and direction, in 10^-6 kWh: 10 GWh. */
export const MAX_INTERVAL_MICRO_KWH = 10_000_000_000_000n;
/** Group elements that the `sharing` transactions of one block may add or multiply. */
export const MAX_SHARING_WORK = 2048;

assert(
  MAX_INTERVAL_MICRO_KWH * BigInt(MAX_DAY_INTERVALS * MAX_RUN_DAYS) < 1n << 63n,
  'the energy of a run fits a committed value',
);
assert(
  2 * MAX_SHARING_PARTS + 4 * MAX_DAY_INTERVALS < MAX_SHARING_WORK,
  'the largest day fits a block',
);

/** Accounts that one block numbers and moves after a switch to the layout `sheets`. */
export const SWITCH_ACCOUNTS_PER_BLOCK = 1024;

/** Boundary work after which a block ends in the layout `sheets`: a fraction of a second. */
export const SHEETS_BOUNDARY_WORK = 2048;

/** With sheets, the proposal timeout grows by 1 ms for so many meters of the largest market. */
export const METERS_PER_TIMEOUT_MS = 4;

/** Ends of ties on one chain, closed ones included. */
export const MAX_TIES = 64;
/** Validators of the other chain of a tie: one list and a quorum's votes fit a transaction. */
export const MAX_TIE_VALIDATORS = 128;
/** Headers of the other chain under which a tie accepts proofs. */
export const MAX_TIE_HEADERS = 8;
/** Undecided locks of one end of a tie, and likewise its acceptances without a receipt. */
export const MAX_OPEN_TIE_CONTRACTS = 20_000;
/** A working relay decides a lock within this time after its deadline. No rule depends on it. */
export const TIE_OVERDUE_MS = 600_000;
/** Locks that one vote writes off. */
export const MAX_TIE_WRITE_OFFS = 1000;
/** Offers or contracts in one response of a `tie_` method. */
export const TIE_PAGE_ITEMS = 250;
/** Delivery periods in one call of `tie_flows`: a month of quarter hours. */
export const MAX_TIE_FLOW_PERIODS = 3000;
/** A home whose market has no tie asks this often whether it has got one, chain ms. */
export const NO_TIES_RECHECK_MS = 21_600_000;
