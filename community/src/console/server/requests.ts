// Decides who may make a request from the console or a member's page (docs/operators/console.md).
import { z } from 'zod';
import { ProtocolError } from '../../../../core/src/errors.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import type { Member } from '../../register/members.js';
import { addAuditEntry } from '../../access/auditLog.js';
import { findLinkHolder, findPriceTokenHolder } from '../../access/links.js';
import {
  type Credentials,
  findPasswordVersion,
  findRole,
  isPassword,
  listOperators,
  normaliseOperator,
  signUp,
} from '../../access/operators.js';
import type { Route } from '../route.js';
import type { MemberContext } from '../../register/office.js';
import type { Job, Jobs } from './jobs.js';
import {
  ATTEMPTS_IN_ALL,
  ATTEMPTS_PER_ADDRESS,
  CONFIRMATIONS_PER_OPERATOR,
  REQUESTS_PER_MEMBER,
} from './limits.js';
import type { Outcome } from './messages.js';
import { isChange, needsPassword, type Operation, Operations } from './operations.js';
import { parseParams } from './params.js';
import { type ConsoleOffice, findRoute, perform } from './perform.js';
import { Counter, type Session, Sessions } from './sessions.js';

export interface Caller {
  /** The page has made the request by itself, to stay up to date. */
  readonly isBackground?: boolean;
  readonly token: string;
  readonly address: string;
  /** Whether the connection stays on this machine or came through a TLS proxy. */
  readonly isProtected: boolean;
  /** Whether it comes from this machine, and through no proxy. */
  readonly isDirect: boolean;
}

export type Answer = Outcome | { readonly kind: 'running'; readonly job: Job };

type Handler = (params: unknown) => Promise<Answer>;

/** A request whose caller has been admitted. */
export interface Admitted {
  /** Names the caller for the log, and for the limit of memory. */
  readonly client: string;
  readonly handle: Handler;
}

const PASSWORD = z.string().max(1000);
const NAME = z
  .string()
  .max(100)
  .regex(/^\P{C}*$/u)
  .transform(normaliseOperator);
const SIGN_IN = z.strictObject({ name: NAME, password: PASSWORD });
const SIGN_UP = SIGN_IN.extend({ code: z.string().max(100) });
const CONFIRM = z.strictObject({ password: PASSWORD });
const POLL = z.strictObject({ job: z.string().max(100) });

const PASSWORD_NEEDED: Outcome = { kind: 'failure', code: 'PASSWORD_NEEDED', message: '' };

/** A member learns nothing from the text of a failure, which may name a neighbour or a path. */
const hideDetails = (outcome: Outcome): Outcome =>
  outcome.kind === 'failure' ? { ...outcome, message: '', explanation: undefined } : outcome;

export class Requests {
  readonly #office: ConsoleOffice;
  readonly #jobs: Jobs;
  readonly #operations: Operations;
  readonly #sessions: Sessions;
  readonly #attempts: Counter;
  readonly #allAttempts: Counter;
  readonly #confirmations: Counter;
  readonly #memberRequests: Counter;

  constructor(office: ConsoleOffice, jobs: Jobs) {
    const { register } = office;
    this.#office = office;
    this.#jobs = jobs;
    this.#operations = new Operations(office, jobs);
    this.#sessions = new Sessions(register.now, (name) => findPasswordVersion(register, name));
    this.#attempts = new Counter(ATTEMPTS_PER_ADDRESS, register.now);
    this.#allAttempts = new Counter(ATTEMPTS_IN_ALL, register.now);
    this.#confirmations = new Counter(CONFIRMATIONS_PER_OPERATOR, register.now);
    this.#memberRequests = new Counter(REQUESTS_PER_MEMBER, register.now);
  }

  /** Runs before the body is read. Throws RPC_TOKEN, RPC_LIMIT, NOT_ALLOWED, NOT_FOUND. */
  admit(name: string, caller: Caller): Admitted {
    if (name === 'signIn' || name === 'signUp') {
      if (!caller.isProtected)
        throw new ExplainedError('NOT_ALLOWED', explain('errors.console.notEncrypted'));
      const handle: Handler = (params) =>
        perform(() => (name === 'signIn' ? this.#signIn(caller, params) : this.#signUp(params)));
      return { client: 'the sign-in page', handle };
    }
    const route = findRoute(name);
    if (route?.access === 'member') {
      const member = this.#requireMember(caller);
      const handle: Handler = (params) => this.#runForMember(route, member, params);
      return { client: `the page of member ${member.id}`, handle };
    }
    const session = this.requireSession(caller);
    const handle = this.#selectHandler(name, caller, session);
    return { client: `the operator ${session.operator}`, handle };
  }

  #selectHandler(name: string, caller: Caller, session: Session): Handler {
    const route = findRoute(name);
    if (name === 'signOut') return () => perform(() => this.#sessions.close(session));
    if (name === 'confirm')
      return (params) => perform(() => this.#confirm(session, caller, params));
    if (name === 'job')
      return (params) =>
        this.#await(this.#jobs.find(parseParams(POLL, params).job, session.operator));
    if (route === undefined)
      throw new ExplainedError('NOT_FOUND', explain('errors.console.unknownRequest'));
    if (isChange(route) || route.needsTreasurer) this.requireTreasurer(caller);
    return async (given) =>
      this.#runForOperator({ name, route, params: parseParams(route.params, given) }, session);
  }

  /** Throws RPC_TOKEN. */
  requireSession({ token, isBackground }: Caller): Session {
    const session = this.#sessions.find(token, isBackground);
    if (session === undefined)
      throw new ExplainedError('RPC_TOKEN', explain('errors.console.signIn'));
    return session;
  }

  /** Throws RPC_TOKEN, NOT_ALLOWED. */
  requireTreasurer(caller: Caller): void {
    if (findRole(this.#office.register, this.requireSession(caller).operator) !== 'treasurer')
      throw new ExplainedError('NOT_ALLOWED', explain('errors.console.readOnly'));
  }

  /** A device has its own count, so it cannot lock its owner out. Throws RPC_TOKEN, RPC_LIMIT. */
  requirePriceReader({ token }: Caller): Member {
    const member = findPriceTokenHolder(this.#office.register, token);
    if (member === undefined)
      throw new ProtocolError(
        'RPC_TOKEN',
        'this token is not valid: copy the lines for evcc from your personal page again',
      );
    this.#memberRequests.use(`prices ${member.id}`);
    return member;
  }

  #requireMember({ token }: Caller): Member {
    const member = findLinkHolder(this.#office.register, token);
    if (member === undefined)
      throw new ProtocolError(
        'RPC_TOKEN',
        'this link is not valid: ask the operator for a new one',
      );
    this.#memberRequests.use(String(member.id));
    return member;
  }

  /** A full disk must not keep out the operator who could find that out. */
  async #tryToLog(operator: string, action: string, details: string, outcome: string) {
    try {
      await this.#office.register.waitUntilFree();
      addAuditEntry(this.#office.register, { operator, action, details, outcome });
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  /** Count the attempt before this slow check, so that simultaneous guesses count too. */
  async #checkPassword(given: Credentials, action: string, { address }: Caller): Promise<void> {
    const { register } = this.#office;
    if (await isPassword(register, given)) return;
    // People type their password into the field for the name.
    const name = listOperators(register).includes(given.name) ? given.name : '?';
    await this.#tryToLog(name, action, address, 'NOT_ALLOWED');
    throw new ExplainedError('NOT_ALLOWED', explain('errors.console.wrongPassword'));
  }

  async #signIn(caller: Caller, params: unknown): Promise<{ token: string }> {
    const given = parseParams(SIGN_IN, params);
    this.#allAttempts.check('');
    const refunds = [this.#attempts.use(caller.address), this.#allAttempts.use('')];
    await this.#checkPassword(given, 'signIn', caller);
    for (const refund of refunds) refund();
    const token = this.#sessions.open(given.name);
    await this.#tryToLog(given.name, 'signIn', caller.address, 'done');
    return { token };
  }

  async #signUp(params: unknown): Promise<{ token: string }> {
    const { code, name, password } = parseParams(SIGN_UP, params);
    await signUp(this.#office.register, code, { name, password });
    await this.#tryToLog(name, 'signUp', '', 'done');
    return { token: this.#sessions.open(name) };
  }

  /** It has its own count, so that strangers' guesses cannot stop an operator who is at work. */
  async #confirm(session: Session, caller: Caller, params: unknown): Promise<void> {
    const given = { name: session.operator, ...parseParams(CONFIRM, params) };
    const refund = this.#confirmations.use(session.operator);
    await this.#checkPassword(given, 'confirm', caller);
    refund();
    session.confirmedMs = this.#office.register.now();
  }

  async #runForMember(route: Route, member: Member, given: unknown): Promise<Outcome> {
    const { config, register, client, publicUrl } = this.#office;
    const context: MemberContext = { config, register, client, publicUrl, member };
    return hideDetails(
      await perform(() => route.run(context as never, parseParams(route.params, given))),
    );
  }

  async #runForOperator(operation: Operation, session: Session): Promise<Answer> {
    if (needsPassword(operation) && !this.#sessions.isConfirmed(session)) return PASSWORD_NEEDED;
    const { operator } = session;
    const { job, outcome } = await this.#operations.start(operation, { operator });
    return job === undefined ? outcome : this.#await(job);
  }

  async #await(job: Job): Promise<Answer> {
    return (await this.#jobs.poll(job)) ?? { kind: 'running', job };
  }
}
