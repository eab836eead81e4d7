// The charts and the style of the HTML reports.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { type Figure, type FigureSeries, GRID, renderFigure } from '../src/results/figure.js';
import { STYLE } from '../src/results/style.js';

const createSeries = (values: FigureSeries['values'], kind: FigureSeries['kind'] = 'bars') => ({
  name: 'a',
  colour: GRID,
  kind,
  values,
});

const render = (series: Figure['series'], more: Partial<Figure> = {}): string =>
  renderFigure({ title: 'T', unit: 'kWh', label: String, series, ...more });

const findAll = (html: string, pattern: RegExp) =>
  [...html.matchAll(pattern)].map(([, one]) => one);
const listTicks = (html: string) => findAll(html, /top:[^"]*">([^<]*)/g).map(Number);
const listMarks = (html: string) => findAll(html, /style="color:[^"]*" d="([^"]*)"/g);

test('the y axis has round ticks that cover zero and every value', () => {
  assert.deepEqual(listTicks(render([createSeries([0.3, 0.11])])), [0, 0.1, 0.2, 0.3]);
  assert.deepEqual(listTicks(render([createSeries([-7, -31])])), [-40, -30, -20, -10, 0]);
  for (const values of [[], [0], [undefined]]) {
    assert.deepEqual(listTicks(render([createSeries(values)])), [0, 0.2]);
    assert.doesNotMatch(render([createSeries(values)]), /NaN|Infinity|undefined/);
  }
});

test('bars are stacked on each side of zero, or else stand side by side', () => {
  const series = [[1], [-1], [2]].map((values) => createSeries(values));
  const stacked = render(series, { isStacked: true });
  assert.deepEqual(listTicks(stacked), [-1, 0, 1, 2, 3]);
  assert.deepEqual(listMarks(stacked), [
    'M450 750V500h100V750z',
    'M450 750V1000h100V750z',
    'M450 500V0h100V500z',
  ]);
  assert.deepEqual(findAll(listMarks(render(series)).join(), /M(\d+)/g), ['350', '450', '550']);
});

test('a line has a gap where a value is missing', () => {
  const [line] = listMarks(render([createSeries([5, 0, undefined, 5], 'line')]));
  assert.equal(line, 'M0 0H250V1000H500M750 0H1000');
});

test('a narrow plot has fewer labels than a broad one', () => {
  const html = render([createSeries(Array(96).fill(1))], { label: () => '12:00' });
  const rows = findAll(html, /class="labels \w+">(.*?)<\/div>/g);
  assert.deepEqual(
    rows.map((row) => row?.match(/<span/g)?.length),
    [4, 8],
  );
});

test('every text of a chart is escaped', () => {
  const text = '"><img>';
  const series = [{ ...createSeries([1]), name: text, total: text }];
  assert.doesNotMatch(render(series, { title: text, unit: text, label: () => text }), /<img/);
});

test('the colours of a report are those of the web UI, in light and in dark', () => {
  const web = readFileSync(new URL('../../../web/src/kit/style.css', import.meta.url), 'utf8');
  const names = new Set(findAll(STYLE, /(--[a-z-]+):/g));
  assert.ok(names.has('--neighbours'));
  for (const name of names) {
    const pattern = new RegExp(`${name}: ?(#\\w+)`, 'g');
    assert.equal(findAll(STYLE, pattern).length, 2, name);
    assert.deepEqual(findAll(STYLE, pattern), findAll(web, pattern), name);
  }
});
