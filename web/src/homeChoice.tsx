// The name of the home that the page speaks for. In a demo, where a reader has all of them, the
// way to another one.
import { useEffect, useState } from 'preact/hooks';
import { type DemoHomes, LIST_HOMES } from '../../client/src/my/homes.js';
import type { MyHomeAnswer } from '../../client/src/my/my.js';
import { startPart } from '../../messages/generated/start.js';
import { selectWords } from './show/language.js';
import { ask } from './source/call.js';
import { changeSession } from './source/session.js';

const words = selectWords(startPart, 'homeChoice');

function turnTo(token: string): void {
  changeSession({ token });
  // Whatever is on the page was that of another home.
  location.reload();
}

export function HomeChoice({ of: { name, keeper } }: { readonly of: MyHomeAnswer }) {
  const [homes, take] = useState<DemoHomes['homes']>([]);
  useEffect(() => {
    if (keeper !== 'demo') return;
    // Without the list there is still the name.
    ask<DemoHomes>(LIST_HOMES, {}).then(
      (found) => take(found.homes),
      () => undefined,
    );
  }, [keeper]);
  if (homes.length < 2) return <bdi class="quiet">{name}</bdi>;
  return (
    <select aria-label={words().home} onChange={({ currentTarget }) => turnTo(currentTarget.value)}>
      {homes.map((home) => (
        <option key={home.name} value={home.token} selected={home.name === name}>
          {home.hasRoof ? `${home.name}, ${words().roof}` : home.name}
        </option>
      ))}
    </select>
  );
}
