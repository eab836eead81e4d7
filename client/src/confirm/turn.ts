// One turn of a home as a verifier: it checks the new tallies, and then reviews and signs unless an
// alarm stands (confirmation 6 to 9).
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Parcel } from '../agent/outbox.js';
import type { NamedNeighbour } from './confirmation.js';
import type { Countersigner } from './countersigner.js';
import type { Checked, VerifiedBlock } from './reading.js';

export interface Turn {
  readonly block: VerifiedBlock;
  readonly markets: readonly MarketConfig[];
  /** The height up to which the home has found its bills and its balance right. */
  readonly billsHeight: bigint;
  readonly hasAlarm: () => boolean;
  /** Raises the alarm for a check with differences. If it throws, the check is repeated. */
  readonly report: (checked: Checked) => Promise<void>;
  readonly send: (parcel: Parcel) => void;
  /** Tells the owner of a neighbour who has left the roster although no meter left the market. */
  readonly announce?: (left: NamedNeighbour) => void;
}

/** A node proves only its recent states, so a home that catches up needs newer headers. */
const MAX_TALLIES_PER_TURN = 32;

/** Returns whether tallies are left for another turn. */
export async function takeVerifierTurn(signer: Countersigner, turn: Turn): Promise<boolean> {
  const { block, markets, billsHeight, hasAlarm, report, send } = turn;
  const handle = async (result: Checked | Parcel | undefined): Promise<void> => {
    if (result === undefined) return;
    if (!('report' in result)) return send(result);
    if (result.report.differences.length > 0) signer.taint();
    await report(result);
    signer.commit(result);
  };
  if (hasAlarm()) signer.taint();
  for (let count = 0; ; count++) {
    if (count === MAX_TALLIES_PER_TURN) return true;
    const checked = await signer.checkNext(block);
    if (checked === undefined) break;
    if (checked !== 'skipped') await handle(checked);
  }
  for (const market of markets)
    if (!hasAlarm() && hasTrait(market.mechanism, 'negotiatesContracts'))
      await handle(await signer.review(block, market));
  if (!hasAlarm()) await handle(await signer.sign(block, billsHeight));
  await signer.survey(block, (left) => turn.announce?.(left));
  return false;
}
