// `busbar right offer|take|list`: energy bought for a period to come, sold on (settlement 7).
import type { Command } from 'commander';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { energyIn, idOf, priceIn } from '../../../operator/src/arguments.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { submitAndPrint } from '../printing/submit.js';
import { type FilterOptions, openList, withFilter } from '../trading/offerList.js';
import { printFound, printJson, printMore } from '../../../platform/src/print.js';
import { sends } from '../sends.js';
import { openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

interface RightOptions extends SubmitOptions {
  readonly energy: string;
  readonly price: string;
}

export function register(program: Command): void {
  const right = program.command('right');
  withSubmit(right.command('offer'))
    .description('offer energy that you have bought for resale to the first buyer who accepts')
    .argument('<contract>', 'id of the contract')
    .requiredOption('--energy <kWh>', 'energy to sell')
    .requiredOption('--price <price>', 'currency per kWh; the difference is settled immediately')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar right offer ID --energy 2 --price 0.6 --key home.json --dir ./net',
    )
    .action(offer);
  withSubmit(right.command('take'))
    .description('buy energy that is offered for resale')
    .argument('<offer>', 'id of the offer')
    .requiredOption('--market <id>', 'market of the contract being resold')
    .requiredOption('--period <n>', 'delivery period of the contract being resold')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar right take ID --market pairs --period 9 --key home.json --dir ./net',
    )
    .action(sends('takeRight'));
  withFilter(right.command('list'))
    .description('list energy offered for resale')
    .addHelpText('after', '\nExample:\n  $ busbar right list --market pairs --period 9 --dir ./net')
    .action(list);
}

async function list(options: FilterOptions): Promise<void> {
  const { client, scale, filter } = await openList(options);
  const page = await client.call('right_list', filter);
  if (options.json === true) return printJson(page);
  printFound('Energy offered for resale', page.rights, [
    { title: 'market', of: (r) => r.market },
    { title: 'period', of: (r) => r.period, right: true },
    { title: 'kWh', of: (r) => printMinimal(BigInt(r.energyWh), ENERGY_DECIMALS), right: true },
    { title: 'price', of: (r) => printMinimal(BigInt(r.price), scale.price), right: true },
    { title: 'of', of: (r) => addGivenName(r.account ?? 'anonymous') },
    { title: 'id', of: (r) => r.id },
  ]);
  printMore(page);
}

async function offer(id: string, options: RightOptions): Promise<void> {
  const actor = await openActor(options);
  const { contract } = await actor.client.call('contract_get', { id });
  if (contract === null)
    throw new ProtocolError(
      'NOT_FOUND',
      'there is no contract with this id: see busbar contract list',
    );
  const market = actor.parameters.markets.find((one) => one.id === contract.market);
  const period = BigInt(contract.period) as PeriodIndex;
  const { energy, price } = options;
  const body = {
    market: contract.market,
    period,
    contract: idOf(id),
    energyWh: energyIn(energy),
    price: priceIn(price, actor.scale),
    until: (period * BigInt(market?.periodMs ?? '0')) as ChainMs,
  };
  await submitAndPrint(actor, { kind: 'offerRight', body }, options);
}
