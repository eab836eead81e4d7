// Netted registers from a meter that counts each phase separately. With a roof on one phase and a
// load on another, both of its registers rise, although the energy never left the house. Their
// difference is right, so each change of the difference is added to import or to export.
//
// Netting can continue from any earlier registers, netted or not. It therefore stores nothing: it
// continues from what the home or the chain has counted, and never falls below that.
import { type MeterContext, type MeterShows, meterFault } from './meter.js';

type Registers = Omit<MeterShows, 'atMs'>;

/** More than wait for confirmation while the registers move. */
const KEPT_VALUES = 8;

const isAtMost = (one: Registers, other: Registers): boolean =>
  one.importWh <= other.importWh && one.exportWh <= other.exportWh;

/** The lowest registers that have the meter's difference and are below none of `floors`. */
function computeNetted(shown: MeterShows, floors: readonly Registers[]): MeterShows {
  const [overlapWh = 0n] = floors
    .flatMap((floor) => [shown.importWh - floor.importWh, shown.exportWh - floor.exportWh])
    .sort((a, b) => Number(a - b));
  return { ...shown, importWh: shown.importWh - overlapWh, exportWh: shown.exportWh - overlapWh };
}

/** Returns a `take` for the meter's own registers, which passes on the netted ones. */
export function createNetting(
  context: Pick<MeterContext, 'take' | 'counted'>,
): MeterContext['take'] {
  let recent: readonly { readonly shown: Registers; readonly netted: Registers }[] = [];
  return (shown) => {
    const counted = (context.counted?.() ?? []).filter((one) => one !== undefined);
    const [own] = counted;
    const lowest = own ?? recent[0]?.shown;
    // The counter must see a reset or a replaced meter as the fall that it is.
    if (lowest !== undefined && !isAtMost(lowest, shown)) return context.take(shown);
    // Netting would turn a small fall of one register into a rise of the other.
    if (own && recent.some((one) => isAtMost(one.netted, own) && !isAtMost(one.shown, shown)))
      throw meterFault(
        'the meter shows less than before, so the value was ignored. If this lasts, compare it ' +
          "with the meter's display and restart the program",
      );
    // A value that was too high is no floor, or it would stay in both registers for ever.
    const earlier = recent.filter((one) => isAtMost(one.shown, shown));
    const netted = computeNetted(shown, [
      ...earlier.map((one) => one.netted),
      ...counted.filter((one) => isAtMost(one, shown)),
    ]);
    context.take(netted);
    recent = [...earlier, { shown, netted }].slice(-KEPT_VALUES);
  };
}
