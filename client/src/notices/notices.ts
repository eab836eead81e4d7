// The notices and warnings that stand until a home's owner acknowledges them. Small ones of one
// kind add up in one entry.
//
// To add a kind, list it in NOTICE_LEVELS and write its sentence under `notices.kinds` in each
// catalogue. A sentence gets `{amount}`, `{energy}`, `{count}`, `{when}` and the notice's `values`.
// The home program takes notices in `NoticeFile.add`. Alarms go to `Auditing.raise` instead.

/** A notice reports an operator's act. A warning reports what the home could not prove. */
export const NOTICE_LEVELS = {
  payout: 'notice',
  correctedReading: 'notice',
  meterExchange: 'notice',
  overbilled: 'notice',
  source: 'notice',
  marketTerms: 'notice',
  sharingTariff: 'notice',
  leastNotice: 'notice',
  countersigning: 'notice',
  retention: 'notice',
  validators: 'notice',
  metersJoined: 'notice',
  metersLeft: 'notice',
  neighbourLeft: 'notice',
  forfeit: 'warning',
  resale: 'warning',
  mandate: 'warning',
  estimated: 'warning',
  gap: 'warning',
  claims: 'warning',
  parked: 'warning',
  expired: 'warning',
  withheld: 'warning',
  earlier: 'warning',
} as const;
export type NoticeKind = keyof typeof NOTICE_LEVELS;

export const VALUE_UNITS = ['money', 'price', 'energy', 'time', 'text'] as const;

/** Numbers are in base units, Wh and chain ms. */
export interface NoticeValue {
  readonly unit: (typeof VALUE_UNITS)[number];
  readonly value: string;
}

export interface Notice {
  readonly kind: NoticeKind;
  /** When it happened, in chain ms. */
  readonly atMs: bigint;
  /** What it has cost the household. */
  readonly amount?: bigint;
  readonly energyWh?: bigint;
  /** Only notices with the same subject add up, until their kind has too many entries. */
  readonly subject?: string;
  /** Where notices add up, the newest one's values are shown. */
  readonly values?: Readonly<Record<string, NoticeValue>>;
}

/** One or more notices. `atMs` is that of the first. */
export interface NoticeEntry extends Required<Notice> {
  readonly count: number;
  readonly isSmall: boolean;
}

const MAX_ENTRIES_PER_KIND = 10;

/** It changes when the entry grows, so that nobody acknowledges an amount unseen. */
export const computeEntryId = ({ kind, subject, atMs, count, amount }: NoticeEntry): string =>
  [kind, subject, atMs, count, amount].join('/');

const countDigits = (value: bigint): number => value.toString(2).length;

export interface Added {
  readonly entries: readonly NoticeEntry[];
  /** The entry that has the notice. */
  readonly entry: NoticeEntry;
  /** The entry is new, or its amount has passed a power of two. */
  readonly isNews: boolean;
}

/** An amount below `smallAmount` is small. The changed entry becomes the last. */
export function addNotice(
  entries: readonly NoticeEntry[],
  notice: Notice,
  smallAmount: bigint,
): Added {
  const { kind, atMs, amount = 0n, energyWh = 0n, subject = '', values = {} } = notice;
  const isSmall = amount < smallAmount;
  const sameKind = entries.filter((one) => one.kind === kind);
  const old =
    sameKind.find((one) => isSmall && one.isSmall && one.subject === subject) ??
    sameKind[MAX_ENTRIES_PER_KIND - 1];
  const entry: NoticeEntry = {
    kind,
    subject,
    values,
    atMs: old?.atMs ?? atMs,
    amount: amount + (old?.amount ?? 0n),
    energyWh: energyWh + (old?.energyWh ?? 0n),
    count: 1 + (old?.count ?? 0),
    isSmall: old?.isSmall ?? isSmall,
  };
  const isNews =
    old === undefined ||
    !isSmall ||
    old.subject !== subject ||
    countDigits(entry.amount) > countDigits(old.amount);
  return { entries: [...entries.filter((one) => one !== old), entry], entry, isNews };
}
