// The rows of `busbar export` for random histories of the whole state machine, against their
// settlement events. BUSBAR_EXPORT_SEEDS runs more of them.
import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { printAccount } from '../../core/src/ids.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import type { BlockInput } from '../../state/test/whole/history.js';
import { addTo, type Observed } from '../../state/test/whole/observed.js';
import { Run } from '../../state/test/whole/run.js';
import { drawHistory } from '../../state/test/whole/scenario.js';
import { SECOND_SEED } from '../../test/seed.js';
import { type Carried, RowMaker } from '../src/export/rows.js';
import { type Cell, type TableName, TABLES } from '../src/export/tables.js';

const SEEDS = Number(process.env.BUSBAR_EXPORT_SEEDS ?? 2);

/** Listens while the history is drawn, because a replay would take as long again. */
function drawBlocks(seed: number): readonly Omit<Observed, 'built' | 'world'>[] {
  const blocks: Omit<Observed, 'built' | 'world'>[] = [];
  const { execute } = Run.prototype;
  mock.method(Run.prototype, 'execute', function (this: Run, input: BlockInput) {
    execute.call(this, input);
    const { receipts, chain, timeMs } = this.last ?? assert.fail('a block was executed');
    blocks.push({ receipts, chain, timeMs });
  });
  drawHistory(seed, { version: NEWEST_VERSION });
  mock.reset();
  return blocks;
}

/** The correction of a gap that is older than `correctionDays` belongs to no single period. */
function addGap(sums: Map<string, bigint>, row: Record<string, unknown>): void {
  for (const name of ['import_wh', 'export_wh', 'net_money'])
    addTo(sums, `gaps ${row.account} ${name}`, row[name] as bigint);
}

function checkSeed(seed: number): void {
  const [expected, found] = [new Map<string, bigint>(), new Map<string, bigint>()];
  const metered = new Set<string>();
  const emit = (table: TableName, cells: readonly Cell[]): void => {
    const row = Object.fromEntries(TABLES[table].map(([name], i) => [name, cells[i]]));
    assert.equal(cells.length, TABLES[table].length);
    const period = `${row.market}/${row.period}`;
    const isResidual = row.kind === 'shared' && !metered.has(row.market as string);
    if (table === 'trades')
      addTo(found, `${period} ${isResidual ? 'shared' : 'traded'}`, row.energy_wh as bigint);
    if (table !== 'bills') return;
    const isGap = row.kind === 'correction' && row.quality === '' && row.bought_wh === 0n;
    if (isGap) {
      addGap(found, row);
      return;
    }
    const shared = metered.has(row.market as string) ? [] : ['shared_sold_wh', 'shared_bought_wh'];
    for (const name of ['import_wh', 'export_wh', 'grid_charge', ...shared])
      addTo(found, `${period} ${row.account} ${name}`, row[name] as bigint);
  };
  let carried: Carried = { totals: [], payments: [] };
  const unchecked = new Set<string>();
  for (const { receipts, chain, timeMs: time } of drawBlocks(seed)) {
    for (const { id, mechanism } of chain.markets)
      if (hasTrait(mechanism, 'sharesByMeter')) metered.add(id);
    // Each block is a run of its own, which continues from the saved state.
    const maker = new RowMaker({ ...chain, aheadMs: 0n, carried, emit });
    for (const { lines } of receipts) maker.addReceipt({ height: 1n, time, lines });
    carried = JSON.parse(JSON.stringify(maker.getCarried()));
    assert.equal(maker.omittedBills, 0);
    for (const { kind, account, fields } of receipts.flatMap(({ lines }) => lines)) {
      const period = `${fields.market}/${fields.period}`;
      const market = chain.markets.find(({ id }) => id === fields.market);
      const isShared = hasTrait(market?.mechanism, 'sharesByMeter');
      if (isShared && market?.params.netting === false) unchecked.add(`${period} traded`);
      const isAgreed = kind === 'trade' || (kind === 'deal' && fields.state === 'ACTIVE');
      if (isAgreed && fields.side === 'sell')
        addTo(expected, `${period} traded`, fields.energyWh as bigint);
      if (kind === 'tie' && (fields.event === 'sold' || fields.event === 'bought'))
        addTo(expected, `${period} traded`, fields.energyWh as bigint);
      const home = `${period} ${printAccount(account)}`;
      if (kind === 'shared' && fields.version === 1) {
        addTo(expected, `${period} shared`, fields.soldWh as bigint);
        expected.set(`${home} shared_sold_wh`, fields.soldWh as bigint);
        expected.set(`${home} shared_bought_wh`, fields.boughtWh as bigint);
        // What a household gets back of its own export is no trade.
        if (fields.soldWh !== 0n && fields.boughtWh !== 0n) unchecked.add(`${period} shared`);
      }
      if (kind === 'gapCorrection')
        addGap(expected, {
          account: printAccount(account),
          import_wh: (fields.importWh as bigint) - (fields.estimatedWh as bigint),
          export_wh: fields.exportWh,
          net_money: (fields.meteredMoney as bigint) - (fields.estimatedMoney as bigint),
        });
      if (kind !== 'settlement') continue;
      if (isShared && fields.version === 1 && fields.side === 'sell')
        addTo(expected, `${period} traded`, fields.tradedWh as bigint);
      expected.set(`${home} import_wh`, fields.importWh as bigint);
      expected.set(`${home} export_wh`, fields.exportWh as bigint);
      expected.set(`${home} grid_charge`, fields.gridCharge as bigint);
    }
  }
  for (const name of new Set([...expected.keys(), ...found.keys()]))
    if (!unchecked.has(name))
      assert.equal(found.get(name) ?? 0n, expected.get(name) ?? 0n, `seed ${seed}: ${name}`);
}

test('the rows of a period add up to its newest settlement and its trades', () => {
  for (let seed = 1; seed <= SEEDS; seed++) checkSeed(seed);
  checkSeed(SECOND_SEED);
});
