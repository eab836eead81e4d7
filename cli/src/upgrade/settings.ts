// `busbar upgrade settings`: proposes the settings that a new community has and this chain lacks.
import { explainFolderTask } from '../../../community/src/console/folderTasks.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import {
  type ExplainedSetting,
  explainRemedy,
  explainSetting,
  type MissingSetting,
} from '../../../operator/src/governance/missingSettings.js';
import {
  holdRules,
  listProposals,
  planSettings,
} from '../../../operator/src/governance/proposeSettings.js';
import { type SubmitOptions, submitTx } from '../../../operator/src/signing/submit.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { confirmProposal, describeNextStep, openNode } from '../governance/proposal.js';
import { prepareClosedDays } from '../register/tasks.js';

interface SettingsOptions extends SubmitOptions {
  readonly yes?: boolean;
}

const formatSetting = ({ title, effect }: ExplainedSetting): string =>
  `  ${formatEnglish(title)}. ${formatEnglish(effect)}`;

const formatTitle = (setting: MissingSetting): string =>
  formatEnglish(explainSetting(setting).title);

export async function proposeSettings(options: SettingsOptions): Promise<void> {
  const actor = await openNode(options);
  const planned = await holdRules(actor.client, await planSettings(actor.client));
  const proposals = listProposals(planned);
  const ready = proposals.flatMap(({ settings }) => settings);
  const closedDays = await prepareClosedDays(options, actor.client);
  const lines = [
    ...ready.map(explainSetting).map(formatSetting),
    ...(closedDays ? [formatSetting(explainFolderTask('closedDays'))] : []),
    ...(closedDays?.preview.map((line) => `    ${line}`) ?? []),
  ];
  if (lines.length > 0) await confirmProposal(['Proposing:', ...lines].join('\n'), options);
  await closedDays?.carryOut();
  if (closedDays && options.json !== true) printLine('done     Corrections of closed days');
  const proposed = [];
  for (const { settings, create } of proposals) {
    const { id } = await submitTx(actor, await create(actor), { wait: true });
    proposed.push({ id, settings: settings.map(({ name }) => name) });
    if (options.json === true) continue;
    printLine(`proposed ${settings.map(formatTitle).join(', ')}`);
    printLine(`         ${await describeNextStep(actor, id)}`);
  }
  const left = planned.filter((setting) => !ready.includes(setting));
  if (options.json === true)
    return printJson({
      proposed,
      left: left.map(({ name, market, state }) => ({ name, market, state })),
    });
  for (const setting of left) {
    const next = setting.status ?? explainRemedy(setting, Number(actor.parameters.version));
    printLine(`left     ${formatTitle(setting)}. ${formatEnglish(next)}`);
  }
  if (planned.length === 0) printLine('The chain has every setting of a new community.');
}
