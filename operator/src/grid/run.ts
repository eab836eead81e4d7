// `busbar grid run`: the DSO's program on a real node and clock.
import type { ChainMs } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { buildTx } from '../../../core/src/tx.js';
import { parseClock } from '../../../client/src/agent/clock.js';
import { Outbox, type Submitted } from '../../../client/src/agent/outbox.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { moneyIn } from '../arguments.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { marketOf } from '../participant/marketNow.js';
import { type Faults, runService, type ServiceOptions } from '../participant/service.js';
import { accountAt, type Actor } from '../signing/submit.js';
import { describeGridEvent, type GridEvent } from './events.js';
import { FlowsFile } from './flowsFile.js';
import { GridProgram } from './program.js';

export interface GridRunOptions extends ServiceOptions {
  /** Absent: every market that needs the DSO, also those that open later. */
  readonly market?: string;
  readonly flows?: string;
  readonly budget?: string;
}

/** Chain ms between two turns. */
const TURN_MS = 2000;

/** The salt follows from the name, so a restart signs the same bytes. */
function createWallet({ chainId, account, signer }: Actor): Pick<Wallet, 'account' | 'sign'> {
  return {
    account: printAccount(account),
    sign({ kind, body, name }, { from, until }) {
      const salt = sha256(new TextEncoder().encode(name)).slice(0, 8);
      const [validFrom, validUntil] = [from as ChainMs, until as ChainMs];
      const draft = { kind, body, sender: account, validFrom, validUntil, salt };
      const { id, bytes } = buildTx(chainId, draft, (message) => signer.sign(message));
      return { id: toHex(id), bytes: toHex(bytes) };
    },
  };
}

/** Throws NOT_ALLOWED. */
async function checkKey({ client, account, signer }: Actor): Promise<void> {
  const found = await accountAt(client, account);
  if (found?.roles.includes('grid') === true && found.publicKey === toHex(signer.publicKey)) return;
  throw new ProtocolError(
    'NOT_ALLOWED',
    "this key is not the DSO's on this chain: give its key with --key, or have the validators " +
      'appoint this one',
  );
}

class GridService {
  readonly #options: GridRunOptions;
  readonly #faults: Faults;
  readonly #outbox: Outbox;
  readonly #flows: FlowsFile | undefined;
  readonly #budget: bigint | undefined;
  /** By the parameters of their markets, so that a change of them starts a new program. */
  #programs = new Map<string, { readonly market: string; readonly program: GridProgram }>();
  #actor: Actor;
  #served: string | undefined;
  /** A refused transaction is tried again until its deadline, but reported once. */
  #refused = '';

  readonly #tell = (event: GridEvent): void =>
    this.#options.report(event, describeGridEvent(event, this.#actor.scale));

  constructor(actor: Actor, options: GridRunOptions, faults: Faults) {
    const { flows, budget, market } = options;
    this.#actor = actor;
    this.#options = options;
    this.#faults = faults;
    if (market !== undefined && !looksAtLines(configOf(marketOf(actor, market))))
      throw new ProtocolError('WRONG_MECHANISM', `${market} needs nothing from the DSO`);
    this.#budget = budget === undefined ? undefined : moneyIn(budget, actor.scale, 'budget');
    this.#flows = flows === undefined ? undefined : new FlowsFile(flows, actor.parameters);
    this.#flows?.refresh();
    this.#outbox = new Outbox({
      now: () => performance.now(),
      submit: (all) => this.#submit(all),
      onRefused: ({ kind, untilMs }, code) => {
        if (this.#refused === `${untilMs}/${code}`) return;
        this.#refused = `${untilMs}/${code}`;
        this.#tell({ what: 'refused', kind: kind === 'sign' ? 'signature' : kind, code });
      },
    });
    this.#serve();
  }

  async turn(actor: Actor): Promise<void> {
    const isRefreshed = actor !== this.#actor;
    this.#actor = actor;
    if (isRefreshed) this.#serve();
    const { now, refresh } = parseClock(actor.parameters.clock);
    await refresh?.(actor.client);
    if (now() < Number(actor.parameters.clock.chainStartMs)) return;
    await this.#faults.attempt('flows file', () => this.#flows?.refresh());
    // Signatures come first: they have the shortest deadline.
    for (const duty of ['watch', 'publish', 'curtail'] as const) {
      for (const { market, program } of this.#programs.values()) {
        const about = `${market}, ${duty === 'watch' ? 'sign' : duty}`;
        await this.#faults.attempt(about, () => program[duty](actor.client, now()));
      }
      await this.#outbox.flush(now());
    }
  }

  #serve(): void {
    const { markets } = this.#actor.parameters;
    const tell = this.#tell;
    const wanted = markets.filter(
      (view) => looksAtLines(configOf(view)) && (this.#options.market ?? view.id) === view.id,
    );
    const shared = { wallet: createWallet(this.#actor), flows: this.#flows, budget: this.#budget };
    const send = this.#outbox.add.bind(this.#outbox);
    this.#programs = new Map(
      wanted.map((view) => {
        const key = JSON.stringify(view);
        const program =
          this.#programs.get(key)?.program ??
          new GridProgram({ ...shared, market: configOf(view), send, tell });
        return [key, { market: view.id, program }];
      }),
    );
    const ids = wanted.map(({ id }) => id);
    if (ids.join() !== this.#served) tell({ what: 'serving', markets: ids });
    this.#served = ids.join();
    this.#outbox.waitsMs.length = 0;
  }

  async #submit(all: readonly string[]): Promise<readonly Submitted[]> {
    const asked = all.map((bytes) => ({ bytes }));
    const answers = await this.#actor.client.batch('tx_submit', asked);
    return answers.map((one) =>
      one.ok ? one.result : { status: 'rejected', code: one.error.code },
    );
  }
}

export const runGrid = (options: GridRunOptions): Promise<void> =>
  runService(options, {
    turnMs: TURN_MS,
    checkKey,
    start(first, faults) {
      const service = new GridService(first, options, faults);
      return (actor) => service.turn(actor);
    },
  });
