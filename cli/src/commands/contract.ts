// `busbar contract propose|submit|vote|confirm|show|list`: a contract that two negotiate elsewhere.
// One party writes the terms and signs them, the other looks at the file and submits it; validators
// vote; both confirm.
import { type Command, Option } from 'commander';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash, sha256, ZERO_HASH } from '../../../core/src/hash.js';
import { listingBytes, type ListingTerms } from '../../../core/src/listing.js';
import { CONTRACT_SOURCES, type ContractSource } from '../../../core/src/sources.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { PageOptions } from '../../../operator/src/participant/accountPage.js';
import { countIn, idOf, periodIn } from '../../../operator/src/arguments.js';
import {
  ENERGY_DECIMALS,
  openClient,
  type Scale,
  scaleOf,
} from '../../../operator/src/connection/client.js';
import { resolveAmounts } from '../../../operator/src/contractTemplate.js';
import { submitAndPrint } from '../printing/submit.js';
import { checkProposal } from '../trading/contractCheck.js';
import { confirmReceipt, type Found, registerParty } from '../trading/contractParty.js';
import { registerDisputes } from '../trading/contractDisputes.js';
import { registerWaiting } from '../trading/contractWaiting.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { fetchMarketFor, marketThatIs } from '../../../operator/src/participant/marketNow.js';
import { printTerms, readTerms } from '../trading/listingFile.js';
import { printJson, printLine, printMore, printTable } from '../../../platform/src/print.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';
import {
  bytesOf,
  type Actor,
  openActor,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';
import { withPages, ACCOUNT_HELP } from '../options/account.js';
import { openNamedAccount, resolveAccount } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

interface ProposeOptions extends SubmitOptions {
  readonly market: string;
  readonly period: string;
  readonly side: string;
  readonly with: string;
  readonly energy?: string;
  readonly price?: string;
  readonly template?: string;
  readonly source?: ContractSource;
  readonly count: string;
  readonly note?: string;
  readonly replaces?: string;
  readonly out: string;
}

const HELP = `
One party writes and signs the terms, the other checks and submits them; then both confirm.

Examples:
  $ busbar contract propose --market pairs --period 500 --side sell --with bb1... \\
      --energy 80 --price 0.64 --out deal.json --key seller.json --dir ./net
  $ busbar contract propose --market pairs --period 500 --side sell --with bb1... \\
      --template solar-share --out deal.json --key seller.json --dir ./net
  $ busbar contract submit deal.json --key buyer.json --dir ./net --wait
  $ busbar contract confirm LISTING --key buyer.json --dir ./net`;

export function register(program: Command): void {
  const contract = program.command('contract');
  registerParty(contract);
  registerWaiting(contract);
  registerDisputes(contract);
  withSubmit(contract.command('propose'))
    .description('write the terms of a contract to a file, and sign them')
    .requiredOption('--market <id>', 'a bilateral market')
    .requiredOption('--period <n>', 'first delivery period')
    .requiredOption('--side <side>', 'your side: sell or buy')
    .requiredOption('--with <account>', `the other party: ${ACCOUNT_HELP}`)
    .option('--energy <kWh>', 'energy in each period; required unless the template has it')
    .option('--price <price>', 'currency per kWh; required without a template')
    .option('--template <name>', 'source and price rule from templates/NAME.json, or from a file')
    .addOption(
      new Option(
        '--source <source>',
        "the seller's energy source, as part of the signed terms",
      ).choices(CONTRACT_SOURCES),
    )
    .option('--count <n>', 'number of periods', '1')
    .option('--note <file>', 'file with further terms; only its hash goes on the chain')
    .option('--replaces <id>', 'contract of the current period that the new contract replaces')
    .requiredOption('--out <file>', 'file to write the signed terms to')
    .addHelpText('after', HELP)
    .action(propose);
  withSubmit(contract.command('submit'))
    .description("countersign the other party's terms, and list the contract on the chain")
    .argument('<file>', 'file with the signed terms')
    .addHelpText('after', HELP)
    .action(submit);
  withSubmit(contract.command('vote'))
    .description('vote on a listed contract, as a validator on its committee')
    .argument('<listing>', 'id of the listing')
    .option('--against', 'reject the listing')
    .addHelpText('after', '\nExample:\n  $ busbar contract vote LISTING --key v1.json --dir ./net')
    .action(vote);
  withSubmit(contract.command('confirm'))
    .description(
      'confirm an approved listing, which locks the money you may owe, or confirm a delivery',
    )
    .argument('<id>', 'id of the listing, or of a delivered contract in a reputation market')
    .addHelpText('after', HELP)
    .action(confirm);
  withNode(contract.command('show'))
    .description('show a contract or a listing')
    .argument('<id>', 'id of the contract or listing')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar contract show ID --dir ./net')
    .action(show);
  withPages(contract.command('list'))
    .description("list an account's contracts and listings")
    .addHelpText('after', '\nExample:\n  $ busbar contract list --key home.json --dir ./net')
    .action(list);
}

const MAX_NOTE_BYTES = 1 << 24;

async function termsOf(actor: Actor, o: ProposeOptions): Promise<ListingTerms> {
  if (o.side !== 'sell' && o.side !== 'buy')
    throw new ProtocolError('USAGE', '--side: expected sell or buy');
  const [own, other] = [actor.account, await resolveAccount(o.with, o)];
  const deal = {
    market: o.market,
    period: periodIn(o.period),
    seller: o.side === 'sell' ? own : other,
    buyer: o.side === 'sell' ? other : own,
    count: countIn(o.count, 'count'),
    replaces: o.replaces === undefined ? undefined : idOf(o.replaces),
    noteHash: o.note === undefined ? ZERO_HASH : sha256(readBytes(o.note, MAX_NOTE_BYTES)),
  };
  return { ...deal, ...(await resolveAmounts(actor, deal, o)) };
}

async function propose(options: ProposeOptions): Promise<void> {
  const actor = await openActor(options);
  marketThatIs(actor, options.market, 'bilateral');
  const terms = await termsOf(actor, options);
  await checkProposal(actor, configOf(await fetchMarketFor(actor, terms)), terms);
  const signature = actor.signer.sign(listingBytes(actor.chainId, terms));
  const file = printTerms({ chainId: toHex(actor.chainId), terms, signature });
  writeText(options.out, `${JSON.stringify(file, null, 1)}\n`);
  if (options.json === true) printJson(file);
  else printLine(`signed: ${options.out}; send this file to the other party`);
}

async function submit(path: string, options: SubmitOptions): Promise<void> {
  const actor = await openActor(options);
  const { chainId, terms, signature } = readTerms(path);
  if (chainId !== toHex(actor.chainId))
    throw new ProtocolError(
      'WRONG_CHAIN',
      `${path} was signed for a different chain: ask the other party for terms signed for this ` +
        'chain',
    );
  const isParty = [terms.seller, terms.buyer].some((id) => equalBytes(id, actor.account));
  if (!isParty)
    throw new ProtocolError(
      'NOT_ALLOWED',
      `${path}: your key does not belong to either party of the contract: give the seller's ` +
        "or the buyer's key with --key FILE",
    );
  const { source } = terms;
  const body = { ...terms, signature };
  if (source === undefined) await submitAndPrint(actor, { kind: 'list', body }, options);
  else await submitAndPrint(actor, { kind: 'listWithSource', body: { ...body, source } }, options);
}

type Listing = NonNullable<Found['listing']>;

async function listingOf(actor: Actor, id: string): Promise<Listing> {
  const { listing } = await actor.client.call('contract_get', { id });
  if (listing === null)
    throw new ProtocolError(
      'NOT_FOUND',
      'there is no listing with this id: see busbar contract list',
    );
  return listing;
}

async function vote(id: string, options: SubmitOptions & { against?: boolean }): Promise<void> {
  const actor = await openActor(options);
  const { market, period } = await listingOf(actor, id);
  const body = {
    market,
    period: BigInt(period) as PeriodIndex,
    phase: 'A' as const,
    contract: idOf(id),
    bits: options.against === true ? 0 : 1,
    readings: undefined,
  };
  await submitAndPrint(actor, { kind: 'ballot', body }, options);
}

async function confirm(id: string, options: SubmitOptions): Promise<void> {
  const actor = await openActor(options);
  if (await confirmReceipt(actor, id, options)) return;
  const { id: full, market, period } = await listingOf(actor, id);
  const listing = asHash(bytesOf(full));
  const body = { market, period: BigInt(period) as PeriodIndex, listing };
  await submitAndPrint(actor, { kind: 'confirmListing', body }, options);
}

async function list(given: string | undefined, options: PageOptions): Promise<void> {
  const { client, scale, page } = await openNamedAccount(given, options);
  const found = await client.call('account_contracts', page);
  if (options.json === true) return printJson(found);
  printPage(found, scale);
}

async function show(id: string, options: SubmitOptions): Promise<void> {
  idOf(id);
  const client = openClient(options);
  const found = await client.call('contract_get', { id });
  if (options.json === true) return printJson(found);
  const { contract, listing, signed } = found;
  const scale = scaleOf(await client.call('chain_parameters', {}));
  printRows('Contract', contract === null ? [] : [contract], scale);
  printRows('Listing', listing === null ? [] : [listing], scale);
  printSigned('Contract', signed === null ? [] : [signed], scale);
  if (signed?.lossPpm === undefined || signed.lossFee === undefined) return;
  const percent = printMinimal(BigInt(signed.lossPpm), 4);
  const fee = printMinimal(BigInt(signed.lossFee), scale.price);
  printLine(`Line losses: ${percent} % of the energy; the buyer pays the DSO ${fee} per kWh.`);
}

type Signed = NonNullable<Found['signed']>;

/** At the mean of bid and ask, which has one decimal more than a price. */
function printSigned(title: string, signed: readonly Signed[], scale: Scale): void {
  const rows = signed.map((one) => ({ ...one, price: String(BigInt(one.priceSum) * 5n) }));
  printRows(title, rows, { ...scale, price: scale.price + 1 });
}

interface Row {
  readonly id: string;
  readonly state: string;
  readonly market: string;
  readonly period: string;
  readonly seller: string;
  readonly buyer: string;
  readonly energyWh: string;
  readonly price: string;
  readonly source?: string | undefined;
}

function printPage(page: ResultOf<'account_contracts'>, scale: Scale): void {
  const open = page.listings.filter(({ state }) => state !== 'CONTRACT');
  if (page.contracts.length + page.signed.length + open.length === 0) printLine('Contracts: none');
  printRows('Contracts', page.contracts, scale);
  printSigned('Signed contracts', page.signed, scale);
  printRows('Listings', open, scale);
  printMore(page);
}

function printRows(title: string, rows: readonly Row[], scale: Scale): void {
  printTable(title, rows, [
    { title: 'id', of: (c) => c.id },
    { title: 'state', of: (c) => c.state.toLowerCase() },
    { title: 'market', of: (c) => c.market },
    { title: 'period', of: (c) => c.period, right: true },
    { title: 'seller', of: (c) => addGivenName(c.seller) },
    { title: 'buyer', of: (c) => addGivenName(c.buyer) },
    { title: 'kWh', of: (c) => printMinimal(BigInt(c.energyWh), ENERGY_DECIMALS), right: true },
    { title: 'price', of: (c) => printMinimal(BigInt(c.price), scale.price), right: true },
    ...(rows.some(({ source }) => source !== undefined)
      ? [{ title: 'source', of: (c: Row) => c.source ?? '-' }]
      : []),
  ]);
}
