// The explanation that opens when a seal is tapped: what was checked, and the proof as a file.
import { check, news } from '../belief/belief.js';
import { wordsOf } from '../show/language.js';
import { saveFile } from '../source/save.js';
import type { Asked, Seal } from '../source/told.js';
import { Sheet } from './sheet.js';

type Proved = Extract<Seal, { is: 'proved' }>;

const words = wordsOf({
  en: {
    provedText: ({ height, signers, validators }: Proved) =>
      `This figure comes from block ${height}. Your browser has verified its proof and the ` +
      `signatures of ${signers} of ${validators} validators, so you need not trust any node.`,
    save: 'Save the proof',
    firstUse:
      'Your link did not name a community, so this browser trusted the first one that it was ' +
      'shown.',
    toldText:
      'A node of your community reported this figure, and the block is final. Your browser has ' +
      'not verified it.',
    brokenText: (by: string) =>
      `${by} sent data that failed verification. Nothing was lost. The page switches to ` +
      'another node; tell your operator.',
  },
  zh: {
    provedText: ({ height, signers, validators }: Proved) =>
      `这来自区块 ${height}。您的浏览器检查了证明，以及 ${validators} 位验证者中 ${signers} 位的签名，` +
      '无需信任任何人。',
    save: '保存证明',
    firstUse: '您的链接没有指明社区，因此本浏览器采用了它看到的第一个社区。',
    toldText: '社区的一个节点这样说，区块已最终确认。您的浏览器尚未证明它。',
    brokenText: (by: string) =>
      `${by} 给出的内容与验证者签名的不符。没有任何损失。正在询问另一个节点；请告诉您的运营者。`,
  },
  de: {
    provedText: ({ height, signers, validators }: Proved) =>
      `Das folgt aus Block ${height}. Ihr Browser hat den Beweis geprüft, und die Unterschriften ` +
      `von ${signers} der ${validators} Prüfer: Sie müssen niemandem glauben.`,
    save: 'Beweis speichern',
    firstUse:
      'Ihr Link nannte keine Gemeinschaft; dieser Browser hat die erste genommen, die er sah.',
    toldText:
      'Ein Knoten Ihrer Gemeinschaft sagt es, und der Block ist endgültig. Ihr Browser hat ' +
      'es noch nicht bewiesen.',
    brokenText: (by: string) =>
      `${by} sagt etwas, das nicht aus dem folgt, was die Prüfer unterschrieben haben. ` +
      'Nichts ging verloren. Ein anderer Knoten wird gefragt; sagen Sie es Ihrem Betreiber.',
  },
});

function explainSeal(seal: Seal): string {
  const { provedText, firstUse, toldText, brokenText } = words();
  if (seal.is === 'proved')
    return `${provedText(seal)} ${news.value?.kept.isFirstUse ? firstUse : ''}`;
  return seal.is === 'broken' ? brokenText(seal.by) : toldText;
}

/** Anybody who has the genesis file can check it: `busbar verify FILE`. */
async function save({ method, params }: Asked): Promise<void> {
  const found = await check({ is: 'file', method, params });
  if (found.is !== 'proved') return;
  const text = JSON.stringify(found.value, null, 1);
  saveFile(`${method}-${found.height}.json`, 'application/json', text);
}

const Save = ({ asked }: { readonly asked: Asked }) => (
  <button type="button" class="soft" onClick={() => save(asked)}>
    {words().save}
  </button>
);

interface SealSheetProps {
  readonly seal: Seal;
  readonly title: string;
  readonly onClose: () => void;
}

export const SealSheet = ({ seal, title, onClose }: SealSheetProps) => (
  <Sheet title={title} onClose={onClose}>
    <p>{explainSeal(seal)}</p>
    {seal.is === 'proved' && seal.question && <Save asked={seal.question} />}
  </Sheet>
);
