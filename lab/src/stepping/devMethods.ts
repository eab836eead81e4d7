// The JSON-RPC methods of `busbar dev --step`, which has an address of its own for them.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { SCOPES } from '../../../rpc/src/server/access.js';
import type { Method, Methods } from '../../../rpc/src/server/method.js';
import { WITHOUT_CHAIN } from '../../../rpc/src/server/ports.js';
import { createRpcServer, type RpcServer } from '../../../rpc/src/server/server.js';
import type { ChainControl } from './control.js';

type Control = ChainControl<unknown>;

const milliseconds = z.string().regex(/^\d{1,16}$/, 'expected whole ms as a decimal string');

const advanceParams = z.strictObject({
  time: milliseconds.optional(),
  ms: milliseconds.optional(),
  phase: z.string().max(32).optional(),
  start: milliseconds.optional(),
});

async function advance(control: Control, params: z.output<typeof advanceParams>): Promise<object> {
  const { time, ms, phase, start } = params;
  const given = [time, ms, phase].filter((one) => one !== undefined);
  if (given.length !== 1 || (start !== undefined && phase === undefined))
    throw new ProtocolError('USAGE', 'give one of time, ms and phase; start belongs to phase');
  if (phase !== undefined) {
    const startMs = await control.advanceToPhase(
      phase,
      start === undefined ? start : Number(start),
    );
    return { time: String(control.nowMs), start: String(startMs) };
  }
  await (time === undefined ? control.advanceBy(Number(ms)) : control.advanceTo(Number(time)));
  return { time: String(control.nowMs) };
}

const define = <P extends z.ZodObject>(
  params: P,
  run: (given: z.output<P>) => Promise<object>,
): Method => ({ scope: 'operate', params, call: (_, given) => run(given as z.output<P>) });

const createMethods = (control: Control): Methods => ({
  dev_advance: define(advanceParams, (params) => advance(control, params)),
  dev_snapshot: define(z.strictObject({}), async () => ({ id: await control.takeSnapshot() })),
  dev_revert: define(z.strictObject({ id: z.string().max(20) }), async ({ id }) => {
    await control.revert(id);
    return { time: String(control.nowMs) };
  }),
});

export const createDevServer = (control: Control, token: string): Promise<RpcServer> =>
  createRpcServer({
    methods: createMethods(control),
    tokens: [{ token, scopes: SCOPES, isExempt: true }],
    port: WITHOUT_CHAIN,
    onBug: (error) => printDiagnostic(`a request to the stepped clock failed: ${String(error)}`),
  });
