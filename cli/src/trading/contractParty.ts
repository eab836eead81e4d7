// `busbar contract sign|activate|dispute|rate`, and the receipt that `confirm` gives for a contract
// of a market of reputation: what a party does with a contract that a market has matched.
import type { Command } from 'commander';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { MAX_CONTRACTS_PER_TX } from '../../../core/src/limits.js';
import { contractKeyOf } from '../../../core/src/listing.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { idOf, periodIn } from '../../../operator/src/arguments.js';
import { type Actor, openActor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { submitAndPrint } from '../printing/submit.js';

interface AtOptions extends SubmitOptions {
  readonly market: string;
  readonly period: string;
}

/** As many as one transaction takes. */
function idsOf(texts: readonly string[]): readonly Hash[] {
  if (texts.length <= MAX_CONTRACTS_PER_TX) return texts.map(idOf);
  throw new ProtocolError('USAGE', `give at most ${MAX_CONTRACTS_PER_TX} contracts at once`);
}

export type Found = ResultOf<'contract_get'>;
type Made = Pick<NonNullable<Found['contract']>, 'id' | 'market' | 'period'>;

/** Of any market; one that knows no such step refuses it. */
async function madeIn(actor: Actor, id: string): Promise<Made> {
  // Most ids spell out their place. That of a pair in `metered` can be found in no other way.
  const markets = actor.parameters.markets.map((market) => market.id);
  const key = contractKeyOf(actor.chainId, markets, idOf(id));
  if (key !== undefined) return { id, market: key.market, period: String(key.period) };
  const { signed, contract } = await actor.client.call('contract_get', { id });
  const made = signed ?? contract;
  if (made === null)
    throw new ProtocolError(
      'NOT_FOUND',
      'there is no contract with this id: see busbar contract list',
    );
  return made;
}

const placeOf = ({ market, period }: Made) => ({
  market,
  period: BigInt(period) as PeriodIndex,
});

/** A subcommand on one contract that the chain knows. */
function onContract(
  contract: Command,
  what: { readonly name: string; readonly about: string },
  act: (actor: Actor, found: Made, options: SubmitOptions) => Promise<unknown>,
): Command {
  return withSubmit(contract.command(what.name))
    .description(what.about)
    .argument('<contract>', 'id of the contract')
    .addHelpText(
      'after',
      `\nExample:\n  $ busbar contract ${what.name} ID --key home.json --dir ./net`,
    )
    .action(async (id: string, options: SubmitOptions) => {
      const actor = await openActor(options);
      await act(actor, await madeIn(actor, id), options);
    });
}

export function registerParty(contract: Command): void {
  withSubmit(contract.command('sign'))
    .description('sign matched contracts as seller, buyer or DSO')
    .argument('<contracts...>', 'contract ids, all of the same market and period')
    .addHelpText('after', '\nExample:\n  $ busbar contract sign ID --key home.json --dir ./net')
    .action(async (ids: readonly string[], options: SubmitOptions) => {
      const contracts = idsOf(ids);
      const actor = await openActor(options);
      const body = { ...placeOf(await madeIn(actor, ids[0] ?? '')), contracts };
      await submitAndPrint(actor, { kind: 'sign', body }, options);
    });
  onContract(
    contract,
    {
      name: 'dispute',
      about: 'dispute the delivery of a contract or pair that "contract deliveries" lists',
    },
    (actor, found, options) => {
      const body = { ...placeOf(found), contracts: [idOf(found.id)] };
      return submitAndPrint(actor, { kind: 'dispute', body }, options);
    },
  );
  onContract(
    contract,
    { name: 'rate', about: 'rate the other party of a contract as good, or with --bad as bad' },
    (actor, found, options) => {
      const good = (options as { readonly bad?: boolean }).bad !== true;
      const body = { ...placeOf(found), contract: idOf(found.id), good };
      return submitAndPrint(actor, { kind: 'rate', body }, options);
    },
  ).option('--bad', 'the other party did not fulfil the contract');
  onContract(
    contract,
    {
      name: 'resolve',
      about:
        'decide a dispute (the regulator, or a centre if there is none); without --refund the ' +
        'recorded delivery is confirmed',
    },
    (actor, found, options) => {
      const settled = (options as { readonly refund?: boolean }).refund !== true;
      const body = { ...placeOf(found), contract: idOf(found.id), settled };
      return submitAndPrint(actor, { kind: 'resolve', body }, options).catch((error: unknown) => {
        if (!(error instanceof ProtocolError) || error.code !== 'NOT_SUPPORTED' || settled)
          throw error;
        throw new ProtocolError(error.code, 'this contract is already paid: run busbar correct');
      });
    },
  ).option(
    '--refund',
    'treat an unpaid reputation contract as not delivered; for others, use busbar correct',
  );
  withSubmit(contract.command('activate'))
    .description('activate matched contracts of a neighbourhood market')
    .argument('<contracts...>', 'contract ids')
    .requiredOption('--market <id>', 'id of the market')
    .requiredOption('--period <n>', 'delivery period')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar contract activate ID --market spot --period 7 --key home.json \\\n' +
        '      --dir ./net',
    )
    .action(async (ids: readonly string[], options: AtOptions) => {
      const contracts = idsOf(ids);
      const actor = await openActor(options);
      const body = { market: options.market, period: periodIn(options.period), contracts };
      await submitAndPrint(actor, { kind: 'activate', body }, options);
    });
}

/** Whether the id is of a signed contract, which then gets its receipt. */
export async function confirmReceipt(
  actor: Actor,
  id: string,
  options: SubmitOptions,
): Promise<boolean> {
  const { signed } = await actor.client.call('contract_get', { id });
  if (signed === null) return false;
  const body = { ...placeOf(signed), contracts: [idOf(signed.id)] };
  await submitAndPrint(actor, { kind: 'confirm', body }, options);
  return true;
}
