// The page of a community on this machine, for any of its homes: who trades for a home answers for
// it (keepers.ts), the nodes for everything on the chain. It is there before the network is, which
// takes a while to come up.
import { z } from 'zod';
import { METHODS } from '../../../rpc/src/methods/table.js';
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Link, Nodes } from '../../../client/src/nodes.js';
import { type DemoHomes, LIST_HOMES } from '../../../client/src/my/homes.js';
import type { Keeper } from '../../../client/src/my/keeper.js';
import { myMethods } from '../../../home/src/serve/myMethods.js';
import { MY_METHODS } from '../../../client/src/my/my.js';
import { askNode, ON_A_SOCKET } from '../../../home/src/serve/household.js';
import { HOUSEHOLD_METHODS } from '../../../home/src/setup/householdMethods.js';
import { SCOPES } from '../../../rpc/src/server/access.js';
import { Verbatim } from '../../../rpc/src/protocol/encode.js';
import type { CallContext, Method, Methods } from '../../../rpc/src/server/method.js';
import { WITHOUT_CHAIN } from '../../../rpc/src/server/ports.js';
import { createRpcServer } from '../../../rpc/src/server/server.js';
import { clientOf, type NodeEndpoint } from '../network/client.js';
import { newToken } from '../network/keys.js';
import type { Network } from '../network/network.js';
import { rpcUrl } from '../network/plan.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { linkTo } from '../../../operator/src/connection/showPage.js';
import type { Keepers } from './keepers.js';

export interface DeskHome {
  readonly name: string;
  readonly hasPv: boolean;
}

export interface Desk {
  /** Address of the page, for the first home with a roof; who has it may do everything. */
  readonly url: string;
  /** The home that the address is for. */
  readonly home: string;
  /** The same with another view first. */
  linkTo(view: string): string;
  /** From now on there is something to tell. */
  begin(network: Network, keepers: Keepers): void;
  close(): Promise<void>;
}

interface Running {
  readonly keepers: Keepers;
  readonly nodes: Nodes;
}

const CALL_MS = 10_000;

export async function openDesk(homes: readonly DeskHome[]): Promise<Desk> {
  let running: Running | undefined;
  const known = homes.map(({ name, hasPv }) => ({ name, hasRoof: hasPv, token: newToken() }));
  const server = await createRpcServer({
    methods: methodsOf(known, () => {
      if (running !== undefined) return running;
      throw new ProtocolError('NOT_READY', 'the community is starting: try again shortly');
    }),
    // Accounts are made with the network: until then a home has only its name.
    tokens: known.map(({ token, name }) => ({ token, scopes: SCOPES, accounts: [name] })),
    port: { ...WITHOUT_CHAIN, unready: () => (running === undefined ? 'starting' : undefined) },
    onBug: (error) => printDiagnostic(`a request from the web UI failed: ${String(error)}`),
  });
  const url = await server.listen();
  const shown = present(known.find(({ hasRoof }) => hasRoof) ?? known[0], 'there is a home');
  const { token } = shown;
  return {
    url: linkTo({ url, token }),
    home: shown.name,
    linkTo: (view) => linkTo({ url, token, view }),
    begin(network, keepers) {
      running = { keepers, nodes: nodesOf(network) };
    },
    close: () => server.close(),
  };
}

function methodsOf(homes: DemoHomes['homes'], running: () => Running): Methods {
  const keeperOf = ({ session }: CallContext): Keeper => {
    const [home = ''] = session.accounts;
    return present(running().keepers.of(home), 'a token is that of a home');
  };
  const own = Object.entries(MY_METHODS).map(([name, { scope, params }]): [string, Method] => [
    name,
    { scope, params, call: (by, asked) => myMethods(keeperOf(by))[name]?.call(by, asked) },
  ]);
  const findAccount = async (by: CallContext): Promise<string> =>
    (await keeperOf(by).my_home({})).account;
  const told = Object.entries(METHODS)
    .filter(([name]) => !ON_A_SOCKET.test(name))
    .map(([name, { scope, params }]): [string, Method] => [
      name,
      {
        ...{ scope, params },
        async call(_, asked) {
          const { value, by } = await askNode(running().nodes, name, asked);
          return new Verbatim({ ...value, toldBy: by });
        },
      },
    ]);
  return {
    ...Object.fromEntries([...told, ...own]),
    [LIST_HOMES]: {
      scope: 'operate',
      params: z.strictObject({}),
      call: () => new Verbatim({ homes }),
    },
    session_get: {
      scope: 'read',
      params: z.strictObject({}),
      call: async (by) => ({
        scopes: SCOPES,
        accounts: [await findAccount(by)],
      }),
    },
    my_alarms: {
      ...HOUSEHOLD_METHODS.my_alarms,
      call: async (by) => new Verbatim(running().keepers.listAlarms(await findAccount(by))),
    },
    my_dismiss: {
      ...HOUSEHOLD_METHODS.my_dismiss,
      call: async (by) => ({ dismissed: running().keepers.dismissAlarm(await findAccount(by)) }),
    },
    my_blame: {
      ...MY_METHODS.my_blame,
      call: (_, { node, code }) => ({
        next: running().nodes.blame(String(node), String(code)) ?? null,
      }),
    },
  };
}

/** By a token of its own: what the page asks does not make the homes wait for their answers. */
function nodesOf({ plan }: Network): Nodes {
  const links = plan.nodes.map((node): Link => {
    const endpoint: NodeEndpoint = {
      ...{ name: node.name, url: rpcUrl(node) },
      token: plan.pageToken ?? node.token,
    };
    const { call, callAny } = clientOf(endpoint, CALL_MS);
    const at = { name: node.name, publicKey: '', address: endpoint.url };
    return { name: node.name, node: at, call, callAny, follow: () => () => undefined };
  });
  return new Nodes({ links, now: () => performance.now(), events: { tell: () => undefined } });
}
