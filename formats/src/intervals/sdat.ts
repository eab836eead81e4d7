// The Swiss SDAT-CH messages. E66, `ValidatedMeteredData`, has one block for each point, direction
// and product. E31, `AggregatedMeteredData`, has the same blocks with a community's totals.
import { MINUTE_MS } from '../../../core/src/time.js';
import { Collector, type FileContent, type SeriesKey } from './collector.js';
import {
  findUnitExponent,
  parseEnergy,
  parseInstant,
  parseVersion,
  shorten,
  trimCode,
} from './fields.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { Quality, Quantity } from './series.js';
import { openText } from '../table/open.js';
import { findElement, findText, listChildren, parseXml, type XmlElement } from '../table/xml.js';
import { explain } from '../../../messages/src/explanation.js';

const PRODUCTS = new Map<string, Quantity>([
  ['8716867000030', 'metered'],
  ['2404050010123', 'shared'],
  ['2404050010124', 'surplus'],
]);
const FLOWS = new Map<string, Direction>([
  ['E17', 'consumption'],
  ['E18', 'generation'],
]);
const CANCELLATION = '1';
/** The root element follows the declaration and perhaps a comment. */
const START_BYTES = 4096;

export const SDAT_VALUES = 'SDAT-CH E66';
export const SDAT_TOTALS = 'SDAT-CH E31';

export const isSdat = ({ name }: XmlElement): boolean => /^ValidatedMeteredData(_\d+)?$/.test(name);

/** A code stands in its element, or in a child that names the code list. */
const readCode = (element: XmlElement | undefined): string =>
  trimCode(element?.children[0]?.text ?? element?.text ?? '');

/** Without its zero bytes, UTF-16 reads like the other encodings. */
export const isSdatTotals = (bytes: Uint8Array): boolean =>
  /<([\w.-]+:)?AggregatedMeteredData(_\d+)?[\s>]/.test(
    String.fromCharCode(...bytes.subarray(0, START_BYTES).filter((byte) => byte !== 0)),
  );

/** Whose energy a block holds. */
type Subject = Pick<SeriesKey, 'point' | 'direction'>;

/** Reads one `MeteringData` of an E66; `root` holds the header, which precedes it. */
export function readSdatBlock(into: Collector, block: XmlElement, root: XmlElement): void {
  const consumer = findText(block, 'ConsumptionMeteringPoint/VSENationalID');
  const point = consumer ?? findText(block, 'ProductionMeteringPoint/VSENationalID');
  const direction = consumer === undefined ? 'generation' : 'consumption';
  readBlock(into, { block, root }, point === undefined ? point : { point, direction });
}

/**
 * Reads an E31. The `point` of each series is its community's id. The residual energy follows from
 * the other two products, and is left out. Throws FILE_FORMAT, TOO_LARGE.
 */
export function readSdatTotals(
  file: string,
  bytes: Uint8Array,
): Pick<FileContent, 'series' | 'notes'> {
  const into = new Collector(file);
  let count = 0;
  parseXml(file, openText(file, bytes).decodeAll(), (block, [root]) => {
    if (block.name !== 'MeteringData' || root === undefined) return false;
    if (PRODUCTS.get(readCode(findElement(block, 'Product/ID'))) === 'surplus') return true;
    const flow = readCode(findElement(block, 'AggregationCriteria/FlowCharacteristic'));
    const point = findText(block, 'Community/CommunityID') || SDAT_TOTALS;
    const direction = FLOWS.get(flow);
    count += readBlock(into, { block, root }, direction && { point, direction });
    return true;
  });
  return count === 0 ? { series: [], notes: [] } : into.finish(SDAT_TOTALS);
}

/** Returns how many values it has read. */
function readBlock(
  into: Collector,
  { block, root }: Readonly<Record<'block' | 'root', XmlElement>>,
  subject: Subject | undefined,
): number {
  into.line = block.line;
  const document = root.children.map((one) => findElement(one, 'InstanceDocument')).find(Boolean);
  if (readCode(findElement(document, 'Status')) === CANCELLATION)
    into.refuse(explain('errors.intervals.cancellation'));
  const product = readCode(findElement(block, 'Product/ID'));
  const unit = findText(block, 'Product/MeasureUnit');
  const quantity = PRODUCTS.get(product);
  const exponent = findUnitExponent(unit);
  if (subject === undefined) into.note(explain('errors.intervals.otherDataLeftOut'));
  else if (quantity === undefined || exponent === undefined)
    into.note(
      explain('errors.intervals.productLeftOut', {
        product: shorten(product),
        unit: shorten(unit),
      }),
    );
  else if (quantity === 'surplus' && subject.direction === 'consumption')
    into.note(explain('errors.intervals.gridPartLeftOut'));
  else {
    const series = into.openSeries({
      ...subject,
      quantity,
      versionMs: parseVersion(into, findText(document, 'Creation'), into.useZone('Europe/Zurich')),
    });
    const { fromMs, durationMs, count } = readPeriod(into, block);
    const observations = listChildren(block, 'Observation');
    if (observations.length < count)
      into.note(explain('errors.intervals.periodIncomplete', { point: subject.point }));
    for (const observation of observations) {
      into.line = observation.line;
      const sequence = Number(findText(observation, 'Position/Sequence'));
      if (!(Number.isInteger(sequence) && sequence >= 1 && sequence <= count))
        into.refuse(explain('errors.intervals.invalidSequence', { count }));
      series.add({
        startMs: fromMs + (sequence - 1) * durationMs,
        durationMs,
        microKwh: parseEnergy(into, findText(observation, 'Volume') ?? '', exponent),
        quality: parseCondition(into, readCode(findElement(observation, 'Condition'))),
      });
    }
    return observations.length;
  }
  return 0;
}

function readPeriod(
  into: Collector,
  block: XmlElement,
): Record<'fromMs' | 'durationMs' | 'count', number> {
  const minutes = trimCode(findText(block, 'Resolution/Resolution') ?? '');
  if (findText(block, 'Resolution/Unit')?.toUpperCase() !== 'MIN' || !/^[1-9]\d*$/.test(minutes))
    into.refuse(explain('errors.intervals.invalidResolution'));
  const fromMs = parseInstant(into, findText(block, 'Interval/StartDateTime'));
  const toMs = parseInstant(into, findText(block, 'Interval/EndDateTime'));
  const durationMs = Number(minutes) * MINUTE_MS;
  return { fromMs, durationMs, count: Math.ceil((toMs - fromMs) / durationMs) };
}

function parseCondition(into: Collector, condition: string): Quality {
  if (condition === '') return 'measured';
  if (condition === '56') return 'substitute';
  if (condition !== '21')
    into.note(explain('errors.intervals.unknownCondition', { condition: shorten(condition) }));
  return 'provisional';
}
