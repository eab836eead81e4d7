// The server of a neighbour's page, with the chain's state, votes, the explorer and alerts
// (docs/operators/validators.md). It listens on the loopback interface, to which `busbar run`
// forwards requests from the network. It needs no register, and signs nothing but votes.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import { fromHex } from '../../../../core/src/bytes.js';
import type { Hash } from '../../../../core/src/hash.js';
import { accountIdOf, printAccount } from '../../../../core/src/ids.js';
import { publicKeyOf, sign } from '../../../../core/src/ed25519.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { loadOptions } from '../../../../node/src/config.js';
import { createActor } from '../../../../operator/src/signing/submit.js';
import { redeemVotingLink } from '../../access/votingLink.js';
import { EXPLORER_QUERIES, type ExplorerQuery } from '../../explorer/queries.js';
import { explorerRoutes } from '../routes/explorer.js';
import type { ResultOf } from '../routeTable.js';
import { castVote, listOpenVotes, VOTE } from '../votes.js';
import {
  addPage,
  createApp,
  createSender,
  describeCaller,
  listen,
  readParams,
  type ServerOptions,
} from './app.js';
import type { MachineAlerts } from './machineAlerts.js';
import type { ConsoleSetup } from './messages.js';
import { openNodeClient } from './nodeClient.js';
import { parseParams } from './params.js';
import { perform } from './perform.js';
import { Sessions } from './sessions.js';

/** Any port, so that an SSH tunnel works. */
const LOCAL_HOST = /^(127\.0\.0\.1|localhost|\[::1\])(:\d{1,5})?$/;
const SIGN_UP = z.strictObject({ code: z.string().max(100) });

/** A site that points its own name at this machine sends that name as the host. */
function checkOrigin({ headers: { host = '', origin } }: FastifyRequest): void {
  if (LOCAL_HOST.test(host) && (origin === undefined || origin === `http://${host}`)) return;
  throw new ProtocolError('NOT_ALLOWED', 'open this page with the link from busbar console');
}

type Session = Pick<ResultOf<'session'>, 'community' | 'currency' | 'priceDecimals'>;
type Handlers = ReadonlyMap<string, (params: unknown) => Promise<unknown>>;

const ALERT_METHODS = ['my_alerts', 'my_alert_set', 'my_alert_test', 'my_alert_remove'] as const;

function createAlertHandlers(setup: ConsoleSetup, { log }: ServerOptions): Handlers {
  const dir = join(dirname(setup.config), 'alerts');
  const findAccount = (chainId: string): string =>
    printAccount(accountIdOf(fromHex(chainId) as Hash, publicKeyOf(setup.seed)));
  const options = { dir, log, findAccount, client: openNodeClient(setup, 'operator') };
  let opened: Promise<MachineAlerts> | undefined;
  const open = (): Promise<MachineAlerts> => {
    opened ??= import('./machineAlerts.js').then((module) => new module.MachineAlerts(options));
    return opened;
  };
  if (existsSync(dir)) void open();
  return new Map(
    ALERT_METHODS.map((name) => [name, async (params) => (await open()).handle(name, params)]),
  );
}

function createHandlers(setup: ConsoleSetup): Handlers {
  const [{ seed }, client] = [setup, openNodeClient(setup, 'operator')];
  const signer = { publicKey: publicKeyOf(seed), sign: (bytes: Uint8Array) => sign(seed, bytes) };
  const openVoter = async () =>
    createActor(client, await client.call('chain_parameters', {}), signer);
  const explore = (name: ExplorerQuery) => (params: unknown) =>
    EXPLORER_QUERIES[name]({ client }, parseParams(explorerRoutes[name].params, params) as never);
  return new Map<string, (params: unknown) => Promise<unknown>>([
    ...(Object.keys(EXPLORER_QUERIES) as ExplorerQuery[]).map(
      (name) => [name, explore(name)] as const,
    ),
    [
      'session',
      async () => {
        const { name, money } = await client.call('chain_parameters', {});
        const { currency, priceDecimals } = money;
        const { snapshotSync, refusedHeight, ...own } = await client.call('node_status', {});
        const session: Session = {
          community: name,
          currency,
          priceDecimals: Number(priceDecimals),
        };
        const { diagnosis } = await client.call('node_why', {});
        const validator = diagnosis?.validators.find(({ isOwn }) => isOwn);
        const machine = { name: validator?.name ?? own.name, isValidator: validator !== undefined };
        const signers = await client.call('chain_signers', {});
        return { ...session, ...machine, snapshotSync, refusedHeight, diagnosis, signers };
      },
    ],
    [
      'votes_list',
      async () =>
        // It takes every vote, because only the machine's owner gets a session: by a one-time link
        // from `busbar console`, or from a browser that is signed in to `busbar run`.
        (await listOpenVotes({ client, openCentre: openVoter })).map((vote) =>
          vote.place === 'terminal' ? { ...vote, place: 'console' } : vote,
        ),
    ],
    [
      'votes_cast',
      async (params) => {
        const { id, isFor } = parseParams(VOTE, params);
        await castVote(await openVoter(), id, isFor);
      },
    ],
  ]);
}

/** Throws CONFIG if the port is taken. */
export async function startVotingPage(setup: ConsoleSetup, { log }: ServerOptions): Promise<void> {
  const { dataDir, votes } = loadOptions(setup.config);
  const [app, send] = [createApp(log), createSender(log)];
  const handlers = [...createHandlers(setup), ...createAlertHandlers(setup, { log })];
  const sessions = new Sessions(Date.now, () => '');
  const signUp = (params: unknown): { token: string } => {
    if (redeemVotingLink(dataDir, parseParams(SIGN_UP, params).code))
      return { token: sessions.open('') };
    throw new ExplainedError('NOT_FOUND', explain('errors.votes.linkUsed'));
  };
  app.addHook('onRequest', async (request) => checkOrigin(request));
  app.get('/api/ping', async () => ({}));
  app.post('/api/signUp', async ({ body }, reply) =>
    send(reply, await perform(() => signUp(readParams(body)))),
  );
  const admit = async (request: FastifyRequest): Promise<void> => {
    if (sessions.find(describeCaller(request).token) === undefined)
      throw new ExplainedError('RPC_TOKEN', explain('errors.console.signIn'));
  };
  for (const [name, handle] of handlers)
    app.post(`/api/${name}`, { onRequest: admit }, async ({ body }, reply) =>
      send(reply, await perform(() => handle(readParams(body)))),
    );
  addPage(app, '/votes', 'console');
  app.get('/', (_, reply) => reply.redirect('votes/'));
  const url = await listen(app, { host: '127.0.0.1', port: votes?.port }, 'votes.port');
  log({ level: 'info', fields: { url: `${url}/votes/` }, message: 'the voting page is ready' });
}
