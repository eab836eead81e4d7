// The vertical scale of a drawing: round values with grid lines, and the unit above them.
import { decimal } from '../show/numbers.js';
import { listTicks } from './energyBars.js';

/** Room for the values on the left and for the unit above, px. */
export const SCALE_LEFT = 44;
const SCALE_TOP = 28;

export interface Scale {
  readonly ticks: readonly number[];
  readonly findY: (value: number) => number;
}

/** `bottom` is where the lowest tick lies, px. */
export function createScale(low: number, high: number, bottom: number): Scale {
  const ticks = listTicks(low, high);
  const [min, max] = [ticks[0] as number, ticks.at(-1) as number];
  return {
    ticks,
    findY: (value) => SCALE_TOP + ((max - value) / (max - min)) * (bottom - SCALE_TOP),
  };
}

interface ScaleProps {
  readonly scale: Scale;
  readonly width: number;
  readonly unit: string;
  /** How many of the drawing's values make one `unit`. */
  readonly per: number;
}

export const ScaleLines = ({ scale, width, unit, per }: ScaleProps) => (
  <g>
    <text y="12">{unit}</text>
    {scale.ticks.map((tick) => (
      <g key={tick}>
        <path d={`M${SCALE_LEFT} ${scale.findY(tick)}H${width}`} class={tick ? 'rule' : 'zero'} />
        <text x={SCALE_LEFT - 8} y={scale.findY(tick) + 4} text-anchor="end">
          {decimal(Math.abs(tick) / per)}
        </text>
      </g>
    ))}
  </g>
);
