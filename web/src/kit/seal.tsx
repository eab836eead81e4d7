// How sure a figure is, beside it and quiet: filled is proved, an outline is the word of a node,
// broken is what did not hold. A tap says in a sentence what was checked.
import { useState } from 'preact/hooks';
import { BadgeCheck, CircleDashed, ShieldAlert } from 'lucide-preact';
import { startPart } from '../../../messages/generated/start.js';
import { selectWords } from '../show/language.js';
import { hasAlarm } from '../source/attention.js';
import type { Seal as SealOf } from '../source/told.js';
import { defer } from './deferred.js';

const words = selectWords(startPart, 'seal');

const ICONS = {
  proved: BadgeCheck,
  told: CircleDashed,
  broken: ShieldAlert,
  disputed: ShieldAlert,
};

const SealSheet = defer(async () => (await import('./sealSheet.js')).SealSheet);

export function Seal({ seal }: { readonly seal: SealOf }) {
  const [isOpen, open] = useState(false);
  const look = seal.is === 'proved' && hasAlarm.value ? 'disputed' : seal.is;
  const Icon = ICONS[look];
  const title = words()[look];
  return (
    <>
      <button class={`plain seal ${look}`} aria-label={title} onClick={() => open(true)}>
        <Icon />
      </button>
      {isOpen && <SealSheet {...{ seal, title }} onClose={() => open(false)} />}
    </>
  );
}
