// The verdict on the file that a neighbour's home has saved with an alarm.
import type { JSX } from 'preact';
import type { FindingVerdict } from '../../../../client/src/verify/findingVerdict.js';
import { FindingDetails, findingWords } from '../../kit/finding.js';

export function FindingNote({ verdict }: { readonly verdict: FindingVerdict }): JSX.Element {
  const isProved = 'height' in verdict;
  return (
    <div class={isProved ? 'note alarm' : 'note'}>
      <b>{findingWords().titles[verdict.status]}</b>
      <FindingDetails verdict={verdict} />
      {isProved && <p class="field">{findingWords().advice}</p>}
    </div>
  );
}
