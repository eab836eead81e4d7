// The operator's steps for parked periods, each with its command (consensus 5b.6, 5b.7).
import { Fragment } from 'preact';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { useTold } from '../../source/live.js';
import { operateWords } from './words.js';

type Step = 'save' | 'check' | 'retry' | 'unwind' | 'approve';

const messages = wordsOf<Readonly<Record<Step | 'title', string>>>({
  en: {
    title: 'Release parked periods',
    save: 'Export the case on the node’s machine. The file contains the meter data of all homes:',
    check: 'Install a version that fixes the bug on all nodes, and check it:',
    retry: 'Propose to run the periods again:',
    unwind: 'Without a fix, propose to bill them at grid prices:',
    approve: 'A proposal is open. Each validator votes with:',
  },
  zh: {
    title: '恢复暂缓的时段',
    save: '在节点所在的机器上保存故障现场。该文件包含所有家庭的电表数据：',
    check: '在所有节点上安装修复了该故障的版本，并进行检查：',
    retry: '提议重新执行这些时段：',
    unwind: '如果没有修复版本，可提议按电网价格结算：',
    approve: '已有一项提议待表决。每个验证者用以下命令投票：',
  },
  de: {
    title: 'Zurückgestellte Zeiträume freigeben',
    save: 'Sichern Sie den Fall auf dem Rechner des Knotens. Die Datei enthält alle Zählerdaten:',
    check: 'Installieren Sie auf allen Knoten eine korrigierte Version und prüfen Sie sie:',
    retry: 'Schlagen Sie vor, die Zeiträume erneut auszuführen:',
    unwind: 'Ohne Korrektur schlagen Sie vor, sie zu Netzpreisen abzurechnen:',
    approve: 'Ein Vorschlag ist offen. Jeder Validator stimmt so ab:',
  },
});

/** Digits of a proposal's id by which `busbar approve` finds it. */
const ID_DIGITS = 12;

export function ParkedSteps() {
  const periods = useTold('market_parked', {}).value?.value.periods ?? [];
  const waiting = periods.filter(({ status }) => status === 'parked');
  if (waiting.length === 0) return null;
  const markets = [...new Set(waiting.map(({ market }) => market))];
  const open = new Set(waiting.flatMap(({ proposals }) => proposals.map(({ id }) => id)));
  const dir = `--dir ${operateWords().folder}`;
  const steps: readonly (readonly [Step, readonly string[]])[] = [
    ['save', [`parked export case.replay ${dir}`]],
    ['check', ['parked replay case.replay']],
    ['retry', markets.map((market) => `parked retry ${market || '--expire'} ${dir}`)],
    ['unwind', markets.filter(Boolean).map((market) => `parked unwind ${market} ${dir}`)],
    ['approve', [...open].map((id) => `approve ${id.slice(0, ID_DIGITS)} ${dir}`)],
  ];
  return (
    <Section title={messages().title}>
      {steps
        .filter(([, commands]) => commands.length > 0)
        .map(([step, commands]) => (
          <Fragment key={step}>
            <p>{messages()[step]}</p>
            {commands.map((command) => (
              <p key={command} class="command">
                <code>busbar {command}</code>
              </p>
            ))}
          </Fragment>
        ))}
    </Section>
  );
}
