// `busbar contract deliveries`: what a household can dispute, in any market (settlement 10).
import { printMinimal } from '../../../core/src/decimal.js';
import type { PageOptions } from '../../../operator/src/participant/accountPage.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { printFound, printJson, printMore } from '../../../platform/src/print.js';
import { openNamedAccount } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

export async function printDeliveries(
  account: string | undefined,
  options: PageOptions,
): Promise<void> {
  const { client, page } = await openNamedAccount(account, options);
  const found = await client.call('account_deliveries', page);
  if (options.json === true) return printJson(found);
  printFound('Deliveries', found.deliveries, [
    { title: 'id', of: ({ id }) => id },
    { title: 'market', of: ({ market }) => market },
    { title: 'period', of: ({ period }) => period, right: true },
    { title: 'side', of: ({ side }) => side },
    { title: 'with', of: (row) => (row.isPool ? 'the pool' : addGivenName(row.counterparty)) },
    { title: 'kWh', of: (row) => printMinimal(BigInt(row.energyWh), ENERGY_DECIMALS), right: true },
    { title: 'dispute', of: ({ dispute }) => dispute },
  ]);
  printMore(found);
}
