// What `busbar tie` does: propose, list, relay, square and close (docs/operators/ties.md).
import { setTimeout as sleep } from 'node:timers/promises';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { referenceOf } from '../../../bills/src/payment/reference.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { moneyIn, priceIn, parsePower } from '../../../operator/src/arguments.js';
import { submitTiePayment } from '../../../community/src/bank/tiePayment.js';
import { useAnyRegister } from '../../../community/src/office/anyRegister.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import {
  ENERGY_DECIMALS,
  moneyOf,
  type NodeOptions,
  openClient,
  type Parameters,
  scaleOf,
  formatMoney,
} from '../../../operator/src/connection/client.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import { Faults, OUTAGES, type ServiceOptions } from '../../../operator/src/participant/service.js';
import { SHOWN_DIGITS } from '../../../operator/src/governance/changeList.js';
import {
  confirmProposal,
  openNode,
  type PreviewOptions,
  printUnsent,
  propose,
} from '../governance/proposal.js';
import {
  type JsonOption,
  printDiagnostic,
  printFound,
  printJson,
  printLine,
} from '../../../platform/src/print.js';
import { openSigner } from '../../../operator/src/keys/keystore.js';
import {
  type Actor,
  type NewTx,
  openCentre,
  type SubmitOptions,
  submitTx,
} from '../../../operator/src/signing/submit.js';
import {
  computePeerAccount,
  isLocalTie,
  nameRegion,
  type Region,
  type TieView,
} from '../../../operator/src/ties/ends.js';
import {
  buildTieProposal,
  computeCoveringFee,
  findMarket,
  type TieTerms,
} from '../../../operator/src/ties/proposal.js';
import { startRelay } from '../../../operator/src/ties/relay.js';

export interface TieOptions extends SubmitOptions {
  readonly market?: string;
}

export interface PeerOptions {
  readonly peerRpc?: string;
  readonly peerToken?: string;
  readonly peerDir?: string;
}

export interface ProposeOptions extends TieOptions, PeerOptions, PreviewOptions {
  readonly peerMarket?: string;
  readonly export: string;
  readonly import: string;
  readonly fee: string;
  readonly peerFee?: string;
  readonly limit: string;
  readonly newCheckpoint?: boolean;
}

export interface SquareOptions extends TieOptions {
  readonly paid?: string;
  readonly received?: string;
  readonly day: string;
  readonly number?: number;
  readonly force?: boolean;
}

/** Real ms between two attempts to reach the relay's own node. */
const RECONNECT_MS = 1000;

function openPeer({ peerRpc, peerToken, peerDir }: PeerOptions): RpcClient | undefined {
  if (peerDir !== undefined) return openClient({ dir: peerDir });
  if (peerRpc === undefined) return undefined;
  if (!/^https?:/.test(peerRpc) || !URL.canParse(peerRpc) || peerToken === undefined)
    throw new ProtocolError('USAGE', '--peer-rpc: expected an http URL, with --peer-token');
  const client = openClient({ rpc: peerRpc, token: peerToken });
  const blamePeer = (error: unknown): never => {
    if (!(error instanceof ProtocolError) || error.code !== 'RPC_TOKEN') throw error;
    throw new ProtocolError('RPC_TOKEN', `--peer-token: ${error.message}`);
  };
  return { ...client, call: (method, params) => client.call(method, params).catch(blamePeer) };
}

function chooseMarket({ name, markets }: Parameters, named: string | undefined, option: string) {
  const ids = markets.map(({ id }) => id);
  const id = named ?? (ids.length === 1 ? ids[0] : undefined);
  if (id !== undefined && ids.includes(id)) return id;
  throw new ProtocolError(
    named === undefined ? 'USAGE' : 'UNKNOWN_MARKET',
    `${option}: name one of the markets of ${name}: ${ids.join(', ')}`,
  );
}

/** One end, or both ends of a tie within this chain if no market is named. */
async function findEnds(client: RpcClient, name: string, market: string | undefined) {
  const { ties } = await client.call('tie_list', {});
  const [end, ...others] = ties.filter(
    (one) => one.tie === name && one.market === (market ?? one.market),
  );
  if (end === undefined)
    throw new ProtocolError('UNKNOWN_TIE', `unknown tie ${name}; busbar tie list shows the ties`);
  const [other] = others;
  const isPair =
    others.length === 1 &&
    other?.peerChain === end.peerChain &&
    [other.market, other.peerMarket].join() === [end.peerMarket, end.market].join();
  if (other !== undefined && !isPair)
    throw new ProtocolError('USAGE', `several markets have a tie ${name}: give --market`);
  return { end, other };
}

/** Within one chain, the other end needs a proposal of its own. */
async function proposeEnds<K extends 'tie' | 'closeTie' | 'writeOffTie'>(
  actor: Actor,
  [own, other]: readonly [NewTx<K>, NewTx<K> | undefined],
  options: SubmitOptions,
): Promise<void> {
  if (other === undefined) return propose(actor, own, options);
  const { id } = await submitTx(actor, other, options);
  await propose(actor, { ...own, about: { ...own.about, peerProposal: id } }, options);
  printDiagnostic(
    `The same holds for the proposal ${id.slice(0, SHOWN_DIGITS)}, for ${other.body.market}.`,
  );
}

function warnOfFee(own: Region, peer: Region, { fee, importW }: TieTerms): void {
  if (importW > 0n && fee >= findMarket(own).params.retail)
    printDiagnostic(
      `warning: the fee is not below the retail price of ${nameRegion(own)}, ` +
        'so nobody there can buy over the tie.',
    );
  const covering = computeCoveringFee(own, peer);
  if (importW === 0n || fee >= covering) return;
  const { currency } = own.parameters.money;
  const price = `${printMinimal(covering, scaleOf(own.parameters).price)} ${currency}`;
  printDiagnostic(
    `warning: the tariffs of ${nameRegion(own)} are up to ${price} per kWh above those of ` +
      `${nameRegion(peer)}. With a lower fee than that, households gain by trading grid energy ` +
      "over the tie, at the grid operator's cost.",
  );
}

export async function proposeTie(tie: string, options: ProposeOptions): Promise<void> {
  const actor = await openNode(options);
  const { parameters, scale } = actor;
  const client = openPeer(options) ?? actor.client;
  const there = await client.call('chain_parameters', {});
  const own = { ...actor, market: chooseMarket(parameters, options.market, '--market') };
  const market = chooseMarket(there, options.peerMarket, '--peer-market');
  const peer = { client, parameters: there, market };
  const isLocal = there.chainId === parameters.chainId;
  if (!isLocal && options.peerFee !== undefined)
    throw new ProtocolError('USAGE', "--peer-fee: the other chain's validators set their own fee");
  const [exportW, importW] = [
    parsePower(options.export, 'export'),
    parsePower(options.import, 'import'),
  ];
  const [fee, limit] = [priceIn(options.fee, scale, 'fee'), moneyIn(options.limit, scale, 'limit')];
  const terms = { tie, exportW, importW, fee, limit };
  const peerFee = priceIn(options.peerFee ?? options.fee, scale, 'peer-fee');
  const peerTerms = { ...terms, exportW: importW, importW: exportW, fee: peerFee };
  const { body, checkpoint } = await buildTieProposal(own, peer, terms);
  const other = isLocal ? await buildTieProposal(peer, own, peerTerms) : undefined;
  warnOfFee(own, peer, terms);
  if (isLocal) warnOfFee(peer, own, peerTerms);
  // A change of terms must not replace the trusted header, or end a freeze, unnoticed.
  const { ties } = await actor.client.call('tie_list', {});
  const isNew = !ties.some((one) => one.tie === tie && one.market === own.market);
  const trusted = isNew || options.newCheckpoint === true ? checkpoint : undefined;
  const about = {
    tie,
    peerChain: there.chainId,
    peerMarket: market,
    ...(trusted && { checkpointHeight: trusted.height, checkpointHash: trusted.hash }),
  };
  if (options.dryRun === true) return printUnsent({ market: own.market, ...about }, options);
  const tx = {
    kind: 'tie',
    body: { ...body, checkpoint: trusted && body.checkpoint },
    about,
  } as const;
  if (trusted !== undefined)
    printDiagnostic(
      `Compare the checkpoint by phone. Its hash is ${trusted.hash}, which the operator of ` +
        `${there.name} reads from: busbar rpc chain_header '{"height":"${trusted.height}"}'`,
    );
  if (!parameters.demo)
    await confirmProposal(`Contracts over the tie ${tie} cannot be taken back.`, options);
  await proposeEnds(actor, [tx, other && { kind: 'tie', body: other.body }], options);
}

export async function closeTie(
  tie: string,
  options: TieOptions & { readonly writeOff?: boolean; readonly yes?: boolean },
): Promise<void> {
  const actor = await openNode(options);
  needKind(actor, 'tie');
  const { end, other } = await findEnds(actor.client, tie, options.market);
  const isWriteOff = options.writeOff === true;
  const [first, second] = [end, ...(other ? [other] : [])]
    .filter((one) => (isWriteOff ? Number(one.openLocks) > 0 : one.status !== 'closed'))
    .map(({ market }): NewTx<'closeTie' | 'writeOffTie'> => {
      const tx = { body: { market, tie }, about: { tie } };
      return isWriteOff ? { kind: 'writeOffTie', ...tx } : { kind: 'closeTie', ...tx };
    });
  if (first !== undefined && isWriteOff && !actor.parameters.demo)
    await confirmProposal(`The overdue locks of ${tie} will be refunded for good.`, options);
  if (first !== undefined) return proposeEnds(actor, [first, second], options);
  throw isWriteOff
    ? new ProtocolError('NOT_FOUND', `the tie ${tie} has no undecided lock to write off`)
    : new ProtocolError('TIE_CLOSED', `the tie ${tie} is closed already`);
}

export async function squareTie(tie: string, options: SquareOptions): Promise<void> {
  const { paid, received, day, number = 1 } = options;
  const typed = paid ?? received;
  if (typed === undefined || (paid !== undefined && received !== undefined))
    throw new ProtocolError('USAGE', 'give either --paid or --received, with the amount');
  const actor = await openCentre(options);
  const { end, other } = await findEnds(actor.client, tie, options.market);
  if (other !== undefined)
    throw new ProtocolError('USAGE', `both ends of ${tie} are on this chain: give --market`);
  const kind = paid === undefined ? 'issue' : 'redeem';
  const amount = moneyIn(typed, actor.scale, paid === undefined ? 'received' : 'paid');
  const checkBalance = (): void => {
    if (kind === 'redeem' && amount > BigInt(end.balance))
      throw new ProtocolError(
        'INSUFFICIENT_FUNDS',
        `this region owes less than ${typed}: the tie's balance is ` +
          formatMoney(end.balance, scaleOf(actor.parameters)),
      );
    if (kind === 'issue' && amount > -BigInt(end.balance) && options.force !== true)
      throw new ProtocolError(
        'AMOUNT_RANGE',
        `the other region owes less than ${typed}: the tie's balance is ` +
          `${formatMoney(end.balance, scaleOf(actor.parameters))}. If the bank ` +
          'did receive it, add --force',
      );
  };
  const { account } = end;
  const { id } = await useAnyRegister(options, (register) =>
    submitTiePayment({ actor, register }, { kind, account, amount, day, number }, checkBalance),
  );
  const reference = referenceOf(kind === 'issue' ? parseAccount(account) : computePeerAccount(end));
  if (options.json === true)
    return printJson({ status: 'final', tie, account, day, reference, number, id });
  const { balance } = (await findEnds(actor.client, tie, end.market)).end;
  printLine(
    `Booked ${formatMoney(String(amount), scaleOf(actor.parameters))} on the tie ${tie}; its ` +
      `balance is ${formatMoney(balance, scaleOf(actor.parameters))}.`,
  );
  printLine(`It is payment ${number} of that amount on ${day}, in the transaction ${id}.`);
  if (kind === 'redeem' && !isLocalTie(end))
    printLine(`Transfer it to the other centre with the reference ${reference}.`);
}

export async function listTies(options: NodeOptions & JsonOption): Promise<void> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const { ties, at } = await client.call('tie_list', {});
  if (options.json === true) return printJson({ ties, at, ...moneyOf(parameters) });
  const kilo = (units: string): string => printMinimal(BigInt(units), ENERGY_DECIMALS);
  const describePeer = ({ peerChain, peerMarket }: TieView): string =>
    peerChain === parameters.chainId
      ? peerMarket
      : `${peerChain.slice(0, SHOWN_DIGITS)}/${peerMarket}`;
  const names = [
    { title: 'tie', of: (one: TieView) => one.tie },
    { title: 'market', of: (one: TieView) => one.market },
  ];
  const { price } = scaleOf(parameters);
  printFound('Ties', ties, [
    ...names,
    { title: 'other region', of: describePeer },
    { title: 'status', of: (one) => one.status },
    { title: 'export kW', of: (one) => kilo(one.exportW), right: true },
    { title: 'import kW', of: (one) => kilo(one.importW), right: true },
    { title: 'fee', of: (one) => printMinimal(BigInt(one.fee), price), right: true },
    {
      title: 'last header',
      of: ({ trusted }) => (trusted ? timeOf({ parameters }, trusted.time) : ''),
    },
  ]);
  if (ties.length === 0) return;
  printFound('Accounts (a positive balance is owed to the other region)', ties, [
    ...names,
    { title: 'sold kWh', of: (one) => kilo(one.exportedWh), right: true },
    { title: 'bought kWh', of: (one) => kilo(one.importedWh), right: true },
    { title: 'balance', of: (one) => formatMoney(one.balance, scaleOf(parameters)), right: true },
    { title: 'limit', of: (one) => formatMoney(one.limit, scaleOf(parameters)), right: true },
    { title: 'undecided locks', of: (one) => one.openLocks, right: true },
    {
      title: 'written off',
      of: (one) => formatMoney(one.writtenOff, scaleOf(parameters)),
      right: true,
    },
  ]);
}

type RelayCommandOptions = TieOptions & PeerOptions & ServiceOptions;

/** Waits for the own node, which may start later at boot. undefined: the relay was stopped. */
async function awaitOwnEnd(tie: string, options: RelayCommandOptions) {
  const faults = new Faults(options.report);
  while (!options.signal.aborted) {
    const client = openClient(options);
    try {
      const parameters = await client.call('chain_parameters', {});
      return { client, parameters, ...(await findEnds(client, tie, options.market)) };
    } catch (error) {
      if (!(error instanceof ProtocolError) || !OUTAGES.has(error.code)) throw error;
      faults.note('node', error);
      await sleep(RECONNECT_MS);
    }
  }
  return undefined;
}

/** Runs until the signal aborts. One key signs on both chains. */
export async function relayTie(tie: string, options: RelayCommandOptions): Promise<void> {
  const own = await awaitOwnEnd(tie, options);
  if (own === undefined) return;
  const { client, parameters, end } = own;
  const peer = end.peerChain === parameters.chainId ? client : openPeer(options);
  if (peer === undefined)
    throw new ProtocolError(
      'USAGE',
      `the tie ${tie} leads to another chain: name a node of it with --peer-rpc and --peer-token`,
    );
  const signer = await openSigner(options, parameters.demo);
  if (options.signal.aborted) return;
  const ends = [
    { client, signer, market: end.market },
    { client: peer, signer, market: end.peerMarket },
  ] as const;
  const relay = startRelay({ tie, ends, report: options.report });
  options.signal.addEventListener('abort', () => void relay.stop());
  await relay.done;
}
