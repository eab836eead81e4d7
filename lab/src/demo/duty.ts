// What trading made of the validators in a run: the credit of the home behind each of them, period
// by period, and how often its lot was drawn to check a block (consensus 4).
import { toHex } from '../../../core/src/bytes.js';
import { ignorePruned } from '../../../core/src/errors.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { RpcClient } from '../network/client.js';

export interface Duty {
  readonly validator: string;
  /** Whose credit counts. */
  readonly home: string;
  /** After each period of the run; undefined: before its first trade. */
  readonly credits: readonly (number | undefined)[];
  /** Periods in which it delivered or took less than it had traded. */
  readonly defaults: number;
  /** Start of the first period after which its credit was too low; undefined: it never was. */
  readonly lostMs: number | undefined;
  /** Of so many blocks. */
  readonly drawn: number;
  readonly blocks: number;
  readonly credit: number;
  readonly isOnDuty: boolean;
  /** Its record of verifying deliveries and listings (market-bilateral V5); silence is wrong. */
  readonly right: number;
  readonly wrong: number;
  /** Right answers in a row: they lower what a default costs its home. */
  readonly inARow: number;
  /** Its part of all weight in the lot at the end, 0 to 1. */
  readonly weight: number;
}

export interface DutiesOptions {
  readonly client: RpcClient;
  readonly genesis: Genesis;
  readonly market: string;
  readonly periodMs: number;
  readonly periods: readonly bigint[];
  /** Names of the homes, in the order of genesis. */
  readonly names: readonly string[];
  /** Newest height. */
  readonly height: bigint;
}

/** Blocks of a day whose lot is looked at. */
const MOST_BLOCKS = 100;

/** In the order of the homes; validators with a credit of their own are left out. */
export async function dutiesOf(options: DutiesOptions): Promise<readonly Duty[]> {
  const { client, genesis, names } = options;
  const { chainId, accounts, validators } = genesis;
  const lots = await lotsOf(options);
  const at = { height: String(options.height) };
  const { validators: records } = await client.call('chain_validators', at);
  const { eligible } = await client.call('chain_committee', at);
  const allWeight = eligible.reduce((sum, { weight }) => sum + Number(weight), 0);
  const duties: Duty[] = [];
  for (const [i, { publicKey }] of accounts.entries()) {
    const own = validators.find(
      ({ creditOf }) => creditOf !== undefined && toHex(creditOf) === toHex(publicKey),
    );
    if (own === undefined) continue;
    const id = printAccount(accountIdOf(chainId, own.publicKey));
    const past = await pastOf(options, printAccount(accountIdOf(chainId, publicKey)));
    const { correct = 0, wrong = 0 } = records.find((one) => one.id === id) ?? {};
    const weight = eligible.find((one) => one.id === id)?.weight;
    duties.push({
      ...{ validator: own.name, home: names[i] ?? '' },
      ...past,
      drawn: lots.filter((drawn) => drawn.has(id)).length,
      blocks: lots.length,
      right: Number(correct),
      wrong: Number(wrong),
      weight: weight === undefined ? 0 : Number(weight) / allWeight,
    });
  }
  return duties;
}

type Past = Pick<Duty, 'credits' | 'defaults' | 'credit' | 'inARow' | 'lostMs' | 'isOnDuty'>;

async function pastOf(options: DutiesOptions, account: string): Promise<Past> {
  const { client, market, periods, periodMs, genesis } = options;
  const after = new Map<string, number>();
  let [defaults, credit, inARow] = [0, 0, 0];
  let cursor: string | undefined;
  do {
    const more = cursor === undefined ? {} : { cursor };
    const page = await client.call('credit_history', { account, ...more });
    credit = Number(page.credit.C);
    inARow = Number(page.credit.n);
    for (const one of page.periods) {
      if (one.market !== market || !periods.includes(BigInt(one.period))) continue;
      after.set(one.period, Number(one.credit));
      if (one.shortfallWh !== '0') defaults += 1;
    }
    ({ cursor } = page);
  } while (cursor !== undefined);
  let last: number | undefined;
  const credits = periods.map((period) => {
    last = after.get(String(period)) ?? last;
    return last;
  });
  const least = genesis.consensus.validatorMinCredit;
  const lost = periods.find((_, i) => (credits[i] ?? least) < least);
  return {
    ...{ credits, defaults, credit, inARow },
    lostMs: lost === undefined ? undefined : Number(lost) * periodMs,
    isOnDuty: credit >= least,
  };
}

/** Who was drawn by lot, for blocks all over the run: others only fill a committee up. */
async function lotsOf({ client, height }: DutiesOptions): Promise<readonly ReadonlySet<string>[]> {
  const step = height / BigInt(MOST_BLOCKS) + 1n;
  const lots: ReadonlySet<string>[] = [];
  for (let at = height; at > 0n; at -= step) {
    try {
      const drawn = await client.call('chain_committee', { height: String(at) });
      const eligible = new Set(drawn.eligible.map(({ id }) => id));
      lots.push(new Set(drawn.members.filter((id) => eligible.has(id))));
    } catch (error) {
      // What a node keeps of old blocks is its own choice.
      ignorePruned(error);
    }
  }
  return lots;
}
