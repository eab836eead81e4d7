// The options --rules and --layout of the commands that create a chain.
import { Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { NEWEST_VERSION, VERSIONS, type Version } from '../../../core/src/rules.js';
import { LAYOUTS } from '../../../core/src/sheets.js';

function parseVersion(text: string): Version {
  const version = VERSIONS.find((one) => String(one) === text);
  if (version !== undefined) return version;
  throw new ProtocolError('USAGE', `--rules: expected a version from 1 to ${NEWEST_VERSION}`);
}

export const createRulesOption = (): Option =>
  new Option(
    '--rules <version>',
    `rules version; choose an older one to let older releases join (default: ${NEWEST_VERSION})`,
  ).argParser(parseVersion);

export const createLayoutOption = (): Option =>
  new Option(
    '--layout <layout>',
    'how the state is held; sheets needs less CPU, memory and disk for each home (default: tree)',
  ).choices(LAYOUTS);
