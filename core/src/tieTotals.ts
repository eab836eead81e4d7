// The part of a household's running totals that went over one tie (settlement 9.8).

/** In the order of the event; each is a part of the running total of the same name. */
export const TIE_TOTAL_FIELDS = {
  soldWh: 'energy sold over the tie',
  boughtWh: 'energy bought over the tie',
  soldMoney: 'money received over the tie',
  boughtMoney: 'money paid over the tie, without its fee',
  fees: "the tie's fees",
} as const;
export type TieTotalField = keyof typeof TIE_TOTAL_FIELDS;
export const TIE_TOTAL_NAMES = Object.keys(TIE_TOTAL_FIELDS) as readonly TieTotalField[];

export type TieAmounts = Readonly<Record<TieTotalField, bigint>>;

export const mapTieFields = <T>(
  compute: (name: TieTotalField) => T,
): Readonly<Record<TieTotalField, T>> => ({
  soldWh: compute('soldWh'),
  boughtWh: compute('boughtWh'),
  soldMoney: compute('soldMoney'),
  boughtMoney: compute('boughtMoney'),
  fees: compute('fees'),
});

export const sumTieAmounts = (all: readonly Partial<TieAmounts>[]): TieAmounts =>
  mapTieFields((name) => all.reduce((sum, one) => sum + (one[name] ?? 0n), 0n));

/** What went over one end of a tie in a time span. */
export interface TieSum extends TieAmounts {
  readonly market: string;
  readonly tie: string;
}

export const hasTraded = ({ soldWh, boughtWh }: TieAmounts): boolean => soldWh + boughtWh !== 0n;
