// The page of a neighbour's machine: the chain's state with the open votes, the explorer and
// alerts. It is opened by a one-time link.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { defer } from '../kit/deferred.js';
import { healthWords } from '../kit/diagnosis.js';
import { Lead } from '../kit/lead.js';
import { unit } from '../show/numbers.js';
import { hrefOf, route } from '../source/route.js';
import { callServer, connection } from './kit/api.js';
import { reloadQueries, useAction, useQuery } from './kit/hooks.js';
import { Notice } from './kit/notice.js';
import { type MachineSession, MachineStatus, words } from './machineStatus.js';
import { signInWords, signUpCode } from './signIn.js';
import { WayIn } from './wayIn.js';
import { ExplorerView } from './views/explorer/explorer.js';
import { words as explorerWords } from './views/explorer/words.js';
import { progressWords, SnapshotProgress, type SnapshotSync } from './views/neighbours/progress.js';

/** A change of the state, new proposals and the votes of others appear within this time. */
const RELOAD_MS = 5000;

const MachineAlerts = defer(async () => (await import('./machineAlerts.js')).MachineAlerts);

/** Only this page's server adds these to `session`. */
interface Added extends MachineSession {
  readonly snapshotSync?: SnapshotSync;
  readonly refusedHeight?: string;
}

function Status({ snapshotSync, refusedHeight, ...machine }: Added): JSX.Element {
  return (
    <>
      {refusedHeight !== undefined && (
        <div class="note alarm" role="alert">
          <p>{words().refused({ height: refusedHeight })}</p>
          <code>busbar account balances --out balances.json</code>
        </div>
      )}
      {snapshotSync && (
        <p class="note">
          {snapshotSync.code === undefined ? progressWords().leaveRunning : progressWords().askWhy}
          <SnapshotProgress {...snapshotSync} />
        </p>
      )}
      <MachineStatus {...machine} />
    </>
  );
}

function Views(): JSX.Element {
  const query = useQuery('session', {});
  const { data } = query;
  const tabs = { status: words().status, explorer: explorerWords().title, alerts: words().alerts };
  const view = Object.hasOwn(tabs, route.value.view) ? route.value.view : 'status';
  useEffect(() => {
    if (view !== 'status') return;
    const timer = setInterval(() => document.hidden || reloadQueries(), RELOAD_MS);
    return () => clearInterval(timer);
  }, [view]);
  useEffect(() => {
    if (data === undefined) return;
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    unit.value = { currency: data.currency, priceDecimals: data.priceDecimals, timeZone };
    document.title = data.community;
  }, [data?.community]);
  // The last state that the node reported may be wrong by now.
  if (query.failure !== undefined)
    return (
      <>
        <Lead isWords>{healthWords().states.silent}</Lead>
        <p class="note alarm" role="alert">
          {words().silent}
        </p>
      </>
    );
  if (data === undefined) return <Notice of={query} />;
  return (
    <>
      <b>{data.community}</b>
      <nav class="place-tabs">
        {Object.entries(tabs).map(([name, title]) => (
          <a key={name} href={hrefOf(name)} aria-current={name === view ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
      {view === 'explorer' && <ExplorerView />}
      {view === 'alerts' && <MachineAlerts />}
      {view === 'status' && <Status {...(data as unknown as Added)} />}
    </>
  );
}

export function VotingPage(): JSX.Element {
  const action = useAction();
  const code = signUpCode.value;
  useEffect(() => {
    if (code === '') return;
    void action
      .run(async () => {
        connection.token.value = (await callServer<{ token: string }>('signUp', { code })).token;
      })
      .then(() => {
        signUpCode.value = '';
      });
  }, [code]);
  if (code === '' && connection.token.value !== '')
    return (
      <main class="voting">
        <Views />
      </main>
    );
  return (
    <main class="door">
      <h1>{words().title}</h1>
      <Notice of={action} />
      {code === '' && (
        <p>
          <WayIn href="../start/" link={signInWords().signIn} command={words().signIn} />
        </p>
      )}
    </main>
  );
}
