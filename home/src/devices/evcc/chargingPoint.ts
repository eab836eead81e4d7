// Finds the car's charging point in evcc's state. evcc numbers them by position, so the later ones
// move up when one is removed, and only the title says which one the owner chose.
import { oneLine } from '../../alerts/message.js';
import { changeSettings, readWrittenSettings } from '../../folder/settings.js';
import type { EvccSettings } from '../settings.js';
import { type EvccState, isForCars, type Loadpoint } from './api.js';

export interface ChargingPoint {
  readonly point: Loadpoint;
  /** Counted from 1. */
  readonly loadpoint: number;
  readonly title: string;
}

export const listChargingPoints = ({ loadpoints }: EvccState): ChargingPoint[] =>
  loadpoints
    .map((point, i) => ({ point, loadpoint: i + 1, title: oneLine(point.title ?? '') }))
    .filter(({ point }) => isForCars(point));

/** Undefined if it is gone, or has moved and shares its title with another. */
export function findChargingPoint(
  state: EvccState,
  { loadpoint, loadpointTitle }: Pick<EvccSettings, 'loadpoint' | 'loadpointTitle'>,
): ChargingPoint | undefined {
  const points = listChargingPoints(state);
  if (loadpointTitle === undefined) return points.find((one) => one.loadpoint === loadpoint);
  const titled = points.filter(({ title }) => title === loadpointTitle);
  return titled.length === 1 ? titled[0] : titled.find((one) => one.loadpoint === loadpoint);
}

/** Warns that the home could take another charging point for this one; undefined: it cannot. */
export function warnOfSharedTitle(state: EvccState, { title }: ChargingPoint): string | undefined {
  if (listChargingPoints(state).filter((one) => one.title === title).length < 2) return undefined;
  return (
    `several charging points have the same title "${title}", so the home could plan the wrong ` +
    'car: give each its own title in evcc, and connect evcc again'
  );
}

/** Updates home.json, unless evcc has been connected anew since `known`. Throws STORE_WRITE. */
export function saveChargingPoint(dir: string, known: EvccSettings, found: ChargingPoint): void {
  const devices = readWrittenSettings(dir).devices as { readonly evcc?: EvccSettings } | undefined;
  const keys = ['url', 'loadpoint', 'loadpointTitle'] as const;
  if (keys.some((key) => devices?.evcc?.[key] !== known[key])) return;
  const evcc = { ...devices?.evcc, loadpoint: found.loadpoint, loadpointTitle: found.title };
  changeSettings(dir, { devices: { ...devices, evcc } });
}
