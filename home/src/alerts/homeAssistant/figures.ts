// What Home Assistant shows of a running home: the JSON of busbar/ACCOUNT/figures.
import { printMinimal } from '../../../../core/src/decimal.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { DEVICE_NAMES, labelDevice } from '../../../../client/src/agent/devices/names.js';
import type { Past } from '../../../../client/src/agent/past.js';
import type { HomeChain } from '../../../../client/src/agent/homeChain.js';
import type { PlannedPeriod } from '../../devices/shown.js';
import { isInvoiced } from '../../money/invoiced.js';
import type { Billed } from '../../../../client/src/trading/bill.js';
import type { Trading } from '../../../../client/src/trading/trading.js';
import type { SignalSlot } from '../../signal/signal.js';
import type { Flows, PeriodFlows, Totals } from './totals.js';

export interface Sources {
  readonly home: Pick<HomeChain, 'clock' | 'currency'>;
  readonly trading: Pick<Trading, 'known' | 'market' | 'bill' | 'agent'>;
  readonly past: Pick<Past, 'of' | 'since'>;
  readonly devices: { readonly plan: { readonly periods: readonly PlannedPeriod[] } } | undefined;
  /** Also a `sharing` market, in which the home does not trade. */
  market(): MarketConfig | undefined;
  status(): {
    readonly isPaused: boolean;
    readonly money: { readonly available: string } | null;
    readonly today: { readonly earned: string };
  };
  slot(): SignalSlot | undefined;
}

type Switched = 'ON' | 'OFF';

/** Home Assistant shows null as unknown. */
export interface Figures extends Readonly<Record<`${keyof Flows}Kwh`, number | null>> {
  readonly price: number | null;
  readonly feedInPrice: number | null;
  readonly spareW: number | null;
  readonly hasSpare: Switched | null;
  readonly balance: number | null;
  readonly savingToday: number | null;
  readonly nextPlan: string | null;
  readonly paused: Switched;
}

/** Home Assistant refuses a longer state. */
const MAX_STATE_CHARS = 255;

const printSwitch = (isOn: boolean): Switched => (isOn ? 'ON' : 'OFF');

/** What was traded but did not pass the meter went neither way. */
export function splitBill(bill: Billed): PeriodFlows {
  const { startMs, boughtWh, soldWh, importWh = boughtWh, exportWh = soldWh } = bill;
  const fromNeighbours = Math.min(Number(boughtWh), Number(importWh));
  const toNeighbours = Math.min(Number(soldWh), Number(exportWh));
  const flows = {
    fromNeighbours,
    fromGrid: Number(importWh) - fromNeighbours,
    toNeighbours,
    toGrid: Number(exportWh) - toNeighbours,
  };
  return { startMs, flows };
}

/**
 * Lists what the meter counted, also across a break of the home. A rise that is faster than in any
 * whole period comes from another meter or a wrong value, and is left out.
 */
export function listMetered(past: Sources['past'], periodMs: number): readonly PeriodFlows[] {
  const peakWh = past
    .of(periodMs)
    .reduce((most, { importWh, exportWh }) => Math.max(most, importWh, exportWh), 0);
  const registers = past.since(0);
  return registers.flatMap((from, i) => {
    const to = registers[i + 1];
    if (to === undefined) return [];
    const flows = {
      import: Number(to.importWh - from.importWh),
      export: Number(to.exportWh - from.exportWh),
    };
    const mostWh = peakWh * Math.ceil((to.endMs - from.endMs) / periodMs);
    const isPlausible = Object.values(flows).every((wh) => wh >= 0 && wh <= mostWh);
    return isPlausible ? [{ startMs: from.endMs, flows }] : [];
  });
}

function updateTotals({ trading, past, market }: Sources, totals: Totals): void {
  const periodMs = market()?.periodMs;
  if (trading.known === undefined || periodMs === undefined) return;
  const nowMs = Number(trading.known.timeMs);
  const counted = listMetered(past, Number(periodMs));
  try {
    totals.update([...trading.bill.between(0, nowMs).map(splitBill), ...counted], nowMs);
  } catch (error) {
    // On a full disk the totals wait, and the other figures go on.
    if (!(error instanceof ProtocolError)) throw error;
  }
}

/** Describes the trade and the devices of the next delivery period. */
async function describePlan({ home, trading, devices }: Sources): Promise<string | null> {
  const { agent, market } = trading;
  if (agent === undefined || market === undefined) return null;
  const nowMs = home.clock.now();
  const next = BigInt(Math.floor(nowMs)) / market.periodMs + 1n;
  const outlook = agent.outlook(0);
  await outlook.prepare(Number((next + 1n) * market.periodMs), nowMs);
  const plan = outlook.planFor(market, next, nowMs);
  const bid = plan?.state === 'untraded' ? undefined : plan?.bid;
  const trade = bid === undefined ? 'no trade' : `${bid.side} ${printMinimal(bid.energyWh, 3)} kWh`;
  const period = devices?.plan.periods[1];
  const steps = DEVICE_NAMES.flatMap((name) => {
    const step = period?.[name];
    return step ? [`${labelDevice(name)} ${step.why}`] : [];
  });
  return [trade, ...steps].join('; ').slice(0, MAX_STATE_CHARS);
}

/** Throws FILE_FORMAT. */
export async function collectFigures(sources: Sources, totals: Totals): Promise<Figures> {
  const nextPlan = await describePlan(sources);
  updateTotals(sources, totals);
  const { isPaused, money, today } = sources.status();
  const slot = sources.slot();
  const convert = (wh: number | undefined): number | null => (wh === undefined ? null : wh / 1000);
  // In a `sharing` market only the operator's billing run knows what neighbours delivered.
  const isBilled = sources.trading.market !== undefined;
  const billed = isBilled ? totals.shown : {};
  return {
    fromNeighboursKwh: convert(billed.fromNeighbours),
    toNeighboursKwh: convert(billed.toNeighbours),
    fromGridKwh: convert(billed.fromGrid),
    toGridKwh: convert(billed.toGrid),
    importKwh: convert(totals.shown.import),
    exportKwh: convert(totals.shown.export),
    price: slot?.buy ?? null,
    feedInPrice: slot?.sell ?? null,
    spareW: slot?.spareW ?? null,
    hasSpare: slot === undefined ? null : printSwitch(slot.hasSpare),
    balance: money === null || isInvoiced(sources.market()) ? null : Number(money.available),
    savingToday: isBilled ? Number(today.earned) : null,
    nextPlan,
    paused: printSwitch(isPaused),
  };
}
