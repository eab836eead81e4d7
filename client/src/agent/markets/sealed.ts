// Bids that are sealed, and opened once no more can come (settlement 2.2). Both transactions are
// made of the promise on the disk: whoever is killed in between opens the same bid.
import type { Price, WattHour } from '../../../../core/src/amount.js';
import { toHex } from '../../../../core/src/bytes.js';
import { sealBody } from '../../../../core/src/seal.js';
import type { Bid } from '../bid.js';
import type { PeriodWork } from '../periodWork.js';
import type { Habit } from '../habit.js';
import type { Promised } from '../promises.js';
import { cancel, saying, versionName, versionsOf } from './said.js';

const openingOf = ({ home, market, period }: PeriodWork, bid: Bid, version: number) => ({
  market: market.id,
  period,
  biddingRound: 1,
  side: bid.side,
  energyWh: bid.energyWh as WattHour,
  price: bid.price as Price,
  nonce: home.wallet.nonce([market.id, period, ...(version === 0 ? [] : [version])].join('/')),
});

function sealOf(work: PeriodWork, bid: Bid, version: number) {
  const { home, market } = work;
  const opening = openingOf(work, bid, version);
  const whole = { chainId: home.chain.chainId, account: home.wallet.id, ...opening };
  return { kind: 'sealBid' as const, body: sealBody(market.mechanism, whole, market.params) };
}

/**
 * Which of the bids that were sealed stands on the chain: a change may have been refused, or have
 * come too late. undefined: none.
 */
function standing(work: PeriodWork, bid: Promised, hash: string | undefined): number | undefined {
  const versions = versionsOf(bid);
  if (hash === undefined) return bid.energyWh === 0n ? undefined : versions.length - 1;
  const found = versions.findLastIndex(
    (one, i) => one.energyWh > 0n && toHex(sealOf(work, one, i).body.hash) === hash,
  );
  return found < 0 ? undefined : found;
}

export const sealed: Habit = {
  ...saying({ kind: 'seal', phase: 'declare', txOf: sealOf, replaces: () => true }),
  isSealed: true,
  follow(work, bid, { phase, sealedHash }) {
    if (phase === 'declare' && bid.energyWh === 0n && sealedHash !== undefined) {
      const version = standing(work, bid, sealedHash);
      const one = version === undefined ? undefined : bid.earlier?.[version];
      if (version === undefined || !one || !work.once(`cancel/${version}`)) return;
      const said = { ...sealOf(work, one, version), name: versionName(version) };
      cancel(work, 'declare', work.sign(said).id);
    }
    if (phase !== 'reveal' || !work.once('reveal')) return;
    const version = standing(work, bid, sealedHash);
    const one = version === undefined ? undefined : versionsOf(bid)[version];
    if (version === undefined || one === undefined) return;
    if (one !== bid) stands(work, bid, one);
    // Read in a neighbourhood market alone: what clears counts as activated.
    const body = { activate: true, ...openingOf(work, one, version) };
    work.send({ kind: 'reveal', tx: { kind: 'revealBid', body }, within: work.window('reveal') });
  },
};

/** Its bond would be lost: the bid is opened, whatever its owner wanted later. */
function stands(work: PeriodWork, bid: Promised, stood: Bid): void {
  const { side, energyWh, price, flexibleWh, order } = stood;
  work.promises.make({ ...bid, side, energyWh, price, flexibleWh, order });
  work.tell({ what: 'bid', side, energyWh, price });
}
