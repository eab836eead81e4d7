// A statement as a page in template 4, which adds the balance. It is released and never changes.
import type { Language } from '../../../../messages/generated/languages.js';
import { spanWritten } from '../../statement/dates.js';
import type { FigureTexts } from '../../statement/figures.js';
import type { Seal, Statement } from '../../statement/form.js';
import { embedded } from '../../statement/markup.js';
import { splitSum } from '../../statement/parts.js';
import { renderHeader } from '../v1/page.js';
import * as v1 from '../v1/statement.js';
import { renderCorrections } from '../v2/corrections.js';
import { type Edition, limitLanguage, passToSections, renderFrame } from '../v2/page.js';
import {
  renderSignedBreakdown,
  renderSplitBreakdown,
  renderSplitChart,
  renderSplitRows,
  type View,
} from '../v2/partTables.js';
import { STATEMENT_WORDS } from '../v2/statementWords.js';
import { renderBalance, type StatementWords } from './balanceSection.js';
import { BALANCE_WORDS } from './words.js';

/** Whether corrections of earlier days have taken back more than was billed. */
const hasRefund = (of: FigureTexts): boolean =>
  [of.boughtMoney, of.gridCharge, of.gridCredit, of.fees, of.penalties].some((amount) =>
    amount.startsWith('-'),
  );

export function composeStatement(
  statement: Statement,
  edition: Edition<StatementWords>,
  seal?: Seal,
): string {
  const { language } = edition;
  const { page: all, parts: partWords, ties: tieWords, corrections } = edition.words;
  const parts = splitSum(statement);
  // Only a sole validator makes a block final with one signature.
  const signed = seal?.signers === 1 ? all.signedAlone : all.signed;
  const words = { ...all, signed, ...(parts && partWords.energies) };
  const view: View = { statement, language: passToSections(language), words, tieWords, partWords };
  // Without prices, template 1 takes the grid's energy from the meter, and never below zero.
  const byRow = statement.rows.some(hasRefund)
    ? { ...view, statement: { ...statement, markets: [] } }
    : view;
  const renderBreakdown = hasRefund(statement.sum) ? renderSignedBreakdown : v1.renderBreakdown;
  const time = spanWritten(language, statement.span.from, statement.span.to);
  return renderFrame(edition, `${words.title}, ${time}`, [
    renderHeader(statement.community.name, words.title),
    v1.renderHousehold(view),
    v1.renderAmount(view, time) + renderBalance(statement, edition),
    parts ? renderSplitChart(view) : v1.renderChart(byRow),
    parts ? renderSplitBreakdown(view, parts) : renderBreakdown(view),
    v1.renderNeighbours(view) +
      v1.renderTies(view) +
      renderCorrections(statement, { language, words: corrections }),
    parts ? renderSplitRows(view) : v1.renderRows(byRow),
    v1.renderSeal(view, seal),
    embedded(statement),
  ]);
}

export function renderStatement(statement: Statement, asked: Language, seal?: Seal): string {
  const language = limitLanguage(asked);
  const words = { ...STATEMENT_WORDS[language], balance: BALANCE_WORDS[language] };
  return composeStatement(statement, { version: 4, language, words }, seal);
}
