// A page that asks what its address says, and shows each answer with its seal; the rest of it is
// that of the desk. For belief.long.test.ts.
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { MethodName, ParamsOf } from '../../../rpc/src/client/typedClient.js';
import { Doubts } from '../../src/belief/doubts.js';
import { Seal } from '../../src/kit/seal.js';
import { Trouble } from '../../src/kit/trouble.js';
import { loadWords } from '../../src/show/language.js';
import { useTold } from '../../src/source/live.js';
import { type ProvedLine, provedEvent, type Told } from '../../src/source/told.js';
import { findOut } from '../../src/source/who.js';

interface Question {
  readonly method: MethodName;
  readonly params: ParamsOf<MethodName>;
}

function Answer({ method, params }: Question) {
  const { value, trouble } = useTold(method, params, 200);
  return (
    <li>
      <pre>{JSON.stringify(value?.value)}</pre>
      {value !== undefined && <Seal seal={value.seal} />}
      <Trouble of={trouble} />
    </li>
  );
}

function Line({ place }: { readonly place: string }) {
  const [line, take] = useState<Told<ProvedLine>>();
  useEffect(() => void provedEvent(place).then(take), [place]);
  return (
    <li>
      <pre>{line?.value.fields.available}</pre>
      {line !== undefined && <Seal seal={line.seal} />}
    </li>
  );
}

/** What the link named as its view. */
const asked = decodeURIComponent(location.hash.slice(2));

void findOut();
void loadWords().then(() =>
  render(
    <main>
      <Doubts />
      <ul>
        {(JSON.parse(asked) as (Question | { readonly place: string })[]).map((one) =>
          'place' in one ? <Line key={one.place} {...one} /> : <Answer key={one.method} {...one} />,
        )}
      </ul>
    </main>,
    document.body,
  ),
);
