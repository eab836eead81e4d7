// The reference page of the settings that a new community has and an older one may lack.
import { explainFolderTask, FOLDER_TASKS } from '../../community/src/console/folderTasks.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import {
  type ExplainedSetting,
  explainSetting,
  SETTING_WAYS,
  type SettingName,
} from '../../operator/src/governance/missingSettings.js';
import { code, type Page, table } from './markdown.js';

const WAYS = {
  vote: 'a prepared proposal',
  retention: 'a prepared proposal with its own confirmation',
  choice: 'a proposal of yours',
  never: 'only a new chain or market',
};

const createRow = (name: string, { title, effect }: ExplainedSetting, way: string): string[] => [
  code(name),
  formatEnglish(title),
  formatEnglish(effect),
  way,
];

export function createSettingsPage(): Page {
  const rows = [
    ...FOLDER_TASKS.map((name) => createRow(name, explainFolderTask(name), 'the console')),
    ...(Object.keys(SETTING_WAYS) as SettingName[]).map((name) =>
      createRow(name, explainSetting({ name }), WAYS[SETTING_WAYS[name]]),
    ),
  ];
  return {
    file: 'settings.md',
    title: 'Settings of a new community',
    source: 'operator/src/governance/missingSettings.ts',
    body: [
      'Every new chain has those of these settings that its market can use.',
      '`busbar genesis check`, `busbar doctor` and the console name the ones that a chain lacks,',
      'and an older community gets them as [tasks](../operators/upgrade.md#tasks-after-an-update).',
      '',
      ...table(['name', 'title', 'effect', 'an older community gets it by'], rows),
    ],
  };
}
