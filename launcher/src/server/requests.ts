// Answers the requests of the first-start page: the launcher's own (api.ts), and the steps.
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { SIGN_IN_CODE_MS } from './limits.js';
import { textOf } from '../../../home/src/serve/listener.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { readTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { isJson } from '../../../rpc/src/server/guard.js';
import { parseParams } from '../../../community/src/console/server/params.js';
import type { LauncherApi, LauncherState } from './api.js';
import type { Browser, Browsers, Credential } from './browsers.js';
import { type Caller, isKnownHost } from './caller.js';
import type { Exchange } from './forward.js';
import type { Runner } from './runner.js';
import { findSetAside } from './setAside.js';
import type { SignInCode } from './signInCode.js';
import type { FirstStart, Launcher } from './steps.js';

export interface Parts {
  readonly launcher: Launcher;
  readonly runner: Runner;
  readonly browsers: Browsers;
  readonly code: SignInCode;
  readonly allowedHosts: readonly string[];
  readonly loadFirstStart: () => Promise<FirstStart>;
}

interface Asked extends Parts {
  readonly request: IncomingMessage;
  readonly caller: Caller;
  readonly params: unknown;
}

export const findBrowser = (browsers: Browsers, { token, user }: Caller): Browser | undefined =>
  (user === undefined ? undefined : browsers.find({ kind: 'user', secret: user })) ??
  browsers.find({ kind: 'token', secret: token });

const SYSTEMS = ['iPhone', 'iPad', 'Android', 'Windows', 'Mac', 'Linux'];

function nameBrowser({ request: { headers }, caller }: Asked): string {
  if (caller.user !== undefined) {
    const name = Buffer.from(String(headers['x-remote-user-name'] ?? ''), 'latin1').toString();
    return `Home Assistant ${name.replace(/\p{C}/gu, '').slice(0, 40)}`.trim();
  }
  const system = SYSTEMS.find((one) => headers['user-agent']?.includes(one));
  return [system, caller.address].filter(Boolean).join(', ');
}

function addBrowser(asked: Asked, credential: Credential): void {
  const name = nameBrowser(asked);
  asked.browsers.add(credential, name);
  asked.launcher.log(`A browser has signed in: ${name}`);
}

const SIGNED_OUT: LauncherState = {
  needsCode: true,
  role: null,
  isRunning: false,
  isUnfinished: false,
};

function describeState({ launcher, runner }: Parts): LauncherState {
  const role = launcher.findRole();
  const setAside = role === null ? findSetAside(launcher.folders) : undefined;
  return {
    needsCode: false,
    role,
    isRunning: launcher.isRunning(),
    isUnfinished: existsSync(launcher.folders.draft),
    ...(runner.problem !== undefined && { problem: runner.problem }),
    ...(runner.canSetAside && { canSetAside: true }),
    ...(setAside !== undefined && { setAside }),
  };
}

type Handlers = {
  readonly [Name in keyof LauncherApi]: (
    asked: Asked,
  ) => LauncherApi[Name]['result'] | Promise<LauncherApi[Name]['result']>;
};

export const HANDLERS: Handlers = {
  state(asked) {
    const { browsers, caller, code } = asked;
    // Every user of Home Assistant can reach an add-on, so only the first gets in without a code.
    if (caller.user !== undefined && !browsers.isClaimed)
      code.redeem(code.issue(), caller.address, () =>
        addBrowser(asked, { kind: 'user', secret: caller.user ?? '' }),
      );
    if (findBrowser(browsers, caller) !== undefined) return describeState(asked);
    code.writeToLog();
    return SIGNED_OUT;
  },
  claim(asked) {
    const { caller, code, params } = asked;
    const typed = parseParams(z.strictObject({ code: z.string().max(100) }), params).code;
    const token = randomBytes(32).toString('hex');
    const { user } = caller;
    try {
      code.redeem(typed, caller.address, () =>
        addBrowser(asked, { kind: user === undefined ? 'token' : 'user', secret: user ?? token }),
      );
    } catch (error) {
      code.writeToLog();
      throw error;
    }
    return { token };
  },
  async enter({ runner, caller }) {
    if (runner.running !== undefined) return { url: await runner.running.enter(caller) };
    throw new ExplainedError('NOT_READY', explain('errors.launcher.notRunning'));
  },
  async passwordLink({ runner, browsers, caller }) {
    const browser = findBrowser(browsers, caller)?.name ?? '';
    const url = await runner.running?.createPasswordLink?.(caller, browser);
    if (url !== undefined) return { url };
    throw new ExplainedError('NOT_READY', explain('errors.launcher.noConsole'));
  },
  async retry(asked) {
    if (asked.runner.status === 'failed') await resume(asked);
    return describeState(asked);
  },
  browsers({ browsers, caller }) {
    const own = findBrowser(browsers, caller);
    return {
      browsers: browsers.list.map(({ id, name, sinceMs, seenMs }) => ({
        id,
        name,
        sinceMs,
        seenMs,
        isThis: id === own?.id,
      })),
    };
  },
  newCode: ({ code }) => ({ code: code.issue(), minutes: SIGN_IN_CODE_MS / 60_000 }),
  async signOut({ browsers, code, params, runner }) {
    browsers.remove(parseParams(z.strictObject({ id: z.string().max(100) }), params).id);
    // That browser may have made the open code.
    code.withdraw();
    await runner.running?.signOut?.();
    return {};
  },
};

/** Continues an unfinished choice, or starts the role. The runner keeps the reason of a failure. */
export async function resume({ launcher, runner, loadFirstStart }: Parts): Promise<void> {
  try {
    if (existsSync(launcher.folders.draft)) await (await loadFirstStart()).resume(launcher);
    else if (launcher.findRole() !== null) await runner.start();
  } catch (error) {
    if (!launcher.isRunning() && runner.status !== 'failed') runner.report(error);
  }
}

/** Neither content type can be sent by another site without the browser asking first. */
async function readParams(request: IncomingMessage, isUpload: boolean): Promise<unknown> {
  const type = request.headers['content-type'];
  if (isUpload ? type !== 'application/octet-stream' : !isJson(type)) {
    const expected = isUpload ? 'octet-stream' : 'json';
    throw new ProtocolError('USAGE', `content-type must be application/${expected}`);
  }
  if (isUpload) return Object.fromEntries(new URLSearchParams(request.url?.split('?')[1]));
  const text = await textOf(request).catch(() => '');
  if (text === undefined)
    throw new ExplainedError('TOO_LARGE', explain('errors.console.requestTooLarge'));
  try {
    return readTaggedJson(text);
  } catch {
    throw new ProtocolError('USAGE', 'the request is not JSON');
  }
}

async function runStep(name: string, { request, caller }: Exchange, parts: Parts) {
  const { launcher, loadFirstStart } = parts;
  const { steps } = await loadFirstStart();
  const step = Object.hasOwn(steps, name) ? steps[name] : undefined;
  if (step === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.console.unknownRequest'));
  const params = parseParams(step.params, await readParams(request, step.isUpload === true));
  const isFinished = launcher.findRole() !== null && !existsSync(launcher.folders.draft);
  if (isFinished && step.appliesLater !== true)
    throw new ExplainedError('CONFLICT', explain('errors.launcher.alreadySetUp'));
  const { hostName } = caller;
  const isHostKnown = isKnownHost(hostName, parts.allowedHosts);
  const body = step.isUpload ? request : Readable.from([]);
  return step.run({ ...launcher, hostName, isHostKnown, body }, params);
}

/** Returns the result. Throws RPC_TOKEN, NOT_ALLOWED, and what the request throws. */
export async function answer(name: string, exchange: Exchange, parts: Parts): Promise<unknown> {
  const { request, caller } = exchange;
  if (caller.isForeign)
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.foreignSite'));
  const isOpen = name === 'state' || name === 'claim';
  if (!isOpen && findBrowser(parts.browsers, caller) === undefined)
    throw new ExplainedError('RPC_TOKEN', explain('errors.console.signIn'));
  if (!Object.hasOwn(HANDLERS, name)) return runStep(name, exchange, parts);
  const params = await readParams(request, false);
  return HANDLERS[name as keyof Handlers]({ ...parts, request, caller, params });
}
