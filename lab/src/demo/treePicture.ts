// A tree as inline SVG, from its root on the left to its leaves on the right, with words at nodes
// and on the branches. Coordinates are for the screen only.
import { GRID } from '../results/figure.js';
import { escapeHtml } from '../results/html.js';

export interface Branch {
  readonly node: string;
  /** undefined: it is the root. */
  readonly parent: string | undefined;
  /** Lines below its name. */
  readonly notes: readonly string[];
  /** Lines above the way from its parent, and the colour and px of that. */
  readonly labels?: readonly string[];
  readonly colour?: string;
  readonly width?: number;
}

const STEP = 310;
const LEFT = 135;
const RIGHT = 190;
const LINE = 17;
/** The bend of a branch is this long. */
const BEND = 90;
/** A picture that is wider is scrolled, not shrunk. */
const PAGE = 960;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** A leaf has a row of its own, any other node is in the middle of its branches. */
function pointsOf(branches: readonly Branch[], rowPx: number): ReadonlyMap<string, Point> {
  const points = new Map<string, Point>();
  let rows = 0;
  const place = (node: string, depth: number): number => {
    const ys = branches.filter((one) => one.parent === node).map((b) => place(b.node, depth + 1));
    const y = ys.length > 0 ? (Math.min(...ys) + Math.max(...ys)) / 2 : rowPx * (rows++ + 0.5);
    points.set(node, { x: LEFT + depth * STEP, y });
    return y;
  };
  for (const { node, parent } of branches) if (parent === undefined) place(node, 0);
  return points;
}

const words = (texts: readonly string[], { x, y }: Point, style: string): string =>
  texts
    .map((text, i) => `<text x="${x}" y="${y + i * LINE}" ${style}>${escapeHtml(text)}</text>`)
    .join('');

function way({ labels = [], colour = GRID, width = 2 }: Branch, from: Point, to: Point): string {
  const middle = from.x + BEND - 25;
  const bend = `C${middle},${from.y} ${middle},${to.y} ${from.x + BEND + 10},${to.y}`;
  const pen = `fill="none" style="stroke:${colour}" stroke-width="${width}"`;
  const above = { x: to.x - 14, y: to.y - 10 - (labels.length - 1) * LINE };
  const path = `<path d="M${from.x},${from.y} h${BEND - 55} ${bend} H${to.x}" ${pen}/>`;
  return path + words(labels, above, 'class="end"');
}

function dot({ node, notes }: Branch, { x, y }: Point, isLeaf: boolean): string {
  const at = isLeaf ? { x: x + 14, y: y + 5 } : { x: x + 25, y: y + 24 };
  const anchor = isLeaf ? '' : ' end';
  return (
    `<circle cx="${x}" cy="${y}" r="6"/>` +
    words([node], at, `class="name${anchor}"`) +
    words(notes, { ...at, y: at.y + LINE }, `class="${anchor.trim()}"`)
  );
}

export function treePicture(title: string, branches: readonly Branch[], legend: string): string {
  const rowPx = LINE * (5 + Math.max(...branches.map(({ notes }) => notes.length)));
  const points = pointsOf(branches, rowPx);
  const at = (node: string): Point => points.get(node) ?? { x: 0, y: 0 };
  const parents = new Set(branches.map(({ parent }) => parent));
  const body = [
    ...branches.map((b) => (b.parent === undefined ? '' : way(b, at(b.parent), at(b.node)))),
    ...branches.map((b) => dot(b, at(b.node), !parents.has(b.node))),
  ];
  const all = [...points.values()];
  const width = Math.max(PAGE - 60, ...all.map(({ x }) => x + RIGHT));
  const height = Math.max(...all.map(({ y }) => y)) + rowPx / 2 + LINE;
  const size = width > PAGE ? ` style="width:${width}px;max-width:none"` : '';
  const view = `viewBox="0 0 ${width} ${height}"${size} role="img"`;
  return (
    `<figure><figcaption>${escapeHtml(title)}</figcaption><div class="wide">` +
    `<svg class="tree" ${view} aria-label="${escapeHtml(title)}">${body.join('')}</svg></div>` +
    `<p class="small quiet">${escapeHtml(legend)}</p></figure>`
  );
}
