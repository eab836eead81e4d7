// The names of a statement's three parts, which the web UI and the exports share.
import type { PartSide, Stage } from './parts.js';
import type { Language } from './words.js';

type StageNames = Readonly<Record<Stage, string>>;

interface PartWords extends Readonly<Record<PartSide, StageNames>> {
  /** Column titles below "Bought" and "Sold". */
  readonly stages: StageNames;
  /** They replace the statement's sentences: a household may trade more than its meter counts. */
  readonly energies: Readonly<Record<'usedAll' | 'soldAll', string>>;
  readonly explanation: string;
  /** `{energy}` includes its unit. */
  readonly resold: string;
}

export const PART_WORDS: Readonly<Record<Language, PartWords>> = {
  en: {
    bought: {
      contract: 'Bought by contract',
      shared: 'Shared energy bought',
      grid: 'Bought from the grid',
    },
    sold: { contract: 'Sold by contract', shared: 'Shared energy sold', grid: 'Sold to the grid' },
    stages: { contract: 'By contract', shared: 'Shared', grid: 'Grid' },
    energies: {
      usedAll: 'Your home used {all} kWh from outside and bought {near} kWh from neighbours.',
      soldAll: 'It fed in {all} kWh and sold {near} kWh to neighbours.',
    },
    explanation:
      'Contracts are settled first. Neighbours then share what is left, and only the rest goes ' +
      'to or comes from the grid.',
    resold:
      'Purchases and sales each exceed your meter by {energy}: contracted energy that you did ' +
      'not use was sold again, and what you did not deliver was bought in.',
  },
  de: {
    bought: {
      contract: 'Per Vertrag gekauft',
      shared: 'Geteilten Strom gekauft',
      grid: 'Aus dem Netz gekauft',
    },
    sold: {
      contract: 'Per Vertrag verkauft',
      shared: 'Geteilten Strom verkauft',
      grid: 'Ins Netz verkauft',
    },
    stages: { contract: 'Per Vertrag', shared: 'Geteilt', grid: 'Netz' },
    energies: {
      usedAll: 'Ihr Haus hat {all} kWh von außen verbraucht und {near} kWh von Nachbarn gekauft.',
      soldAll: 'Es hat {all} kWh eingespeist und {near} kWh an Nachbarn verkauft.',
    },
    explanation:
      'Zuerst werden Verträge abgerechnet. Was übrig bleibt, teilen die Nachbarn; nur der Rest ' +
      'geht ins Netz oder kommt aus dem Netz.',
    resold:
      'Käufe und Verkäufe liegen um je {energy} über Ihrem Zähler: Nicht verbrauchter Strom aus ' +
      'Verträgen wurde weiterverkauft, nicht gelieferter wurde zugekauft.',
  },
  zh: {
    bought: { contract: '按合同购电', shared: '共享购电', grid: '从电网购电' },
    sold: { contract: '按合同售电', shared: '共享售电', grid: '卖给电网' },
    stages: { contract: '按合同', shared: '共享', grid: '电网' },
    energies: {
      usedAll: '您家从外部用电 {all} kWh，向邻居购电 {near} kWh。',
      soldAll: '上网电量 {all} kWh，卖给邻居 {near} kWh。',
    },
    explanation: '先结算合同电量，剩余电量由邻居共享，其余部分才与电网结算。',
    resold: '购电量和售电量均比电表多 {energy}：未用完的合同电量已转售，未交付的合同电量已补购。',
  },
};
