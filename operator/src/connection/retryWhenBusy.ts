// A node gives its clients only a share of its time, and a statement, an export or a billing run
// can use all of it. Commands and the console then wait, and go on.
import { ProtocolError } from '../../../core/src/errors.js';
import { RPC_MAX_BUSY_MS } from '../../../core/src/limits.js';
import { type BusyOptions, findRetryMs, repeatWhileBusy } from '../../../rpc/src/client/busy.js';
import type { Answer, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { printDiagnostic } from '../../../platform/src/print.js';

/** A command says that it waits when one call takes longer than this. */
const LONG_WAIT_MS = 2000;
const NOTICE_EVERY_MS = 30_000;
const MAX_MINUTES = RPC_MAX_BUSY_MS / 60_000;

let noticeMs = Number.NEGATIVE_INFINITY;

function printNotice(waitMs: number): void {
  if (waitMs < LONG_WAIT_MS || performance.now() - noticeMs < NOTICE_EVERY_MS) return;
  noticeMs = performance.now();
  printDiagnostic(`the node is busy; waiting for it, up to ${MAX_MINUTES} minutes for one request`);
}

function adviseOnBusy(error: unknown): never {
  if (!(error instanceof ProtocolError) || findRetryMs(error) === undefined) throw error;
  const message =
    `the node is too busy to answer within ${MAX_MINUTES} minutes: stop other programs that use ` +
    'the same token, or try again later';
  throw new ProtocolError('RPC_LIMIT', message, error.data);
}

/** A home program's own methods can take several requests to a node, and sign transactions. */
const isOneRequest = (method: string): boolean => !method.startsWith('my_');

/** By default, long waits are reported on stderr. */
export function retryWhenBusy(
  node: RpcClient,
  options: BusyOptions = { onWait: printNotice },
): RpcClient {
  const repeat = <T>(attempt: () => Promise<T>): Promise<T> =>
    repeatWhileBusy(attempt, options).catch(adviseOnBusy);
  const callAny: RpcClient['callAny'] = (method, params) =>
    isOneRequest(method)
      ? repeat(() => node.callAny(method, params))
      : node.callAny(method, params);
  const batch: RpcClient['batch'] = async (method, params) => {
    const answers = new Array<Answer<unknown>>(params.length);
    let open = params.map((own, place) => ({ own, place }));
    const askOpen = async (): Promise<void> => {
      const given = await node.batch(
        method,
        open.map(({ own }) => own),
      );
      const refused = given.map((one) => !one.ok && findRetryMs(one.error) !== undefined);
      if (given[0]?.ok === false && !refused.includes(false)) throw given[0].error;
      for (const [i, { place }] of open.entries()) answers[place] = given[i] as Answer<unknown>;
      open = open.filter((_, i) => refused[i]);
    };
    // A node answers as many calls of a batch as the client has time for.
    while (open.length > 0) await repeat(askOpen);
    return answers as never;
  };
  return { endpoint: node.endpoint, call: callAny as RpcClient['call'], callAny, batch };
}
