// `busbar sharing index`: shows how a price file is read, asks where that is set up, and publishes.
import { readClock } from '../../../bills/src/calendar.js';
import { logCommand } from '../../../community/src/access/auditLog.js';
import { readSettings, type Settings } from '../../../community/src/register/settings.js';
import { openBooks } from '../../../community/src/sharing/books.js';
import {
  checkConflicts,
  compareIndex,
  type IndexPreview,
  type PriceSummary,
  previewIndex,
} from '../../../community/src/sharing/indexComparison.js';
import { publishIndex } from '../../../community/src/sharing/publishPrices.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { readPriceSeries } from '../../../formats/src/prices/priceSeries.js';
import type { PriceChoices, Understanding } from '../../../formats/src/prices/reading.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { confirmed } from '../../../platform/src/askLine.js';
import { printLine } from '../../../platform/src/print.js';
import { openCentre, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { useOwnRegister } from './commands.js';
import { printResult } from './printFindings.js';
import { formatCount } from '../../../core/src/plural.js';

interface IndexOptions extends SubmitOptions, PriceChoices {
  readonly correct?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly allowUnusualPrices?: boolean;
}

function describeReading({ format, sheet, columns, column, area, unit, zone }: Understanding) {
  const title = columns.find(({ number }) => number === column)?.title;
  return { format, sheet, column: title, area, unit: unit && formatEnglish(unit), zone };
}

function listLines(found: Understanding, preview: IndexPreview, settings: Settings): string[] {
  const { format, sheet, column, area, unit, zone } = describeReading(found);
  const { file, compared, fresh, known, correctable, final } = preview;
  const formatTime = (ms: number): string =>
    new Date(readClock(settings.zone, ms)).toISOString().slice(0, 16).replace('T', ' ');
  const describe = (title: string, summary: PriceSummary): string[] => {
    const { count, fromMs, untilMs } = summary;
    const prices = (['lowest', 'mean', 'highest'] as const).map(
      (name) => `${name} ${printFixed(summary[name], SHARING_PRICE_DECIMALS)}`,
    );
    const span = `${formatTime(fromMs)} to ${formatTime(untilMs)} (${settings.zone})`;
    return [
      `${title}: ${formatCount(count, 'price')}, ${span}`,
      `  ${prices.join(', ')} ${settings.currency}/kWh`,
    ];
  };
  const source = [
    format,
    sheet && `sheet "${sheet}"`,
    column && `column "${column}"`,
    area && `area ${area}`,
  ];
  return [
    `Read as: ${source.filter(Boolean).join(', ')}`,
    `  ${unit}; times ${zone === undefined ? 'with their offsets' : `in ${zone}`}`,
    ...describe('File', file),
    ...(compared === undefined ? [] : describe('Published', compared)),
    `New: ${fresh}. Already published: ${known}. Different: ${correctable + final}.`,
    ...preview.notes.map(formatEnglish),
    ...preview.doubts.map((doubt) => `Check: ${formatEnglish(doubt)}.`),
  ];
}

async function confirm(preview: IndexPreview, options: IndexOptions) {
  if (preview.fresh + preview.correctable === 0) return;
  const asks = options.yes !== true && options.json !== true;
  const answer = asks ? await confirmed('Type yes to publish these prices: ') : undefined;
  if (answer === false) throw new ProtocolError('USAGE', 'nothing was published');
  const { doubts } = preview;
  if (answer === true || doubts.length === 0 || options.allowUnusualPrices === true) return;
  throw new ProtocolError(
    'CHECK_FAILED',
    `nothing was published: ${doubts.map(formatEnglish).join('; ')}. ` +
      "State the file's unit, as in --unit EUR/MWh, or accept it with --allow-unusual-prices",
  );
}

export async function runIndex(name: string, file: string, options: IndexOptions): Promise<void> {
  await useOwnRegister(options, async (register) => {
    const settings = readSettings(register);
    const { currency, zone } = settings;
    const series = readPriceSeries(file, name, { ...options, currency, zone });
    const books = await openBooks(register, openClient(options));
    const comparison = await compareIndex(books, series.parts);
    const seen = previewIndex(books, series, comparison);
    if (options.json !== true)
      for (const line of listLines(series.found, seen, settings)) printLine(line);
    const { from, to, compared, fresh, known, correctable, final } = seen;
    const [notes, doubts] = [seen.notes.map(formatEnglish), seen.doubts.map(formatEnglish)];
    const reading = describeReading(series.found);
    const preview = { ...reading, file: seen.file, compared, fresh, correctable, final, doubts };
    if (options.dryRun === true) {
      const unsent = { name, published: 0, known, retroactive: 0, corrected: 0, from, to };
      return printResult({ ...unsent, notes, preview }, options, () =>
        printLine('This was a dry run; nothing was published.'),
      );
    }
    const correct = options.correct === true;
    checkConflicts(comparison, correct);
    await confirm(seen, options);
    const result = await publishIndex(register, await openCentre(options), series.parts, {
      correct,
    });
    const { published, corrected, retroactive } = result;
    if (corrected > 0) logCommand(register, 'tariffs_correctIndex', `index ${name}`);
    printResult({ ...result, notes, preview }, options, () => {
      printLine(
        `Index ${name}, ${from} to ${to}: ${formatCount(published, 'price')} ` +
          `published, ${result.known} known.`,
      );
      if (corrected > 0) printLine(`${corrected} were corrected, and the bills will say so.`);
      if (retroactive > 0) printLine(`${retroactive} are retroactive, and the bills will say so.`);
    });
  });
}
