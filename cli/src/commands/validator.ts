// `busbar validator`: who validates, and how the node of a household joins them, leaves them or
// gets another key (consensus 8.5d). Each of these is a proposal, on which the validators vote.
import type { Command } from 'commander';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { consentBytes } from '../../../core/src/changes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIdOf, type AccountId, parseAccount, printAccount } from '../../../core/src/ids.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { consentIn, consentText, openHousehold } from '../../../operator/src/governance/credit.js';
import { accountNamed } from '../../../operator/src/signing/keyInfo.js';
import { type KeyOptions, openSigner } from '../../../operator/src/signing/keystore.js';
import { ownNode } from '../../../operator/src/connection/ownNode.js';
import { printJson, printLine, printTable } from '../../../operator/src/print.js';
import { openNode, propose } from '../../../operator/src/governance/proposal.js';
import { accountAt, type Actor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withNode } from '../options/node.js';
import { withKey, withSubmit } from '../options/signing.js';

const APPLY_HELP = `
Run it on the machine of the node: --config or --dir finds the key. A centre has admitted the node
before (busbar admit --role full). With --credit the credit of your household counts; a default of
your home in the market then costs its node the duty. The household says yes to that beforehand.

Example, at home and then on the machine of the node:
  $ busbar validator consent oak.json --dir home
  $ busbar validator apply --organisation "Oak family" --credit bb1...:... --config node.toml`;

const KEY_HELP = `
Once the validators have approved it, stop the node, set keys.file in node.toml to the new key, and
start it again. The old key is needed for nothing more.

Example:
  $ busbar keys new new.json
  $ busbar validator key new.json --config node.toml`;

export function register(program: Command): void {
  const validator = program
    .command('validator')
    .description('who validates; join the validators, leave them, or change a key');
  withNode(validator.command('list'))
    .description('show the validators, their credit and whose it is')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar validator list --config node.toml')
    .action(list);
  withSubmit(validator.command('apply'))
    .description('propose that this node becomes a validator')
    .option('--name <name>', 'name of the validator; default: that of the node')
    .option('--organisation <name>', 'whose it is; default: the name')
    .option('--credit <text>', 'the credit of a household, as validator consent printed it')
    .addHelpText('after', APPLY_HELP)
    .action(apply);
  withKey(withNode(validator.command('consent')))
    .description('let a validator count on the credit of your household')
    .argument('<account>', 'account of the node (bb1...), or its key file')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar validator consent oak.json --dir home')
    .action(consent);
  withSubmit(validator.command('leave'))
    .description('propose that a validator leaves: this node, or one that is silent')
    .argument('[validator]', 'its name or account; default: this node')
    .requiredOption('--reason <text>', 'public reason, at most 64 characters')
    .option('--allow-small', 'fewer than four may stay, so that none of them may fail')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar validator leave v3 --reason "machine is gone" --config node.toml',
    )
    .action(leave);
  withSubmit(validator.command('key'))
    .description('propose that another key takes the place of that of this validator')
    .argument('<file>', 'the new key file')
    .option('--new-password-file <file>', 'file with the password of the new key')
    .addHelpText('after', KEY_HELP)
    .action(newKey);
}

type View = ResultOf<'chain_validators'>['validators'][number];

async function list({ json, ...options }: NodeOptions & { json?: boolean }): Promise<void> {
  const { validators } = await openClient(options).call('chain_validators', {});
  if (json === true) return printJson({ validators });
  printTable<View>('Validators', validators, [
    { title: 'name', of: ({ name }) => name },
    { title: 'of', of: ({ organisation }) => organisation },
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
  if (name === undefined) throw new ProtocolError('USAGE', 'which name? Give --name');
  const { organisation = name, credit } = options;
  const given = credit === undefined ? undefined : consentIn(credit);
  const actor = await openNode(options);
  if ((await accountAt(actor.client, actor.account)) === undefined)
    throw new ProtocolError(
      'UNKNOWN_ACCOUNT',
      'the chain does not know this key: ask a centre to admit it with busbar admit --role full',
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
  return ` It is ${holder.name}, which has to leave first: ${command}`;
}

type ConsentOptions = NodeOptions & KeyOptions & { readonly json?: boolean };

async function consent(account: string, options: ConsentOptions): Promise<void> {
  const household = await openHousehold(options);
  const validator = accountNamed(account, household.chainId);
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
  const validator = who === undefined ? actor.account : await validatorNamed(actor, who);
  const body = { market: '', validator, reason, allowSmall };
  const about = { validator: printAccount(validator) };
  try {
    await propose(actor, { kind: 'leave', body, about }, options);
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== 'SET_SMALL') throw error;
    throw new ProtocolError(error.code, `${error.message} Give --allow-small`);
  }
}

async function validatorNamed({ client }: Actor, who: string): Promise<AccountId> {
  if (who.startsWith('bb1')) return parseAccount(who);
  const { validators } = await client.call('chain_validators', {});
  const [found, ...others] = validators.filter(({ name }) => name === who);
  if (found !== undefined && others.length === 0) return parseAccount(found.id);
  const why = found === undefined ? `no validator has the name ${who}` : `several are named ${who}`;
  throw new ProtocolError('NO_VALIDATOR', `${why}: see busbar validator list`);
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
