// A community that trades on the network of `busbar dev` until somebody stops it: something to
// write programs against. Its days repeat, the centre tops up what homes have spent, and the first
// home is left to whoever writes the program: its meter counts, and nobody bids for it.
import type { Money } from '../../../core/src/amount.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import { DEFAULT_TERMS } from '../../../client/src/agent/terms.js';
import { type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import type { Clock } from '../../../rpc/src/client/clock.js';
import type { NodeEndpoint } from '../network/client.js';
import { centreSecret } from '../network/files.js';
import type { Network } from '../network/network.js';
import { Community } from './community.js';
import { GENERATED_START_MS, generateProfiles } from './generate.js';
import { type Profiles, resample } from './profiles.js';
import { RunRecord } from './record.js';
import { dayTime, kWh } from './show.js';
import { soldIn } from './sold.js';

export interface LiveOptions {
  readonly network: Network;
  readonly endpoints: readonly NodeEndpoint[];
  /** Absent: this machine's. */
  readonly clock?: Clock | undefined;
  readonly say: (text: string) => void;
}

const SEED = 1;
/** Then the same days come again. */
const DAYS = 7;
/** How long a transaction is good that issues money, chain ms. */
const WINDOW_MS = 3_600_000n;
const FORECAST_ERROR = 0.05;

/** For a new network: the morning of a day, so that roofs soon have something over. */
export const liveStartMs = (nowMs: number): number =>
  Math.floor(nowMs / DAY_MS) * DAY_MS + (GENERATED_START_MS % DAY_MS);

/** A stepped clock gives the homes their turns; otherwise the caller does. */
export function openLive(options: LiveOptions): Community {
  const { network, endpoints, clock, say } = options;
  const { genesis } = network;
  const record = new RunRecord();
  const [own] = network.homes;
  const periodMs = Number(genesis.markets[0]?.periodMs);
  const startOf = ({ period }: PeriodNews): number => Number(period) * periodMs;
  let hasTraded = false;
  const community = new Community({
    ...{ network, endpoints, say, seed: SEED, forecastError: FORECAST_ERROR },
    clock,
    profiles: liveProfiles(network),
    cast: { termsOf: (home) => ({ ...DEFAULT_TERMS, paused: home === own?.name }) },
    finalityMs: undefined,
    onNews(news) {
      if (!record.onNews(news) || hasTraded || soldIn(news).energyWh === 0n) return;
      hasTraded = true;
      say(`Neighbours have begun to trade, ${sumOf(record)} from ${dayTime(startOf(news))} UTC`);
    },
  });
  topUpDaily(community, options, (day) => {
    say(`${dayTime(day * DAY_MS).slice(0, 10)}: ${sumOf(record)} between neighbours`);
    record.periods.clear();
  });
  return community;
}

/** After each day the homes get back what they spent. */
export function topUpDaily(
  community: Community,
  { network, say }: Pick<LiveOptions, 'network' | 'say'>,
  onDay?: (day: number) => void,
): void {
  const owner = centreSecret(network.dir);
  const options = { chainId: network.genesis.chainId, backend: openCrypto(say) };
  const centre = walletOf({ name: 'centre', owner, meter: owner }, options);
  let day = dayOf(community);
  community.afterTurn = async (): Promise<void> => {
    if (dayOf(community) === day) return;
    onDay?.(day);
    day = dayOf(community);
    community.tidyUp();
    // Whoever cannot be reached now is topped up tomorrow.
    await topUp(community, { network, centre, say }).catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
    });
  };
}

const dayOf = ({ clock }: Community): number => Math.floor(clock.now() / DAY_MS);

const sumOf = ({ periods }: RunRecord): string =>
  `${kWh([...periods.values()].reduce((sum, news) => sum + soldIn(news).energyWh, 0n))} kWh`;

/** The days that homes of these names live again and again. */
export function liveDays(names: readonly string[], periodMs: number): Profiles {
  const all = resample(generateProfiles({ seed: SEED, homes: names.length, days: DAYS }), periodMs);
  return { ...all, homes: all.homes.map((home, i) => ({ ...home, name: names[i] ?? home.name })) };
}

/** Invented homes, at the time of day at which the chain began. */
export function liveProfiles({ genesis, homes }: Network): Profiles {
  const startMs = Number(genesis.chainStartMs);
  const periodMs = Number(genesis.markets[0]?.periodMs);
  const fitting = liveDays(
    homes.map(({ name }) => name),
    periodMs,
  );
  const past = (startMs - GENERATED_START_MS) % (DAYS * DAY_MS);
  const from = Math.floor((past + DAYS * DAY_MS) / periodMs) % fitting.periods;
  const turned = (values: readonly bigint[]): readonly bigint[] => [
    ...values.slice(from),
    ...values.slice(0, from),
  ];
  return {
    ...fitting,
    startMs,
    repeats: true,
    homes: fitting.homes.map((home) => ({
      ...home,
      loadWh: turned(home.loadWh),
      pvWh: turned(home.pvWh),
      importWh: turned(home.importWh),
      exportWh: turned(home.exportWh),
    })),
  };
}

/** What a home has less than at the beginning is issued to it again. */
export async function topUp(
  { pool, wallets, clock }: Pick<Community, 'pool' | 'wallets' | 'clock'>,
  {
    network,
    centre,
    say,
  }: Pick<LiveOptions, 'say'> & {
    readonly network: Pick<Network, 'genesis'>;
    readonly centre: Wallet;
  },
): Promise<void> {
  const now = BigInt(Math.floor(clock.now()));
  // The newest block is a little behind the clock.
  const window = { from: now - WINDOW_MS / 2n, until: now + WINDOW_MS / 2n };
  const bytes: string[] = [];
  for (const [i, { id, account }] of wallets.entries()) {
    const { available, locked } = await pool.reader().call('account_get', { account });
    const missing =
      (network.genesis.accounts[i]?.balance ?? 0n) - BigInt(available) - BigInt(locked);
    if (missing <= 0n) continue;
    const reference = utf8ToBytes(`live ${now}`);
    const body = { market: '', account: id, amount: missing as Money, reference };
    bytes.push(centre.sign({ kind: 'issue', body, name: `${account}/${now}` }, window).bytes);
  }
  if (bytes.length === 0) return;
  const refused = (await pool.submit(bytes)).find((answer) => answer?.status === 'rejected');
  if (refused !== undefined) say(`The centre could not top up the homes: ${refused.code}`);
}
