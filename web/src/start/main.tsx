// The page of `busbar run` (docs/first-start.md). It signs a browser in, asks what a new
// installation is to be, and then leads to the page of that role.
import { effect, signal } from '@preact/signals';
import { type JSX, render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { LauncherState } from '../../../launcher/src/server/api.js';
import { connection, Failure } from '../console/kit/api.js';
import { toFailure, useAction } from '../console/kit/hooks.js';
import { LanguageChoice } from '../kit/languageChoice.js';
import { language, loadWords } from '../show/language.js';
import { keep, kept } from '../source/kept.js';
import { renew } from '../source/renew.js';
import { callLauncher, installation, refresh } from './api.js';
import { Browsers } from './browsers.js';
import { Choice } from './choice.js';
import { SignIn } from './code.js';
import { Found } from './found.js';
import { Join, JoinAsNeighbour } from './join.js';
import { Outcome, Screen, words } from './parts.js';
import { Unfinished } from './progress.js';
import { NewPassword, SetAside, StartOverLink } from './rescue.js';
import { Restore, RestoreCommunity, RestoreHome } from './restore.js';

/** Two installations may share one host, below different paths. */
const TOKEN_NAME = `busbar.start ${location.pathname}`;
const POLL_MS = 1000;

connection.token.value = kept(TOKEN_NAME) ?? '';
effect(() => void keep(TOKEN_NAME, connection.token.value || null));
effect(() => {
  document.documentElement.lang = language.value;
});

const hash = signal(location.hash);
addEventListener('hashchange', () => {
  hash.value = location.hash;
});

const FORMS: Readonly<Record<string, () => JSX.Element | null>> = {
  '#found': Found,
  '#join': Join,
  '#neighbour': JoinAsNeighbour,
  '#restore': Restore,
  '#restoreHome': RestoreHome,
  '#restoreCommunity': RestoreCommunity,
};

function Enter(): JSX.Element {
  const action = useAction();
  const enter = (): void =>
    void action.run(async () => location.replace((await callLauncher('enter', {})).url));
  useEffect(enter, []);
  return (
    <Screen title={words().role.opening}>
      <Outcome of={action} />
      {action.failure && (
        <div class="actions">
          <button type="button" onClick={enter}>
            {words().common.tryAgain}
          </button>
        </div>
      )}
    </Screen>
  );
}

function Role({ state }: { readonly state: LauncherState }): JSX.Element {
  const action = useAction();
  const text = words().role;
  const { problem } = state;
  if (state.isRunning) return <Enter />;
  if (problem === undefined)
    return (
      <Screen title={text.starting}>
        <Outcome of={{ isBusy: true }} />
      </Screen>
    );
  const failure = new Failure(problem.code, problem.explanation);
  const retry = () => action.run(() => callLauncher('retry', {}).then(refresh));
  return (
    <Screen title={text.stopped}>
      <Outcome of={action.isBusy || action.failure ? action : { isBusy: false, failure }} />
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={retry}>
          {words().common.tryAgain}
        </button>
      </div>
      <StartOverLink />
    </Screen>
  );
}

function Content(): JSX.Element | null {
  if (installation.value === undefined) return null;
  const { state, progress } = installation.value;
  if (state.needsCode) return <SignIn />;
  if (hash.value === '#browsers') return <Browsers />;
  if (hash.value === '#setAside' && state.canSetAside) return <SetAside />;
  if (hash.value === '#password' && state.role === 'community' && state.isRunning)
    return <NewPassword />;
  if (progress === null && state.role !== null) return <Role state={state} />;
  const Form = FORMS[hash.value] ?? Choice;
  // The form stays, so that a choice that is taken back keeps its answers.
  return (
    <>
      {progress !== null && <Unfinished progress={progress} />}
      <div hidden={progress !== null}>
        <Form />
      </div>
    </>
  );
}

/** It goes on while Busbar is unreachable, so that the page survives a restart. */
function usePolling(): Failure | undefined {
  const [failure, setFailure] = useState<Failure>();
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const poll = async (): Promise<void> => {
      setFailure(await refresh().then(() => undefined, toFailure));
      timer = setTimeout(poll, POLL_MS);
    };
    void poll();
    return () => clearTimeout(timer);
  }, []);
  return failure;
}

function Page(): JSX.Element {
  const failure = usePolling();
  return (
    <div class="first-start">
      <header class="top">
        <span class="brand">
          <img src="icon.svg" alt="" width={32} height={32} />
          Busbar
        </span>
        <LanguageChoice label={words().common.language} />
      </header>
      <main>
        {failure?.code === 'NOT_ALLOWED' && <Outcome of={{ isBusy: false, failure }} />}
        {failure !== undefined && failure.code !== 'NOT_ALLOWED' && (
          <p class="note" role="status">
            {words().common.reconnecting}
          </p>
        )}
        <Content />
      </main>
    </div>
  );
}

void loadWords().then(() => render(<Page />, document.body), renew);
