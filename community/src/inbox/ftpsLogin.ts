// Connects to an FTPS server by the rules of the Swiss data hub, which refuses a second login
// within a minute and drops a connection after ten idle seconds (docs/spec/billing.md).
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'basic-ftp';
import { MINUTE_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { locateRegister } from '../register/database.js';
import { cleanReply } from '../register/passwords.js';
import { SERVER_TIMEOUT_MS } from './limits.js';

/** The hub's minute, and a second for the difference between the clocks. */
const LOGIN_GAP_MS = MINUTE_MS + 1000;
/** So soon after an accepted login, another program's login is likelier than a new password. */
const RECENT_LOGIN_MS = 3 * MINUTE_MS;
/** Well within the hub's ten seconds. After a longer pause, a connection is checked before use. */
const KEEP_ALIVE_MS = 3000;
const CLOCK_POLL_MS = 250;
const CLOSING_CONNECTION = 421;

interface Account {
  readonly host: string;
  readonly port: number;
  readonly user: string;
}

export interface FtpsLogin extends Account {
  readonly password: string;
  readonly certificate: string;
  readonly directory: string;
}

interface Connection extends Pick<FtpsLogin, 'password' | 'certificate'> {
  readonly client: Client;
  usedMs: number;
  /** Undefined after a failed change of folder. */
  directory: string | undefined;
  /** The folder in which the session began. */
  home?: string;
}

/** By account, the connection that stays open until the next login is allowed. */
const kept = new Map<string, { connection: Connection; stopKeeping(): Promise<unknown> }>();

const nameAccount = ({ user, host, port }: Account): string => `${user}@${host}:${port}`;

export const readReplyCode = (error: unknown): unknown => (error as { code?: unknown }).code;

/** The times of the recent logins. They are in a file, because this thread ends between jobs. */
function readLogins(dir: string): Record<string, number> {
  try {
    const all = Object.entries<number>(JSON.parse(readTextFile(locateRegister(dir).logins)));
    // A clock that was set back must not hold up the next login.
    const isRecent = (ms: number): boolean => ms <= Date.now() && Date.now() - ms < RECENT_LOGIN_MS;
    return Object.fromEntries(all.filter(([, ms]) => isRecent(ms)));
  } catch {
    return {};
  }
}

/** How long it is until the account may log in again. `dir` is the community's folder. */
export const findLoginWaitMs = (dir: string, account: Account): number =>
  Math.max(0, (readLogins(dir)[nameAccount(account)] ?? 0) + LOGIN_GAP_MS - Date.now());

async function logIn(dir: string, login: FtpsLogin): Promise<Connection> {
  const { host, port, user, password, certificate } = login;
  while (findLoginWaitMs(dir, login) > 0) await sleep(CLOCK_POLL_MS);
  // In the bundled program, a CommonJS library has only its default export.
  const { Client, FTPError } = (await import('basic-ftp')).default;
  // A server must not send the data connection to another host.
  const client = new Client(SERVER_TIMEOUT_MS, { allowSeparateTransferHost: false });
  try {
    const secureOptions = certificate === '' ? {} : { ca: certificate };
    await client.access({ host, port, user, password, secure: true, secureOptions });
    const logins = { ...readLogins(dir), [nameAccount(login)]: Date.now() };
    replaceFile(locateRegister(dir).logins, JSON.stringify(logins));
    return { client, password, certificate, usedMs: performance.now(), directory: '' };
  } catch (error) {
    client.close();
    if (!(error instanceof FTPError && nameAccount(login) in readLogins(dir))) throw error;
    const values = { host, port: String(port), reply: cleanReply(error.message, password) };
    throw new ExplainedError('NOT_READY', explain('errors.inbox.loginTooSoon', values));
  }
}

/** Closes the connection if the server has dropped it. Any other reply shows that it is alive. */
async function ping({ client }: Connection): Promise<void> {
  await client.send('NOOP').catch((error: unknown) => {
    if (readReplyCode(error) === CLOSING_CONNECTION) client.close();
  });
}

async function takeKept(login: FtpsLogin): Promise<Connection | undefined> {
  const found = kept.get(nameAccount(login));
  if (found === undefined) return undefined;
  const { connection } = found;
  kept.delete(nameAccount(login));
  connection.client.ftp.socket.ref();
  await found.stopKeeping();
  if (connection.password === login.password && connection.certificate === login.certificate)
    return connection;
  connection.client.close();
  return undefined;
}

/** A connection that is kept does not hold up the end of its thread. */
function keep(dir: string, account: Account, connection: Connection): void {
  let pinging: Promise<unknown> = Promise.resolve();
  const timer = setInterval(() => {
    if (findLoginWaitMs(dir, account) > 0) pinging = pinging.then(() => ping(connection));
    else {
      clearInterval(timer);
      connection.client.close();
      if (kept.get(nameAccount(account))?.connection === connection)
        kept.delete(nameAccount(account));
    }
  }, KEEP_ALIVE_MS).unref();
  connection.client.ftp.socket.unref();
  const stopKeeping = (): Promise<unknown> => {
    clearInterval(timer);
    return pinging;
  };
  kept.set(nameAccount(account), { connection, stopKeeping });
}

async function enterFolder(connection: Connection, directory: string): Promise<void> {
  const { client } = connection;
  if (connection.directory === directory) return;
  connection.home ??= await client.pwd();
  if (connection.directory !== '') await client.cd(connection.home);
  connection.directory = undefined;
  if (directory !== '') await client.cd(directory);
  connection.directory = directory;
}

/** One test or fetch. It uses the connection of the one before, or waits until it may log in. */
export class FtpsSession {
  readonly #dir: string;
  readonly #login: FtpsLogin;
  #connection: Connection | undefined;

  constructor(dir: string, login: FtpsLogin) {
    this.#dir = dir;
    this.#login = login;
  }

  /** Runs `work` in the login's folder. Throws the library's errors, NOT_READY, STORE_WRITE. */
  async run<Result>(work: (client: Client) => Promise<Result>): Promise<Result> {
    const open = this.#connection ?? (await this.#takeOver());
    if (open && performance.now() - open.usedMs > KEEP_ALIVE_MS) await ping(open);
    const connection = open?.client.closed === false ? open : await logIn(this.#dir, this.#login);
    this.#connection = connection;
    try {
      await enterFolder(connection, this.#login.directory);
      return await work(connection.client);
    } finally {
      connection.usedMs = performance.now();
    }
  }

  end(): void {
    const connection = this.#connection;
    if (connection?.client.closed === false && findLoginWaitMs(this.#dir, this.#login) > 0)
      keep(this.#dir, this.#login, connection);
    else connection?.client.close();
  }

  async #takeOver(): Promise<Connection | undefined> {
    const connection = await takeKept(this.#login);
    // A new login also shows whether the password is still right.
    if (findLoginWaitMs(this.#dir, this.#login) === 0) connection?.client.close();
    return connection;
  }
}
