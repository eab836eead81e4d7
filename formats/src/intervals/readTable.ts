// Reads a CSV file or a workbook that is in no DSO format: a portal's export, or one's own table.
import { divHalfAway } from '../../../core/src/amount.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { checkProposal } from '../portal/check.js';
import type { Flow, Flows } from '../portal/flows.js';
import { describeLeftOut } from '../portal/leftOut.js';
import type { DataOptions } from '../portal/options.js';
import { refuse } from '../portal/plan.js';
import { completeMapping, readTable, selectTables } from '../portal/reading.js';
import { listTableHomes, type MappedHome, type MappedTable } from '../portal/series.js';
import type { Table } from '../table/open.js';
import { RAW_PER_MICRO_KWH } from '../table/quantity.js';
import { shorten } from './fields.js';
import type { IntervalFile, IntervalSeries, IntervalValue, Quantity } from './series.js';

/** The values are listed on each use, so that those of a large table are never all in memory. */
function createSeries(
  point: string,
  flows: Flows,
  { flow, quantity }: { flow: Flow; quantity: Quantity },
): IntervalSeries {
  const lastStartMs = flows.startsMs.at(-1) ?? 0;
  return {
    point,
    direction: flow === 'load' ? 'consumption' : 'generation',
    quantity,
    versionMs: undefined,
    bounds: { lastStartMs, lengthsMs: new Set(flows.lengthsMs) },
    get values() {
      return listValues(flows, flow);
    },
  };
}

function listValues(flows: Flows, flow: Flow): readonly IntervalValue[] {
  const values: IntervalValue[] = [];
  const energies = flows[flow];
  const estimates = flows.estimates[flow];
  for (let i = 0; i < energies.length; i++) {
    const raw = energies[i];
    if (raw === undefined) continue;
    values.push({
      startMs: flows.startsMs[i] as number,
      durationMs: flows.lengthsMs[i] as number,
      microKwh: divHalfAway(raw, RAW_PER_MICRO_KWH),
      quality: estimates?.get(i) ?? 'measured',
    });
  }
  return values;
}

/** A consumer's share is their metered energy less what is left after sharing. */
function subtractResidual(
  { plan }: MappedTable,
  { name, quantities }: MappedHome,
  residual: Flows,
): Flows {
  const metered = quantities.get('metered');
  if (!metered?.present.includes('load'))
    return refuse(plan, 0, explain('errors.portal.onlyResidual', { home: name }));
  const totals = new Map(metered.startsMs.map((ms, i) => [ms, metered.load[i]]));
  const load = residual.load.map((left, i) => {
    const total = totals.get(residual.startsMs[i] as number);
    if (left === undefined || total === undefined) return undefined;
    if (left <= total) return total - left;
    return refuse(
      plan,
      residual.lines[i] ?? 1,
      explain('errors.portal.residualTooLarge', { home: name }),
    );
  });
  return { ...residual, load };
}

function listSeries(read: MappedTable, home: MappedHome): IntervalSeries[] {
  const { quantities } = home;
  const series: IntervalSeries[] = [];
  const add = (flows: Flows, flow: Flow, quantity: Quantity): unknown =>
    series.push(createSeries(home.point ?? home.name, flows, { flow, quantity }));
  const metered = quantities.get('metered') ?? quantities.get('household');
  const [shared, residual] = [quantities.get('shared'), quantities.get('residual')];
  for (const flow of ['load', 'pv'] as const) {
    // Zeros in the generation column of a home without a metering point mean that it has no PV.
    const isReal =
      flow === 'load' ||
      metered?.present.length === 1 ||
      home.point !== undefined ||
      metered?.pv.some(Boolean);
    if (metered?.present.includes(flow) && isReal) add(metered, flow, 'metered');
    const hasShared =
      shared?.[flow].some((value) => value !== undefined) && shared.present.includes(flow);
    if (hasShared && shared) add(shared, flow, 'shared');
    if (!residual?.present.includes(flow) || residual[flow].every((value) => value === undefined))
      continue;
    if (flow === 'pv') add(residual, flow, 'surplus');
    else if (!hasShared) add(subtractResidual(read, home, residual), flow, 'shared');
  }
  return series;
}

/** Throws FILE_FORMAT with the line and the remedy, TOO_LARGE, and USAGE for an unknown zone. */
export function readTableSeries(
  file: string,
  all: readonly Table[],
  options: DataOptions,
): Omit<IntervalFile, 'name' | 'bytes'> {
  const result = readTable(selectTables(file, all, options), options);
  const { read, profile, doubts, notes: own } = result;
  const isProposed = (profile ?? options.mapping ?? options.columns) === undefined;
  const check = isProposed ? checkProposal(result) : undefined;
  const { table } = read.plan;
  const others = all.filter(({ sheet, head }) => sheet !== table.sheet && head.length > 0);
  const notes = [
    ...table.notes,
    ...describeLeftOut(read.plan, own),
    ...own,
    ...others.map(({ sheet }) =>
      explain('errors.intervals.otherSheetLeftOut', { sheet: shorten(sheet) }),
    ),
  ];
  const series = read.homes.flatMap((home) => listSeries(read, home));
  const mapping = completeMapping(read.plan, options, others.length > 0);
  const homes = listTableHomes(read);
  return {
    format: table.sheet === undefined ? 'CSV table' : 'XLSX table',
    series,
    notes,
    reading: { mapping, profile, doubts, check, naming: read.naming, marksEnd: read.marksEnd },
    table: homes && { ...homes, notes: notes.map(formatEnglish) },
  };
}
