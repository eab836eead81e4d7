// Words an entry from a catalogue: in the reader's language on a page, and in English elsewhere.
import type { NoticeKind, NoticeValue } from './notices.js';

export type ValueFormats = Readonly<Record<NoticeValue['unit'], (value: string) => string>>;

type Sentence = string | ((values: never) => string);

/** An entry as it is stored, or as JSON-RPC returns it. */
interface Figures {
  readonly kind: NoticeKind;
  readonly atMs: bigint | string;
  readonly amount: bigint | string;
  readonly energyWh: bigint | string;
  readonly count: number;
  readonly values: Readonly<Record<string, NoticeValue>>;
}

export function describeEntry(
  { kind, atMs, amount, energyWh, count, values }: Figures,
  sentences: Readonly<Record<NoticeKind, Sentence>>,
  formats: ValueFormats,
): string {
  const sentence = sentences[kind];
  if (typeof sentence === 'string') return sentence;
  const own = Object.entries(values).map(([name, { unit, value }]) => [name, formats[unit](value)]);
  return sentence({
    amount: formats.money(`${amount}`),
    energy: formats.energy(`${energyWh}`),
    when: formats.time(`${atMs}`),
    count,
    ...Object.fromEntries(own),
  } as never);
}
