// How full a line is in a period, from what a node says of it.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

export type Lines = ResultOf<'market_lines'>;
export type Line = Lines['lines'][number];
export type Finding = ResultOf<'meter_findings'>['findings'][number];

/** Away from the grid positive. */
export const flowWh = ({ baseWh, tradedWh }: Line): number => Number(baseWh) + Number(tradedWh);

/** Of its capacity; above 1 where base flow alone is too much. */
export const partOf = (line: Line, wh = flowWh(line)): number =>
  Math.abs(wh) / Math.max(1, Number(line.capacityWh));

/** The most that a board has seen coming. */
export const wantedWh = ({ flags }: Line): number =>
  Math.max(0, ...flags.map(({ forecastWh }) => Math.abs(Number(forecastWh))));

/** The highest of its bidding rounds, per kWh. */
export const feeOf = ({ flags }: Line): number => Math.max(0, ...flags.map(({ fee }) => +fee));

export const voidPairs = ({ flags }: Line): number =>
  flags.reduce((sum, one) => sum + Number(one.voidPairs), 0);

/** A neighbourhood has no boards that flag. */
const NEARLY_FULL = 0.9;

export const isTight = (line: Line): boolean =>
  line.flags.length > 0 || partOf(line) >= NEARLY_FULL;
