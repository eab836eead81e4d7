// Every question that a token can ask of a chain, and all its events: for tests of what it sees.
import { WebSocket } from 'ws';
import { toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { contractIdOf } from '../../../core/src/listing.js';
import { ACCOUNTS, TABLES, TRADES } from '../../../state/src/schema.js';
import type { Table } from '../../../state/src/table.js';
import { TIES } from '../../../state/src/ties/tables.js';
import { givenBytes } from '../../src/client/given.js';
import type { MethodName } from '../../src/client/typedClient.js';
import type { NodeView } from '../../src/methods/view.js';
import { keysField } from '../../src/methods/witnessForm.js';
import { TOPICS } from '../../src/protocol/events.js';
import { asksOf } from './asks.js';

type Calls = readonly object[];

/** All that can be asked of each method. A new method needs a line here. */
export function callsOf(view: NodeView, meterNumber: string): Readonly<Record<MethodName, Calls>> {
  const world = view.world();
  const { chain } = view;
  const heights = Array.from({ length: Number(view.tip().height) }, (_, i) => String(i + 1));
  const ids = [
    ...world.entries(ACCOUNTS).map(({ key }) => key),
    ...(Object.values(chain.system) as AccountId[]),
    ...world.entries(TIES).map(({ key }) => key),
  ];
  const accounts = ids.map((id) => ({ account: printAccount(id) }));
  const periods = ['0', '1', '4'].map((period) => ({ market: 'spot', period }));
  const both = (calls: Calls, more: object): Calls => calls.flatMap((c) => [c, { ...c, ...more }]);
  const ofAccounts = periods.flatMap((at) => [at, ...accounts.map((one) => ({ ...at, ...one }))]);
  const leaves = (TABLES as readonly Table<unknown, unknown>[]).flatMap((table) =>
    world
      .entries(table)
      .map(({ key }) => ({ kind: String(table.kind), key: toHex(table.keyBytes(key)) })),
  );
  const fromGenesis = { fromHeight: '0', fromHash: toHex(chain.chainId) };
  const witnessed = leaves.map(({ kind, key }) =>
    toHex(encode(keysField, [{ kind: +kind, key: givenBytes(key) }])),
  );
  const txs = heights.flatMap((height) => {
    const { transactions } = asksOf(view).chain_block({ height: BigInt(height) });
    return transactions.map(({ id }) => ({ id: toHex(id) }));
  });
  const places = heights
    .slice(0, -1)
    .flatMap((height) =>
      (view.receiptsOf(BigInt(height)) ?? []).flatMap(({ lines }, receipt) =>
        lines.map((_, line) => ({ place: `${height}:${receipt}:${line}` })),
      ),
    );
  const trades = world.entries(TRADES).map(({ key }) => contractIdOf(chain.chainId, key));
  const ties = world.entries(TIES).map(({ value: { market, tie } }) => ({ market, tie }));
  const ofHeights = heights.map((height) => ({ height }));
  return {
    'rpc.discover': [{}],
    session_get: [{}],
    node_status: [{}],
    node_peers: [{}],
    node_network: [{}],
    node_rules: [{}],
    node_snapshot: [{}],
    node_registerCopies: [{}],
    node_registerCopyPiece: [],
    node_why: [{}],
    chain_signers: [{}],
    node_compareClock: [{ time: '0' }],
    chain_header: both(ofHeights, { raw: true }),
    chain_block: both(ofHeights, { raw: true }),
    chain_events: [{ kinds: ['reading', 'settlement', 'entry'] }],
    chain_parameters: [{}],
    chain_supply: [{}],
    chain_changes: [{}],
    chain_election: [{}],
    chain_seals: [{}],
    chain_confirmation: [{ periods: '8' }],
    chain_retention: [{}],
    chain_countersignatures: accounts,
    tally_get: accounts.map((one) => ({ ...one, number: '0' })),
    tally_items: both(
      accounts.map((one) => ({ ...one, number: '0', part: 'book', page: '0' })),
      { part: 'pool' },
    ),
    tie_list: [{}],
    tie_offers: ties.flatMap((tie) => periods.map(({ period }) => ({ ...tie, period }))),
    tie_contracts: ties.flatMap((tie) => ['buy', 'sell'].map((side) => ({ ...tie, side }))),
    tie_flows: ties.map((tie) => ({ ...tie, fromPeriod: '0', periods: '8' })),
    tie_position: accounts.flatMap((one) => periods.map((at) => ({ ...at, ...one }))),
    chain_validators: [{}, ...ofHeights],
    chain_committee: ofHeights,
    proof_get: leaves,
    event_proof: places.filter((_, i) => i % 4 === 0),
    light_path: [fromGenesis],
    // One rule with proof_get, which is asked for all.
    light_leaves: leaves.filter((_, i) => i % 16 === 0).map((leaf) => ({ leaves: [leaf] })),
    light_update: witnessed
      .filter((_, i) => i % 4 === 0)
      .map((keys) => ({ ...fromGenesis, keys, hasWitness: false })),
    light_witness: witnessed.map((keys) => ({ keys, height: heights.at(-1) })),
    tx_submit: [{ bytes: '00' }],
    tx_get: txs,
    account_get: both(accounts, { proof: true }),
    account_find: world
      .entries(ACCOUNTS)
      .map(({ value }) => ({ publicKey: toHex(value.publicKey) })),
    account_list: [{}],
    meter_list: [{}],
    meter_report: [],
    meter_findings: [{}],
    meter_gaps: accounts,
    account_changes: accounts.map((one) => ({ ...one, after: '0' })),
    account_journal: accounts,
    account_trades: accounts,
    account_mandate: accounts,
    aggregator_mandates: accounts.map(({ account }) => ({ aggregator: account })),
    aggregator_readings: [],
    account_bill: accounts.map((one) => ({ ...one, from: '0', to: '9000000' })),
    account_neighbours: accounts.map((one) => ({ ...one, from: '0', to: '999999999999999' })),
    account_totals: accounts.map((one) => ({ ...one, market: 'spot', at: ['999999999'] })),
    account_period: accounts.flatMap((one) => periods.map((at) => ({ ...at, ...one }))),
    community_totals: [{ at: ['999999999'] }],
    account_orders: accounts,
    account_duty: accounts,
    market_verification: periods,
    contract_disputes: [{}],
    account_deliveries: accounts,
    regulator_overview: [{}],
    contract_get: trades.map((id) => ({ id: toHex(id) })),
    account_contracts: accounts,
    credit_history: accounts,
    market_list: [{}],
    market_period: ofAccounts,
    market_book: periods,
    market_parked: [{}],
    sharing_books: [{ market: 'share' }],
    sharing_index: [{ market: 'share', name: 'spot' }],
    sharing_day: [{ market: 'share', day: '1' }],
    sharing_run: [{ market: 'share', run: '1' }],
    market_prices: [{ market: 'spot' }],
    market_quotes: ofAccounts,
    market_transactions: ofAccounts,
    market_auctions: periods,
    market_grid: periods,
    market_lines: ofAccounts,
    market_settlement: both(ofAccounts, { version: '1' }),
    meter_readings: [...accounts.map(({ account }) => account), meterNumber].map((meter) => ({
      meter,
    })),
    certificate_list: [{}, { proof: true }, { serial: '1' }, ...both(accounts, { proof: true })],
    offer_list: [{}],
    right_list: [{}],
    listing_sign: [],
    listing_signed: accounts.flatMap((one) => periods.map((at) => ({ ...at, ...one }))),
    points_offers: [{}],
    points_audit: [{}],
    // Whole, or its hash says nothing: homes that are to be hidden are admitted later.
    chain_genesis: [],
    home_nodes: [{}],
    meter_submitLive: [],
    home_reportAlarm: [],
    home_alarms: [{}],
    home_invite: [],
    home_invitations: [{}],
    home_withdraw: [],
    // Over the WebSocket, below.
    events_subscribe: [],
    events_unsubscribe: [],
  };
}

/** All events from the first block to the header of the last one. */
export function eventsOf(url: string, token: string, last: string): Promise<string> {
  const headers = { authorization: `Bearer ${token}` };
  const socket = new WebSocket(`${url.replace('http', 'ws')}/ws`, { headers });
  const params = { topics: TOPICS, cursor: '0:0' };
  const subscribe = { jsonrpc: '2.0', id: 1, method: 'events_subscribe', params };
  let text = '';
  return new Promise((resolve) => {
    socket.on('open', () => socket.send(JSON.stringify(subscribe)));
    socket.on('message', (data) => {
      text += String(data);
      if (!String(data).includes(`"cursor":"${last}"`)) return;
      socket.terminate();
      resolve(text);
    });
  });
}
