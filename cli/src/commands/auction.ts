// `busbar auction`: a home that acts as auctioneer publishes the result of the auction of its own
// node; one that differs from the chain's is recorded against it (market-neighbourhood 1.3.5).
import type { Command } from 'commander';
import { z } from 'zod';
import type { Price, WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { parseAccount, printAccount } from '../../../core/src/ids.js';
import { MAX_MARKET_FILE_BYTES } from '../../../core/src/limits.js';
import {
  type AuctionDeal,
  auctionHash,
} from '../../../state/src/markets/neighbourhood/contracts.js';
import { energyIn, idOf, periodIn, priceIn } from '../../../operator/src/arguments.js';
import type { Scale } from '../../../operator/src/connection/client.js';
import { marketThatIs, periodNow } from '../../../operator/src/participant/marketNow.js';
import { readText } from '../../../formats/src/files/read.js';
import { submitAndPrint } from '../printing/submit.js';
import { roundOf } from '../trading/sealedOrder.js';
import { type Actor, openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';

interface AuctionOptions extends SubmitOptions {
  readonly market: string;
  readonly period?: string;
  readonly round?: string;
  readonly trades?: string;
  readonly result?: string;
}

const HELP = `
Compute the trades yourself, with account ids (bb1...) in the input. Only the trades of your own
auction in that round are used; an auction without trades is a valid result too.

Examples:
  $ busbar market clear requests.json --json > trades.json
  $ busbar auction --market street --round 1 --trades trades.json --key home.json --dir ./net`;

export function register(program: Command): void {
  withSubmit(program.command('auction'))
    .requiredOption('--market <id>', 'a neighbourhood market')
    .option('--period <n>', 'delivery period; default: the period being traded now')
    .option('--round <n>', 'round of the auction; default: 1')
    .option('--trades <file>', 'output of `market clear --json`')
    .option('--result <hex>', 'hash of the result, instead of --trades')
    .addHelpText('after', HELP)
    .action(auction);
}

const tradesForm = z.looseObject({
  trades: z.array(
    z.looseObject({
      seller: z.string(),
      buyer: z.string(),
      energy: z.string(),
      price: z.string().optional(),
      buyPrice: z.string().optional(),
      sellPrice: z.string().optional(),
      round: z.int(),
      auctioneer: z.string(),
    }),
  ),
});
type Trades = z.infer<typeof tradesForm>['trades'];

/** Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
function readTrades(path: string): Trades {
  const text = readText(path, MAX_MARKET_FILE_BYTES);
  try {
    return tradesForm.parse(JSON.parse(text)).trades;
  } catch {
    throw new ProtocolError('FILE_FORMAT', `${path}: expected the output of market clear --json`);
  }
}

function dealOf(trade: Trades[number], scale: Scale): AuctionDeal {
  const { seller, buyer, energy, price, buyPrice = price, sellPrice = price } = trade;
  return {
    seller: parseAccount(seller),
    buyer: parseAccount(buyer),
    energyWh: energyIn(energy) as WattHour,
    buyPrice: priceIn(buyPrice, scale) as Price,
    sellPrice: priceIn(sellPrice, scale) as Price,
    biddingRound: trade.round,
    auctioneer: trade.auctioneer,
  };
}

type Place = Pick<Parameters<typeof auctionHash>[1], 'market' | 'period' | 'biddingRound'>;

/** The result of the node on which the account sits. */
async function resultOf(actor: Actor, at: Place, trades: Trades): Promise<Hash> {
  const { client, chainId, scale } = actor;
  const { connection } = await client.call('account_get', { account: printAccount(actor.account) });
  const node = connection?.node ?? '';
  const own = trades.filter((one) => one.auctioneer === node && one.round === at.biddingRound);
  const deals = own.map((trade) => dealOf(trade, scale));
  return auctionHash({ chainId }, { ...at, node }, deals);
}

async function auction(options: AuctionOptions): Promise<void> {
  const { trades, result } = options;
  if ((trades === undefined) === (result === undefined))
    throw new ProtocolError('USAGE', 'give --trades FILE, or --result with the hash');
  const biddingRound = roundOf(options);
  const actor = await openActor(options);
  const market = marketThatIs(actor, options.market, 'neighbourhood').id;
  const period = periodIn(options.period ?? (await periodNow(actor, market)));
  const at = { market, period, biddingRound };
  const hash =
    trades === undefined ? idOf(result ?? '') : await resultOf(actor, at, readTrades(trades));
  await submitAndPrint(actor, { kind: 'auction', body: { ...at, result: hash } }, options);
}
