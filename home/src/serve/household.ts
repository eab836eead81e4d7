// The household's part of the JSON-RPC, as a program on this machine gets it from the home. What
// single leaves tell of the own account is answered here, by the functions of the node, over
// proven leaves; everything else a node tells. Each answer says which: `proved`, or `toldBy` a
// node. What the home itself says and does is beside it: my/my.ts.
import { discoverParams, openRpc } from '../../../rpc/src/methods/openrpc.js';
import { leafQuestion } from '../../../client/src/verify/proven.js';
import { METHODS } from '../../../rpc/src/methods/table.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import type { Session } from '../../../rpc/src/server/access.js';
import { Budget, Share } from '../../../rpc/src/server/budget.js';
import { createDispatch, type ResponseBody } from '../../../rpc/src/server/dispatch.js';
import { toJson, Verbatim } from '../../../rpc/src/protocol/encode.js';
import type { Claim } from '../../../rpc/src/server/memoryQuota.js';
import type { Method, Methods } from '../../../rpc/src/server/method.js';
import type { ProvenState } from '../../../client/src/verify/state.js';
import { createEvccHandlers, type EvccOptions } from '../devices/evcc/handlers.js';
import { EVCC_METHODS } from '../devices/evcc/methods.js';
import type { Link, Nodes } from '../../../client/src/nodes.js';
import type { RpcCaller } from './listener.js';
import { methodsBy, myMethods } from './myMethods.js';
import { MY_METHODS, type MyKeeper } from '../../../client/src/my/my.js';
import { PHONE_METHODS, type PhoneKeeper } from '../phones/methods.js';
import { PROGRAM_METHODS, TOKEN_METHODS } from '../../../client/src/my/programMethods.js';
import type { ProgramAccess } from '../programs/serve.js';
import { SETUP_METHODS, type SetupKeeper } from '../setup/methods.js';

export interface HouseholdOptions {
  readonly account: AccountId;
  readonly state: Pick<ProvenState, 'ask' | 'chain'>;
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly keeper: MyKeeper;
  readonly programs: ProgramAccess;
  readonly phones: PhoneKeeper;
  readonly setup: SetupKeeper;
  readonly evcc: EvccOptions;
}

type Params = Readonly<Record<string, unknown>>;

/** Whether a question is for the own account as it is now: of others nodes give no leaves. */
function isOwn({ account, meter, height, proof }: Params, own: AccountId): boolean {
  if (height !== undefined || proof === true) return false;
  if (meter !== undefined) return meter === printAccount(own);
  return account instanceof Uint8Array && equalBytes(account, own);
}

type Parties = { readonly seller: string; readonly buyer: string } | null | undefined;

/** An id does not say whose contract it is: that a node tells first. */
function isOwnContract(told: Params, own: AccountId): boolean {
  const parties = [told.contract as Parties, told.signed as Parties];
  return parties.some((of) => of && [of.seller, of.buyer].includes(printAccount(own)));
}

function objectOf(value: unknown): Params {
  if (typeof value === 'object' && value !== null) return value as Params;
  throw new ProtocolError('RPC_FAULT', 'a node sent a response that is not a JSON object');
}

/** Who checks answers for itself has to know whose refusal it is, too. */
async function askNamed(link: Link, name: string, asked: unknown): Promise<unknown> {
  try {
    return await link.callAny(name, asked);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ProtocolError(error.code, error.message, { ...error.data, toldBy: link.name });
  }
}

/** What a node says, and which. */
export function askNode(
  nodes: Pick<Nodes, 'ask'>,
  name: string,
  params: Params,
): Promise<{ readonly value: Params; readonly by: string }> {
  const asked = METHODS[name]?.params.encode(params);
  return nodes.ask(
    async (link) => ({ value: objectOf(await askNamed(link, name, asked)), by: link.name }),
    { mayRefuse: true },
  );
}

/** An answer may be a moment old: one verified header serves a page that asks ten questions. */
const MAX_AGE_MS = 2000;

export async function proveBalance({
  account,
  state,
}: Pick<HouseholdOptions, 'account' | 'state'>) {
  const question = present(leafQuestion(state.chain, 'account_get', { account }), 'it is provable');
  const { value } = await state.ask(question, MAX_AGE_MS);
  return value as Readonly<Record<'available' | 'locked' | 'arrears', bigint>>;
}

async function answer(options: HouseholdOptions, name: string, params: Params): Promise<Verbatim> {
  const { account, state, nodes } = options;
  const prove = async (): Promise<Verbatim | undefined> => {
    const question = leafQuestion(state.chain, name, params);
    if (question === undefined) return undefined;
    const { value, height } = await state.ask(question, MAX_AGE_MS);
    const at = { height, status: 'final' };
    return new Verbatim({ ...(toJson({ ...value, at }) as object), proved: true });
  };
  const proven = isOwn(params, account) ? await prove() : undefined;
  if (proven !== undefined) return proven;
  const told = await askNode(nodes, name, params);
  const isContract = name === 'contract_get' && isOwnContract(told.value, account);
  const contract = isContract ? await prove() : undefined;
  return contract ?? new Verbatim({ ...told.value, proved: false, toldBy: told.by });
}

/** What needs a connection that stays: programs follow events at a node. */
export const ON_A_SOCKET = /^events_/;

/** Only the home itself reports or withdraws its alarm. */
const OWN_WORK = 'home_reportAlarm';

/** The methods of a node that a home serves too. */
export const NODE_METHODS = Object.fromEntries(
  Object.entries(METHODS).filter(
    ([name, { household }]) => household === true && !ON_A_SOCKET.test(name) && name !== OWN_WORK,
  ),
);

/** Only a home has these. */
export const HOME_METHODS = {
  ...PROGRAM_METHODS,
  ...TOKEN_METHODS,
  ...MY_METHODS,
  ...PHONE_METHODS,
  ...SETUP_METHODS,
  ...EVCC_METHODS,
};

const discover: Method = {
  scope: 'read',
  params: discoverParams,
  call: (_, given) =>
    new Verbatim(openRpc({ ...HOME_METHODS, ...NODE_METHODS }, discoverParams.parse(given))),
};

export function householdMethods(options: HouseholdOptions): Methods {
  const told = Object.entries(NODE_METHODS).map(([name, { scope, params }]): [string, Method] => [
    name,
    { scope, params, call: (_, given) => answer(options, name, given) },
  ]);
  return {
    'rpc.discover': discover,
    ...myMethods(options.keeper),
    ...options.programs.methods,
    ...methodsBy(PHONE_METHODS, options.phones),
    ...methodsBy(SETUP_METHODS, options.setup),
    ...methodsBy(EVCC_METHODS, createEvccHandlers(options.evcc)),
    ...Object.fromEntries(told),
  };
}

/** Answers the text of a JSON-RPC request; undefined: there is nothing to say. */
export function household(
  options: HouseholdOptions,
  onBug: (error: unknown) => void,
): (text: string, caller?: RpcCaller) => Promise<ResponseBody> {
  const share = new Share();
  const phone: Session = {
    scopes: new Set(['read', 'trade']),
    accounts: new Set([printAccount(options.account)]),
    reads: new Budget(share),
    vital: new Budget(share),
  };
  // A slow disk is charged as processing time, and must not lock the owner out of their own home.
  const exempt = new Budget(share, true);
  const scopes = new Set(['read', 'trade', 'operate'] as const);
  const owner: Session = { ...phone, scopes, reads: exempt, vital: exempt };
  const methods = householdMethods(options);
  const dispatch = createDispatch({ methods, onBug });
  // Each program has its own budget, so that a busy one does not slow the member's page.
  const programs = new Map<string, (text: string, claim?: Claim) => Promise<ResponseBody>>();
  const openProgram = (id: string) => {
    const own = createDispatch({ methods: options.programs.restrict(id, methods), onBug });
    const session = { ...phone, reads: new Budget(share), vital: new Budget(share) };
    return (text: string, claim?: Claim) => own(text, { session, subscriber: undefined, claim });
  };
  return (text, { isPhone, program, claim } = {}) => {
    if (program === undefined)
      return dispatch(text, { session: isPhone ? phone : owner, subscriber: undefined, claim });
    const respond = programs.get(program) ?? openProgram(program);
    programs.set(program, respond);
    return respond(text, claim);
  };
}
