// What a set of seeds has exercised. The required names come from the registries of the source, so
// a new transaction kind, boundary step, mechanism, parameter or version has to be reached too.
import { decode } from '../../../core/src/codec/codec.js';
import {
  defaultOf,
  MARKET_PARAMS,
  PARAM_NAMES,
  type Param,
  type ParamName,
  TRADING_MECHANISMS,
} from '../../../core/src/markets.js';
import type { MarketTerms } from '../../../core/src/marketTerms.js';
import { NEWEST_VERSION, VERSIONS } from '../../../core/src/rules.js';
import { systemTxField } from '../../../core/src/systemTx.js';
import { TX_KINDS } from '../../../core/src/tx.js';
import { STEPS, stepOf } from '../../src/boundary/step.js';
import { BATCH_TABLES, type BatchKey } from '../../src/boundary/tables.js';
import { marketOf } from '../../src/chain.js';
import { ELECTION } from '../../src/election/tables.js';
import { isParked } from '../../src/parking/hold.js';
import { ACCOUNTS, METERS } from '../../src/schema.js';
import type { Table } from '../../src/table.js';
import { takesTies } from '../../src/ties/ends.js';
import { enrolledFromMs } from '../../src/tx/context.js';
import type { Check, Observed } from './observed.js';

/** Each mechanism permits only one value of these. */
const FIXED_PARAMS: readonly ParamName[] = ['payment', 'balancing'];

const REQUIRED: readonly string[] = [
  ...TX_KINDS.map((kind) => `kind ${kind}`),
  ...Object.keys(STEPS).map((step) => `step ${step}`),
  ...TRADING_MECHANISMS.map((mechanism) => `trade in ${mechanism}`),
  ...PARAM_NAMES.filter(
    (name) => !FIXED_PARAMS.includes(name) && !(MARKET_PARAMS[name] as Param).isIdle,
  ).map((name) => `parameter ${name}`),
  ...VERSIONS.filter((version) => version < NEWEST_VERSION).map((from) => `upgrade from ${from}`),
  ...['registration', 'cleanKwh', 'verification', 'block'].map((cause) => `grant ${cause}`),
  ...TRADING_MECHANISMS.filter((mechanism) => takesTies({ mechanism })).map(
    (mechanism) => `tied bill in ${mechanism}`,
  ),
  ...['corrected', 'unwound', 'with arrears'].map((how) => `tied bill ${how}`),
  ...['before settlement', 'after settlement', 'after expiry'].map((when) => `commit ${when}`),
  ...['commit within the chain', 'commit on a proof', 'tie frozen', 'tie paused'],
  ...['tie contract writtenOff', 'answer tie_position'],
  ...['shared in call', 'shared in uniform', 'shared, corrected', 'failed credit window'],
  ...['pool in metered', 'pool in residual sharing'],
  'excess over the meter',
  'restart',
  ...['household forgotten on tree', 'household forgotten on sheets'],
  ...['confirmed period', 'tally with book', 'tally with pool', 'tally with withheld'],
  ...BATCH_TABLES.flatMap(({ name }) => [`${name} between blocks`, `${name} while parked`]),
  'vote on maxOrders',
  ...['first feeder', 'first graph', 'first bus'],
  'mandate ended by a new key',
  'corrected bill',
  ...['intervals squared', 'gap correction of estimates', 'gap correction without estimates'],
  'contract with a source',
  'contract with losses',
  ...['switch under way', 'expired sheet', 'sheet of several pages', 'parked step on sheets'],
  ...['forgotten block', 'proved value', 'proved absence', 'answer account_bill'],
];

export class Coverage implements Check {
  readonly counts = new Map<string, number>();

  count(name: string, times = 1): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + times);
  }

  add(other: Coverage): void {
    for (const [name, times] of other.counts) this.count(name, times);
  }

  listMissing(): readonly string[] {
    return REQUIRED.filter((name) => !this.counts.has(name));
  }

  checkBlock({ built, chain, receipts, world }: Observed): void {
    this.count('blocks');
    if (world.get(ELECTION, '')?.candidates[0]?.candidacy === 'ranked') this.count('elected');
    for (const { kind } of built.txs) this.count(`kind ${kind}`);
    for (const bytes of built.block.systemTxs) {
      const { tag, step, part } = decode(systemTxField, bytes, { maxBytes: 1024 });
      if (part === 0) this.count(`${tag === 'system' ? 'step' : tag} ${stepOf(step)?.step}`);
    }
    for (const table of BATCH_TABLES)
      for (const { key } of world.entries(table as Table<BatchKey, unknown>).slice(0, 1))
        this.count(`${table.name} ${isParked(world, key) ? 'while parked' : 'between blocks'}`);
    const hasNewLimit = ({ market: { id, params } }: MarketTerms): boolean =>
      marketOf(chain, id)?.params.maxOrders !== params.maxOrders;
    if (chain.terms.some(hasNewLimit)) this.counts.set('vote on maxOrders', 1);
    if (chain.feederFromMs !== undefined && chain.feederFromMs < built.block.head.time)
      this.counts.set('first feeder', 1);
    const hadNoGraph = ({ market: { id, params } }: MarketTerms): boolean =>
      params.edges.length < (marketOf(chain, id)?.params.edges.length ?? 0);
    if (chain.terms.some(hadNoGraph)) this.counts.set('first graph', 1);
    // Only an `enrol` that names a first bus can be accepted without a move.
    for (const tx of built.txs.filter((one) => one.kind === 'enrol')) {
      const meterId = world.get(ACCOUNTS, tx.sender)?.partner;
      const meter = meterId && world.get(METERS, meterId);
      if (meter && enrolledFromMs(chain, meter) < built.block.head.time) this.count('first bus');
    }
    const upgrade = chain.upgrades.at(-1);
    if (upgrade?.height === built.block.head.height) this.count(`upgrade from ${upgrade.from}`);
    for (const { lines } of receipts) {
      for (const { fields } of lines.filter(({ kind }) => kind === 'gapCorrection'))
        this.count(`gap correction ${fields.estimatedWh === 0n ? 'without' : 'of'} estimates`);
      const bills = lines.filter(({ kind }) => kind === 'settlement').map(({ fields }) => fields);
      const traded = bills.find(({ tradedWh }) => tradedWh !== 0n);
      const bill = traded ?? bills.find(({ declaredWh }) => declaredWh !== 0n);
      const market = bill && marketOf(chain, bill.market as string, bill.period as bigint);
      if (market === undefined) continue;
      if (traded !== undefined)
        this.count(traded.version === 1 ? `trade in ${market.mechanism}` : 'corrected bill');
      // A parameter counts once orders are settled under a value other than its default.
      for (const name of PARAM_NAMES) {
        const value = market.params[name];
        const usual = defaultOf(market.mechanism, name, chain.version);
        const isDefault = Array.isArray(value) ? value.length === 0 : value === usual;
        if (!isDefault) this.counts.set(`parameter ${name}`, 1);
      }
    }
  }
}
