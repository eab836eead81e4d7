// How the commands for meters say what one shows, what came over its wire, and what is wrong with
// its settings.
import type { z } from 'zod';
import { printMinimal } from '../../../core/src/decimal.js';
import type { MeterShows, WireCounts } from '../../../home/src/meters/meter.js';
import { ENERGY_DECIMALS } from '../connection/client.js';

/** By who holds the key of a meter. */
export const SIGNERS = { unknown: '', operator: 'the operator', home: 'the home' } as const;

export const kWhText = (wh: bigint): string => printMinimal(wh, ENERGY_DECIMALS);

export const registersText = ({ importWh, exportWh }: Omit<MeterShows, 'atMs'>): string =>
  `${kWhText(importWh)} kWh imported, ${kWhText(exportWh)} kWh exported`;

const COUNTED: Readonly<Record<keyof WireCounts, string>> = {
  good: 'good',
  damaged: 'damaged',
  strayBytes: 'stray bytes',
  echoes: 'echoes',
  foreign: 'from other devices',
  unanswered: 'unanswered',
  doubted: 'doubted',
};

export const countsText = (counts: WireCounts): string =>
  (Object.keys(COUNTED) as (keyof WireCounts)[])
    .filter((name) => name === 'good' || counts[name] > 0)
    .map((name) => `${counts[name]} ${COUNTED[name]}`)
    .join(', ');

/** The first thing that is wrong, after the name of its field. */
export function issueText({ issues: [issue] }: z.ZodError): string {
  return [issue?.path.join('.'), issue?.message].filter((part) => part).join(': ');
}
