// Keeps the home's newest proved balance in `balance.json` (light-clients 4.4), which is the
// household's claim once no node answers. The proof in memory follows every change. To spare an SD
// card, the file follows it only at intervals, when the nodes are lost, and when the home stops.
import { HOPS, hopsOf, bytesOf } from '../../../bills/src/statement/form.js';
import { shaped } from '../../../bills/src/statement/shape.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { Link, Nodes } from '../../../client/src/nodes.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import {
  type BalanceProof,
  createBalanceKey,
  formatBalanceProof,
  readBalances,
} from '../../../client/src/verify/balanceProof.js';
import { magnitude } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader } from '../../../core/src/header.js';
import { parseAccount } from '../../../core/src/ids.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { sameSet } from '../../../core/src/validators.js';
import { FAR_FUTURE, follow, type Hop, NEVER } from '../../../light/src/follow.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import { askLeaves, askWay } from '../../../rpc/src/client/given.js';
import type { Balance } from '../../../state/src/tables/accounts.js';
import type { Belief } from '../belief/belief.js';
import type { Believed } from '../belief/believed.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';

export interface BalanceFileOptions {
  readonly dir: string;
  readonly account: string;
  readonly home: HomeChain;
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly belief: Pick<Belief, 'newest'>;
  readonly trading: Pick<Trading, 'known'>;
  readonly events: Pick<HomeEvents, 'tell' | 'standing'>;
  /** Monotonic ms. */
  readonly now: () => number;
}

export interface ProvedBalance extends Balance {
  readonly height: bigint;
  /** Of that block, chain ms. */
  readonly timeMs: bigint;
  readonly file: string;
}

/** The least time between two regular writes, and the age at which a proof is renewed. */
const INTERVAL_MS = 15 * MINUTE_MS;

const FILE = {
  form: 'text',
  chainId: 'text',
  hops: HOPS,
  leaves: ['list', { kind: 'text', key: 'text', value: 'text', proof: 'text' }],
} as const;

function parseFile(json: unknown): BalanceProof {
  const { chainId, hops, leaves } = shaped(FILE, json);
  return {
    chainId: bytesOf(chainId, 'chainId'),
    hops: hopsOf(hops),
    leaves: leaves.map(({ kind, key, value, proof }) => ({
      kind: Number(kind),
      key: bytesOf(key, 'key'),
      value: bytesOf(value, 'value'),
      proof: bytesOf(proof, 'proof'),
    })),
  };
}

export class BalanceFile {
  readonly #options: BalanceFileOptions;
  readonly #path: string;
  #newest: ProvedBalance | undefined;
  #unsaved: BalanceProof | undefined;
  #savedAtMs = Number.NEGATIVE_INFINITY;
  #triedHeight: bigint | undefined;
  #isFetching = false;

  constructor(options: BalanceFileOptions) {
    this.#options = options;
    this.#path = homePaths(options.dir).balance;
    try {
      const json = readJsonIfThere(this.#path);
      if (json !== undefined) this.#newest = this.#extractBalance(parseFile(json));
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const text = `${this.#path} is damaged; the home replaces it once a node responds`;
      options.events.tell('warning', 'money', text);
    }
  }

  get newest(): ProvedBalance | undefined {
    return this.#newest;
  }

  /** Call at every turn. */
  async turn(): Promise<void> {
    const { events, now } = this.#options;
    if (events.standing.has('noNode')) return this.save();
    if (!this.#isFetching && this.#isOutdated()) await this.#renew();
    if (now() - this.#savedAtMs >= INTERVAL_MS) this.save();
  }

  /** Writes the newest proof, unless the file has it. After a failure, the next proof is tried. */
  save(): void {
    const proof = this.#unsaved;
    if (proof === undefined) return;
    this.#unsaved = undefined;
    this.#savedAtMs = this.#options.now();
    try {
      writeJsonDurably(this.#path, formatBalanceProof(proof));
    } catch (error) {
      const { message } = error as ProtocolError;
      this.#options.events.tell('news', 'money', `the proved balance is not saved: ${message}`);
    }
  }

  #isOutdated(): boolean {
    const [{ known }, newest] = [this.#options.trading, this.#newest];
    if (known === undefined || known.height === this.#triedHeight) return false;
    if (newest === undefined || magnitude(known.timeMs - newest.timeMs) >= INTERVAL_MS) return true;
    const parts = ['available', 'locked', 'arrears'] as const;
    return parts.some((part) => known.profile[part] !== newest[part]);
  }

  async #renew(): Promise<void> {
    const { belief, nodes, trading, home, account } = this.#options;
    this.#triedHeight = trading.known?.height;
    this.#isFetching = true;
    try {
      const verified = await belief.newest(Number.POSITIVE_INFINITY);
      const keys = [createBalanceKey(parseAccount(account))];
      await nodes.ask(async (link) => {
        const leaves = await askLeaves(link, verified.header.height, keys);
        const hops = await this.#fetchHops(link, verified);
        const proof = { chainId: home.chain.chainId, hops, leaves };
        this.#newest = this.#extractBalance(proof);
        this.#unsaved = proof;
      });
    } catch (error) {
      // The older proof stays, and trading reports what is wrong with the nodes.
      if (!(error instanceof ProtocolError)) throw error;
    } finally {
      this.#isFetching = false;
    }
  }

  /** While the validators are those of the genesis file, the header's own hop is enough. */
  async #fetchHops(link: Link, { hop, trusted }: Believed): Promise<readonly Hop[]> {
    const { first, chain } = this.#options.home;
    if (hop !== undefined && sameSet(hop.set, first.nextSet)) return [hop];
    const options = { chainId: chain.chainId, trustingPeriodMs: NEVER };
    const { hops } = await askWay(link, first, trusted.height);
    const way = follow(first, hops, FAR_FUTURE, options);
    if (way.code === 'ok' && equalBytes(way.trusted.hash, trusted.hash)) return hops;
    throw new ProtocolError('NOT_READY', `${link.name} sent no headers from the genesis on`);
  }

  /** The home has verified the headers before it stored them. Throws BAD_PROOF. */
  #extractBalance({ hops, leaves }: BalanceProof): ProvedBalance {
    const header = decodeHeader(hops.at(-1)?.header ?? new Uint8Array());
    const isProved =
      header !== undefined &&
      leaves.every(({ value, proof, ...leaf }) =>
        verifyTreeProof({ root: header.stateRoot, value: value ?? undefined, ...leaf }, proof),
      );
    if (!isProved || leaves.length !== 1)
      throw new ProtocolError('BAD_PROOF', 'the proof of the balance does not match its block');
    const [balance] = readBalances(leaves);
    if (balance?.account !== this.#options.account)
      throw new ProtocolError('NOT_FOUND', "the proof has no balance of this home's account");
    return { ...balance, height: header.height, timeMs: header.time, file: this.#path };
  }
}
