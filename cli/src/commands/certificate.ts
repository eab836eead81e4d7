// `busbar certificate list|show|transfer|retire`: green certificates, 1,000 kWh each, with the
// meters and periods that they come from.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { accountOfKey } from '../../../operator/src/participant/accountPage.js';
import { wholeOf } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { printFound, printJson, printLine, printTable } from '../../../platform/src/print.js';
import { sends } from '../sends.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';
import { resolveAccount } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';
import { ACCOUNT_HELP } from '../options/account.js';

interface ListOptions extends NodeOptions {
  readonly key?: string;
  readonly all?: boolean;
  readonly proof?: boolean;
  readonly cursor?: string;
  readonly json?: boolean;
}

export function register(program: Command): void {
  const certificate = program.command('certificate');
  withNode(certificate.command('list'))
    .description(
      "list an account's certificates, and its guarantees of origin that are not yet in one",
    )
    .argument('[account]', `${ACCOUNT_HELP}; default: that of --key, or your home's`)
    .option('--key <file>', 'key file of the account')
    .option('--all', 'list the certificates of all accounts')
    .option('--proof', 'include proofs (needs --json)')
    .option(
      '--cursor <cursor>',
      'show the next page, using the cursor that the previous page printed',
    )
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar certificate list --key home.json --dir ./net')
    .action(list);
  withNode(certificate.command('show'))
    .description(
      'show a certificate, with the meters and periods in which its energy was generated',
    )
    .argument('<serial>', 'number of the certificate')
    .option('--proof', 'include proofs (needs --json)')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar certificate show 17 --dir ./net')
    .action(show);
  withSubmit(certificate.command('transfer'))
    .description('transfer a certificate to another account')
    .argument('<serial>', 'number of the certificate')
    .argument('<account>', `recipient: ${ACCOUNT_HELP}`)
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar certificate transfer 17 bb1... --key home.json --dir ./net --wait',
    )
    .action(
      sends('transferCertificate', {
        read: { to: (typed) => resolveAccount(typed.account ?? '', typed) },
        about: ({ serial = '' }, { to }) => ({ serial, to: printAccount(to) }),
      }),
    );
  withSubmit(certificate.command('retire'))
    .description("claim a certificate's clean energy; a certificate can be claimed only once")
    .argument('<serial>', 'number of the certificate')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar certificate retire 17 --key home.json --dir ./net --wait',
    )
    .action(sends('retireCertificate', { about: ({ serial = '' }) => ({ serial }) }));
}

type Listed = ResultOf<'certificate_list'>;

async function list(given: string | undefined, options: ListOptions): Promise<void> {
  const client = openClient(options);
  const whose = async (): Promise<string> => {
    if (given !== undefined) return printAccount(await resolveAccount(given, options, 'read'));
    const parameters = await client.call('chain_parameters', {});
    return accountOfKey({ client, parameters }, options);
  };
  if (options.all === true && (given ?? options.key) !== undefined)
    throw new ProtocolError('USAGE', 'give either an account or --all');
  const { cursor } = options;
  const page = await client.call('certificate_list', {
    ...(options.all !== true && { account: await whose() }),
    ...(cursor !== undefined && { cursor }),
    ...(options.proof === true && { proof: true }),
  });
  if (options.json === true) return printJson(page);
  printList(page);
}

function printList({ certificates, labels, made, retired, cursor }: Listed): void {
  if (labels !== null) {
    const { made: own, held, owed } = labels;
    printLine(
      `guarantees of origin: ${held} kWh bought, ${own} kWh generated and not sold, ${owed} ` +
        'kWh owed',
    );
  }
  printFound('Certificates', certificates, [
    { title: 'serial', of: (c) => c.serial, right: true },
    { title: 'state', of: (c) => c.state },
    { title: 'kWh', of: (c) => c.kwh, right: true },
    { title: 'made', of: (c) => new Date(Number(c.madeMs)).toISOString() },
    { title: 'meters', of: (c) => String(new Set(c.origin.map((o) => o.meter)).size), right: true },
    { title: 'owner', of: (c) => addGivenName(c.owner) },
  ]);
  printLine(`certificates on the chain: ${made} created, ${retired} retired`);
  if (cursor !== undefined) printLine(`more results: --cursor ${cursor}`);
}

async function show(serial: string, options: ListOptions): Promise<void> {
  const client = openClient(options);
  const found = await client.call('certificate_list', {
    serial: String(wholeOf(serial, 'serial')),
    ...(options.proof === true && { proof: true }),
  });
  if (options.json === true) return printJson(found);
  for (const { serial: number, owner, state, kwh, origin } of found.certificates) {
    printLine(`certificate ${number}  ${kwh} kWh  ${state}  ${owner}`);
    printTable('Origin', origin, [
      { title: 'meter', of: (o) => o.number },
      { title: 'source', of: (o) => o.source ?? '' },
      { title: 'market', of: (o) => o.market },
      { title: 'period', of: (o) => o.period, right: true },
      { title: 'kWh from', of: (o) => o.from, right: true },
      { title: 'to', of: (o) => o.to, right: true },
      { title: 'account of the meter', of: (o) => o.meter },
    ]);
  }
}
