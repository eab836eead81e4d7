// The methods of a home (my.ts) as a server of JSON-RPC takes them, whoever keeps the home.
import { Verbatim } from '../../../rpc/src/protocol/encode.js';
import type { Method, Methods } from '../../../rpc/src/server/method.js';
import { MY_METHODS, type MyKeeper } from '../../../client/src/my/my.js';

type Call = (asked: Readonly<Record<string, unknown>>) => unknown;

type Defined = Readonly<Record<string, Pick<Method, 'scope' | 'params'>>>;

/** Each definition with the function of its name. */
export const methodsBy = (definitions: Defined, keeper: object): Methods =>
  Object.fromEntries(
    Object.entries(definitions).map(([name, { scope, params }]): [string, Method] => {
      const call = (keeper as Readonly<Record<string, Call>>)[name] as Call;
      // Its answers are JSON already, with numbers as numbers.
      return [name, { scope, params, call: async (_, asked) => new Verbatim(await call(asked)) }];
    }),
  );

export const myMethods = (keeper: MyKeeper): Methods => methodsBy(MY_METHODS, keeper);
