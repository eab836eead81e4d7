// The fields of a member and a point as people write them: their column names in several
// languages, and how their text is read. The import and `members edit` share them.
import { printAccount, accountIn } from '../../../core/src/ids.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { type Language, LANGUAGE_NAMES, LANGUAGES } from '../../../messages/generated/languages.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { readIban } from '../../../formats/src/bank/iban.js';
import { MAX_NUMBER_CHARS, splitPlainNumber } from '../../../formats/src/table/number.js';
import { hasSeveralPoints } from '../../../formats/src/table/pointNumber.js';
import { words } from '../../../formats/src/table/wordList.js';
import { MAX_FIELD_CHARS, MAX_HOLDER_CHARS, MAX_MAIL_ADDRESSES, MAX_RANK } from './limits.js';
import { VAT_STATUSES, type VatStatus } from './members.js';
import { WHOLE_PPM } from './points.js';

const COLUMN_NAMES = {
  number: `member number, member no, member id, customer number, mitgliedsnummer, mitgliedsnr,
    mitglieds nr, mitgl nr,
    kundennummer, teilnehmernummer, numéro de membre, lidnummer, número de socio, 户号`,
  firstName: 'first name, given name, vorname, name 1, prénom, voornaam, nombre',
  name: `name, full name, last name, surname, family name, household, home, member, nachname,
    familienname, name 2, haushalt, mitglied, teilnehmer, nom, membre, foyer, naam, achternaam, lid,
    apellidos, socio, 姓名, 户名, 用户`,
  company: 'company, organisation, firma, firmenname, société, bedrijf, empresa',
  address: `address, street, adresse, anschrift, straße, strasse, rue, adres, straat, dirección,
    calle, 地址`,
  houseNumber: 'house number, hausnummer, hausnr, huisnummer',
  postcode: 'postcode, postal code, zip, plz, postleitzahl, code postal, npa, código postal, 邮编',
  city: 'city, town, ort, wohnort, stadt, ville, localité, plaats, woonplaats, gemeente, ciudad',
  country: 'country, land, pays, país',
  mail: 'mail, email, e mail, email address, e mail adresse, courriel, correo, 邮箱',
  iban: 'iban',
  holder: `account holder, account owner, kontoinhaber, kontoinhaberin, abweichender kontoinhaber,
    titulaire du compte, rekeninghouder, titular de la cuenta, 账户持有人, 开户名`,
  holderStreet: 'holder street, kontoinhaber straße, kontoinhaber strasse, 持有人街道',
  holderPostcode: 'holder postcode, kontoinhaber plz, 持有人邮编',
  holderTown: 'holder town, kontoinhaber ort, 持有人城市',
  holderCountry: 'holder country, kontoinhaber land, 持有人国家',
  holderBic: 'holder bic, kontoinhaber bic, 持有人 bic',
  mandate:
    'mandate, mandate reference, mandat, mandatsreferenz, sepa mandat, mandaat, rum, 扣款授权',
  mandateDate: `mandate date, mandatsdatum, mandat datum, datum des mandats, mandat vom,
    date du mandat, mandaatdatum, 授权日期`,
  vat: 'vat, vat status, ust, umsatzsteuer, mwst, tva, btw, iva, 增值税身份',
  vatId: 'vat id, vat number, uid, uid nummer, ust id, ust idnr, umsatzsteuernr, btw nummer, 税号',
  group: 'group, tariff group, tariff, tarif, tarifgruppe, gruppe, groupe, tarief, tarifa, 电价组',
  account: 'account, chain account, busbar account, busbar konto, 链上账户',
  language: 'language, sprache, langue, taal, idioma, 语言',
  point: `point, metering point, meter, meter number, zählpunkt, zählpunktnummer,
    zählpunktbezeichnung, messpunkt, marktlokation, malo, zählernummer, zähler, compteur, pdl, prm,
    pod, ean, ean code, meternummer, cups, nmi, 电表号`,
  consumptionPoint: `consumption point, zählpunkt bezug, zählpunkt verbrauch, bezugszählpunkt,
    verbrauchszählpunkt, ean afname`,
  generationPoint: `generation point, zählpunkt einspeisung, zählpunkt erzeugung,
    einspeisezählpunkt, erzeugungszählpunkt, ean injectie`,
  direction: 'direction, richtung, energierichtung, sens, richting, 方向',
  from: `from, since, start, first day, joined, von, ab, seit, gültig ab, beitritt, eintritt,
    mitglied seit, registriert seit, début, vanaf, desde, 开始日期`,
  to: 'to, until, end, last day, left, bis, gültig bis, austritt, fin, tot, hasta, 结束日期',
  factor: 'factor, participation factor, teilnahmefaktor, faktor, 参与系数',
  fraction: `fraction, share, anteil, zugeteilte menge, quote, clé, coefficient, aandeel,
    coeficiente, 份额`,
  rank: 'rank, priority, rang, priorität, priorité, prioriteit, 优先级',
} as const;

export type Field = keyof typeof COLUMN_NAMES;
export const FIELDS = Object.keys(COLUMN_NAMES) as readonly Field[];

export const POINT_COLUMNS = ['point', 'consumptionPoint', 'generationPoint'] as const;

/** The column for each part of a bank account's holder. */
export const HOLDER_COLUMNS = {
  name: 'holder',
  street: 'holderStreet',
  postcode: 'holderPostcode',
  town: 'holderTown',
  country: 'holderCountry',
  bic: 'holderBic',
} as const;

export type HolderPart = keyof typeof HOLDER_COLUMNS;
export const HOLDER_PARTS = Object.keys(HOLDER_COLUMNS) as readonly HolderPart[];

export const PERCENT_SIGN = /%|(in )?(percent|prozent|procent)/i;

const simplify = (text: string): string =>
  text
    .replace(PERCENT_SIGN, '')
    .toLowerCase()
    .normalize('NFD')
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/ae/g, 'a');

const FIELD_BY_NAME = new Map(
  FIELDS.flatMap((field) => words(COLUMN_NAMES[field]).map((name) => [simplify(name), field])),
);

export const findField = (title: string): Field | undefined => FIELD_BY_NAME.get(simplify(title));

/** Returns the value of a text, or undefined if it is not what `expected` describes. */
export interface FieldReader<Value> {
  readonly expected: Explanation;
  read(text: string): Value | undefined;
}

/** A command names a field as it is typed, and a page by its label. */
export const explainField = (name: string): Explanation =>
  explain('errors.console.field', { name, path: name });

/** `what` names the field. Throws USAGE. */
export function readFieldText<Value>(
  what: Explanation,
  text: string,
  reader: FieldReader<Value>,
): Value {
  const value = reader.read(text);
  if (value !== undefined) return value;
  const { expected } = reader;
  throw new ExplainedError('USAGE', explain('errors.register.expected', { what, expected }));
}

/** Throws USAGE. */
export function readDay(text: string): number {
  try {
    return parseDay(text);
  } catch {
    throw new ExplainedError('USAGE', explain('errors.register.notDate', { text }));
  }
}

function createChoice<Value>(
  expected: Explanation,
  choices: readonly (readonly [Value, string])[],
) {
  const values = new Map(
    choices.flatMap(([value, names]) => words(names).map((name) => [simplify(name), value])),
  );
  return { expected, read: (text: string): Value | undefined => values.get(simplify(text)) };
}

export const TEXT: FieldReader<string> = {
  expected: explain('errors.register.aText', { max: MAX_FIELD_CHARS }),
  read: (text) => (text.length > MAX_FIELD_CHARS || /[^\P{Cc}\n\t]/u.test(text) ? undefined : text),
};

/** Reads a part of a holder's address or the BIC, which a bank file takes as one short line. */
export const createHolderReader = (part: HolderPart): FieldReader<string> => ({
  expected: explain('errors.register.aText', { max: MAX_HOLDER_CHARS[part] }),
  read(text) {
    const line = text.replace(/\s+/g, ' ');
    return line.length > MAX_HOLDER_CHARS[part] ? undefined : TEXT.read(line);
  },
});

const isMailAddress = (text: string): boolean => /^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(text);

/** Reads one address or several, and joins them as `listMailAddresses` expects. */
export const MAIL: FieldReader<string> = {
  expected: explain('errors.register.aMailAddress', { max: MAX_MAIL_ADDRESSES }),
  read(text) {
    if (!TEXT.read(text)) return undefined;
    const parts = text.split(/\s+\/\s+|[\s,;，；、]+/).filter(Boolean);
    // A single address may contain a comma or a semicolon.
    if (!parts.every(isMailAddress)) return isMailAddress(text) ? text : undefined;
    const all = parts.filter(
      (one, i) => parts.findIndex((other) => other.toLowerCase() === one.toLowerCase()) === i,
    );
    return all.length > 0 && all.length <= MAX_MAIL_ADDRESSES
      ? TEXT.read(all.join(', '))
      : undefined;
  },
};

export const IBAN: FieldReader<string> = {
  expected: explain('errors.register.anIban'),
  read: (text) => (TEXT.read(text) ? readIban(text) : undefined),
};

export const ACCOUNT: FieldReader<string> = {
  expected: explain('errors.register.anAccount'),
  read(text) {
    const account = accountIn(text);
    return account && printAccount(account);
  },
};

export const VAT: FieldReader<VatStatus> = createChoice(
  explain('errors.register.aVatStatus', { choices: VAT_STATUSES.join(', ') }),
  [
    ['private', 'private, privat, no, nein, non, nee, false, 0, particulier'],
    ['exempt', 'exempt, small business, kleinunternehmer, befreit'],
    ['liable', 'liable, yes, ja, oui, true, x, 1, pflichtig, ust pflichtig, assujetti'],
    ['reverse-charge', 'reverse charge'],
  ],
);

/** A list may give a language by its code, by its own name, or by one of these. */
const FOREIGN_NAMES: Readonly<Partial<Record<Language, string>>> = {
  en: 'englisch, 英语, 英文',
  de: 'german, 德语, 德文',
  zh: 'chinese, chinesisch, 汉语',
};

export const LANGUAGE: FieldReader<Language> = createChoice(
  explain('errors.register.aLanguage', { choices: LANGUAGES.join(', ') }),
  LANGUAGES.map((code) => [
    code,
    [code, LANGUAGE_NAMES[code], FOREIGN_NAMES[code] ?? code].join(', '),
  ]),
);

export const DIRECTIONS: FieldReader<readonly Direction[]> = createChoice<readonly Direction[]>(
  explain('errors.register.aDirection'),
  [
    [
      ['consumption'],
      `consumption, consumer, import, verbrauch, verbraucher, bezug, consommation, soutirage,
      afname, consumo, 用电`,
    ],
    [
      ['generation'],
      `generation, producer, production, export, erzeugung, erzeuger, einspeisung, injection,
      injectie, generación, 发电`,
    ],
    [['consumption', 'generation'], 'both, beide, beides, prosumer'],
  ],
);

export const POINT: FieldReader<string> = {
  expected: explain('errors.register.aPoint'),
  read(cell) {
    const text = cell.normalize('NFKC').replace(/^'/, '');
    const isRounded = /^\d([.,]\d+)?e\+?\d{1,2}$/i.test(text) || /^\d{15}0{3,}$/.test(text);
    if (TEXT.read(text) && hasSeveralPoints(text)) return undefined;
    return isRounded || /[\n;]/.test(text) || !/[\p{L}\p{N}]/u.test(text) || !TEXT.read(text)
      ? undefined
      : text;
  },
};

export const RANK: FieldReader<number> = {
  expected: explain('errors.register.aRank', { max: MAX_RANK }),
  read(text) {
    const rank = Number(/^(\d{1,5})(?:[.,]00?)?$/.exec(text.normalize('NFKC'))?.[1]);
    return rank <= MAX_RANK ? rank : undefined;
  },
};

/** Reads ppm, rounded down. A number without a percent sign is a part of 1 unless `isPercent`. */
export const createPartReader = (isPercent: boolean): FieldReader<bigint> => ({
  expected: explain('errors.register.aPart'),
  read(text) {
    const bare = text.normalize('NFKC').replace(/\s*%$/, '');
    const number = text.length > MAX_NUMBER_CHARS ? undefined : splitPlainNumber(bare);
    if (number === undefined || number.isNegative) return undefined;
    const { whole, fraction, exponent } = number;
    const power = exponent - fraction.length - (isPercent || /[%％]$/.test(text) ? 2 : 0);
    const scaled = BigInt(whole + fraction) * WHOLE_PPM;
    const ppm = power < 0 ? scaled / 10n ** BigInt(-power) : scaled * 10n ** BigInt(power);
    return ppm <= WHOLE_PPM ? ppm : undefined;
  },
});
