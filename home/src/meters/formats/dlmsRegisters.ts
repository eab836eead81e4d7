// Finds the energy registers in a DLMS data notification. A register counts only if both its
// meaning and its scale are known: from the message, from the maker's published description of a
// named list, or from the settings.
import { scaledWh } from '../meter.js';
import type { DlmsSettings } from '../settings.js';
import type { Told } from '../wire/witness.js';
import { type AxdrValue, readValue } from './axdr.js';
import { APDU_TAGS } from './dlmsFrames.js';
import { EXPORT, IMPORT, type ObisRegister, toldBy } from './obis.js';

export type ListSettings = Pick<DlmsSettings, 'scaler' | 'list'>;
type Items = readonly AxdrValue[];

/** An intact message that cannot be read: why, and what to do. */
export interface Refusal {
  readonly refused: string;
}

interface Register extends Omit<ObisRegister, 'wh'> {
  readonly value: AxdrValue | undefined;
  readonly scalerUnit?: AxdrValue | undefined;
}

const DATE_TIME_BYTES = 12;
const OCTET_STRING_TAG = 9;
const UNIT_WH = 30n;
const MAX_SCALER = 6n;
const [VALUE_ATTRIBUTE, SCALER_UNIT_ATTRIBUTE] = [2n, 3n];
/** Kaifa's hourly lists for one and three phases end with four registers of energy. */
const KAIFA_HOURLY_LENGTHS = [14, 18];
const MAX_NUMBERS_SHOWN = 16;

const getItems = (value: AxdrValue | undefined): Items =>
  value?.type === 'list' ? value.items : [];
const getInteger = (value: AxdrValue | undefined): bigint | undefined =>
  value?.type === 'integer' ? value.value : undefined;
const getText = (value: AxdrValue | undefined, encoding: 'latin1' | 'hex'): string =>
  value?.type === 'bytes' ? value.bytes.toString(encoding) : '';
/** Shorter integers hold voltages, currents and the numbers of attributes. */
const getCount = (value: AxdrValue | undefined): bigint | undefined =>
  value?.type === 'integer' && value.sizeBytes >= 4 && value.value >= 0n ? value.value : undefined;

/** The items of a notification; undefined unless the bytes are exactly one. */
export function readNotification(apdu: Buffer): Items | undefined {
  if (apdu[0] !== APDU_TAGS.notification) return undefined;
  // After the tag and the invoke id comes an optional time, to which Kaifa adds a type tag.
  const timeAt = apdu[5] === OCTET_STRING_TAG ? 6 : 5;
  const timeBytes = apdu[timeAt];
  if (timeBytes !== 0 && timeBytes !== DATE_TIME_BYTES) return undefined;
  const body = readValue(apdu, timeAt + 1 + timeBytes);
  if (body?.end !== apdu.length) return undefined;
  return body.value.type === 'list' ? body.value.items : [body.value];
}

/** 1.8.T and 2.8.T, as obis.ts describes them. */
function parseEnergyCode(value: AxdrValue | undefined): Omit<ObisRegister, 'wh'> | undefined {
  const [, direction, tariff] = /^0[01]0[01]0([12])080([0-9])ff$/.exec(getText(value, 'hex')) ?? [];
  return direction ? { direction: Number(direction), tariff: Number(tariff) } : undefined;
}

const hasObisCode = (items: Items): boolean =>
  items.some((item) => /^.{10}ff$/.test(getText(item, 'hex')) || hasObisCode(getItems(item)));

/** Where each value follows its OBIS code, with or without its scaler and unit. */
function findLabelled(items: Items): Register[] {
  return items.flatMap((item, i) => {
    const code = parseEnergyCode(item);
    if (code === undefined) return findLabelled(getItems(item));
    const next = items[i + 2];
    const scalerUnit = getItems(next)[0]?.type === 'integer' ? next : undefined;
    return [{ ...code, value: items[i + 1], scalerUnit }];
  });
}

/** Where the first item describes all items by class, OBIS code and attribute (a push setup). */
function findDescribed(items: Items): Register[] | undefined {
  const descriptions = getItems(items[0]).map(getItems);
  if (descriptions.length !== items.length || descriptions.some(({ length }) => length < 4))
    return undefined;
  return descriptions.flatMap(([, name, attribute], i) => {
    const code = parseEnergyCode(name);
    if (code === undefined || getInteger(attribute) !== VALUE_ATTRIBUTE) return [];
    const scalerAt = descriptions.findIndex(
      ([, other, otherAttribute]) =>
        getInteger(otherAttribute) === SCALER_UNIT_ATTRIBUTE &&
        getText(other, 'hex') === getText(name, 'hex'),
    );
    return [{ ...code, value: items[i], scalerUnit: items[scalerAt] }];
  });
}

function findByPlace(items: Items, list: ListSettings['list']): Register[] {
  if (list?.length !== items.length) return [];
  const registers = [{ direction: IMPORT, tariff: 0, value: items[list.import - 1] }];
  if (list.export !== undefined)
    registers.push({ direction: EXPORT, tariff: 0, value: items[list.export - 1] });
  // A meter may send a second list of the same length, with voltages in these places.
  return registers.every(({ value }) => getCount(value) !== undefined) ? registers : [];
}

/**
 * The lists that Kaifa has published for the HAN port. Kamstrup's are left to the settings: the
 * same list counts 10 Wh in Norway, and 1 Wh in many Swedish meters.
 */
function findPublishedList(items: Items): ListSettings | undefined {
  const { length } = items;
  const [first, second] = items.slice(0, 2).map((item) => getText(item, 'latin1'));
  if (first === 'KFM_001' && KAIFA_HOURLY_LENGTHS.includes(length))
    return { scaler: 0, list: { length, import: length - 3, export: length - 2 } };
  return first === 'KFM_001' || second === 'KFM_001' ? { scaler: 0 } : undefined;
}

function scaleRegister(register: Register, usualScaler: number | undefined): bigint | Refusal {
  const name = `register ${register.direction}.8.${register.tariff}`;
  const count = getCount(register.value);
  if (count === undefined)
    return { refused: `${name} is not a count of energy: read this meter by poll or mqtt` };
  if (register.scalerUnit === undefined) {
    if (usualScaler !== undefined) return scaledWh(count, usualScaler);
    return {
      refused:
        `${name} shows ${count} without a unit: compare that with the meter's display, and set ` +
        '"scaler" to 0 if it counts Wh, 1 for 10 Wh, or 3 for kWh',
    };
  }
  const [scaler, unit] = getItems(register.scalerUnit).map(getInteger);
  if (unit !== UNIT_WH || scaler === undefined || scaler > MAX_SCALER || scaler < -MAX_SCALER)
    return { refused: `${name} is not in Wh: read this meter by poll or mqtt` };
  return scaledWh(count, Number(scaler));
}

function refuseUnlabelled(items: Items): Refusal | undefined {
  const numbers = items.flatMap((item, i) => {
    const count = getCount(item);
    return count === undefined ? [] : [`${i + 1}: ${count}`];
  });
  // A single number is the power, which Kaifa's meters send every two seconds.
  if (numbers.length < 2 || hasObisCode(items)) return undefined;
  return {
    refused:
      `the meter sends a list of length ${items.length} without OBIS codes ` +
      `(${numbers.slice(0, MAX_NUMBERS_SHOWN).join(', ')}): look up the places of import and ` +
      'export in your grid operator\'s description, and set "list" and "scaler"',
  };
}

/** undefined: the message holds no energy register. */
export function findRegisters(items: Items, settings: ListSettings): Told | Refusal | undefined {
  const published = findPublishedList(items);
  const list = settings.list ?? published?.list;
  const named = findDescribed(items) ?? findLabelled(items);
  const registers = named.length > 0 || hasObisCode(items) ? named : findByPlace(items, list);
  if (registers.length === 0) return (list ?? published) ? undefined : refuseUnlabelled(items);
  const scaled: ObisRegister[] = [];
  for (const register of registers) {
    const wh = scaleRegister(register, settings.scaler ?? published?.scaler);
    if (typeof wh !== 'bigint') return wh;
    scaled.push({ direction: register.direction, tariff: register.tariff, wh });
  }
  return toldBy(scaled);
}
