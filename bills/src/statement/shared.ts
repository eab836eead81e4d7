// What a statement says of residual sharing: the differences of the `sharedTotal` events beside
// its running totals (settlement 12.7).
import { mapExcessFields } from '../../../core/src/excess.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import type { NamedLine } from '../../../core/src/line.js';
import { mapSharedFields } from '../../../core/src/shared.js';
import { type Marks, numberOf } from './compose.js';
import type { Community, SharedPart, Statement } from './form.js';
import { printShared, type SharedSum } from './parts.js';
import type { RowOf } from './span.js';
import { isBeside, readProvedLine } from './ties.js';

/** One market's `sharedTotal` events at the edges of the rows; undefined: before the first. */
export type SharedMarks = readonly (NamedLine | undefined)[];

const readAmount = (line: NamedLine | undefined, name: string): bigint =>
  (line?.fields[name] ?? 0n) as bigint;

function sumBetween(markets: readonly SharedMarks[], from: number, to: number): SharedSum {
  const sum = (name: string): bigint =>
    markets.reduce(
      (all, lines) => all + readAmount(lines[to], name) - readAmount(lines[from], name),
      0n,
    );
  return { ...mapSharedFields(sum), ...mapExcessFields(sum) };
}

export function composeShared(
  markets: readonly SharedMarks[],
  rows: readonly RowOf[],
  { moneyDecimals }: Community,
): SharedPart {
  const print = (from: number, to: number) =>
    printShared(sumBetween(markets, from, to), Number(moneyDecimals));
  return {
    sum: print(0, rows.length),
    rows: rows.map(({ of }, i) => ({ of, ...print(i, i + 1) })),
  };
}

const refuse = (why: string): never => {
  throw new ProtocolError('BAD_PROOF', `shared energy: ${why}`, { field: 'shared' });
};

function verifyMarks(proofs: readonly string[], totals: Marks, header: Header): SharedMarks {
  if (proofs.length !== totals.lines.length || proofs.at(-1) === '')
    refuse(`expected one proof for each row in the market ${totals.market}`);
  const lines = proofs.map((hex, i) => {
    if (hex === '') return undefined;
    const line = readProvedLine(header, hex, 'sharedTotal');
    if (line !== undefined && isBeside(line, totals.lines[i])) return line;
    return refuse(`proof ${i} does not match this statement's totals`);
  });
  // Without this check, energy that was shared earlier could be passed off as that of the span.
  const since = readAmount(lines.at(-1), 'since');
  const missing = lines.findIndex((line, i) => !line && numberOf(totals.lines[i]) >= since);
  return missing < 0 ? lines : refuse(`proof ${missing} is missing`);
}

interface Proved {
  readonly header: Header;
  readonly marks: readonly Marks[];
  readonly rows: readonly RowOf[];
}

/**
 * Returns the figures that the proofs give. Every market needs its proofs: what is left out would
 * count as traded by contract. Throws BAD_PROOF.
 */
export function verifyShared(statement: Statement, proved: Proved): Statement['shared'] {
  const { shared, proof, community } = statement;
  const { header, marks, rows } = proved;
  if (shared === undefined && proof.marks.every((one) => one.shared === undefined))
    return undefined;
  if (shared?.rows.length !== rows.length) refuse('expected figures for each row');
  const markets = marks.map((totals, i) =>
    verifyMarks(proof.marks[i]?.shared ?? [], totals, header),
  );
  return composeShared(markets, rows, community);
}
