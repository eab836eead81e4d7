// Says that a dropped file looks like one for another view, and links to that view.
import type { JSX } from 'preact';
import { consolePart } from '../../../../messages/generated/console.js';
import { selectWords } from '../../show/language.js';
import { hrefOf } from '../../source/route.js';
import { useQuery } from './hooks.js';

const words = selectWords(consolePart, 'misplaced');

const VIEWS = { meters: 'data', members: 'members', prices: 'tariffs', bank: 'bank' } as const;

interface MisplacedProps {
  readonly upload: string;
  readonly expected: keyof typeof VIEWS;
}

export function Misplaced({ upload, expected }: MisplacedProps): JSX.Element | null {
  const kind = useQuery('data_recognise', { upload }).data?.kind;
  if (kind === undefined || kind === expected) return null;
  return (
    <p class="note" role="status">
      {words()[kind]}{' '}
      <a href={hrefOf(VIEWS[kind], kind === 'members' ? ['import'] : [])}>{words().open}</a>
    </p>
  );
}
