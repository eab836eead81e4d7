// What `busbar doctor` finds: one sentence for people, what to do next, and a name for programs.

/** `fault`: the node would not start, or not take part. `warning`: it would, at a risk. */
export type Weight = 'fault' | 'warning';

export interface Finding {
  readonly weight: Weight;
  /** What it is about, for programs: these names stay. */
  readonly about:
    | 'validators'
    | 'organisation'
    | 'centres'
    | 'addresses'
    | 'genesis'
    | 'settings'
    | 'options'
    | 'key'
    | 'files'
    | 'ports'
    | 'program'
    | 'memory'
    | 'clock'
    | 'disk'
    | 'speed'
    | 'running';
  readonly what: string;
  readonly next: string;
}

type About = Finding['about'];
const finding =
  (weight: Weight) =>
  (about: About, what: string, next: string): Finding => ({ weight, about, what, next });

export const fault = finding('fault');
export const warning = finding('warning');

/** Worst first; what was found first stands first among equals. */
export const worstFirst = (findings: readonly Finding[]): readonly Finding[] =>
  (['fault', 'warning'] as const).flatMap((weight) =>
    findings.filter((one) => one.weight === weight),
  );
