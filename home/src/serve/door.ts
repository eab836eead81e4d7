// Where others reach the running program: a socket in its folder for the commands of this user,
// and a port of this machine for browsers, which get the page, and for whoever has the token. The
// socket is also what says that the home runs: one program at a time can listen on it, and the
// system closes it however the program ends.
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { chmodSync, existsSync, openSync, rmSync } from 'node:fs';
import { createServer, type IncomingHttpHeaders, request, type Server } from 'node:http';
import { basename, dirname } from 'node:path';
import { connect } from 'node:net';
import { ProtocolError } from '../../../core/src/errors.js';
import { refuseOrigin } from '../../../rpc/src/server/guard.js';
import {
  createQuotas,
  type FindQuota,
  type QuotaOptions,
} from '../../../rpc/src/server/memoryQuota.js';
import { readIfThere, writeDurably } from '../folder/durable.js';
import type { HomePaths } from '../folder/paths.js';
import { ProgramTokens, UNKNOWN_TOKEN } from '../programs/tokens.js';
import {
  type Answer,
  type Answered,
  type Door,
  limited,
  listenerOf,
  listening,
  PATIENCE,
  portFor,
  refusal,
  textOf,
} from './listener.js';

/** Longest path of a socket that every system takes. */
const MAX_SOCKET_PATH = 100;
const SENDING_MS = 10_000;
const TOKEN_BYTES = 24;
const LOCAL = '127.0.0.1';
/** Where meters and devices post their values. */
export const POSTED = /^\/(meter|devices)(\/|$)/;

/** The folder may lie deep: then the socket is named by way of the open folder. */
function socketPath(path: string): string {
  if (Buffer.byteLength(path) <= MAX_SOCKET_PATH) return path;
  if (process.platform === 'linux')
    return `/proc/self/fd/${openSync(dirname(path), 'r')}/${basename(path)}`;
  throw new ProtocolError(
    'USAGE',
    `${path}: the path is too long for a socket: move the home folder to a shorter path`,
  );
}

/** Asks the running program; undefined where none runs. */
export function askRunning(paths: HomePaths, path: string, body: unknown): Promise<unknown> {
  if (!existsSync(paths.socket)) return Promise.resolve(undefined);
  const text = JSON.stringify(body);
  return new Promise((done) => {
    const headers = { 'content-type': 'application/json', host: LOCAL };
    const socket = socketPath(paths.socket);
    // A kept connection could lead to a program that has since been restarted.
    const options = { socketPath: socket, path, method: 'POST', headers, agent: false };
    const sent = request(options, (response) => {
      textOf(response)
        .then((answer) => done(JSON.parse(answer ?? 'null')))
        .catch(() => done(undefined));
    });
    sent.setTimeout(SENDING_MS, () => sent.destroy());
    sent.once('error', () => done(undefined));
    sent.end(text);
  });
}

const UNKNOWN_ORIGIN =
  'only programs on this computer may connect, and web pages whose origin their token lists';
const ONLY_VALUES = "a meter's token is valid only for posts to /meter and /devices";

/** A page in a browser may call every port of its machine. */
const refusePage = (head: IncomingHttpHeaders, origins: readonly string[]): Answered | undefined =>
  refuseOrigin(head, { hosts: [LOCAL, 'localhost'], origins }) === undefined
    ? undefined
    : refusal(403, 'RPC_TOKEN', UNKNOWN_ORIGIN);

/** Whoever reaches the socket is the owner of the folder. */
const createSocketDoor = (answer: Answer, findQuota: FindQuota): Door => ({
  answer,
  selectQuota: () => findQuota('a command on this computer'),
  refuse: (head) => refusePage(head, []),
  refuseToken: () => undefined,
});

/** The member's token opens every path, a meter's only `POSTED`, and a program's only JSON-RPC. */
function createPortDoor(
  { answer, paths }: DoorOptions,
  programs: ProgramTokens,
  findQuota: FindQuota,
): Door {
  const [token, meterToken] = [tokenIn(paths.token), tokenIn(paths.meterToken)];
  const listOrigins = (): readonly string[] => programs.all.flatMap(({ origins }) => origins);
  return {
    answer,
    refuse: (head) => refusePage(head, listOrigins()),
    allowsOrigin: (origin) => listOrigins().includes(origin),
    identify: (given) => programs.identify(given)?.id,
    selectQuota(given) {
      const program = programs.identify(given);
      return findQuota(program ? `the program ${program.name}` : "the member's token");
    },
    refuseToken(given, path, head) {
      if (same(given, token)) return refusePage(head, []);
      if (same(given, meterToken))
        return POSTED.test(path) ? refusePage(head, []) : refusal(403, 'RPC_TOKEN', ONLY_VALUES);
      const program = programs.identify(given);
      if (program === undefined) return refusal(401, 'RPC_TOKEN', UNKNOWN_TOKEN);
      programs.noteUse(program);
      if (path === '/') return refusePage(head, program.origins);
      return refusal(403, 'RPC_TOKEN', "a program's token is valid only for JSON-RPC at /");
    },
  };
}

const same = (a: string, b: string): boolean =>
  Buffer.byteLength(a) === Buffer.byteLength(b) && timingSafeEqual(Buffer.from(a), Buffer.from(b));

const serverOf = (door: Door): Server => limited(createServer(PATIENCE, listenerOf(door)));

const inUse = (dir: string): ProtocolError =>
  new ProtocolError(
    'STORE_LOCKED',
    `this home is already running: check it with busbar home status --dir ${dir}`,
  );

/** Also where the program does not answer: one that was stopped (Ctrl-Z) goes on one day. */
const isListening = (path: string): Promise<boolean> =>
  new Promise((done) => {
    if (!existsSync(path)) return done(false);
    const socket = connect(socketPath(path), () => {
      socket.destroy();
      done(true);
    });
    socket.once('error', () => done(false));
  });

/** Whoever has the socket is the one program of its folder. Throws `taken`, STORE_WRITE. */
export async function hold(server: Server, socket: string, taken: ProtocolError): Promise<void> {
  if (await isListening(socket)) throw taken;
  // Left by a program that was killed.
  rmSync(socket, { force: true });
  const path = socketPath(socket);
  const failed = await listening(server, { path });
  if (failed === 'EADDRINUSE') throw taken;
  if (failed !== undefined)
    throw new ProtocolError('STORE_WRITE', `${socket}: the socket cannot be created (${failed})`);
  chmodSync(path, 0o600);
}

function tokenIn(path: string): string {
  const found = readIfThere(path)?.trim();
  if (found !== undefined && found !== '') return found;
  const made = randomBytes(TOKEN_BYTES).toString('hex');
  writeDurably(path, `${made}\n`);
  return made;
}

export interface DoorOptions {
  readonly dir: string;
  readonly paths: HomePaths;
  readonly port: number;
  readonly answer: Answer;
  readonly onLimit?: QuotaOptions['onLimit'];
}

export interface OpenDoor {
  /** http://127.0.0.1:PORT; undefined where the system gives none. */
  readonly url: string | undefined;
  /** Another program has the port that was wanted. */
  readonly isElsewhere: boolean;
  /** The tokens of the member's programs, which the port accepts. */
  readonly programs: ProgramTokens;
  close(): Promise<void>;
}

export async function openDoor(options: DoorOptions): Promise<OpenDoor> {
  const { dir, paths, port, answer } = options;
  const findQuota = createQuotas(options.onLimit);
  const own = serverOf(createSocketDoor(answer, findQuota));
  await hold(own, paths.socket, inUse(dir));
  const programs = new ProgramTokens(paths.programs);
  const local = serverOf(createPortDoor(options, programs, findQuota));
  const found = await portFor(local, LOCAL, port);
  return {
    url: found === undefined ? undefined : `http://${LOCAL}:${found}`,
    isElsewhere: port !== 0 && found !== port,
    programs,
    async close() {
      for (const server of [own, local]) server.closeAllConnections();
      await Promise.all([own, local].map((server) => new Promise((done) => server.close(done))));
      rmSync(paths.socket, { force: true });
    },
  };
}
