// The newest blocks: when each came, who was drawn to check it, and whether it took a second try.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { BlockMention } from '../../kit/blockMention.js';
import { Section } from '../../kit/section.js';
import { seconds, whole } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import { operateWords } from './words.js';

const SHOWN = 5;
const EVERY_MS = 30_000;

type Validators = ResultOf<'chain_validators'>['validators'];

export function Blocks({ height }: { readonly height: number }) {
  const validators = useTold('chain_validators', {}, EVERY_MS).value?.value.validators ?? [];
  const shown = Array.from({ length: Math.min(SHOWN, height) }, (_, i) => height - i);
  return (
    <Section title={operateWords().blocks}>
      <ul class="rows">
        {shown.map((one) => (
          <Block key={one} height={String(one)} validators={validators} />
        ))}
      </ul>
    </Section>
  );
}

interface BlockProps {
  readonly height: string;
  readonly validators: Validators;
}

function Block({ height, validators }: BlockProps) {
  const header = useTold('chain_header', { height }, 0).value?.value;
  const { checkedBy, tries } = operateWords();
  if (header === undefined) return null;
  const round = Number(header.round);
  return (
    <li>
      <span>
        <BlockMention height={height}>{whole(Number(height))}</BlockMention>{' '}
        <span class="small quiet">{seconds(header.time)}</span>
        {round > 0 && <span class="small alarm"> {tries({ count: round + 1 })}</span>}
      </span>
      <span class="small quiet">
        {checkedBy} <Drawn height={height} round={header.round} validators={validators} />
      </span>
    </li>
  );
}

function Drawn({ height, round, validators }: BlockProps & { readonly round: string }) {
  const drawn = useTold('chain_committee', { height, round }, 0).value?.value.members ?? [];
  return (
    <>
      {drawn.map((id, i) => (
        <span key={id}>
          {i > 0 && ', '}
          <bdi>{validators.find((one) => one.id === id)?.name ?? id}</bdi>
        </span>
      ))}
    </>
  );
}
