// Says what the chain keeps of a home and who can read it, wherever a home joins and beside the
// list of validators (reliability D29).
import { wordsOf } from '../show/language.js';

const describeStoredData = wordsOf({
  en:
    'Every node of the community, each validator included, stores the meter number, all ' +
    'readings and the bills of every home permanently. Whoever runs a node can read them. They ' +
    'cannot be deleted.',
  zh:
    '社区的每个节点（包括每位验证者）都会永久保存各户的电表号、全部读数和账单。' +
    '运行节点的人都能查看，这些数据无法删除。',
  de:
    'Jeder Knoten der Gemeinschaft, auch jeder Prüfer, speichert Zählernummer, alle Zählerstände ' +
    'und Rechnungen jedes Hauses auf Dauer. Wer einen Knoten betreibt, kann sie lesen. Löschen ' +
    'lassen sie sich nicht.',
});

export const PrivacyNotice = () => <p class="small quiet field">{describeStoredData()}</p>;
