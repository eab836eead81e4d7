// Lists the browsers that are signed in, signs them out, and makes a code for another one.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { BrowserEntry, LauncherApi } from '../../../launcher/src/server/api.js';
import { useAction } from '../console/kit/hooks.js';
import { language } from '../show/language.js';
import { callLauncher, installation, refresh } from './api.js';
import { Outcome, Screen, words } from './parts.js';

const formatDay = (ms: number): string =>
  new Date(ms).toLocaleDateString(language.value, { dateStyle: 'medium' });

export function Browsers(): JSX.Element {
  const action = useAction();
  const [browsers, setBrowsers] = useState<readonly BrowserEntry[]>([]);
  const [issued, setIssued] = useState<LauncherApi['newCode']['result']>();
  const text = words().browsers;
  const load = async (): Promise<void> =>
    setBrowsers((await callLauncher('browsers', {})).browsers);
  const signOut = ({ id, isThis }: BrowserEntry) =>
    action.run(async () => {
      await callLauncher('signOut', { id });
      setIssued(undefined);
      await (isThis ? refresh() : load());
    });
  const issue = () => action.run(async () => setIssued(await callLauncher('newCode', {})));
  // The page's polling renews the list, so a browser appears once it has used its code.
  const { value: polled } = installation;
  useEffect(() => void load().catch(() => undefined), [polled]);
  return (
    <Screen title={text.title} about={text.about} back="#">
      <ul class="rows">
        {browsers.map((one) => (
          <li key={one.id}>
            <span id={`browser-${one.id}`}>
              {one.name}
              <small class="quiet below">
                {one.isThis ? text.thisOne : text.seen({ day: formatDay(one.seenMs) })}
              </small>
            </span>
            <button
              type="button"
              class="soft"
              aria-describedby={`browser-${one.id}`}
              onClick={() => signOut(one)}
            >
              {text.signOut}
            </button>
          </li>
        ))}
      </ul>
      {issued && (
        <div class="note" role="status">
          <p class="secret">{issued.code}</p>
          <p>{text.codeHint({ minutes: issued.minutes })}</p>
        </div>
      )}
      <Outcome of={action} />
      <div class="actions">
        <button type="button" onClick={issue}>
          {text.add}
        </button>
      </div>
    </Screen>
  );
}
