// What centres and validators do: they open, change, square and close ties, and change their chain.
import { equalBytes } from '../../../../core/src/bytes.js';
import { accountIdOf } from '../../../../core/src/ids.js';
import type { BodyOf, TxKind } from '../../../../core/src/tx.js';
import type { Plain } from './chain.js';
import {
  createMessage,
  drawAmount,
  type End,
  isLocal,
  listHomes,
  type Message,
  nameEnd,
  type Scene,
  type Site,
  START_MONEY,
  type Terms,
  UNITS,
} from './scene.js';

const NO_BYTES = new Uint8Array(0);

export function propose<K extends TxKind>(site: Site, kind: K, body: Plain<BodyOf<K>>): void {
  site.inbox.push({ ...createMessage(site.chain.centre, kind, body), isProposal: true });
}

const movePoints = (
  site: Site,
  kind: 'issue' | 'redeem',
  move: { readonly account: Uint8Array; readonly amount: bigint },
): Message => createMessage(site.chain.centre, kind, { market: '', ...move, reference: NO_BYTES });

/** Admits the relay and a spare node, and leaves some households short of money. */
export function prepareChain(scene: Scene, site: Site): void {
  for (const publicKey of [site.relay, site.spare])
    site.inbox.push(
      createMessage(site.chain.centre, 'admit', {
        market: '',
        publicKey,
        role: 'full',
        organisation: 'operator',
        green: false,
        pMaxImportW: 0n,
        pMaxExportW: 0n,
        node: '',
        expiresMs: 0n,
        commitment: undefined,
      }),
    );
  for (const { account } of listHomes(site).filter(() => scene.random.chance(0.15))) {
    const amount = START_MONEY - drawAmount(scene, 0, 900_000);
    site.inbox.push(movePoints(site, 'redeem', { account, amount }));
  }
}

/** Small enough to bind within a few contracts. */
export const drawTerms = (scene: Scene): Terms => ({
  exportW: drawAmount(scene, 200, 1500),
  importW: drawAmount(scene, 200, 1500),
  fee: drawAmount(scene, 0, 25),
  limit: drawAmount(scene, 200_000, 1_800_000),
});

export function proposeTie(end: End, terms: Terms, hasCheckpoint: boolean): void {
  const { site, at } = end.peer.region;
  propose(end.region.site, 'tie', {
    ...terms,
    ...nameEnd(end),
    peerChain: at.chainId,
    peerMarket: at.market,
    units: UNITS,
    checkpoint: hasCheckpoint && !isLocal(end) ? site.chain.createCheckpoint() : undefined,
  });
}

/** The centre that owes pays through the bank, and the other issues what has arrived. */
export function square(scene: Scene, end: End): void {
  const { account, balance, incoming, region } = end;
  const { site } = region;
  if (incoming > 0n && scene.random.chance(0.5))
    site.inbox.push(movePoints(site, 'issue', { account, amount: incoming }));
  // A mistaken amount, which is just too much for the limit.
  const excess = (end.terms?.limit ?? 0n) - balance + 1n;
  if (excess > 0n && scene.random.chance(0.01))
    site.inbox.push(movePoints(site, 'issue', { account, amount: excess }));
  if (balance > 0n && scene.random.chance(0.15))
    site.inbox.push(movePoints(site, 'redeem', { account, amount: balance }));
}

export function governEnd(scene: Scene, end: End): void {
  const { random } = scene;
  const { site, homes } = end.region;
  const isStopped = end.isClosed || end.isFrozen;
  if (random.chance(0.015)) propose(site, 'closeTie', nameEnd(end));
  if (random.chance(isStopped ? 0.3 : 0.02)) propose(site, 'writeOffTie', nameEnd(end));
  // A vote in the block that freezes or pauses the end would hide whether it did.
  const isChanging = end.mustFreeze || end.sawNewerRules !== end.isPaused;
  if (random.chance(isStopped ? 0.1 : 0.015) && !isChanging)
    proposeTie(end, drawTerms(scene), random.chance(0.5));
  if (random.chance(0.01)) {
    const body = { market: '', to: end.account, amount: 1n, memo: NO_BYTES };
    const transfer = createMessage(random.pick(homes).key, 'transfer', body);
    site.inbox.push({ ...transfer, forgery: "transfer to an end's account" });
  }
}

export function governChain({ random }: Scene, site: Site): void {
  const { chain } = site;
  const spare = accountIdOf(chain.id, site.spare);
  const leaving = chain.validators.find(({ id }) => !equalBytes(id, spare));
  const choice = random.below(35);
  if (choice === 0) propose(site, 'promote', { market: '', accounts: [spare], names: ['v4'] });
  else if (choice === 1 && leaving !== undefined)
    propose(site, 'leave', { market: '', validator: leaving.id, reason: 'left', allowSmall: true });
  else if (choice === 2) propose(site, 'layout', { market: '', layout: 'sheets' });
  else if (choice === 3) {
    const body = { market: '', account: random.pick(listHomes(site)).account, reason: 'debts' };
    site.inbox.push(createMessage(chain.centre, 'suspend', body));
  }
}
