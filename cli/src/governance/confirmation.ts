// `busbar validator verifiers`, `countersign` and `credit`: shows which periods the households have
// confirmed, and proposes to change how they take part (confirmation 1; consensus 8.5p).
import { equalBytes } from '../../../core/src/bytes.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import { supports } from '../../../core/src/rules.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import { SETUP_CHAIN } from '../../../operator/src/genesis/setupMarket.js';
import { openNode, propose } from './proposal.js';
import { printDiagnostic, printJson, printLine, printTable } from '../../../platform/src/print.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { TxKind } from '../../../core/src/tx.js';
import { resolveAccount } from '../accounts/resolve.js';
import { submitAndPrint } from '../printing/submit.js';
import {
  accountAt,
  type Actor,
  type NewTx,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { formatCount } from '../../../core/src/plural.js';

type Draw = ResultOf<'chain_confirmation'>['periods'][number];

/** More than the 24 quarter hours that can wait for the next checkpoint. */
const SHOWN_PERIODS = 32;
const MAX_NAMED = 4;

const formatTime = (ms: string): string =>
  new Date(Number(ms)).toISOString().slice(0, 16).replace('T', ' ');

function describeVerifiers({ verifiers }: Draw): string {
  const named = verifiers
    .slice(0, MAX_NAMED)
    .map(
      ({ account, weightPpm, hasSigned }) =>
        `${account.slice(0, 10)}... (${printFixed(BigInt(weightPpm) / 10_000n, 2)})` +
        (hasSigned ? '*' : ''),
    );
  const more = verifiers.length > MAX_NAMED ? ` and ${verifiers.length - MAX_NAMED} more` : '';
  return named.join(', ') + more || 'nobody was on the roster';
}

export async function showVerifiers(options: NodeOptions & { json?: boolean }): Promise<void> {
  const found = await openClient(options).call('chain_confirmation', {
    periods: `${SHOWN_PERIODS}`,
  });
  if (options.json === true) return printJson(found);
  const { checkpointMinutes, checkpoint, candidates, confirmed, settled, periods } = found;
  if (checkpointMinutes === '0')
    return printLine(
      'Households do not countersign. To propose it: busbar validator countersign on',
    );
  printLine(
    `Households on today's roster: ${candidates}. They sign every ` +
      `${formatCount(checkpointMinutes, 'minute')}.`,
  );
  printLine(
    `By the operator's count, ${confirmed} of ${settled} periods since yesterday are confirmed.`,
  );
  if (checkpoint !== null)
    printLine(
      `Periods settled after ${formatTime(checkpoint.time)} UTC wait for the next checkpoint.`,
    );
  printTable<Draw>('Newest periods', periods, [
    { title: 'from (UTC)', of: ({ start }) => formatTime(start) },
    { title: 'status', of: ({ isConfirmed }) => (isConfirmed ? 'confirmed' : 'final') },
    {
      title: 'signed',
      of: ({ verifiers }) =>
        `${verifiers.filter((one) => one.hasSigned).length} of ${verifiers.length}`,
      right: true,
    },
    { title: 'drawn (weight); * has signed', of: describeVerifiers },
  ]);
}

/** Opens the node's key to send a kind of rules version 8. Throws NOT_SUPPORTED. */
export async function openNodeFor(options: SubmitOptions, kind: TxKind): Promise<Actor> {
  const actor = await openNode(options);
  if (hasKind(actor.parameters, kind)) return actor;
  throw new ProtocolError(
    'NOT_SUPPORTED',
    'this needs rules version 8: see busbar upgrade propose --help',
  );
}

export async function proposeCountersigning(text: string, options: SubmitOptions): Promise<void> {
  const { max } = CONSENSUS_RANGES.checkpointMinutes;
  const given =
    text === 'on' ? `${SETUP_CHAIN.consensus.checkpointMinutes}` : text === 'off' ? '0' : text;
  const minutes = /^\d{1,4}$/.test(given) ? Number(given) : -1;
  if (minutes < 0 || minutes > max)
    throw new ProtocolError(
      'USAGE',
      `give on, off, or the minutes between two checkpoints, up to ${max}`,
    );
  const actor = await openNodeFor(options, 'countersigning');
  // A resting home looks at the chain once a period, and would miss shorter checkpoints.
  const periodsMs = actor.parameters.markets.map(({ periodMs }) => Number(periodMs));
  const min = Math.ceil(Math.max(...periodsMs) / MINUTE_MS);
  if (minutes > 0 && minutes < min)
    throw new ProtocolError(
      'USAGE',
      `homes sign at most once a period: give at least ${formatCount(min, 'minute')}`,
    );
  const tx = {
    kind: 'countersigning',
    body: { market: '', minutes },
    about: { minutes: `${minutes}` },
  } as const;
  await propose(actor, tx, options);
}

/** Ends the loan of the household that signs. Throws NOT_FOUND if the machine has none from it. */
async function endLoan(actor: Actor, tx: NewTx<'lendCredit'>, options: SubmitOptions) {
  try {
    await submitAndPrint(actor, tx, options);
  } catch (error) {
    if (!(error instanceof ProtocolError) || error.code !== 'NOT_FOUND') throw error;
    throw new ProtocolError(
      'NOT_FOUND',
      "that machine does not use this household's credit: see busbar validator list",
    );
  }
  printDiagnostic('The loan ends without a vote.');
}

/** Without `household`, the one that signs lends its own credit. */
export async function proposeCredit(
  name: string,
  household: string | undefined,
  options: SubmitOptions,
): Promise<void> {
  const actor = await openNodeFor(options, 'lendCredit');
  const { validators } = await actor.client.call('chain_validators', {});
  const validator = validators.find((one) => one.name === name)?.id;
  const machine = await resolveAccount(validator ?? name, options, 'machine');
  const isEnd = household === 'none';
  const named = household && !isEnd ? await resolveAccount(household, options) : actor.account;
  const body = { market: '', machine, household: isEnd ? machine : named };
  const about = { machine: name, household: isEnd ? household : printAccount(named) };
  const tx = { kind: 'lendCredit', body, about } as const;
  const isHousehold = (await accountAt(actor.client, actor.account))?.roles.includes('prosumer');
  if (supports(Number(actor.parameters.version), 'householdLendsCredit')) {
    if (isEnd && isHousehold) return endLoan(actor, tx, options);
    if (!isEnd && !(isHousehold && equalBytes(named, actor.account)))
      throw new ProtocolError(
        'NOT_ALLOWED',
        'only a household can lend its credit. Ask it to run this on its own computer: ' +
          `busbar validator credit ${printAccount(machine)}`,
      );
  } else if (isHousehold && !validators.some(({ id }) => id === printAccount(actor.account)))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      'before rules version 9, only a validator can begin or end a loan: ask your operator',
    );
  await propose(actor, tx, options);
}
