// Asks both chains of a twin the same RPC questions. Parameters are filled in by their names, so a
// new method is asked too.
import { isDeepStrictEqual } from 'node:util';
import type { z } from 'zod';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { contractIdOf } from '../../../core/src/listing.js';
import { Forgotten } from '../../../node/src/query/forgotten.js';
import type { AnyMethod } from '../../../rpc/src/methods/method.js';
import { METHODS } from '../../../rpc/src/methods/table.js';
import type { NodeView, StateOfHeight } from '../../../rpc/src/methods/view.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import type { CallContext } from '../../../rpc/src/server/method.js';
import type { Genesis } from '../../src/genesis/genesis.js';
import { ACCOUNTS, CLOSED, PERIODS, TRADES } from '../../src/schema.js';
import { TIE_POSITIONS, TIES } from '../../src/ties/tables.js';
import type { Built, StateAt } from '../../src/transition.js';
import { World } from '../../src/world.js';
import type { Coverage } from './coverage.js';
import { ensure } from './history.js';
import type { Random } from './random.js';

/** Methods about the node or the headers, and methods that write. */
const UNASKED = /^(rpc|session|node|light|proof|event|events|tx|home)[._]|_(sign|report)$/;
const UNASKED_CHAIN = ['chain_header', 'chain_block', 'chain_genesis'];
/** They are asynchronous, and read only receipts and validators, which are equal. */
const isAsync = ({ run }: AnyMethod): boolean => run.constructor.name === 'AsyncFunction';
const ASKED = Object.entries(METHODS as Record<string, AnyMethod>).filter(
  ([name, method]) => !UNASKED.test(name) && !UNASKED_CHAIN.includes(name) && !isAsync(method),
);
/** The fields in which the layouts may differ. */
const OWN_FIELDS = new Set(['layout', 'layoutSwitch']);

const OPERATOR = {
  session: { scopes: new Set(['operate']), accounts: new Set() },
} as unknown as CallContext;
const NO_BYTES = new Uint8Array(0);

/** As much of a node as the asked methods read. */
function createNode(genesis: Genesis): { view: NodeView; add(built: Built, at: StateAt): void } {
  const blocks: Pick<Built, 'block' | 'receipts'>[] = [];
  const notes = new Map<string, Uint8Array | undefined>();
  const forgotten = new Forgotten({ index: (key) => notes.get(toHex(key)) });
  const find = (height: bigint) => blocks[Number(height) - 1];
  const view: Partial<NodeView> = {
    genesis,
    forgotten,
    roles: ['centre'],
    blockBytes: (height) => find(height)?.block.bytes,
    headerBytes: (height) => find(height)?.block.header,
    receiptsOf: (height) => find(height)?.receipts,
  };
  function add({ block, receipts, writes }: Built, { base, chain, tree, parent }: StateAt): void {
    blocks.push({ block, receipts });
    for (const { key, value } of forgotten.notesOf(writes)) notes.set(toHex(key), value);
    const sheets = base.sheets.version;
    const state = { tree, sheets, headerBytes: block.header, certificateBytes: NO_BYTES };
    Object.assign(view, {
      chain,
      world: () => new World(base),
      tip: () => ({ ...parent, stateRoot: block.head.stateRoot }),
      chainNowMs: () => parent.timeMs,
      stateOf: (height): StateOfHeight | undefined =>
        height === parent.height ? state : undefined,
    } satisfies Partial<NodeView>);
  }
  return { view: view as NodeView, add };
}

function ask(view: NodeView, method: AnyMethod, params: unknown): string {
  try {
    const answer = toJson(method.run(view, params as never, OPERATOR));
    return JSON.stringify(answer, (name, value) => (OWN_FIELDS.has(name) ? undefined : value));
  } catch (error) {
    if (error instanceof ProtocolError) return JSON.stringify(error.code);
    throw error;
  }
}

export class Answers {
  readonly #own: ReturnType<typeof createNode>;
  readonly #twin: ReturnType<typeof createNode>;
  readonly #random: Random;
  readonly #coverage: Coverage;

  constructor(genesis: Genesis, random: Random, coverage: Coverage) {
    this.#own = createNode(genesis);
    this.#twin = createNode(genesis);
    this.#random = random;
    this.#coverage = coverage;
  }

  addBlock(own: readonly [Built, StateAt], twin: readonly [Built, StateAt]): void {
    this.#own.add(...own);
    this.#twin.add(...twin);
  }

  /** Values for parameters, by name; mostly a trade with its period and one of its parties. */
  #drawValues(): Readonly<Record<string, unknown>> {
    const random = this.#random;
    const { view } = this.#twin;
    const world = view.world();
    const [trade] = random.one(world.entries(TRADES));
    const periods = [...world.entries(CLOSED), ...world.entries(PERIODS)];
    const [other] = random.one<{ key: { market: string; period: bigint } }>(periods);
    const [tied] = random.chance(0.3) ? random.one(world.entries(TIE_POSITIONS)) : [];
    const key = tied?.key ?? (random.chance(0.6) ? trade?.key : undefined) ?? other?.key;
    const party = random.chance(0.8)
      ? (tied?.key.account ?? random.pick([trade?.value.seller, trade?.value.buyer]))
      : null;
    const [tie] = random.one(world.entries(TIES).filter((end) => end.value.market === key?.market));
    const account = printAccount(party ?? random.pick(world.entries(ACCOUNTS)).key);
    const { time } = view.genesis;
    const { timeMs } = view.tip();
    return {
      account,
      meter: account,
      aggregator: account,
      kinds: ['settlement'],
      market: key?.market,
      period: key && `${key.period}`,
      ...(tie && { tie: tie.value.tie, fromPeriod: `${key?.period}`, periods: 4 }),
      id: trade && toHex(contractIdOf(view.chain.chainId, trade.key)),
      from: `${random.pick([time, random.amount(time, timeMs)])}`,
      to: `${timeMs}`,
    };
  }

  compareNow(): void {
    const values = this.#drawValues();
    for (const [name, method] of ASKED) {
      const fields = Object.entries((method.params as z.ZodObject).shape).filter(
        ([field, form]) =>
          field in values && (!form.isOptional() || !['from', 'to'].includes(field)),
      );
      const json = Object.fromEntries(fields.map(([field]) => [field, values[field]]));
      const { success, data } = method.params.safeParse(json);
      if (!success) continue;
      const [own, twin] = [ask(this.#own.view, method, data), ask(this.#twin.view, method, data)];
      const describe = (): string => `${name} ${JSON.stringify(json)}:\n${own}\n${twin}`;
      // The order of an object's fields may differ.
      ensure(isDeepStrictEqual(JSON.parse(own), JSON.parse(twin)), 'answers', describe);
      if (own.startsWith('{')) this.#coverage.count(`answer ${name}`);
    }
  }
}
