// Saves this month's statement while moving out; earlier months are under Bill.
import type { JSX } from 'preact';
import { hrefOf } from '../../source/route.js';
import { who } from '../../source/who.js';
import { saveStatementPage } from '../bill/keep.js';
import { spanOf } from '../bill/span.js';
import { useToday } from '../bill/today.js';
import { useStatement } from '../bill/statement.js';
import { moveOutWords } from './words.js';

interface StatementProps {
  readonly isReady: boolean;
  readonly onSaved: () => void;
}

export function Statement({ isReady, onSaved }: StatementProps): JSX.Element {
  const { today } = useToday() ?? {};
  const say = moveOutWords();
  return (
    <>
      <p class="quiet">
        {say.statementWhy} <a href={hrefOf('bill')}>{say.earlier}</a>
      </p>
      {isReady && today !== undefined && <SaveButton today={today} onSaved={onSaved} />}
    </>
  );
}

function SaveButton({
  today,
  onSaved,
}: Pick<StatementProps, 'onSaved'> & { readonly today: string }): JSX.Element {
  const month = today.slice(0, 7);
  const billed = useStatement(who.value?.account ?? '', spanOf(month, today), true);
  const say = moveOutWords();
  if (billed?.statement === undefined)
    return <p class="small quiet field">{billed?.isNothing ? say.noStatement : say.preparing}</p>;
  return (
    <button
      type="button"
      class="soft field"
      disabled={billed.isPartial}
      onClick={() => void saveStatementPage(billed, month).then(onSaved)}
    >
      {say.save}
    </button>
  );
}
