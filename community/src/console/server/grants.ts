// Decides what the token of a script may do (docs/operators/console.md).
import { ProtocolError } from '../../../../core/src/errors.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { replaceFile } from '../../../../platform/src/directory.js';
import {
  type ApiToken,
  createApiSecret,
  findApiToken,
  LOCAL_TOKEN_NAME,
  recordTokenUse,
} from '../../access/apiTokens.js';
import { hashToken } from '../../access/links.js';
import { type LocalAccess, locateLocalAccess } from '../../access/localAccess.js';
import { findRole } from '../../access/operators.js';
import { SCOPES, type Scope } from '../../access/scopes.js';
import type { Register } from '../../register/database.js';
import type { Route } from '../route.js';
import { TOKEN_USE_STEP_MS, WRONG_TOKENS_PER_ADDRESS } from './limits.js';
import { isChange, needsPassword, type Operation } from './operations.js';
import { perform } from './perform.js';
import type { Caller } from './requests.js';
import { Counter } from './sessions.js';

export interface Grant extends Pick<ApiToken, 'name' | 'operator' | 'scopes'> {
  /** Whether its maker is now an auditor. */
  readonly isReadOnly: boolean;
  readonly usedMs?: number | undefined;
}

const LOCAL: Grant = { name: LOCAL_TOKEN_NAME, operator: '', scopes: SCOPES, isReadOnly: false };

function requireScope({ scopes }: Grant, scope: Scope): void {
  if (!scopes.includes(scope))
    throw new ProtocolError('RPC_TOKEN', `the token lacks the scope ${scope}`, { scope });
}

function checkMayChange({ isReadOnly }: Grant): void {
  if (isReadOnly) throw new ExplainedError('NOT_ALLOWED', explain('errors.console.readOnly'));
}

/** Throws NOT_ALLOWED, RPC_TOKEN. */
export function checkRoute(grant: Grant, route: Route): void {
  const { scope } = route;
  if (scope === 'page' || (scope === 'read' && isChange(route)))
    throw new ProtocolError('NOT_ALLOWED', 'no token may do this: sign in to the console');
  const mayRead = route.needsNoScope || grant.scopes.includes('read');
  if (isChange(route) || !mayRead) requireScope(grant, scope);
  if (isChange(route)) checkMayChange(grant);
}

/** Throws as `checkRoute`. */
export function checkOperation(grant: Grant, operation: Operation): void {
  checkRoute(grant, operation.route);
  if (needsPassword(operation)) requireScope(grant, 'sensitive');
}

/** Throws NOT_ALLOWED. */
export function checkUpload(grant: Grant): void {
  if (grant.scopes.every((scope) => scope === 'read' || scope === 'sensitive'))
    throw new ProtocolError('NOT_ALLOWED', 'a token that only reads cannot upload a file');
  checkMayChange(grant);
}

export class Grants {
  readonly #register: Register;
  readonly #wrongTokens: Counter;
  readonly #localSecret = createApiSecret();
  #isRecording = false;

  constructor(register: Register) {
    this.#register = register;
    this.#wrongTokens = new Counter(WRONG_TOKENS_PER_ADDRESS, register.now);
  }

  /** `url` is where the server listens. Throws STORE_WRITE. */
  offerLocalAccess(url: string): void {
    const access: LocalAccess = { url, token: this.#localSecret };
    replaceFile(locateLocalAccess(this.#register.dir), `${JSON.stringify(access)}\n`);
  }

  /** Runs before the body is read. Throws NOT_ALLOWED, RPC_TOKEN, RPC_LIMIT. */
  admit(caller: Caller): Grant {
    if (!caller.isProtected && !caller.isDirect)
      throw new ExplainedError('NOT_ALLOWED', explain('errors.console.notEncrypted'));
    const grant = this.#find(caller);
    if (grant === undefined) this.#wrongTokens.use(caller.address);
    else if (grant !== LOCAL) void this.#recordUse(caller, grant);
    return grant ?? this.require(caller);
  }

  /** The token's present rights. Throws RPC_TOKEN. */
  require(caller: Caller): Grant {
    const grant = this.#find(caller);
    if (grant !== undefined) return grant;
    const advice = 'a treasurer makes one in the console, under Settings';
    throw new ProtocolError('RPC_TOKEN', `the token is missing, revoked or expired: ${advice}`);
  }

  #find({ token: secret, isDirect }: Caller): Grant | undefined {
    if (isDirect && hashToken(secret) === hashToken(this.#localSecret)) return LOCAL;
    const token = findApiToken(this.#register, secret);
    const role = token && findRole(this.#register, token.operator);
    return token && role && { ...token, isReadOnly: role !== 'treasurer' };
  }

  /** A busy register or a full disk must not hold up a query, so a failure is left to the next. */
  async #recordUse({ token }: Caller, { usedMs = 0 }: Grant): Promise<void> {
    const register = this.#register;
    if (this.#isRecording || Math.abs(register.now() - usedMs) < TOKEN_USE_STEP_MS) return;
    this.#isRecording = true;
    await perform(() => register.waitUntilFree().then(() => recordTokenUse(register, token)));
    this.#isRecording = false;
  }
}
