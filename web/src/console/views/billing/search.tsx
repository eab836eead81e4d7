// Narrows a long table to the rows that match a search.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { words } from './words.js';

/** A table with no more rows than this needs no search. */
const FEW_ROWS = 10;

const fold = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

export function useSearch<Row>(
  rows: readonly Row[],
  describe: (row: Row) => string,
): readonly [found: readonly Row[], box: JSX.Element | null] {
  const [text, setText] = useState('');
  if (rows.length <= FEW_ROWS) return [rows, null];
  const box = (
    <input
      type="search"
      class="row-search"
      aria-label={words().search}
      placeholder={words().search}
      value={text}
      onInput={({ currentTarget }) => setText(currentTarget.value)}
    />
  );
  return [rows.filter((row) => fold(describe(row)).includes(fold(text.trim()))), box];
}
