// The network of `busbar dev`: the one that its directory holds, or a new one.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { findPaperMarket } from '../../../operator/src/genesis/papers.js';
import { periodMsOf } from '../network/genesis.js';
import {
  DEFAULT_HOMES,
  findNetwork,
  type LocalOptions,
  makeNetwork,
  rateOf,
} from '../network/local.js';
import type { Network } from '../network/network.js';
import { layoutOf } from './feederOption.js';
import { GENERATED_START_MS } from './generate.js';
import { liveDays, liveStartMs } from './live.js';

/** As the options of `busbar dev`. */
export interface DevOptions {
  readonly rate?: number | undefined;
  readonly step?: boolean | undefined;
  readonly validators?: number | undefined;
  readonly centresValidate?: boolean | undefined;
  readonly homes?: number | undefined;
  readonly market?: string | undefined;
  readonly paper?: string | undefined;
  readonly feeder?: string | undefined;
  readonly live?: boolean | undefined;
}

/** Chain time starts so long after the files are made, wall ms. */
const LEAD_MS = 3000;

/** Throws USAGE, and CONFIG where an option contradicts the directory. */
export async function openDevNetwork(dir: string, options: DevOptions): Promise<Network> {
  const { rate: given, validators, centresValidate, homes } = options;
  const paper = options.paper?.padStart(3, '0');
  const market =
    options.paper === undefined ? options.market : findPaperMarket(options.paper).mechanism;
  const network = { validators, centresValidate, homes, market, paper };
  const wanted: LocalOptions = { kind: 'dev', rate: given, isStepped: options.step, ...network };
  const found = findNetwork(dir, wanted);
  const count = found?.plan.homes ?? homes ?? DEFAULT_HOMES;
  const names = Array.from({ length: count }, (_, i) => `home-${i + 1}`);
  const asked = { feeder: options.feeder, market: found?.plan.market ?? market };
  if (options.live === true && hasTrait(asked.market, 'publishesBooks'))
    throw new ProtocolError(
      'USAGE',
      '--live: homes do not trade in a sharing market; leave it out',
    );
  const layout =
    asked.feeder === undefined
      ? undefined
      : layoutOf(asked, liveDays(names, periodMsOf(asked.market)));
  if (found !== undefined) return (layout && findNetwork(dir, { ...wanted, layout })) ?? found;
  const now = Date.now();
  const rate = rateOf(wanted);
  const periodMs = periodMsOf(market);
  // A day that goes by in minutes begins in the morning, so that its sun is still to come.
  const isMorning = options.live === true || rate !== 1;
  const startMs = isMorning ? liveStartMs(now) : Math.floor(now / periodMs) * periodMs;
  return makeNetwork(
    dir,
    { ...wanted, layout },
    {
      names,
      green: (i) => i % 2 === 0,
      retail: '0.30',
      feedIn: '0.08',
      currency: 'EUR',
      rate,
      wallStartMs: now + LEAD_MS,
      chainStartMs: options.step === true ? GENERATED_START_MS : startMs,
    },
  );
}
