// The tokens of the member's own programs: what each may spend and has spent, and revoking it.
import { useState } from 'preact/hooks';
import type { MyProgram } from '../../../../client/src/my/programMethods.js';
import { refusalOf } from '../../kit/refusal.js';
import { Section } from '../../kit/section.js';
import { Sheet } from '../../kit/sheet.js';
import { Trouble } from '../../kit/trouble.js';
import { language } from '../../show/language.js';
import { money } from '../../show/numbers.js';
import { my, type Refused } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { NewToken } from './newToken.js';
import { programWords } from './words.js';

/** By this browser's clock, since tokens do not live in chain time. */
const formatMoment = (ms: string): string =>
  new Date(Number(ms)).toLocaleString(language.value, { dateStyle: 'medium', timeStyle: 'short' });

function Row({
  program,
  onRevoke,
}: {
  readonly program: MyProgram;
  readonly onRevoke: () => void;
}) {
  const { name, dailyLimit, spentToday, lastUsed, origins } = program;
  const say = programWords();
  return (
    <li>
      <span>
        <b>
          <bdi>{name}</bdi>
        </b>
        <span class="below">
          {dailyLimit === null
            ? say.readOnly
            : say.spent({ spent: money(spentToday), limit: money(dailyLimit) })}
        </span>
        <small class="quiet below">
          {lastUsed === null ? say.neverUsed : say.lastUsed({ time: formatMoment(lastUsed) })}
        </small>
        {origins.length > 0 && (
          <small class="quiet below">{say.fromPages({ origins: origins.join(', ') })}</small>
        )}
      </span>
      <span>
        <button
          type="button"
          class="soft"
          aria-label={say.revokeNamed({ name })}
          onClick={onRevoke}
        >
          {say.revoke}
        </button>
      </span>
    </li>
  );
}

export function ProgramsView() {
  const { value, trouble, again } = useMy('my_programs', {});
  const [isAdding, setAdding] = useState(false);
  const [chosen, choose] = useState<MyProgram>();
  const [status, setStatus] = useState('');
  const say = programWords();
  const revoke = async ({ id }: MyProgram): Promise<void> => {
    choose(undefined);
    try {
      setStatus(say.revoked(await my('my_program_remove', { id })));
    } catch (error) {
      setStatus(refusalOf(error as Refused));
    }
    again();
  };
  return (
    <>
      <h1>{say.title}</h1>
      <p class="field">{say.intro}</p>
      <Section title={say.tokens}>
        {value === undefined && <Trouble of={trouble} />}
        {value?.programs.length === 0 && <p class="quiet">{say.none}</p>}
        <ul class="rows">
          {value?.programs.map((program) => (
            <Row key={program.id} program={program} onRevoke={() => choose(program)} />
          ))}
        </ul>
        <p role="status">{status}</p>
        <div class="actions">
          <button type="button" onClick={() => setAdding(true)}>
            {say.add}
          </button>
        </div>
      </Section>
      {isAdding && <NewToken onCreated={again} onClose={() => setAdding(false)} />}
      {chosen !== undefined && (
        <Sheet title={say.revokeNamed(chosen)} onClose={() => choose(undefined)}>
          <p>{say.revokeEffect}</p>
          <div class="actions">
            <button type="button" onClick={() => void revoke(chosen)}>
              {say.revoke}
            </button>
          </div>
        </Sheet>
      )}
    </>
  );
}
