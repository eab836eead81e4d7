// Who was drawn for a height, and from what: all of it follows from the validators of the height
// and the header before (consensus 4). Anybody can work it out again, and
// examples/programs/committee.py does.
import { drawRootOf, heraldIn, seedOf, weightOf } from '../../../core/src/draw.js';
import { present } from '../../../core/src/assert.js';
import type { Hash } from '../../../core/src/hash.js';
import type { CommitteeView } from '../../../rpc/src/methods/view.js';
import { committeeOf, drawOrder } from '../../../consensus/src/committee.js';
import type { Chain } from '../../../state/src/chain.js';
import { hasHerald } from '../../../state/src/beacon/herald.js';
import { entriesOf, type ValidatorView } from '../../../state/src/draw.js';
import { drawOf } from './height.js';

export interface HeightDrawn {
  readonly height: bigint;
  readonly round: number;
  readonly validators: readonly ValidatorView[];
  /** b(height - 1). */
  readonly beacon: Hash;
  /** With the version of the rules that the height has. */
  readonly chain: Pick<Chain, 'version' | 'consensus'>;
}

export function committeeView(drawn: HeightDrawn): CommitteeView {
  const { height, round, validators, beacon, chain } = drawn;
  const draw = drawOf(chain, { beacon, records: validators });
  const idAt = (place: number): Uint8Array => present(validators[place], 'a place of the set').id;
  const places = committeeOf(draw, height, round);
  const minCredit = draw.validatorMinCredit;
  const isUsable = (place: number): boolean => validators[place]?.beaconKey.length !== 0;
  const herald = hasHerald(chain, height)
    ? heraldIn(validators, { beacon, height, minCredit, isUsable })
    : undefined;
  return {
    ...{ height, round, beacon },
    seed: seedOf(beacon, height, round),
    size: places.length,
    eligible: validators
      .filter((v) => v.eligible)
      .map((v) => ({ id: v.id, weight: BigInt(weightOf(v)) })),
    members: places.map(idAt),
    order: drawOrder(draw, { height, round }).map(idAt),
    herald: herald === undefined ? undefined : idAt(herald),
    drawRoot: drawRootOf(entriesOf(validators)),
  };
}
