// What a column name of several words says, such as "Electricity 1 Returned (low tariff)". It names
// a quantity if all its words are known; any other word may belong to the name of a home.

/** A share of a total, which is added to the other shares. */
export type Part = 'tariff' | 'phase';

export interface Meaning {
  /** `value` has no direction, and `unclear` a word that is used for both directions. */
  readonly role: 'load' | 'pv' | 'value' | 'unclear' | 'other';
  readonly part?: Part | undefined;
  readonly isTotal?: boolean;
  readonly isRegister?: boolean;
}

const createSet = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

const IMPORTED =
  createSet(`import imported offtake drawn purchased bezug netzbezug strombezug bezogen
  bezogene entnahme soutirage prelevement afname levering prelievo prelevata`);
const CONSUMED = createSet(`load consumption consumed usage used demand verbrauch stromverbrauch
  energieverbrauch gesamtverbrauch verbraucht consommation conso verbruik consumo
  cons`);
const EXPORTED = createSet(`export exported returned feed feedin fed injection injected einspeisung
  einspeiser eingespeist eingespeiste netzeinspeisung uberschusseinspeisung rucklieferung
  ruckspeisung injectie teruglevering teruggeleverd vertido vertida immissione immessa`);
const PRODUCED =
  createSet(`pv solar generation generated production produced yield erzeugung erzeuger
  erzeugt gesamterzeugung produktion ertrag opwek opwekking productie generacion produzione
  prod`);
/** These depend on who speaks: the supplier or the customer. */
const UNCLEAR = createSet('lieferung abgabe geliefert delivered received supplied');
const TARIFF = createSet(`ht nt hochtarif niedertarif low normal high peak
  offpeak day night tag nacht dag dal laag hoog normaal piek jour nuit hp hc pleines creuses`);
/** Without a number or a word of TARIFF these mean a price, as in "feed-in tariff". */
const RATE = createSet('tariff tarif tarief rate');
const PHASE = createSet('phase fase');
const TOTAL = createSet('total gesamt gesamte gesamter summe sum totaal totale');
const REGISTER = createSet('zahlerstand meterstand');
const ENERGY = createSet(`energy electricity power value volume energie strom wirkenergie menge wert
  messwert leistung elektriciteit stroom electricite energia kwh wh mwh kw`);
const FILLER = createSet(`measured metered active grid from to in of the off dutch users gemessen
  gemessene gemessener netz vom ins aus actief heures de du aktuell aktuelle aktueller
  stromnetz`);
/** No home has one of these words in its name. */
const FOREIGN =
  createSet(`gas gaz gasverbrauch gasverbruik m3 ersatzwert ersatzwerte kvarh varh kvar
  reactive blindenergie blindleistung capacitief inductief reactief eur chf usd gbp temperature
  temperatur voltage spannung co2 soc fee fees status qualitat eigenverbrauch direktverbrauch
  eigendeckung restnetzbezug restuberschuss gemeinschaftsuberschuss autarkie`);
const OTHER = createSet(`water wasser wasserverbrauch heat warme battery batteries batterie stored
  charged discharged cost costs kosten price preis prijs prix current frequency substitute estimated
  self quality validation validatiestatus average`);

const KNOWN = [
  ...[IMPORTED, CONSUMED, EXPORTED, PRODUCED, UNCLEAR, TARIFF, RATE, PHASE],
  ...[TOTAL, REGISTER, ENERGY, FILLER, OTHER],
];

const hasAny = (words: readonly string[], ...sets: ReadonlySet<string>[]): boolean =>
  words.some((word) => sets.some((set) => set.has(word)));

/** Whether the words mean what crosses the connection, not all that a home uses or generates. */
export const isAtGrid = (words: readonly string[]): boolean =>
  hasAny(words, IMPORTED, EXPORTED) || words.includes('grid') || words.includes('netz');

function findPart(words: readonly string[]): Part | undefined {
  if (hasAny(words, PHASE) || words.some((word) => /^l[0-9]+$/.test(word))) return 'phase';
  if (hasAny(words, TARIFF) || words.some((word) => /^t[0-9]+$/.test(word))) return 'tariff';
  return /\b(electricity|tariff?|tarief|rate) [1-4]\b/.test(words.join(' ')) ? 'tariff' : undefined;
}

/** The words are in lower case and without accents. Returns undefined if they may name a home. */
export function findMeaning(words: readonly string[]): Meaning | undefined {
  if (hasAny(words, FOREIGN)) return { role: 'other' };
  const part = findPart(words);
  const isKnown = (word: string): boolean =>
    hasAny([word], ...KNOWN) || (part !== undefined && /^([lt][0-9]+|[1-4abc])$/.test(word));
  if (!words.every(isKnown) || words.every((word) => FILLER.has(word))) return undefined;
  const [isLoad, isPv] = [hasAny(words, IMPORTED, CONSUMED), hasAny(words, EXPORTED, PRODUCED)];
  const isPrice = part === undefined && hasAny(words, RATE);
  if (isPrice || hasAny(words, OTHER) || (isLoad && isPv)) return { role: 'other' };
  const undirected = hasAny(words, UNCLEAR) ? 'unclear' : 'value';
  const role = isLoad ? 'load' : isPv ? 'pv' : undirected;
  return { role, part, isTotal: hasAny(words, TOTAL), isRegister: hasAny(words, REGISTER) };
}

const CONJUNCTIONS = createSet('or and oder und bzw ou et en o y e vs versus minus plus & + | ,');

/** As in "generation or consumption". "Solar and Sons load" is the load of a home. */
export function joinsDirections(words: readonly string[]): boolean {
  const listKnown = (some: readonly string[]): readonly string[] => {
    const end = some.findIndex((word) => !hasAny([word], ...KNOWN));
    return end < 0 ? some : some.slice(0, end);
  };
  const areOpposite = (a: readonly string[], b: readonly string[]): boolean =>
    hasAny(a, IMPORTED, CONSUMED) && hasAny(b, EXPORTED, PRODUCED);
  return words.some((word, i) => {
    if (!CONJUNCTIONS.has(word)) return false;
    const [left, right] = [listKnown(words.slice(0, i).reverse()), listKnown(words.slice(i + 1))];
    return areOpposite(left, right) || areOpposite(right, left);
  });
}

const SAYS_LOAD = /verbrauch|bezug|consum|consomm|soutirage|afname|verbruik|offtake/;
const SAYS_PV = /einspeis|erzeug|rucklief|feed ?in|injecti|teruglever|generation|production/;

/** The directions that a title or a file name mentions. "Export" there means the file itself. */
export const listMentionedDirections = (plainText: string): readonly ('load' | 'pv')[] => [
  ...(SAYS_LOAD.test(plainText) ? (['load'] as const) : []),
  ...(SAYS_PV.test(plainText) ? (['pv'] as const) : []),
];

export const mentionsFeedIn = (plainText: string): boolean =>
  SAYS_PV.test(plainText) || hasAny(plainText.split(' '), EXPORTED);

export const isDirectionWord = (word: string): boolean =>
  hasAny([word], IMPORTED, CONSUMED, EXPORTED, PRODUCED);
