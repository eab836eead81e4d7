// What a power flow is asked and what it answers, whichever engine solves it (meters-and-grid
// "Co-simulation"): per step and customer P and Q in; voltages, currents and losses out. It knows
// no market, and nothing here reaches a chain.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Shape } from './shape.js';

/** An OpenDSS script. With `text` no file is read, and `path` is only its name. */
export interface Script {
  readonly path: string;
  readonly text?: string;
}

/** wide: loads are constant power within WIDE_BAND. stock: within what the script says. */
export type Band = 'wide' | 'stock';
/** Of the rated voltage. Devices always have this one. */
export const WIDE_BAND = { min: 0.8, max: 1.2 } as const;
/** Largest change of a voltage in the last iteration, per unit. */
export const TOLERANCE = 1e-9;

/** What an element draws or gives by the script. */
export interface Profile {
  readonly kw: number;
  readonly kvar: number;
  /** Absent: the same all day. */
  readonly shape?: Shape | undefined;
}

/** A Load of the script. Names are in small letters, as OpenDSS has them. */
export interface Customer extends Profile {
  readonly name: string;
  readonly bus: string;
  /** Across each of its phases. */
  readonly ratedVolts: number;
  /** No open line lies between the source and one of its phases. */
  readonly isSupplied: boolean;
}

/** A line or a transformer, named as `line.l1`. */
export interface Branch {
  readonly name: string;
  /** NormAmps, at its first terminal. */
  readonly ratedAmps: number;
}

/** What all customers draw in one step, in their order; below 0 they give. */
export interface Demand {
  /** The part of the day that it stands for: the script's own generators follow their shapes. */
  readonly fromMinute: number;
  readonly minutes: number;
  readonly loadKw: ArrayLike<number>;
  readonly loadKvar: ArrayLike<number>;
  /** PV and all devices together, at unity power factor. */
  readonly deviceKw: ArrayLike<number>;
}

/** The solution of a step. Its arrays are used again for the next step. */
export interface Flow {
  /** Into the feeder, at the bus of the source. */
  readonly sourceKw: number;
  readonly sourceKvar: number;
  /** In lines and transformers. */
  readonly lossKw: number;
  /** Volts to ground. Six numbers a bus: real and imaginary part of phases 1, 2, 3; 0: none. */
  readonly phasors: Float64Array;
  /** Lowest and highest of each customer's phases; 0 without supply. */
  readonly lowVolts: Float64Array;
  readonly highVolts: Float64Array;
  /** Three numbers a branch: its conductors, into its first terminal. */
  readonly amps: Float64Array;
  readonly branchKw: Float64Array;
  readonly branchKvar: Float64Array;
  /** One number a branch. */
  readonly branchLossKw: Float64Array;
}

/** The currents of bolted faults at a bus, without loads, generators and capacitors. */
export interface FaultLevel {
  readonly bus: string;
  /** To ground, before the fault: the highest of its phases. */
  readonly volts: number;
  /** The highest current with all three phases grounded. Absent: the bus has fewer phases. */
  readonly threePhaseAmps?: number | undefined;
  /** The lowest current with one phase grounded. */
  readonly singlePhaseAmps: number;
}

export interface Feeder {
  readonly engine: 'sweep' | 'opendss';
  readonly customers: readonly Customer[];
  readonly buses: readonly string[];
  readonly branches: readonly Branch[];
  /** How many Generators and PVSystems the script has of its own. */
  readonly generators: number;
  /** Each call begins with the feeder as the script leaves it. Throws FEEDER_DIVERGES. */
  solve(steps: readonly Demand[], each: (flow: Flow, step: number) => void): Promise<void>;
  /** Of each bus that has supply. */
  computeFaultLevels(): Promise<readonly FaultLevel[]>;
  close(): Promise<void>;
}

const two = (n: number): string => String(Math.floor(n)).padStart(2, '0');
export const clockOf = (minute: number): string => `${two(minute / 60)}:${two(minute % 60)}`;

export function diverges({ fromMinute }: Demand, advice: string): ProtocolError {
  const time = clockOf(fromMinute);
  const why = `the power flow does not converge at ${time}: ${advice}`;
  return new ProtocolError('FEEDER_DIVERGES', why, { time });
}
