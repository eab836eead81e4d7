// One line on how many periods the households have confirmed, with a link to who was drawn.
import type { JSX } from 'preact';
import { hrefOf } from '../../../source/route.js';
import { useQuery } from '../../kit/hooks.js';
import { words } from './words.js';

export function ConfirmedLine({
  hasLink = true,
}: {
  readonly hasLink?: boolean;
}): JSX.Element | null {
  const counts = useQuery('explorer_confirmed', {}).data;
  if (counts === undefined) return null;
  const text = words();
  return (
    <p class="quiet">
      {counts.minutes === 0 ? text.notCountersigned : text.confirmedCount(counts)}{' '}
      {hasLink && <a href={hrefOf('explorer', ['verifiers'])}>{text.verifiers}</a>}
    </p>
  );
}
