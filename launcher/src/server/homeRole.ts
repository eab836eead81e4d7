// Runs a home behind the launcher. A signed-in browser acts as its owner without learning the
// owner's token, so signing the browser out ends its access.
import { timingSafeEqual } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readIfThere } from '../../../home/src/folder/durable.js';
import { readMoveOut } from '../../../home/src/folder/moveOut.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import type { PhoneRequests } from '../../../home/src/phones/phones.js';
import { startHome } from '../../../home/src/run/program.js';
import { POSTED } from '../../../home/src/serve/door.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { askRole, type Exchange, relay } from './forward.js';
import { describeProblem, sendProblem } from './respond.js';
import type { RoleOptions, RunningRole } from './role.js';

/** The page wants a token, although Home Assistant's user needs none. */
const NO_TOKEN = 'home-assistant';

interface Home {
  readonly origin: string;
  readonly ownerToken: string;
  readonly phones: PhoneRequests | undefined;
  readonly log: RoleOptions['log'];
}

const isSame = (a: Buffer, b: Buffer): boolean => a.length === b.length && timingSafeEqual(a, b);

/** Makes the page ask for a phone's code while one is open, and otherwise go to /start/. */
function refuseBrowser({ response }: Exchange, { phones, log }: Home): void {
  const code = phones?.isPairing() ? 'PHONE_UNKNOWN' : 'RPC_TOKEN';
  const problem = describeProblem(new ExplainedError(code, explain('errors.console.signIn')), log);
  sendProblem(response, problem, { needsSignIn: code === 'RPC_TOKEN' });
}

async function serveHome(exchange: Exchange, isSignedIn: boolean, home: Home): Promise<void> {
  const { request, response, caller } = exchange;
  const { origin, ownerToken, phones } = home;
  const path = request.url ?? '/';
  if (request.method !== 'POST') return relay(exchange, await askRole(exchange, origin));
  if (!caller.isForeign && (path === '/pair' || phones?.isKnown(caller.token)))
    return phones?.listener(request, response);
  // Another site cannot send this header without the browser asking first.
  const isOwnPage = !caller.isForeign && request.headers.authorization !== undefined;
  if (isSignedIn && isOwnPage && path === '/')
    return relay(exchange, await askRole(exchange, origin, ownerToken));
  const isOwner = isSame(Buffer.from(caller.token), Buffer.from(ownerToken));
  if (isOwner && !caller.isLocal && !POSTED.test(path))
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.onlyLocal'));
  const answer = await askRole(exchange, origin);
  if (answer.statusCode === 401 && isOwnPage && request.headers.origin !== undefined)
    return refuseBrowser(exchange, home);
  // A proxy has changed the host, so the home's own page looks foreign. /start/ names the cure.
  const isMisproxied = caller.isForeign && request.headers['sec-fetch-site'] === 'same-origin';
  if (isMisproxied && (answer.statusCode === 401 || answer.statusCode === 403))
    return refuseBrowser(exchange, { ...home, phones: undefined });
  return relay(exchange, answer);
}

function hasMovedOut(dir: string): boolean {
  try {
    return readMoveOut(dir)?.state === 'finished';
  } catch {
    // The home's own page reports a damaged record.
    return false;
  }
}

/** Throws why the home cannot start. */
export async function startHomeRole(options: RoleOptions): Promise<RunningRole> {
  const { folders, log, locate } = options;
  const paths = homePaths(folders.home);
  const { chainId } = readSettings(folders.home);
  const addOn = options.isAddOn ? await import('./supervisorMqtt.js') : undefined;
  const broker = await addOn?.findBroker(log);
  if (broker !== undefined) addOn?.announceOnce(folders, broker, log);
  let phones: PhoneRequests | undefined;
  const program = await startHome({
    dir: folders.home,
    password: existsSync(paths.password) ? undefined : options.password,
    broker,
    sharedPort: {
      locate,
      attach(requests) {
        phones = requests;
      },
    },
    echo({ time, weight, text }) {
      if (weight !== 'detail') log(`${time}  ${text}`);
    },
  });
  const ownerToken = readIfThere(paths.token)?.trim() ?? '';
  return {
    ended: program.failed.catch((error: unknown) => ({ error })).finally(() => program.close()),
    async enter(caller) {
      const token = caller.user === undefined ? caller.token : NO_TOKEN;
      return `../#${new URLSearchParams({ token, chain: chainId, launcher: '1' })}`;
    },
    isRetired: () => hasMovedOut(folders.home),
    async serve(exchange, isSignedIn) {
      if (program.url === undefined)
        throw new ExplainedError('NOT_READY', explain('errors.launcher.notRunning'));
      return serveHome(exchange, isSignedIn, { origin: program.url, ownerToken, phones, log });
    },
    stop: () => program.close().then(() => 0),
  };
}
