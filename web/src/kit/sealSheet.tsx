// The explanation that opens when a seal is tapped: what was checked, and the proof as a file.
import { householdPart } from '../../../messages/generated/household.js';
import { check, news } from '../belief/belief.js';
import { selectWords } from '../show/language.js';
import { hasAlarm } from '../source/attention.js';
import { saveFile } from '../source/save.js';
import type { Asked, Seal } from '../source/told.js';
import { who } from '../source/who.js';
import { BlockMention } from './blockMention.js';
import { Sheet } from './sheet.js';

const words = selectWords(householdPart, 'sealSheet');

function explainSeal(seal: Seal): string {
  const { provedText, firstUse, toldText, brokenText } = words();
  if (seal.is === 'proved' && hasAlarm.value) return words().disputedText(seal);
  if (seal.is === 'proved')
    return `${provedText(seal)} ${news.value?.kept.isFirstUse ? firstUse : ''}`;
  return seal.is === 'broken' ? brokenText({ by: seal.by }) : toldText;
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
    {seal.is === 'proved' && who.value?.mayOversee && (
      <p class="field">
        <BlockMention height={seal.height}>{words().block(seal)}</BlockMention>
      </p>
    )}
    {seal.is === 'proved' && seal.question && <Save asked={seal.question} />}
  </Sheet>
);
