// An invented street as an OpenDSS script: a transformer, cables of up to 28 homes, each home on
// one phase with a load of the demo's homes. For trying the co-simulation without anybody's feeder.
// The street `paper` is tuned to the case study of papers/003; the street `demo` is not.
import { between, chance } from '../../../client/src/agent/draw.js';
import { GENERATED_START_MS, generateProfiles, PERIODS_PER_DAY } from '../demo/generate.js';
import { PROFILE_MS } from '../demo/profiles.js';

export const STREET_FILE = 'street.dss';
const HOMES_PER_CABLE = 28;
const KVA_PER_HOME = 5;
const USUAL_KVA = [100, 160, 250, 400, 630, 800, 1000];
const PERIODS_PER_HOUR = PERIODS_PER_DAY / 24;

export const STREET_KINDS = ['paper', 'demo'] as const;
export type StreetKind = (typeof STREET_KINDS)[number];

interface Tuning {
  /** Multiplies the loads of the demo's homes. */
  readonly loadFactor: number;
  /** The mean rating of a PV system; absent: as the seed draws them. */
  readonly meanPvKw?: number;
  readonly pvPowerFactor: number;
}

/** docs/research/grid.md says which figure of the paper each value was tuned to. */
export const TUNINGS: Readonly<Record<StreetKind, Tuning>> = {
  paper: { loadFactor: 0.586, meanPvKw: 180 / 55, pvPowerFactor: 0.99 },
  demo: { loadFactor: 1, pvPowerFactor: 1 },
};

const headOf = (seed: number, homes: number, kva: number): string => `\
! An invented street of ${homes} homes, from seed ${seed}. busbar sim grid writes this file anew:
! change a copy of it, and run busbar sim grid --feeder COPY.
Clear
Set DefaultBaseFrequency=50
New Circuit.Street BasekV=11 pu=1.0 Isc3=3000 Isc1=2500
New Transformer.Station Buses=[SourceBus Station] Conns=[Delta Wye] kVs=[11 0.416]
~ kVAs=[${kva} ${kva}] XHL=4 %LoadLoss=1

! Ohms per km; the way back through the neutral is in R0 and X0, and in R1 of a single phase.
New LineCode.Main nPhases=3 R1=0.32 X1=0.075 R0=1.28 X0=0.3 C1=0 C0=0 Units=km NormAmps=215
New LineCode.Service nPhases=1 R1=2.3 X1=0.18 R0=2.3 X0=0.18 C1=0 C0=0 Units=km NormAmps=80
`;

export function streetOf(seed: number, homes: number, kind: StreetKind): string {
  const { loadFactor } = TUNINGS[kind];
  const wanted = homes * KVA_PER_HOME;
  const kva = USUAL_KVA.find((size) => size >= wanted) ?? wanted;
  const cables = Math.ceil(homes / HOMES_PER_CABLE);
  // Those profiles begin in the morning, a shape at midnight.
  const midnight = PERIODS_PER_DAY - ((GENERATED_START_MS / PROFILE_MS) % PERIODS_PER_DAY);
  const all = generateProfiles({ seed, homes, days: 1 }).homes;
  const parts = all.map(({ name, loadWh }, i) => {
    const kw = [...loadWh.slice(midnight), ...loadWh.slice(0, midnight)].map(
      (wh) => (Number(wh) * PERIODS_PER_HOUR) / 1000,
    );
    const metres = (what: string, low: number, high: number): string =>
      `Length=${Math.round(between(low, high, chance(seed, name, what)))} Units=m`;
    const before = i < cables ? 'Station' : `Joint${i + 1 - cables}`;
    const [joint, phase] = [`Joint${i + 1}`, (Math.floor(i / cables) % 3) + 1];
    return [
      `New Line.Main${i + 1} Bus1=${before} Bus2=${joint} LineCode=Main ${metres('main', 8, 20)}`,
      `New Line.To${name} Bus1=${joint}.${phase} Bus2=${name}.${phase} LineCode=Service ` +
        metres('service', 6, 25),
      `New Loadshape.${name} nPts=${kw.length} mInterval=15 Mult=(${kw.join(' ')})`,
      `New Load.${name} Phases=1 Bus1=${name}.${phase} kV=0.23 ` +
        `kW=${loadFactor} PF=0.95 Daily=${name}\n`,
    ].join('\n');
  });
  const tail = 'Set VoltageBases=[11 0.416]\nCalcVoltageBases\n';
  return [headOf(seed, homes, kva), ...parts, tail].join('\n');
}

/** Whether a text is a street as it was written, of any kind, seed and size. */
export function isInvented(text: string): boolean {
  const [, homes, seed] =
    /^! An invented street of (\d{1,4}) homes, from seed (\d{1,9})\./.exec(text) ?? [];
  return (
    Number(homes) >= 2 &&
    STREET_KINDS.some((kind) => text === streetOf(Number(seed), Number(homes), kind))
  );
}
