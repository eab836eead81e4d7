// The settings of a meter from the flags of a command: each flag is the field of home.json that has
// its name, and the same form checks both.
import { ProtocolError } from '../../../core/src/errors.js';
import { type MeterSettings, meterForm } from '../../../home/src/meters/settings.js';
import { issueText } from './words.js';

export interface WireFlags {
  readonly port?: string;
  readonly baud?: string;
  readonly bits?: string;
}

/** Other text stays as it is, for the form to refuse. */
export const numberIn = (text: string | undefined): number | string | undefined =>
  text !== undefined && /^[0-9]{1,9}$/.test(text) ? Number(text) : text;

export const wireFields = ({ port, baud, bits }: WireFlags) => ({
  port,
  baud: numberIn(baud),
  bits,
});

export const withoutMissing = (fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));

export const nameFlag = (field: string): string =>
  `--${field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** Throws USAGE. */
export function settingsOfFlags(fields: object): MeterSettings {
  const parsed = meterForm.safeParse(withoutMissing(fields));
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const [name = ''] = issue?.path ?? [];
  if (issue?.code === 'unrecognized_keys')
    throw new ProtocolError(
      'USAGE',
      `${nameFlag(issue.keys[0] ?? '')} does not apply to this kind of meter`,
    );
  if (name !== '' && !(name in withoutMissing(fields)))
    throw new ProtocolError('USAGE', `this kind of meter needs --${String(name)}`);
  throw new ProtocolError('USAGE', `${name === '' ? '' : '--'}${issueText(parsed.error)}`);
}
