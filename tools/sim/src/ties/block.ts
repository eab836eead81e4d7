// Makes one block of a chain's waiting messages, and checks all that it did.
import { largest } from '../../../../core/src/amount.js';
import { readWire } from '../../../../core/src/codec/read.js';
import { isLineOf, LINE_KINDS } from '../../../../core/src/receipt.js';
import type { Tx } from '../../../../core/src/tx.js';
import type { Built } from '../../../../state/src/transition.js';
import { auditClient, auditEnd, auditHome, auditTie } from './audit.js';
import { judgeTx } from './judge.js';
import {
  type Bill,
  check,
  type End,
  type Home,
  listEnds,
  listHomes,
  type Message,
  readClient,
  type Scene,
  type Site,
} from './scene.js';

const MAX_LINE_ITEMS = 64;
/** An event begins with its kind, account and number. */
const FIRST_FIELD = 3;

function enterBill(scene: Scene, home: Home, line: Uint8Array): void {
  const wire = readWire(line, MAX_LINE_ITEMS) as readonly (bigint | number | string | null)[];
  const { fields } = LINE_KINDS.settlement;
  const read = (name: (typeof fields)[number]) => wire[FIRST_FIELD + fields.indexOf(name)] ?? 0;
  const [period, side] = [BigInt(read('period')), read('side') || undefined];
  home.bills.set(period, {
    side: side as Bill['side'],
    tradedWh: BigInt(read('tradedWh')),
    importWh: BigInt(read('importWh')),
    exportWh: BigInt(read('exportWh')),
  });
  if (home.deals.some(({ contract }) => contract.period === period))
    scene.coverage.count(`bill with a contract: ${read('quality')}`);
}

function readEvents(scene: Scene, site: Site, { receipts }: Built): void {
  const homes = listHomes(site);
  for (const line of receipts.flatMap(({ lines }) => lines))
    for (const home of homes)
      if (isLineOf(line, 'tie', home.account)) home.eventsDue -= 1;
      else if (isLineOf(line, 'settlement', home.account)) enterBill(scene, home, line);
}

interface Signed {
  readonly message: Message;
  readonly tx: Tx;
  /** With the approvals of a proposal; the last one decides. */
  readonly txs: readonly Tx[];
}

function signInbox(site: Site, timeMs: bigint): Signed[] {
  const { chain } = site;
  return site.inbox.splice(0).map((message) => {
    const tx = chain.sign({ key: message.key, timeMs }, message.kind, message.body as never);
    return { message, tx, txs: message.isProposal ? [tx, ...chain.approve(tx)] : [tx] };
  });
}

export function makeBlock(scene: Scene, site: Site, wantedMs: bigint): void {
  const { chain } = site;
  const { coverage, trace } = scene;
  const timeMs = largest(wantedMs, chain.at.parent.timeMs + 1n);
  const ends = listEnds(site);
  const clients = new Map(ends.map((end) => [end, readClient(end)]));
  const signed = signInbox(site, timeMs);
  const built = chain.build(
    timeMs,
    signed.flatMap(({ txs }) => txs),
  );
  trace?.(`${site.name} block ${built.block.head.height} at ${timeMs}`);
  coverage.count('blocks');
  check(built.faults.length === 0, `a contained fault: ${built.faults[0]?.message}`);
  const refusals = new Map(built.refused.map(({ tx, code }) => [tx, code]));
  readEvents(scene, site, built);
  const at = { scene, site, timeMs, before: chain.world, after: built.world };
  for (const { message, tx, txs } of signed) {
    const [code] = txs.flatMap((one) => refusals.get(one) ?? []);
    const { forgery } = message;
    trace?.(
      `  ${tx.kind} ${'tie' in tx.body ? tx.body.tie : ''} ${forgery ?? ''}: ${code ?? 'OK'}`,
    );
    coverage.count(forgery === undefined ? `${tx.kind} ${code ?? 'OK'}` : `forged: ${forgery}`);
    if (code !== undefined) continue;
    check(built.txs.includes(tx), 'the block has room for every transaction');
    check(forgery === undefined, `a forgery was accepted: ${forgery}`);
    judgeTx(at, tx);
    if (tx.kind !== 'tie' || tx.body.checkpoint === undefined) continue;
    clients.delete(ends.find(({ tie }) => tie === tx.body.tie) as End);
  }
  chain.append(built);
  for (const end of ends) {
    auditClient(scene, end, clients.get(end));
    auditEnd(end);
    auditTie(end);
  }
  listHomes(site).forEach(auditHome);
}
