// `busbar choose`: after the board of a bidding round, with whom a quote may be matched, how much
// of it stands, or that it takes no part (market-reputation 1.3, 1.6).
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId } from '../../../core/src/ids.js';
import { MAX_PARTNERS } from '../../../core/src/limits.js';
import { energyIn, periodIn } from '../../../operator/src/arguments.js';
import { marketOf, periodNow } from '../../../operator/src/participant/marketNow.js';
import { submitAndPrint } from '../printing/submit.js';
import { roundOf } from '../trading/sealedOrder.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { resolveAccount } from '../accounts/resolve.js';

interface ChooseOptions extends SubmitOptions {
  readonly market: string;
  readonly period?: string;
  readonly round?: string;
  readonly energy?: string;
  readonly partners?: string;
  readonly decline?: boolean;
}

const HELP = `
You can choose after the board (the list of quotes) of a bidding round is published and before the
round is matched. "busbar rpc market_period" shows the board, with the range of each quote. Your
last choice counts; if you make none, any partner is accepted. In an anonymous market, the board
shows aliases in place of accounts; give those.

Examples:
  $ busbar choose --market spot --round 1 --partners bb1...,bb1... --key home.json --dir ./net
  $ busbar choose --market spot --round 1 --decline --key home.json --dir ./net`;

export function register(program: Command): void {
  withSubmit(program.command('choose'))
    .requiredOption('--market <id>', 'a reputation market')
    .option('--period <n>', 'delivery period; default: the period being traded now')
    .option('--round <n>', 'bidding round; default: 1')
    .option('--energy <kWh>', 'how much of the remaining quote to trade; default: all')
    .option(
      '--partners <account,...>',
      'accounts in order of preference, within the matchable range; default: any',
    )
    .option('--decline', 'do not take part in this bidding round')
    .addHelpText('after', HELP)
    .action(choose);
}

async function partnersOf(options: ChooseOptions): Promise<readonly AccountId[]> {
  const { partners } = options;
  if (partners === undefined) return [];
  const texts = partners.split(',');
  if (texts.length > MAX_PARTNERS)
    throw new ProtocolError('USAGE', `--partners: at most ${MAX_PARTNERS} accounts allowed`);
  return Promise.all(texts.map((text) => resolveAccount(text, options)));
}

async function choose(options: ChooseOptions): Promise<void> {
  const { energy, decline = false } = options;
  const [partners, biddingRound] = [await partnersOf(options), roundOf(options)];
  const energyWh = energy === undefined ? undefined : energyIn(energy);
  const actor = await openActor(options);
  const market = marketOf(actor, options.market).id;
  const period = periodIn(options.period ?? (await periodNow(actor, market)));
  const body = { market, period, biddingRound, energyWh, partners, decline };
  await submitAndPrint(actor, { kind: 'choose', body }, options);
}
