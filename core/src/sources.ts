// Where a household's energy comes from, and whose energy a buyer wants (energy-sources 1, 2).
import { oneOf, records } from './codec/codec.js';
import { account, market } from './fields.js';

export const ENERGY_SOURCES = ['solar', 'wind', 'hydro', 'other'] as const;
export type EnergySource = (typeof ENERGY_SOURCES)[number];
export const energySource = oneOf(...ENERGY_SOURCES);

export const isEnergySource = (text: string): text is EnergySource =>
  (ENERGY_SOURCES as readonly string[]).includes(text);

export const isGreenSource = (source: EnergySource): boolean => source !== 'other';

/** What a contract may ask of its seller: one source, or any green one (energy-sources 7). */
export const CONTRACT_SOURCES = [...ENERGY_SOURCES, 'green'] as const;
export type ContractSource = (typeof CONTRACT_SOURCES)[number];
export const contractSource = oneOf(...CONTRACT_SOURCES);

export const meetsSource = (source: EnergySource, agreed: ContractSource): boolean =>
  agreed === 'green' ? isGreenSource(source) : agreed === source;

/** The source of an account for which the centre has vouched for none. */
export const deriveSource = (isGreen: boolean): EnergySource => (isGreen ? 'solar' : 'other');

/** A source's place in a market's order; those that the order does not name share the last. */
export function rankSource(order: readonly string[], source: EnergySource | undefined): number {
  const place = source === undefined ? -1 : order.indexOf(source);
  return place < 0 ? order.length : place;
}

export const GREEN_PREFERENCES = ['any', 'prefer', 'only'] as const;
export type GreenPreference = (typeof GREEN_PREFERENCES)[number];
export const greenPreference = oneOf(...GREEN_PREFERENCES);

export const SOURCE_BODIES = records({
  source: { market, account, source: energySource },
  greenPreference: { market, preference: greenPreference },
});
