// The word after --feeder: a file, or `thin` for a feeder that is made for the homes of a run so
// that one line cannot carry what they would trade in the sunniest period.
import { largest, sumOf } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HOUR_MS } from '../../../core/src/time.js';
import { connectionKw, mechanismOf, periodMsOf } from '../network/genesis.js';
import { edgesOf, type Layout, readLayout, spread } from '../network/layout.js';
import { balanceOf, type Profiles } from './profiles.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

export const FEEDER_HELP =
  'feeder whose capacity limits trades: a file (JSON, .dss), or "thin" for one with an ' +
  'undersized line';

/** Percent of what homes could trade that the thin line carries. */
const THIN_PERCENT = 60n;
/** Percent of that which the plant behind it takes. */
const PLANT_PERCENT = 40n;
const STEP_W = 100n;
const VILLAGE = ['church', 'school', 'village'];

/** undefined: none is asked for. Throws USAGE, and what `readLayout` does. */
export function layoutOf(
  {
    feeder,
    market,
  }: { readonly feeder?: string | undefined; readonly market?: string | undefined },
  profiles: Profiles,
): Layout | undefined {
  if (feeder === undefined) return undefined;
  const mechanism = mechanismOf(market);
  if (!hasTrait(mechanism, 'checksBranches'))
    throw new ProtocolError(
      'USAGE',
      `--feeder: a ${mechanism} market does not check line capacity; add --market reputation ` +
        'or neighbourhood',
    );
  const names = profiles.homes.map(({ name }) => name);
  return feeder === 'thin' ? thinFeeder(profiles, periodMsOf(market)) : readLayout(feeder, names);
}

/** What all roofs make, by period. */
export const sunOf = ({ homes, periods }: Profiles): readonly bigint[] =>
  Array.from({ length: periods }, (_, i) => sumOf(homes.map(({ pvWh }) => pvWh[i] ?? 0n)));

/**
 * Roofs stand on a hill, the other homes in a village, and an old cable lies between them. Both
 * are as far from the substation, so that their bids meet there in a neighbourhood.
 */
function thinFeeder(profiles: Profiles, periodMs: number): Layout {
  const { homes } = profiles;
  const sun = sunOf(profiles);
  const { boundWh } = balanceOf(profiles, Math.max(0, sun.indexOf(sun.reduce(largest, 0n))));
  const boundW = (boundWh * BigInt(HOUR_MS)) / BigInt(periodMs);
  const thinW = largest(((boundW * THIN_PERCENT) / 100n / STEP_W) * STEP_W, STEP_W);
  const plantW = (thinW * PLANT_PERCENT) / 100n;
  const roofs = homes.filter(({ hasPv }) => hasPv).length;
  const onHill = [...spread(roofs, ['farm', 'orchard', 'hill'])];
  const inVillage = [...spread(homes.length - roofs, [...VILLAGE, 'substation'])];
  const places = homes.map(({ hasPv }) => (hasPv ? onHill : inVillage).shift() ?? '');
  // Connections are seldom used in full at once: a third of them is a usual rule for a cable.
  const usualW = (...nodes: readonly string[]): bigint => {
    const kW = homes
      .filter((_, i) => nodes.includes(places[i] ?? ''))
      .map(({ importWh, exportWh }) => connectionKw(periodMs, [...importWh, ...exportWh]));
    const third = kW.reduce((a, b) => a + b, 0) / 3;
    return BigInt(Math.ceil(Math.max(third, (2 * Number(boundW)) / 1000, 1))) * 1000n;
  };
  const lines = [
    { id: 'village-main', from: 'substation', to: 'village', capacityW: usualW(...VILLAGE) },
    { id: 'to-church', from: 'village', to: 'church', capacityW: usualW('church') },
    { id: 'to-school', from: 'village', to: 'school', capacityW: usualW('school') },
    { id: 'old-cable', from: 'substation', to: 'hill', capacityW: thinW },
    { id: 'to-farm', from: 'hill', to: 'farm', capacityW: usualW('farm') },
    { id: 'to-orchard', from: 'hill', to: 'orchard', capacityW: usualW('orchard') },
  ];
  return { lines, edges: edgesOf(lines), places, plantsW: { farm: Number(plantW) } };
}
