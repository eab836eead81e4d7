// The price signal in the form that evcc's custom tariff reads, and the settings that point to it.
import type { SignalSlot } from './signal.js';

/** evcc's names for the price of drawing and of feeding in. */
export const EVCC_TARIFFS = ['grid', 'feedin'] as const;
export type EvccTariff = (typeof EVCC_TARIFFS)[number];

export interface EvccRate {
  /** RFC 3339. */
  readonly start: string;
  readonly end: string;
  /** Currency per kWh. */
  readonly value: number;
}

const formatTime = (ms: number): string => new Date(ms).toISOString().replace('.000Z', 'Z');

/** `findWallMs` converts the signal's times where the chain's clock is not UTC. */
export function listEvccRates(
  slots: readonly SignalSlot[],
  tariff: EvccTariff,
  findWallMs: (ms: number) => number = (ms) => ms,
): EvccRate[] {
  return slots.map(({ startMs, endMs, staggeredBuy, sell }) => ({
    start: formatTime(findWallMs(startMs)),
    end: formatTime(findWallMs(endMs)),
    value: tariff === 'grid' ? staggeredBuy : sell,
  }));
}

/** The lines for evcc.yaml. Without a token, the address itself is the credential. */
export function formatEvccSettings(
  findUrl: (tariff: EvccTariff) => string,
  token?: string,
): string[] {
  const auth = token === undefined ? '' : `, auth: { type: bearer, token: "${token}" }`;
  const lines = EVCC_TARIFFS.flatMap((tariff) => [
    `  ${tariff}:`,
    '    type: custom',
    `    forecast: { source: http, uri: ${JSON.stringify(findUrl(tariff))}${auth} }`,
  ]);
  return ['tariffs:', ...lines];
}
