// The story of a paper in words, for the terminal and the report.
import { renderFigure } from '../../results/figure.js';
import type { Fact, Lead } from '../headline.js';
import { renderColumns, renderFacts, renderOpening } from '../reportParts.js';
import type { Check } from '../summary.js';
import type { Story } from './story.js';

export const describePaper = ({ id, subject }: Story): Lead => ({
  figure: `Paper ${id}:`,
  text: subject,
  isLoss: false,
});

export const listStoryFacts = ({ scenes, departures }: Story): readonly Fact[] => [
  ...scenes,
  ...departures.map((text, i): Fact => [i === 0 ? 'Differs' : '', text]),
];

export const describeTablesCommand = ({ tablesCommand }: Story): string =>
  `The paper's tables beside Busbar's results: ${tablesCommand}`;

/** The first screen of the report. Returns HTML. */
export function renderStory(story: Story, checks: readonly Check[]): string {
  const facts = renderFacts([...listStoryFacts(story), ['Tables', story.tablesCommand]]);
  const chart = facts + renderColumns(story.charts.map(renderFigure));
  return renderOpening({ lead: describePaper(story), checks, figures: [], chart });
}
