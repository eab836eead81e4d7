// `busbar meter bind`: binds a meter to a household and describes it.
import {
  type AccountId,
  accountIdOf,
  type PublicKey,
  printAccount,
} from '../../../core/src/ids.js';
import {
  createBinding,
  type NumberOptions,
  prepareNumber,
} from '../../../community/src/members/chainNumber.js';
import {
  type FactOptions,
  factsIn,
  isDescribed,
  meterNumberIn,
} from '../../../community/src/members/meterBinding.js';
import { energyIn } from '../../../operator/src/arguments.js';
import { accountNamed, type GivenKey, givenKey } from '../../../operator/src/keys/keyInfo.js';
import {
  type Actor,
  bytesOf,
  openCentre,
  type SubmitOptions,
  submitAndPrint,
  submitTx,
} from '../../../operator/src/signing/submit.js';

export interface BindOptions extends SubmitOptions, GivenKey, FactOptions, NumberOptions {
  readonly number: string;
  readonly market: string;
  readonly import: string;
  readonly export: string;
}

/** Nothing is said of the meter unless something was typed. */
export async function bindMeter(whose: string, options: BindOptions): Promise<void> {
  const number = meterNumberIn(options.number);
  const actor = await openCentre(options);
  const participant = accountNamed(whose, actor.chainId);
  const facts = isDescribed(options) ? factsIn(actor, options, 'unknown') : undefined;
  const isNamed = options.publicKey !== undefined || options.keyOf !== undefined;
  const before = isNamed ? undefined : await meterBefore(actor, participant);
  const meterKey = before?.publicKey ?? givenKey(options);
  const body = {
    market: options.market || (before?.market ?? ''),
    participant,
    meterKey,
    importWh: energyIn(options.import, 'import'),
    exportWh: energyIn(options.export, 'export'),
  };
  const account = before?.account ?? printAccount(accountIdOf(actor.chainId, meterKey));
  const about = { account, participant: printAccount(participant), number };
  const onChain = await prepareNumber(actor, { account: about.participant, number }, options);
  // What is said of a meter needs the meter, and only a final hash counts as bound.
  const wait = facts !== undefined || onChain.numberHash !== undefined || options.wait === true;
  await submitAndPrint(
    actor,
    { about, ...createBinding(actor, onChain, body) },
    { ...options, wait },
  );
  if (facts === undefined) return;
  const described = { market: '', participant, ...facts };
  await submitTx(actor, { kind: 'describeMeter', body: described }, options);
}

/** Key and market of the meter that a home had, for the one that takes its place. */
async function meterBefore({ client }: Actor, home: AccountId) {
  const { meter } = await client.call('account_get', { account: printAccount(home) });
  if (meter === null) return undefined;
  const { publicKey } = await client.call('account_get', { account: meter.id });
  if (publicKey === null) return undefined;
  const key = bytesOf(publicKey) as PublicKey;
  return { account: meter.id, publicKey: key, market: meter.previousMarket };
}
