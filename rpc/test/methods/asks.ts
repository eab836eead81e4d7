// Every method over a view by its name, without sockets and JSON: as an operator's program asks.
import type { z } from 'zod';
import type { CallContext, Method } from '../../src/server/method.js';
import { toJson } from '../../src/protocol/encode.js';
import { served } from '../../src/methods/serve.js';
import type { MethodTable } from '../../src/methods/table.js';
import type { NodeView } from '../../src/methods/view.js';
import { assertFits } from './fits.js';

export type Asks = {
  readonly [M in keyof MethodTable]: (
    params: z.output<MethodTable[M]['params']>,
  ) => Awaited<ReturnType<MethodTable[M]['run']>>;
};

const OPERATOR = {
  session: { scopes: new Set(['operate']), accounts: new Set() },
  subscriber: undefined,
} as unknown as CallContext;

function fitting(method: string, answer: unknown): unknown {
  assertFits(method, toJson(answer));
  return answer;
}

/** Each answer is held to its schema by the way. */
export function asksOf(view: NodeView): Asks {
  const { methods } = served(view);
  const called = Object.entries(methods).map(([name, method]) => {
    const call = (params: Parameters<Method['call']>[1]) => {
      const answer = method.call(OPERATOR, params);
      if (answer instanceof Promise) return answer.then((value) => fitting(name, value));
      return fitting(name, answer);
    };
    return [name, call];
  });
  return Object.fromEntries(called) as Asks;
}
