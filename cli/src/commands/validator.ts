// `busbar validator`: who validates, and how the node of a household joins them, leaves them or
// gets another key (consensus 8.5d). Each of these is a proposal, on which the validators vote.
import type { Command } from 'commander';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { consentBytes } from '../../../core/src/changes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIdOf, type AccountId, parseAccount, printAccount } from '../../../core/src/ids.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { consentIn, consentText, openHousehold } from '../../../operator/src/governance/credit.js';
import { proposeCountersigning, proposeCredit, showVerifiers } from '../governance/confirmation.js';
import { proposeElection, showElection } from '../governance/election.js';
import { type KeyOptions, openSigner } from '../../../operator/src/keys/keystore.js';
import { ownNode } from '../../../operator/src/connection/ownNode.js';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { openNode, propose } from '../governance/proposal.js';
import { accountAt, type Actor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';
import { resolveAccount } from '../accounts/resolve.js';
import { addGivenName } from '../../../operator/src/givenNames.js';
import { ACCOUNT_HELP } from '../options/account.js';

const APPLY_HELP = `
Run the command on the node's machine, where --config or --dir finds the key. A trading centre must
first have admitted the node ("busbar admit --role full"). With --credit, the validator uses your
household's credit, so defaults by your home in the market can stop the node from being drawn for
committees. The household must first agree with "busbar validator consent".

Example, at home and then on the machine of the node:
  $ busbar validator consent oak.json --dir home
  $ busbar validator apply --organisation "Oak family" --credit bb1...:... --config node.toml`;

const PROMOTE_HELP = `
A community with one validator needs three full nodes, all online. Nothing has to be typed on those
machines. Later promotions need the approval of the validators, like any other proposal.

Example:
  $ busbar validator promote --dir community`;

const KEY_HELP = `
Once the validators have approved the proposal, stop the node, set keys.file in node.toml to the new
key, and start the node again. The old key is then no longer needed.

Example:
  $ busbar keys new new.json
  $ busbar validator key new.json --config node.toml`;

export function register(program: Command): void {
  const validator = program.command('validator');
  withNode(validator.command('list'))
    .description('list the validators, with their credit and organisation')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar validator list --config node.toml')
    .action(list);
  withSubmit(validator.command('apply'))
    .description('propose that this node becomes a validator')
    .option('--name <name>', 'name of the validator; default: that of the node')
    .option(
      '--organisation <name>',
      "organisation that runs the validator; default: the validator's name",
    )
    .option(
      '--credit <text>',
      "a household's consent to use its credit, as printed by validator consent",
    )
    .addHelpText('after', APPLY_HELP)
    .action(apply);
  withSubmit(validator.command('promote'))
    .description("make neighbours' full nodes validators, all in one step; run it on the centre")
    .argument('[machines...]', 'names of the machines; default: all full nodes')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', PROMOTE_HELP)
    .action(async (names: string[], options: SubmitOptions) => {
      const { promoteMachines } = await import('../neighbours/promote.js');
      await promoteMachines(names, options);
    });
  withKey(withNode(validator.command('consent')))
    .description("allow a validator to use your household's credit")
    .argument('<account>', 'account of the node (bb1...), or its key file')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar validator consent oak.json --dir home')
    .action(consent);
  withSubmit(validator.command('leave'))
    .description('propose to remove a validator: this node, or one that has stopped voting')
    .argument('[validator]', 'name or account of the validator; default: this node')
    .requiredOption('--reason <text>', 'public reason, at most 64 characters')
    .option(
      '--allow-small',
      'allow fewer than four validators to remain, although the chain then stops if one fails',
    )
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar validator leave v3 --reason "machine is gone" --config node.toml',
    )
    .action(leave);
  withSubmit(validator.command('key'))
    .description('propose a new key for this validator')
    .argument('<file>', 'the new key file')
    .option('--new-password-file <file>', 'file with the password of the new key')
    .addHelpText('after', KEY_HELP)
    .action(newKey);
  registerSuccession(validator);
  registerElection(validator);
  registerConfirmation(validator);
}

const UNCHECKED = 'do not check that the machine is connected to this node and up to date';

const REPLACE_HELP = `
The new machine must have joined with a neighbour's invitation, and be running. A name is the one in
the console, a label such as machine-2, or an account.

Example:
  $ busbar validator replace machine-3 machine-5`;

const TAKE_OVER_HELP = `
Run it on the machine that is to become the centre, and again once the validators have approved.
Among four or more validators, the old centre's vote is not needed. A machine that is no validator
also takes its place as one.

Example:
  $ busbar validator take-over`;

const HAND_OVER_HELP = `
Prefer "busbar validator take-over" on the new centre, which also creates its key for the grid.
A key without an account is admitted by the handover itself.

Example:
  $ busbar validator hand-over machine-2`;

function registerSuccession(validator: Command): void {
  withSubmit(validator.command('replace'))
    .description('propose that a machine takes the place of a validator')
    .argument('<old>', 'name of the validator that leaves')
    .argument('<new>', 'name of the machine that joins')
    .option('--yes', 'do not ask for confirmation')
    .option('--unchecked', UNCHECKED)
    .addHelpText('after', REPLACE_HELP)
    .action(async (old: string, next: string, options: SubmitOptions) => {
      await (await import('../neighbours/replace.js')).replaceMachine(old, next, options);
    });
  withSubmit(validator.command('take-over'))
    .description("propose that this machine takes over the centre's role, and then set it up")
    .option('--yes', 'do not ask for confirmation')
    .option('--grid', "also take the grid's role; default: if setup gave it to the centre")
    .option('--no-grid', "leave the grid's key as it is")
    .addHelpText('after', TAKE_OVER_HELP)
    .action(async (options: SubmitOptions) => {
      await (await import('../neighbours/handOver.js')).takeOver(options);
    });
  withSubmit(validator.command('hand-over'))
    .description("propose to give the centre's role to another machine or key")
    .argument('[machine]', 'name of the machine')
    .option('--public-key <hex>', 'key of the new centre, instead of a name')
    .option('--key-of <file>', 'key file to read the public key from, instead of --public-key')
    .option('--grid-key <hex>', 'a new public key for the grid; default: it keeps its key')
    .option('--yes', 'do not ask for confirmation')
    .option('--unchecked', UNCHECKED)
    .addHelpText('after', HAND_OVER_HELP)
    .action(async (name: string | undefined, options: SubmitOptions) => {
      await (await import('../neighbours/handOver.js')).handOver(name, options);
    });
}

const ELECT_HELP = `
At the end of each term, the validator whose household has the least import without guarantees of
origin is elected. It proposes blocks before the centres, and so earns the block grants.

Example:
  $ busbar validator elect quarter --config node.toml`;

function registerElection(validator: Command): void {
  withNode(validator.command('election'))
    .description('show which validator is elected to propose first, and how the others stand')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar validator election --config node.toml')
    .action(showElection);
  withSubmit(validator.command('elect'))
    .description('propose to begin, change or end the election of the first proposer')
    .argument('<term>', 'quarter, a number of hours, or off')
    .option('--min-kwh <n>', "least metered energy of a candidate's household; default: 100")
    .addHelpText('after', ELECT_HELP)
    .action(proposeElection);
}

const COUNTERSIGN_HELP = `
Homes then check each period's tally and countersign the history, in place of voting on deliveries.
A home that finds a fault stops bidding until its owner accepts. Without the layout sheets, homes
check only their own bills and the history. A new community has this on.

Example:
  $ busbar validator countersign on --config node.toml`;

const CREDIT_HELP = `
The household's credit and record then give the machine its weight in the draw of validators, and
the machine's wrong votes reset the household's discount on penalties. For a full node this holds
from its promotion. From rules version 9, the household runs the command and the validators approve;
with none, it ends the loan without a vote. On older chains a validator names the household.

Example, on the household's computer:
  $ busbar validator credit machine-2 --dir home
  $ busbar validator credit machine-2 none --dir home`;

function registerConfirmation(validator: Command): void {
  withNode(validator.command('verifiers'))
    .description('show which periods the households have confirmed, and who was drawn')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar validator verifiers --config node.toml')
    .action(showVerifiers);
  withSubmit(validator.command('countersign'))
    .description('propose that households begin or stop to countersign')
    .argument('<interval>', 'on (every 360 minutes), a number of minutes, or off')
    .addHelpText('after', COUNTERSIGN_HELP)
    .action(proposeCountersigning);
  withSubmit(validator.command('credit'))
    .description("lend a household's credit to a neighbour's machine, or end the loan")
    .argument('<machine>', 'its name or account')
    .argument('[household]', `${ACCOUNT_HELP}; or none; default: the household that signs`)
    .addHelpText('after', CREDIT_HELP)
    .action(proposeCredit);
}

type View = ResultOf<'chain_validators'>['validators'][number];

async function list({ json, ...options }: NodeOptions & { json?: boolean }): Promise<void> {
  const { validators } = await openClient(options).call('chain_validators', {});
  if (json === true) return printJson({ validators });
  printTable<View>('Validators', validators, [
    { title: 'name', of: ({ name }) => addGivenName(name) },
    { title: 'organisation', of: ({ organisation }) => organisation },
    { title: 'credit', of: ({ credit }) => credit, right: true },
    { title: 'duty', of: dutyOf },
    { title: 'account', of: ({ id }) => id },
  ]);
}

const dutyOf = ({ status, eligible }: View): string =>
  eligible ? 'may be drawn' : status === 'suspended' ? 'suspended' : 'too little credit';

interface ApplyOptions extends SubmitOptions {
  readonly name?: string;
  readonly organisation?: string;
  readonly credit?: string;
}

const NO_BEACON = { beaconKey: new Uint8Array(0), beaconProof: new Uint8Array(0) };

async function apply(options: ApplyOptions): Promise<void> {
  const name = options.name ?? ownNode(options)?.name;
  if (name === undefined)
    throw new ProtocolError('USAGE', 'the validator needs a name: give --name');
  const { organisation = name, credit } = options;
  const given = credit === undefined ? undefined : consentIn(credit);
  const actor = await openNode(options);
  if ((await accountAt(actor.client, actor.account)) === undefined)
    throw new ProtocolError(
      'UNKNOWN_ACCOUNT',
      'this key has no account on the chain: ask a trading centre to admit it with busbar ' +
        'admit --role full',
    );
  const { creditOf, consent: signed } = given ?? { creditOf: undefined, consent: undefined };
  const body = { market: '', name, organisation, ...NO_BEACON, creditOf, consent: signed };
  const about = { name, organisation, creditOf: printAccount(creditOf ?? actor.account) };
  try {
    await propose(actor, { kind: 'join', body, about }, options);
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== 'CREDIT_TAKEN') throw error;
    throw new ProtocolError(error.code, `${error.message}${await holderText(actor, creditOf)}`);
  }
}

/** Which validator has the credit of a household or of this node; empty: it is only just coming. */
async function holderText({ client, account }: Actor, creditOf = account): Promise<string> {
  const { validators } = await client.call('chain_validators', {});
  const ids = [account, creditOf].map(printAccount);
  const holder = validators.find((one) => ids.includes(one.id) || ids.includes(`${one.creditOf}`));
  if (holder === undefined) return '';
  // Its account: a name is what somebody else has chosen, and a shell would read it.
  const command = `busbar validator leave ${holder.id} --reason "..."`;
  return ` The conflict is with validator ${holder.name}, which must leave first: ${command}`;
}

type ConsentOptions = NodeOptions & KeyOptions & { readonly json?: boolean };

async function consent(account: string, options: ConsentOptions): Promise<void> {
  const household = await openHousehold(options);
  const validator = await resolveAccount(account, options, 'machine');
  const credit = consentText(household, validator);
  if (options.json === true) return printJson({ validator: printAccount(validator), credit });
  printLine(credit);
}

interface LeaveOptions extends SubmitOptions {
  readonly reason: string;
  readonly allowSmall?: boolean;
}

async function leave(who: string | undefined, options: LeaveOptions): Promise<void> {
  const { reason, allowSmall = false } = options;
  const actor = await openNode(options);
  const validator = who === undefined ? actor.account : await validatorNamed(actor, who, options);
  const body = { market: '', validator, reason, allowSmall };
  const about = { validator: printAccount(validator) };
  try {
    await propose(actor, { kind: 'leave', body, about }, options);
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== 'SET_SMALL') throw error;
    throw new ProtocolError(error.code, `${error.message} To proceed anyway, give --allow-small`);
  }
}

async function validatorNamed(
  { client }: Actor,
  who: string,
  options: NodeOptions,
): Promise<AccountId> {
  if (who.startsWith('bb1')) return parseAccount(who);
  const { findNamed, listNamedValidators } = await import('../neighbours/names.js');
  const validators = await listNamedValidators(client, options);
  return parseAccount(findNamed(validators, who, 'validator').account);
}

async function newKey(
  file: string,
  options: SubmitOptions & { readonly newPasswordFile?: string },
): Promise<void> {
  const actor = await openNode(options);
  const { newPasswordFile: passwordFile } = options;
  const password = passwordFile === undefined ? {} : { passwordFile };
  const signer = await openSigner({ key: file, ...password }, actor.parameters.demo);
  const { chainId, account } = actor;
  const signed = signer.sign(consentBytes(chainId, 'newKey', account));
  const { publicKey } = signer;
  const body = { market: '', publicKey, ...NO_BEACON, consent: signed };
  const about = { newAccount: printAccount(accountIdOf(chainId, publicKey)) };
  await propose(actor, { kind: 'newKey', body, about }, options);
}
