// The form for a program's token, and the only time that the token is shown.
import { useEffect, useRef, useState } from 'preact/hooks';
import { MONEY_MORE } from '../../../../core/src/decimal.js';
import { MY_MAX_PROGRAM_NAME } from '../../../../core/src/programLimits.js';
import { refusalOf } from '../../kit/refusal.js';
import { Sheet } from '../../kit/sheet.js';
import { Snippet } from '../../kit/snippet.js';
import { readAmount, unit } from '../../show/numbers.js';
import { my, type Refused } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { HERE } from '../../source/place.js';
import { programWords } from './words.js';

/** Home Assistant's ingress admits only its own users, so programs use the address of phones. */
function useAddress(): string {
  const { address } = useMy('my_phones', {}).value ?? {};
  if (!HERE.pathname.startsWith('/api/hassio_ingress/')) return HERE.href;
  return address ? `${address}/` : '';
}

const createSnippet = (
  url: string,
  token: string,
): string => `import { connectHome } from 'busbar/sdk';

const home = await connectHome({
  url: '${url}',
  token: '${token}',
});`;

const createCommand = (url: string, token: string): string => `curl '${url}' \\
  -H 'Authorization: Bearer ${token}' \\
  -H 'Content-Type: application/json' \\
  -d '{"jsonrpc": "2.0", "id": 1, "method": "my_balance"}'`;

function describeRefusal(refused: Refused): string {
  const say = programWords();
  if (refused.data.param === 'origins') return say.badOrigin;
  if (refused.data.param === 'name') return say.badName;
  if (refused.code === 'NAME_TAKEN') return say.nameTaken;
  return refused.code === 'RPC_LIMIT' ? say.tooMany : refusalOf(refused);
}

function Created({ address, token }: { readonly address: string; readonly token: string }) {
  const say = programWords();
  const warning = useRef<HTMLParagraphElement>(null);
  useEffect(() => warning.current?.focus(), []);
  return (
    <>
      <p ref={warning} tabIndex={-1}>
        {say.once}
      </p>
      <Snippet words={say} title={say.token} text={token} />
      <Snippet words={say} title={say.address} text={address} />
      <Snippet words={say} title={say.snippet} text={createSnippet(address, token)} />
      <Snippet words={say} title="curl" text={createCommand(address, token)} />
      {address.startsWith('https:') && <p class="field small quiet">{say.certificate}</p>}
    </>
  );
}

function TokenForm({ onCreated }: { readonly onCreated: (token: string) => void }) {
  const [maySpend, setMaySpend] = useState(false);
  const [problem, setProblem] = useState('');
  const say = programWords();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const read = (name: string): string => String(form.get(name) ?? '');
    const dailyLimit = readAmount(read('limit'), unit.value.priceDecimals + MONEY_MORE);
    if (dailyLimit === undefined || (maySpend && dailyLimit === null)) {
      setProblem(say.badLimit);
      return;
    }
    const origins = read('origins').match(/[^\s,]+/g) ?? [];
    my('my_program_add', { name: read('name'), dailyLimit, origins }).then(
      ({ token }) => onCreated(token),
      (refused: Refused) => setProblem(describeRefusal(refused)),
    );
  };
  return (
    <form onSubmit={submit} onInput={() => setProblem('')}>
      <label class="field">
        <span>{say.name}</span>
        <input name="name" required maxLength={MY_MAX_PROGRAM_NAME} autocomplete="off" />
      </label>
      <label class="switch field">
        <input
          type="checkbox"
          onChange={({ currentTarget }) => setMaySpend(currentTarget.checked)}
        />
        {say.maySpend}
      </label>
      {maySpend && (
        <label class="field">
          <span>{say.limit({ currency: unit.value.currency })}</span>
          <input name="limit" required inputMode="decimal" autocomplete="off" />
        </label>
      )}
      <p class="field small quiet">{maySpend ? say.limitHint : say.readHint}</p>
      <label class="field">
        <span>{say.origins}</span>
        <input name="origins" placeholder="https://panel.example" autocomplete="off" />
      </label>
      <div role="alert">{problem !== '' && <p class="note alarm">{problem}</p>}</div>
      <div class="actions">
        <button type="submit">{say.create}</button>
      </div>
    </form>
  );
}

interface NewTokenProps {
  readonly onCreated: () => void;
  readonly onClose: () => void;
}

export function NewToken({ onCreated, onClose }: NewTokenProps) {
  const address = useAddress();
  const [token, setToken] = useState<string>();
  const show = (created: string): void => {
    setToken(created);
    onCreated();
  };
  return (
    <Sheet title={programWords().add} onClose={onClose} staysOpen>
      {token === undefined ? (
        <TokenForm onCreated={show} />
      ) : (
        <Created address={address} token={token} />
      )}
    </Sheet>
  );
}
