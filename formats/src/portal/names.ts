// What the name of a column says: what it holds, in which unit, and of which home. Knows the
// common names in English, German, French, Dutch and Chinese; what it does not know it leaves to
// the reader.
import { findMeaning, joinsDirections, type Part } from './vocabulary.js';
import { words } from '../table/wordList.js';

/** `date`, `time`: halves of a stamp, or a whole one. `value`: an energy, taken as load. */
export type Role =
  | 'stamp'
  | 'date'
  | 'time'
  | 'start'
  | 'end'
  | 'home'
  | 'load'
  | 'value'
  | 'pv'
  | 'net'
  | 'unclear'
  | 'other';

export type Unit = 'kWh' | 'Wh' | 'MWh' | 'kW' | 'W' | 'MW';
export const UNITS: readonly Unit[] = ['kWh', 'Wh', 'MWh', 'kW', 'W', 'MW'];
export const FOREIGN_UNIT = /^(m[3³]|[km]?varh?|[km]?vah?|[vac%l]|°c|hz|gj|therms?|ccf)$/i;

export interface ColumnName {
  /** As the file has it, trimmed. */
  readonly text: string;
  readonly role: Role | undefined;
  readonly unit: Unit | undefined;
  /** What is left of the name without its role and unit: a home's name where homes are columns. */
  readonly rest: string;
  readonly part?: Part | undefined;
  readonly isTotal?: boolean;
  readonly isRegister?: boolean;
}

const NAMES: Readonly<Record<Exclude<Role, 'unclear'>, readonly string[]>> = {
  stamp: words(`ts, timestamp, time stamp, datetime, date time, date and time, date & time, utc,
    utc time, local time, zeitstempel, datum uhrzeit, datum zeit, datum und uhrzeit, datum und zeit,
    zeitpunkt, messzeitpunkt, horodate, horodatage, date heure, date et heure, date de la mesure,
    tijdstip, tijdstempel, datum tijd, datum en tijd, 时间戳, 日期时间, 采集时间, 数据时间`),
  date: words('date, day, datum, tag, jour, dag, 日期'),
  time: words('time, hour, clock, zeit, uhrzeit, stunde, heure, tijd, uur, 时间, 时刻'),
  start: words(`start, start time, starttime, start date, from, begin, begins, interval start,
    period start, von, ab, beginn, startzeit, beginn der messreihe, zeit von, datum von, debut, de,
    heure debut, date debut, van, begintijd, starttijd, datum van,
    from date, from time, date from, van datum, van tijdstip, hour start, 开始时间, 起始时间`),
  end: words(`end, end time, endtime, end date, to, until, interval end, period end, bis, ende,
    endzeit, ende der messreihe, zeit bis, datum bis, fin, heure fin, date fin, tot, eindtijd,
    datum tot, until date, until time, date to, tot datum, tot tijdstip, 结束时间, 截止时间`),
  home: words(`household, home, house, home name, household name, building, member, participant,
    customer, prosumer, sensor, entity id, device, consumer, user,
    site, meter, meter name, haushalt, haus, wohnung, mitglied,
    teilnehmer, kunde, gebaude, zahler, zahlpunkt, menage, foyer, maison, logement, membre, client,
    participant, compteur, pdl, prm, point de livraison, huishouden, huis, woning, lid, deelnemer,
    klant, aansluiting, ean, 家庭, 用户, 用户名, 用户名称, 户名, 户号, 住户, 电表`),
  load: words(`load, consumption, demand, usage, use, used, import, grid import, household load,
    electricity consumption, energy consumption, power consumption, verbrauch, stromverbrauch,
    energieverbrauch, last, bezug, netzbezug, strombezug, consommation, conso, charge, soutirage,
    verbruik, stroomverbruik, elektriciteitsverbruik, afname, 用电量, 用电, 耗电量, 负荷, 负载, 消费`),
  value:
    words(`energy, value, state, kwh, wh, mwh, kw, w, power, messwert, wert, energie, energiemenge,
    menge, leistung, strom, valeur, puissance, waarde, meetwaarde, vermogen, stroom, 电量, 功率, 数值`),
  pv: words(`pv, solar, generation, generated, production, produced, export, grid export, feed in,
    feedin, injection, solar generation, pv generation, pv production, solar production, erzeugung,
    einspeisung, netzeinspeisung, produktion, solarstrom, photovoltaik, pv erzeugung, solaire,
    production solaire, production pv, opwek, opwekking, productie, teruglevering, zonnepanelen,
    einspeiser, injectie,
    zonnestroom, 光伏, 发电量, 发电, 光伏发电, 光伏发电量, 上网电量`),
  net: words(
    'net, net load, net energy, netto, nettolast, saldo, bilan, net consumption, 净负荷, 净电量',
  ),
  other: words(`index, nr, no, row, unnamed 0, temp, temperature, temperatur, outdoor temperature,
    humidity, irradiance, irradiation, ghi, wind, weather, price, preis, prix, prijs, market rate,
    tariff, co2, carbon, sum, total, summe, gesamt, somme, totaal, status, quality, qualitat, flag,
    comment, remark, bemerkung, soc, weekday, wochentag, month, 温度, 电价, 合计, 总计, 序号`),
};

const ROLE_OF = new Map<string, Role>();
for (const [role, names] of Object.entries(NAMES))
  for (const name of names) if (!ROLE_OF.has(name)) ROLE_OF.set(name, role as Role);

/** How meters name what is taken and what is fed in: by letters, or by the numbers of OBIS. */
const TAKEN = /^(a ?\+|\+ ?a|(\d-\d:)?1\.(8|9|29)\.\d)$/i;
const FED_IN = /^(a ?[-\u2212]|[-\u2212] ?a|(\d-\d:)?2\.(8|9|29)\.\d)$/i;

const UNIT = /(?:^|[\s_([/-]|\bin )(k ?wh|wh|m ?wh|k ?w|w)[)\]]?$/i;

/** As in "Verbrauch (kWh) - Gesamt". */
const INNER_UNIT = /[([](kwh|wh|mwh|kw|w)[)\]]/i;

/** Lower case, no accents, one space for whatever parts words. */
export const plain = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[\s_\-./:()[\]]+/g, ' ')
    .trim();

/** MW is left out, because the audit must read old imports as their release did. */
export const unitOf = (text: string): Unit | undefined =>
  UNITS.find(
    (unit) => unit !== 'MW' && unit.toLowerCase() === text.replace(/\s/g, '').toLowerCase(),
  );

const OF_HOMES: ReadonlySet<Role> = new Set(['load', 'pv', 'net']);

export function readName(cell: string): ColumnName {
  // Brackets and letters of double width are the same ones.
  const text = cell.normalize('NFKC').trim();
  const last = unitOf(UNIT.exec(text)?.[1] ?? '');
  const unit = last ?? unitOf(INNER_UNIT.exec(text)?.[1] ?? '');
  const bare =
    last === undefined
      ? text
      : text
          .replace(UNIT, '')
          .replace(/\s+in$/i, '')
          .trim();
  const role = TAKEN.test(bare)
    ? 'load'
    : FED_IN.test(bare)
      ? 'pv'
      : ROLE_OF.get(plain(bare === '' ? (unit ?? text) : bare));
  const tariff = /\.(8|9|29)\.[1-9]$/.test(bare) ? 'tariff' : undefined;
  if (role !== undefined) return { text, role, unit, rest: '', part: tariff };
  const meaning = findMeaning(plain(bare.replace(INNER_UNIT, '')).split(' '));
  if (meaning !== undefined) return { text, unit, rest: '', ...meaning };
  if (namesBothDirections(bare)) return { text, role: 'unclear', unit, rest: '' };
  const part = partOf(bare);
  // "Haus W" is a home, "load W" a power.
  if (part.role === undefined && / w$/i.test(text))
    return { text, unit: undefined, ...partOf(text) };
  return { text, unit, ...part };
}

function namesBothDirections(name: string): boolean {
  const chinese = name.split(/或者?|[和与及]/).map((part) => ROLE_OF.get(plain(part)));
  if (chinese.includes('load') && chinese.includes('pv')) return true;
  return joinsDirections(plain(name.replace(/[&+|,]/g, ' $& ')).split(' '));
}

/** "H01 load", "PV Haus Süd": the first or last words say what of the home it is. */
function partOf(name: string): { role: Role | undefined; rest: string } {
  const parts = name.split(/[\s_\-./:()[\]]+/).filter((part) => part !== '');
  for (let count = parts.length - 1; count > 0; count--) {
    const last = ROLE_OF.get(plain(parts.slice(-count).join(' ')));
    if (last !== undefined && OF_HOMES.has(last))
      return { role: last, rest: parts.slice(0, -count).join(' ') };
    const first = ROLE_OF.get(plain(parts.slice(0, count).join(' ')));
    if (first !== undefined && OF_HOMES.has(first))
      return { role: first, rest: parts.slice(count).join(' ') };
  }
  return { role: undefined, rest: name };
}
