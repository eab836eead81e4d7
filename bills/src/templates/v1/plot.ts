// The picture of a statement: what was used in each row above the line, what was sold below it;
// neighbours and grid as everywhere else by their colours, which differ on grey paper, too.
import { escaped, quoted } from '../../statement/markup.js';

export interface Bar {
  /** Under it; empty: none. */
  readonly label: string;
  /** kWh. */
  readonly bought: number;
  readonly boughtGrid: number;
  readonly sold: number;
  readonly soldGrid: number;
}

const WIDTH = 660;
const LEFT = 34;
const HEIGHT = 120;
const FOOT = 16;
const MOST_BAR = 22;

/** A round number of at most so much: 1, 2 or 5 with zeros. */
function roundDown(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 0.001)));
  return ([5, 2].find((step) => step * power <= value) ?? 1) * power;
}

const place = (value: number): string => value.toFixed(1);

export function plot(
  bars: readonly Bar[],
  written: (kwh: number) => string,
  title: string,
): string {
  const above = Math.max(...bars.map((bar) => bar.bought + bar.boughtGrid), 0);
  const below = Math.max(...bars.map((bar) => bar.sold + bar.soldGrid), 0);
  const unit = roundDown(Math.max(above, below) / 1.5);
  const scale = HEIGHT / Math.max(above + below, unit);
  const zero = above * scale + 6;
  const step = (WIDTH - LEFT) / bars.length;
  const width = Math.min(step * 0.72, MOST_BAR);
  const rect = (of: string, at: { x: number; y: number; height: number }): string =>
    at.height < 0.05
      ? ''
      : `<rect class="${of}" x="${place(at.x)}" y="${place(at.y)}" width="${place(width)}" ` +
        `height="${place(at.height)}"></rect>`;
  const drawn = bars.map((bar, i) => {
    const x = LEFT + i * step + (step - width) / 2;
    const [bought, grid] = [bar.bought * scale, bar.boughtGrid * scale];
    const [sold, fed] = [bar.sold * scale, bar.soldGrid * scale];
    return (
      rect('near', { x, y: zero - bought, height: bought }) +
      rect('grid', { x, y: zero - bought - grid, height: grid }) +
      rect('near', { x, y: zero, height: sold }) +
      rect('grid', { x, y: zero + sold, height: fed }) +
      text(bar.label, x + width / 2, HEIGHT + FOOT + 4, 'middle')
    );
  });
  const lines = [-3, -2, -1, 0, 1, 2, 3]
    .map((n) => n * unit)
    .filter((kwh) => kwh <= above && -kwh <= below)
    .map((kwh) => {
      const y = place(zero - kwh * scale);
      const kind = kwh === 0 ? 'zero' : '';
      const line = `<line class="${kind}" x1="${LEFT}" x2="${WIDTH}" y1="${y}" y2="${y}"></line>`;
      return line + text(written(Math.abs(kwh)), LEFT - 6, zero - kwh * scale + 3, 'end');
    });
  return (
    `<svg viewBox="0 0 ${WIDTH} ${HEIGHT + FOOT + 8}" role="img" aria-label="${quoted(title)}">` +
    `${lines.join('')}${drawn.join('')}</svg>`
  );
}

const text = (of: string, x: number, y: number, anchor: string): string =>
  of === ''
    ? ''
    : `<text x="${place(x)}" y="${place(y)}" text-anchor="${anchor}">${escaped(of)}</text>`;
