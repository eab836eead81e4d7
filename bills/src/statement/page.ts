// A statement as a page to print and to keep, in the newest template. The page embeds the statement
// itself, so that `busbar verify` can write it again and compare.
import { toHex } from '../../../core/src/bytes.js';
import { statementMessages } from '../../../messages/generated/all/statement.js';
import type { Language } from '../../../messages/generated/languages.js';
import { renderHeader } from '../templates/v1/page.js';
import * as v1 from '../templates/v1/statement.js';
import { renderCorrections } from '../templates/v2/corrections.js';
import { limitLanguage, passToSections, renderFrame } from '../templates/v2/page.js';
import {
  renderSignedBreakdown,
  renderSplitBreakdown,
  renderSplitChart,
  renderSplitRows,
  type View,
} from '../templates/v2/partTables.js';
import * as v2 from '../templates/v2/statement.js';
import * as v3 from '../templates/v3/statement.js';
import { NEWEST_TEMPLATE, type TemplateVersion } from '../templates/versions.js';
import { renderBalance } from './balanceSection.js';
import type { Checked } from './check.js';
import { spanWritten } from './dates.js';
import type { FigureTexts } from './figures.js';
import type { Seal, Statement } from './form.js';
import { embedded } from './markup.js';
import { splitSum } from './parts.js';
import { PART_WORDS, WORDS } from './words.js';

export type { Seal };

export const sealOf = ({ header, hash, signers }: Omit<Checked, 'faults'>): Seal => ({
  height: header.height,
  timeMs: header.time,
  hash: toHex(hash),
  signers,
});

/** A page to print in the newest template. `parts` are markup. */
export const pageOf = (
  { language, title }: { readonly language: Language; readonly title: string },
  parts: readonly string[],
): string => renderFrame({ version: NEWEST_TEMPLATE, language }, title, parts);

/** Whether corrections of earlier days have taken back more than was billed. */
const hasRefund = (of: FigureTexts): boolean =>
  [of.boughtMoney, of.gridCharge, of.gridCredit, of.fees, of.penalties].some((amount) =>
    amount.startsWith('-'),
  );

/** Give a seal only if `checkStatement` found no fault: the page then says that it is proved. */
export function statementPage(statement: Statement, language: Language, seal?: Seal): string {
  const { ties: tieWords, corrections } = statementMessages[language];
  const [all, partWords] = [WORDS[language], PART_WORDS[language]];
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
  return pageOf({ language, title: `${words.title}, ${time}` }, [
    renderHeader(statement.community.name, words.title),
    v1.renderHousehold(view),
    v1.renderAmount(view, time) + renderBalance(statement, language),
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

export const STATEMENT_TEMPLATES: Readonly<Record<TemplateVersion, typeof statementPage>> = {
  1: (statement, language, seal) => v1.renderStatement(statement, limitLanguage(language), seal),
  2: v2.renderStatement,
  3: v3.renderStatement,
  4: statementPage,
};
