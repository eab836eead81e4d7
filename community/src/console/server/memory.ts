// Holds the console's callers to their memory quotas: each script's token, operator and member.
import type { FastifyReply, FastifyRequest } from 'fastify';
import { present } from '../../../../core/src/assert.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { admitHttp, expectReading } from '../../../../rpc/src/server/httpAdmission.js';
import {
  type Claim,
  createQuotas,
  type FindQuota,
  MEMORY_USED_UP,
  type RequestKind,
} from '../../../../rpc/src/server/memoryQuota.js';
import type { ServerOptions } from './app.js';
import { MAX_CONNECTIONS } from './limits.js';
import { isChange } from './operations.js';
import { findRoute } from './perform.js';

const refuse = (holder: Pick<Claim, 'describeLimit'>): ProtocolError =>
  new ProtocolError('RPC_LIMIT', MEMORY_USED_UP, holder.describeLimit());

/** Throws RPC_LIMIT. */
export async function awaitRoom(claim: Claim, kind: RequestKind): Promise<void> {
  if (!claim.mayCall(kind) && !(await claim.waitToCall(kind))) throw refuse(claim);
}

/** Throws RPC_LIMIT for a result that finds no room, unless it is the outcome of an action. */
export function checkResult(claim: Claim, name: string, bytes: number): void {
  const route = findRoute(name);
  const isRepeatable = route === undefined ? name !== 'job' : !isChange(route);
  if (isRepeatable && !claim.mayKeep(bytes)) throw refuse(claim);
}

export class ClientMemory {
  readonly #findQuota: FindQuota;
  readonly #claims = new WeakMap<FastifyRequest, Claim>();

  constructor(log: ServerOptions['log']) {
    this.#findQuota = createQuotas((message) =>
      log({ level: 'warn', fields: { code: 'RPC_LIMIT' }, message: `console: ${message}` }),
    );
  }

  /** Runs before the body is read. `client` is for the log. Throws RPC_LIMIT. */
  async admit(client: string, reply: FastifyReply): Promise<void> {
    const quota = this.#findQuota(client);
    const exchange = { request: reply.request.raw, response: reply.raw };
    const claim = await admitHttp(quota, { ...exchange, maxConnections: MAX_CONNECTIONS });
    if (claim === undefined) throw refuse(quota);
    this.#claims.set(reply.request, claim);
  }

  /** Makes the response to an admitted request. */
  respond<T>(reply: FastifyReply, work: (claim: Claim) => Promise<T>): Promise<T> {
    const claim = present(this.#claims.get(reply.request), 'the request was admitted');
    claim.shrinkRequest(String(reply.request.body).length);
    return claim.during(() => work(claim)).finally(() => expectReading(reply.raw));
  }
}
