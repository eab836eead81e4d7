// Guesses from their names which numbers of a JSON response or of MQTT messages are the import and
// export registers. A guess is only ever a proposal, which the user compares with the display.
import { findValue, listLeaves } from '../../../home/src/meters/formats/jsonPath.js';

type Side = 'import' | 'export';
export type Unit = 'kWh' | 'Wh';

export interface Candidate {
  readonly topic?: string;
  readonly path: string;
  readonly value: number;
  /** Only if the source states it. */
  readonly unit?: Unit;
}

type Place = Pick<Candidate, 'topic' | 'path'>;

export type Proposal = Readonly<Record<Side, readonly Candidate[]>>;

const NUMBER = /^[0-9]{1,12}([.,][0-9]+)?$/;
const VALUE = /(?<=^|\.)(value|state)$/;
/** Words are matched between spaces, as `spellName` leaves them. */
const SIDES: Readonly<Record<Side, RegExp>> = {
  import: / (1 8 [0-9]|import(ed)?|bezug|(total|energy|e) in) /,
  export: / (2 8 [0-9]|export(ed)?|einspeisung|(total|energy|e) out) /,
};
const ENERGY = / (k?wh|energy|total|counter|[12] 8 [0-9]) /;
const MOMENTARY = / (power|current|voltage|k?w|leistung) /;
const RESTARTING = / (today|yesterday|daily|day|hour|week|month|year) /;
const OTHER = / (reactive|apparent|k?var?h|gas|water|price|cost|time|timestamp|scaler) /;
const TARIFF = / (?:(?:t|tariff|tarif) ([1-9])|(?<=[12] 8 )([1-9])) /;

/** `Meter.totalImportKWh_t1` becomes ` meter total import kwh t 1 `. */
function spellName({ topic = '', path }: Place): string {
  const name = `${topic} ${path}`.replace(/kwh/gi, ' kwh ').replace(/([a-z])([A-Z])/g, '$1 $2');
  return ` ${(name.toLowerCase().match(/[a-z]+|[0-9]+/g) ?? []).join(' ')} `;
}

/** Returns the unit in lower case, or another text for a unit that settings cannot express. */
function findStatedUnit(json: unknown, { topic = '', path }: Place): string | undefined {
  const findBeside = (name: string): unknown =>
    VALUE.test(path) ? findValue(json, path.replace(VALUE, name)) : undefined;
  if (Number(findBeside('scaler') ?? 0) !== 0) return 'scaled';
  const beside = findBeside('unit') ?? findBeside('attributes.unit_of_measurement');
  if (typeof beside === 'string') return beside.toLowerCase();
  // Higher levels of a topic name the device, which may be called "kwh-meter" and count in Wh.
  const level = topic.split('/').findLast((name) => !VALUE.test(name)) ?? '';
  const name = path.replace(VALUE, '') || level;
  return / ([km]?wh|[km] wh) /.exec(spellName({ path: name }))?.[1];
}

/** Lists the numbers that could be a register, with the unit in their name or beside them. */
export function listNumbers(json: unknown, topic?: string): readonly Candidate[] {
  return listLeaves(json).flatMap(({ path, value }) => {
    if (!NUMBER.test(String(value))) return [];
    const place = { ...(topic !== undefined && { topic }), path };
    const stated = findStatedUnit(json, place);
    if (stated !== undefined && stated !== 'kwh' && stated !== 'wh') return [];
    const unit = stated && ({ unit: stated === 'wh' ? 'Wh' : 'kWh' } as const);
    return [{ ...place, value: Number(String(value).replace(',', '.')), ...unit }];
  });
}

export function isLikeEnergy(candidate: Candidate): boolean {
  const name = spellName(candidate);
  if (RESTARTING.test(name) || OTHER.test(name)) return false;
  if (candidate.unit !== undefined) return true;
  if (MOMENTARY.test(name)) return false;
  // A bare "import" is as often a power; no meter has a power for each tariff.
  return (
    ENERGY.test(name) || (TARIFF.test(name) && Object.values(SIDES).some((side) => side.test(name)))
  );
}

/** The name of a tariff's register becomes that of the total. */
const spellStem = (candidate: Candidate): string =>
  spellName(candidate)
    .replace(/(?<= [12] 8 )[1-9] /, '0 ')
    .replace(TARIFF, ' ');

/** One total, or else the tariffs of one register; empty if there is any doubt. */
function chooseRegisters(candidates: readonly Candidate[], side: Side): readonly Candidate[] {
  const other = SIDES[side === 'import' ? 'export' : 'import'];
  const own = candidates.filter((one) => SIDES[side].test(spellName(one)));
  if (own.some((one) => other.test(spellName(one)))) return [];
  if (new Set(own.map(spellStem)).size !== 1) return [];
  const totals = own.filter((one) => !TARIFF.test(spellName(one)));
  if (totals.length > 0) return totals.length === 1 ? totals : [];
  return own.length > 1 && new Set(own.map(spellName)).size === own.length ? own : [];
}

/** Returns undefined unless both directions are unambiguous. */
export function proposeRegisters(numbers: readonly Candidate[]): Proposal | undefined {
  const energies = numbers.filter(isLikeEnergy);
  const [imports, exports] = [
    chooseRegisters(energies, 'import'),
    chooseRegisters(energies, 'export'),
  ];
  if (imports.length === 0 || exports.length === 0) return undefined;
  // Both must belong to one device, and so be named alike.
  const stems = [...imports, ...exports].map((one) =>
    spellStem(one).replace(SIDES.import, ' ').replace(SIDES.export, ' '),
  );
  if (new Set(stems).size !== 1) return undefined;
  return { import: imports, export: exports };
}
