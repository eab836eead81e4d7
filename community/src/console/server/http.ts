// The HTTP server of a member's page at /, of the console at /console/, of their API at /api/ and
// of JSON-RPC at /rpc. Every address is relative, so a proxy may serve them below any path.
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { ProtocolError } from '../../../../core/src/errors.js';
import { EVCC_TARIFFS } from '../../../../home/src/signal/evcc.js';
import { loadOptions } from '../../../../node/src/config.js';
import { isApiSecret } from '../../access/apiTokens.js';
import { MemberSignal } from '../../memberPage/signal.js';
import type { Office } from '../../register/office.js';
import {
  addPage,
  addVerifier,
  createApp,
  createSender,
  describeCaller,
  listen,
  readParams,
  type ServerOptions,
} from './app.js';
import { Calls } from './calls.js';
import { checkUpload, Grants } from './grants.js';
import { Jobs } from './jobs.js';
import * as limits from './limits.js';
import { awaitRoom, checkResult, ClientMemory } from './memory.js';
import type { ConsoleSetup } from './messages.js';
import { openConsoleOffice, perform } from './perform.js';
import { type Admitted, type Answer, Requests } from './requests.js';
import { addRpc, allowOrigins } from './rpcHttp.js';
import { startScheduler } from './scheduler.js';
import { startSources } from './sources.js';
import { checkUploadSize, clearUploads, saveUpload } from './uploads.js';

export interface ConsoleServer {
  /** Ends in a slash. */
  readonly url: string;
  close(): Promise<void>;
}

interface Parts extends ServerOptions {
  readonly office: Office;
  readonly requests: Requests;
  readonly grants: Grants;
  readonly memory: ClientMemory;
}

/** What evcc's custom tariff requests (docs/households/personal-page.md). */
function addPrices(app: FastifyInstance, { office, requests, log }: Parts): void {
  const { sources, stop } = startSources(office, log);
  app.addHook('onClose', async () => stop());
  const [signal, send] = [new MemberSignal(office, () => sources.outside), createSender(log)];
  const message =
    "your prices are not known at present: if this lasts, ask the community's operator";
  let loggedMs = -Infinity;
  for (const tariff of EVCC_TARIFFS)
    app.get(`/api/prices/${tariff}`, async (request, reply) => {
      const member = requests.requirePriceReader(describeCaller(request));
      const outcome = await perform(() => signal.listRates(member, tariff));
      if (outcome.kind !== 'failure' || outcome.stack !== undefined) return send(reply, outcome);
      // The cause is for the operator, who alone can remove it.
      if (office.register.now() - loggedMs >= limits.PRICE_FAILURE_LOG_MS) {
        loggedMs = office.register.now();
        const fields = { member: String(member.id), code: outcome.code, error: outcome.message };
        log({ level: 'error', fields, message: "a member's device got no prices" });
      }
      return reply.code(503).send({ code: outcome.code, message });
    });
}

/** A stream is read from the disk as the client takes it. */
function measureAnswer(answer: Answer): number {
  if (answer.kind === 'json') return answer.text.length;
  return answer.kind === 'file' ? answer.bytes.length : 0;
}

function addApi(app: FastifyInstance, { office, requests, grants, memory, log }: Parts): void {
  const send = createSender(log);
  app.addContentTypeParser('application/octet-stream', (_, body, done) => done(null, body));
  let chainId: string | undefined;
  app.get('/api/ping', async (_, reply) => {
    chainId ??= (await office.client.call('node_status', {}).catch(() => undefined))?.chainId;
    return reply.code(chainId === undefined ? 503 : 200).send({ chainId });
  });
  const admitUpload = async (request: FastifyRequest): Promise<void> => {
    const caller = describeCaller(request);
    if (isApiSecret(caller.token)) checkUpload(grants.admit(caller));
    else requests.requireTreasurer(caller);
    checkUploadSize(Number(request.headers['content-length'] ?? 0));
    if (request.headers['content-type'] !== 'application/octet-stream')
      throw new ProtocolError('USAGE', 'content-type must be application/octet-stream');
  };
  app.post('/api/upload', { onRequest: admitUpload }, async (request, reply) => {
    const name = String((request.query as { name?: unknown }).name ?? '');
    const file = { name, isByContent: isApiSecret(describeCaller(request).token) };
    const save = async () => ({ id: await saveUpload(office.register, request.raw, file) });
    return send(reply, await perform(save));
  });
  const handlers = new WeakMap<FastifyRequest, Admitted['handle']>();
  const admit = async (request: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const { name } = request.params as { name: string };
    const { client, handle } = requests.admit(name, describeCaller(request));
    handlers.set(request, handle);
    await memory.admit(client, reply);
  };
  app.post('/api/:name', { onRequest: admit }, async (request, reply) => {
    const answer = await memory.respond(reply, async (claim) => {
      await awaitRoom(claim, 'single');
      const made = await (handlers.get(request) as Admitted['handle'])(readParams(request.body));
      checkResult(claim, (request.params as { name: string }).name, measureAnswer(made));
      claim.add(measureAnswer(made));
      return made;
    });
    return send(reply, answer);
  });
}

/** A full disk must not stop the console. */
async function offerLocalAccess({ grants, log }: Parts, url: string): Promise<void> {
  const outcome = await perform(() => grants.offerLocalAccess(url));
  if (outcome.kind !== 'failure') return;
  const fields = { code: outcome.code, error: outcome.message };
  log({ level: 'error', fields, message: 'until a restart, scripts on this machine need a token' });
}

/** Throws CONFIG if the port is taken, and as `openRegister`. */
export async function startConsoleServer(
  setup: ConsoleSetup,
  options: ServerOptions,
): Promise<ConsoleServer> {
  const { host, port, origins = [] } = loadOptions(setup.config).console ?? {};
  const office = openConsoleOffice(setup, options.now);
  const jobs = new Jobs(setup);
  const app = createApp(options.log);
  const grants = new Grants(office.register);
  const memory = new ClientMemory(options.log);
  const parts = { office, requests: new Requests(office, jobs), grants, memory, ...options };
  allowOrigins(app, origins);
  addRpc(app, { calls: new Calls(office, jobs, options.log), grants, memory, log: options.log });
  addApi(app, parts);
  addPrices(app, parts);
  addVerifier(app);
  addPage(app, '', 'member');
  addPage(app, '/console', 'console');
  const url = await listen(app, { host, port }, 'console.port').catch((error: unknown) => {
    office.register.close();
    throw error;
  });
  clearUploads(office.register);
  await offerLocalAccess(parts, `${url}/`);
  const stopScheduler = startScheduler({ office, jobs, log: options.log });
  options.log({
    level: 'info',
    fields: { url: `${url}/console/` },
    message: 'the console is ready',
  });
  return {
    url: `${url}/`,
    async close() {
      stopScheduler();
      await app.close();
      await jobs.close();
      office.register.close();
    },
  };
}
