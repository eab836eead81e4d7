// The transactions of an honest centre for a `sharing` market, made with the shipping commitments.
import { sha256, ZERO_HASH } from '../../core/src/hash.js';
import { DIRECTIONS, splitIntoParts } from '../../core/src/sharing.js';
import {
  commitDay,
  commitInvoice,
  type DayOpening,
  deriveBlinding,
  hashSalted,
  type InvoiceOpening,
  sumBlindings,
  sumDayOpenings,
} from '../../core/src/sharingCommitments.js';
import { ALWAYS, type SharingTariff } from '../../core/src/sharingTariff.js';
import type { BodyOf } from '../../core/src/tx.js';

export const SHARING_MARKET = { id: 'share', mechanism: 'sharing' } as const;
const market: string = SHARING_MARKET.id;

const PRICE = [
  { base: 10_000n, index: undefined, factorPpm: 0n, floor: undefined, cap: undefined, ...ALWAYS },
];
const NO_REST = { restBuy: undefined, restSell: undefined };
export const TARIFF: SharingTariff = {
  fromDay: 0,
  chargeVatPpm: 0n,
  creditVatPpm: 0n,
  groups: [{ number: 1, name: 'members', buy: PRICE, sell: PRICE, fees: [], ...NO_REST }],
};

/** What the default day shares, in 10^-6 kWh. */
export const SHARED = 3000n;

/** One roof and two consumers, with energy in the first interval only. */
export function createOpenings(day: number, intervals = 96): DayOpening[] {
  const spread = (first: bigint) =>
    Array.from({ length: intervals }, (_, i) => (i === 0 ? first : 0n));
  const settings = { fractionPpm: 0n, rank: 1, factorPpm: 1_000_000n, group: 1 };
  return (
    [
      ['generation', SHARED, SHARED],
      ['consumption', 4000n, 2000n],
      ['consumption', 2000n, 1000n],
    ] as const
  ).map(([direction, measured, shared]) => ({
    day,
    direction,
    key: 'dynamic',
    measured: spread(measured),
    shared: spread(shared),
    ...settings,
  }));
}

const blind = (member: number, run: number, values: DayOpening | InvoiceOpening): Uint8Array =>
  deriveBlinding(sha256(Uint8Array.of(member >> 8, member)), {
    chainId: ZERO_HASH,
    kind: 'day' in values ? 'day' : 'invoice',
    point: '',
    day: 0,
    run,
    values,
  });

export interface DayBodies {
  readonly parts: readonly BodyOf<'sharingPoints'>[];
  readonly sums: BodyOf<'sharingDay'>;
}

export function createDay(run: number, openings: readonly DayOpening[]): DayBodies {
  const { day, key, measured } = openings[0] as DayOpening;
  const points = openings.map((opening, i) => ({ opening, blinding: blind(i, run, opening) }));
  const select = (direction: string) => points.filter((one) => one.opening.direction === direction);
  const parts = DIRECTIONS.flatMap((direction) =>
    splitIntoParts(
      select(direction).map(({ opening, blinding }) => commitDay(opening, blinding)),
      (bytes) => bytes,
    ).map((commitments, part) => ({ market, run, day, direction, part, commitments })),
  );
  const consumption = sumDayOpenings(measured.length, select('consumption'));
  const generation = sumDayOpenings(measured.length, select('generation'));
  return { parts, sums: { market, run, day, key, consumption, generation } };
}

export interface RunBodies {
  readonly invoices: BodyOf<'sharingInvoices'>;
  readonly sources: BodyOf<'sharingSources'>;
  readonly totals: BodyOf<'sharingRun'>;
}

/** A run of default days with two invoices and one correction. */
export function createRun(run: number, firstDay: number, lastDay = firstDay): RunBodies {
  const energy = SHARED * BigInt(lastDay - firstDay + 1);
  const openings = [
    { boughtMicroKwh: energy, soldMicroKwh: 0n, totalCents: 30n },
    { boughtMicroKwh: 0n, soldMicroKwh: energy, totalCents: -45n },
    { boughtMicroKwh: 0n, soldMicroKwh: 0n, totalCents: -7n },
  ].map((opening, i) => ({ opening, blinding: blind(i, run, opening), isCorrection: i === 2 }));
  const all = openings.map(({ opening, blinding, isCorrection }) => ({
    commitment: commitInvoice(opening, blinding),
    hash: hashSalted(blinding, Uint8Array.of(1)),
    isCorrection,
  }));
  const blindings = openings.map(({ blinding }) => blinding);
  const [entries = []] = splitIntoParts(all, (entry) => entry.commitment);
  return {
    invoices: { market, run, part: 0, entries },
    sources: { market, run, part: 0, hashes: [sha256(Uint8Array.of(2))] },
    totals: {
      market,
      run,
      firstDay,
      lastDay,
      zone: 'Europe/Vienna',
      invoices: 2,
      boughtMicroKwh: energy,
      soldMicroKwh: energy,
      totalCents: -15n,
      blinding: sumBlindings(blindings.slice(0, 2)),
      corrections: 1,
      correctionCents: -7n,
      correctionBlinding: sumBlindings(blindings.slice(2)),
      sources: 1,
      tariffs: [1],
    },
  };
}
