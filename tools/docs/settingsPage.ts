// The reference page of the settings that a new community has and an older one may lack.
import {
  explainSetting,
  OTHER_NAMES,
  OTHER_SETTINGS,
  type OtherSetting,
} from '../../community/src/console/missingSettings.js';
import { SETTINGS, SWITCH_NAMES } from '../../community/src/register/settingTable.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { code, type Page, table } from './markdown.js';

const PASSWORD_RULES = { never: 'no', toTurnOff: 'to turn it off', always: 'yes' } as const;
const WAYS: Readonly<Record<OtherSetting['way'], string>> = {
  neighbours: 'the console',
  recovery: 'the console',
  retention: 'the console',
  experts: 'the console',
  command: 'a command',
  vote: 'a vote',
  market: 'a vote',
  option: code('node.toml'),
  consoleOption: code('node.toml'),
};

export function createSettingsPage(): Page {
  const switches = SWITCH_NAMES.map(explainSetting).map(({ name, title, effect }) => {
    const { since, needsPassword } = SETTINGS[name];
    return [
      code(name),
      formatEnglish(title),
      formatEnglish(effect),
      since,
      PASSWORD_RULES[needsPassword],
    ];
  });
  const others = OTHER_NAMES.map(explainSetting).map(({ name, title, effect }) => {
    const { since, way, version }: OtherSetting = OTHER_SETTINGS[name];
    return [formatEnglish(title), formatEnglish(effect), since, String(version ?? ''), WAYS[way]];
  });
  return {
    file: 'settings.md',
    title: 'Settings of a new community',
    source: 'community/src/register/settingTable.ts',
    body: [
      'A new community has every switch, and the other settings of its market. An older one',
      '[turns them on](../operators/upgrade.md#settings-to-turn-on) after an update.',
      '',
      '## Switches',
      '',
      'A switch is off until it is set. Change it under **Settings**, **Billing**, or pass its key',
      'to `billing_setSchedule`. In place of the password, a token needs the scope `sensitive`.',
      '`billing_schedule` returns every switch. Its `hasSafeguards` stands for five of them.',
      'Turning on `billsByMember` turns on `netsDocuments` without the password.',
      'The console does not ask for it again [within five minutes](../operators/console.md).',
      '',
      ...table(['key', 'title', 'effect', 'since', 'needs the password'], switches),
      '## Other settings',
      '',
      'The console and `settings_missing` give the exact step for your community.',
      '',
      ...table(['title', 'effect', 'since', 'rules version', 'changed by'], others),
    ],
  };
}
