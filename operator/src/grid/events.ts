// What the DSO's program reports, as data and as sentences.
import { magnitude } from '../../../core/src/amount.js';
import { CODES, type ErrorCode } from '../../../core/src/errors.js';
import type { SubsidyOutcome } from '../../../market/src/reputation/subsidyGame.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ENERGY_DECIMALS, type Scale } from '../connection/client.js';
import { formatCount } from '../../../core/src/plural.js';

export interface Curtailment {
  readonly line: string;
  readonly energyWh: bigint;
  /** Flow without trades, positive away from the grid: as published, and as it is now. */
  readonly publishedWh: bigint;
  readonly measuredWh: bigint;
}

export type PeriodEvent = { readonly market: string; readonly period: bigint } & (
  | { readonly what: 'signing' | 'missed'; readonly contracts: number }
  | { readonly what: 'baseFlows'; readonly baseWh: readonly bigint[] }
  | ({ readonly what: 'subsidy' } & SubsidyOutcome)
  | ({ readonly what: 'curtailing' } & Curtailment)
);

export type GridEvent =
  | PeriodEvent
  | { readonly what: 'serving'; readonly markets: readonly string[] }
  | { readonly what: 'refused'; readonly kind: string; readonly code: string };

const formatKwh = (wh: bigint): string => `${printFixed(magnitude(wh), ENERGY_DECIMALS)} kWh`;
const countContracts = (count: number): string => formatCount(count, 'contract');

function describePeriodEvent(event: PeriodEvent, scale: Scale): string {
  switch (event.what) {
    case 'signing':
      return `signing ${countContracts(event.contracts)}`;
    case 'missed':
      return (
        `${countContracts(event.contracts)} lapsed without the DSO's signature: check the ` +
        "connection to the node and this machine's clock"
      );
    case 'baseFlows': {
      const branches = formatCount(event.baseWh.length, 'branch', 'branches');
      return `publishing the base flows of ${branches}`;
    }
    case 'subsidy':
      return (
        `publishing a subsidy of ${printFixed(event.subsidy, scale.price)} per clean kWh, which ` +
        `should move ${formatKwh(event.cleanWh)} for ${printFixed(event.cost, scale.money)}`
      );
    case 'curtailing':
      return (
        `curtailing ${formatKwh(event.energyWh)} on ${event.line}: its flow without trades is ` +
        `${formatKwh(event.measuredWh)}, and ${formatKwh(event.publishedWh)} was published`
      );
  }
}

export function describeGridEvent(event: GridEvent, scale: Scale): string {
  switch (event.what) {
    case 'serving':
      return event.markets.length > 0
        ? `acting for the DSO in ${event.markets.join(', ')}`
        : 'no market needs the DSO yet; waiting for one to open';
    case 'refused': {
      const meaning = Object.hasOwn(CODES, event.code) && CODES[event.code as ErrorCode].meaning;
      return `the chain refused a ${event.kind} (${event.code})${meaning ? `: ${meaning}` : ''}`;
    }
    default:
      return `${event.market}, period ${event.period}: ${describePeriodEvent(event, scale)}`;
  }
}
