// Names the settings that a new community has and this chain lacks.
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import {
  type ExplainedSetting,
  explainRemedy,
  explainSetting,
  isTask,
  listMissingSettings,
  type MissingSetting,
  readChainSettings,
} from '../governance/missingSettings.js';
import type { PlannedSetting } from '../governance/proposeSettings.js';
import { type Finding, warning } from './finding.js';

export const createSettingFinding = ({ title, effect }: ExplainedSetting, next: string): Finding =>
  warning('settings', `missing: ${formatEnglish(title)}. ${formatEnglish(effect)}`, next);

export interface SettingsReport {
  readonly findings: readonly Finding[];
  readonly notes: readonly string[];
}

/** Tasks are warnings, except on a demo chain, whose data are not real. */
export function reportSettings(
  missing: readonly (MissingSetting & Partial<PlannedSetting>)[],
  { version, demo }: { readonly version: number; readonly demo: boolean },
): SettingsReport {
  const createFinding = (setting: (typeof missing)[number]): Finding => {
    const next = setting.status ?? explainRemedy(setting, version);
    return createSettingFinding(explainSetting(setting), formatEnglish(next));
  };
  const isWarning = (setting: MissingSetting): boolean => isTask(setting) && !demo;
  return {
    findings: missing.filter(isWarning).map(createFinding),
    notes: missing
      .filter((setting) => !isWarning(setting))
      .map(createFinding)
      .map(({ what, next }) => `${what} ${next}`),
  };
}

/** For a chain that has not begun, whose file can still be written anew. */
export function reportGenesisSettings(genesis: Genesis): SettingsReport {
  const missing = listMissingSettings(readChainSettings(genesis));
  const explainGenesis = (setting: MissingSetting): Explanation =>
    explain('errors.settingSteps.genesis', { remedy: explainRemedy(setting, genesis.format) });
  const { format: version, demo } = genesis;
  return reportSettings(
    missing.map((setting) => ({ ...setting, status: explainGenesis(setting) })),
    { version, demo },
  );
}
