// A file with the settings of one meter that a command reads: what "meter" of home.json holds, or a
// whole home.json.
import { dirname } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { type MeterSettings, meterForm } from '../../../home/src/meters/settings.js';
import { readText } from '../../../formats/src/files/read.js';
import { issueText } from './words.js';

/** A meter as it was written down, and as it is understood. */
export interface WrittenMeter {
  readonly written: object;
  readonly settings: MeterSettings;
  /** Other files are named from there. */
  readonly dir: string;
}

const MAX_FILE_BYTES = 1 << 20;

/** Throws NOT_FOUND, FILE_FORMAT, USAGE. */
export function readMeterFile(file: string): WrittenMeter {
  const json = parseJson(readText(file, MAX_FILE_BYTES), file) as { meter?: object } | null;
  const written = json?.meter ?? json ?? {};
  const parsed = meterForm.safeParse(written);
  if (!parsed.success)
    throw new ProtocolError('FILE_FORMAT', `${file}: ${issueText(parsed.error)}`, { file });
  if (parsed.data.kind === 'post')
    throw new ProtocolError(
      'USAGE',
      'a meter that posts its values needs a running home program: check it with busbar home ' +
        'status',
    );
  return { written, settings: parsed.data, dir: dirname(file) };
}
