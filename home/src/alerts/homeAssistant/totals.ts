// Energy totals for Home Assistant, which takes a total that falls for a new meter and counts it
// again. Periods are settled out of order, corrected, and forgotten after some weeks. So recent
// days are summed anew each time, older ones are closed, and a total that a correction has lowered
// stands still until new energy has made up the difference.
import { join } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../../core/src/errors.js';
import { DAY_MS } from '../../../../core/src/time.js';
import { readJsonIfThere, writeJsonDurably } from '../../folder/durable.js';
import { homePaths } from '../../folder/paths.js';

const FLOWS = ['fromNeighbours', 'toNeighbours', 'fromGrid', 'toGrid', 'import', 'export'] as const;
/** Fewer than the days for which the home keeps bills and readings. */
const OPEN_DAYS = 21;

const flowsForm = z.partialRecord(z.enum(FLOWS), z.number());
const ledgerForm = z.object({
  /** Days since 1970; earlier days are in `closed`. */
  firstOpenDay: z.int(),
  days: z.record(z.string(), flowsForm),
  closed: flowsForm,
  shown: flowsForm,
});

/** Wh. */
export type Flows = z.output<typeof flowsForm>;
type Ledger = z.output<typeof ledgerForm>;

export interface PeriodFlows {
  readonly startMs: number;
  readonly flows: Flows;
}

function addFlows(sum: Flows, flows: Flows, sign = 1): Flows {
  for (const name of FLOWS)
    if (flows[name] !== undefined) sum[name] = (sum[name] ?? 0) + sign * flows[name];
  return sum;
}

function advance(old: Ledger | undefined, periods: readonly PeriodFlows[], nowMs: number): Ledger {
  const firstOpenDay = Math.max(old?.firstOpenDay ?? 0, Math.floor(nowMs / DAY_MS) - OPEN_DAYS);
  const fresh: Record<string, Flows> = {};
  for (const { startMs, flows } of periods) {
    const day = Math.floor(startMs / DAY_MS);
    if (day >= firstOpenDay && startMs < nowMs) fresh[day] = addFlows(fresh[day] ?? {}, flows);
  }
  const closed = { ...old?.closed };
  const days: Record<string, Flows> = {};
  for (const [day, flows] of Object.entries({ ...old?.days, ...fresh }))
    if (Number(day) < firstOpenDay) addFlows(closed, flows);
    else days[day] = { ...old?.days[day], ...flows };
  const open = Object.values(days).reduce((sum, flows) => addFlows(sum, flows), {});
  // A new ledger begins at zero, so that one that replaces a lost file counts nothing twice.
  if (old === undefined) addFlows(closed, open, -1);
  const sum = addFlows(open, closed);
  const shown = FLOWS.map((name) => [name, Math.max(old?.shown[name] ?? 0, sum[name] ?? 0)]);
  return { firstOpenDay, days, closed, shown: Object.fromEntries(shown) };
}

export class Totals {
  readonly #path: string;
  #ledger: Ledger | undefined;

  /** Throws FILE_FORMAT. */
  constructor(dir: string) {
    const path = join(homePaths(dir).state, 'energy-totals.json');
    const parsed = ledgerForm.optional().safeParse(readJsonIfThere(path));
    if (!parsed.success)
      throw new ProtocolError('FILE_FORMAT', `${path} is damaged: delete it`, { path });
    this.#path = path;
    this.#ledger = parsed.data;
  }

  /** Only what is on the disk is shown. */
  get shown(): Flows {
    return this.#ledger?.shown ?? {};
  }

  /** Takes all periods that the home knows, and the chain's proven time. Throws STORE_WRITE. */
  update(periods: readonly PeriodFlows[], nowMs: number): void {
    const ledger = advance(this.#ledger, periods, nowMs);
    if (JSON.stringify(ledger) === JSON.stringify(this.#ledger)) return;
    writeJsonDurably(this.#path, ledger);
    this.#ledger = ledger;
  }
}
