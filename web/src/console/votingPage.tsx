// The page of a neighbour's machine: the console's list of votes and its explorer, opened by a
// one-time link.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { consolePart } from '../../../messages/generated/console.js';
import { selectWords } from '../show/language.js';
import { unit } from '../show/numbers.js';
import { hrefOf, route } from '../source/route.js';
import { callServer, connection } from './kit/api.js';
import { reloadQueries, useAction, useQuery } from './kit/hooks.js';
import { Notice } from './kit/notice.js';
import { signInWords, signUpCode } from './signIn.js';
import { WayIn } from './wayIn.js';
import { ExplorerView } from './views/explorer/explorer.js';
import { words as explorerWords } from './views/explorer/words.js';
import { progressWords, SnapshotProgress, type SnapshotSync } from './views/neighbours/progress.js';
import { Votes } from './views/tariffs/votes.js';

const words = selectWords(consolePart, 'votingPage');
/** New proposals and the votes of others appear within this time. */
const RELOAD_MS = 10_000;

function Ballots(): JSX.Element {
  const query = useQuery('session', {});
  const { data } = query;
  const isExploring = route.value.view === 'explorer';
  useEffect(() => {
    if (isExploring) return;
    const timer = setInterval(() => document.hidden || reloadQueries(), RELOAD_MS);
    return () => clearInterval(timer);
  }, [isExploring]);
  useEffect(() => {
    if (data === undefined) return;
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    unit.value = { currency: data.currency, priceDecimals: data.priceDecimals, timeZone };
    document.title = data.community;
  }, [data]);
  if (data === undefined) return <Notice of={query} />;
  // Only this page's server adds these.
  const { snapshotSync, refusedHeight } = data as {
    readonly snapshotSync?: SnapshotSync;
    readonly refusedHeight?: string;
  };
  return (
    <>
      <h1>{data.community}</h1>
      {refusedHeight !== undefined && (
        <div class="note alarm" role="alert">
          <p>{words().refused({ height: refusedHeight })}</p>
          <code>busbar account balances --out balances.json</code>
        </div>
      )}
      <nav class="place-tabs">
        <a href={hrefOf('votes')} aria-current={isExploring ? undefined : 'page'}>
          {words().title}
        </a>
        <a href={hrefOf('explorer')} aria-current={isExploring ? 'page' : undefined}>
          {explorerWords().title}
        </a>
      </nav>
      {!isExploring && <p class="quiet">{words().about}</p>}
      {snapshotSync && (
        <p class="note">
          {snapshotSync.code === undefined ? progressWords().leaveRunning : progressWords().askWhy}
          <SnapshotProgress {...snapshotSync} />
        </p>
      )}
      {isExploring ? <ExplorerView /> : <Votes whenEmpty={<p class="note">{words().none}</p>} />}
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
        <Ballots />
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
