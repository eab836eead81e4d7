// A4 pages that are filled from top to bottom: text in several fonts, wrapping and page breaks.
// Positions are in mm from the top left corner, and the position of text is its baseline.
import { splitRuns, type TextRun } from '../fonts.js';
import type { PdfWords } from './words.js';

export const POINTS_PER_MM = 72 / 25.4;
/** The left margin is that of a letter for a window envelope (DIN 5008). */
export const PAGE = { left: 25, right: 190, width: 165, top: 22, bottom: 274 } as const;

export const COLOURS = {
  ink: '#1b1f24',
  quiet: '#5c6570',
  line: '#dcdfe2',
  tint: '#f1f7f4',
  accent: '#12714b',
  shared: '#1f9d6b',
  grid: '#c9d0d8',
  alarm: '#c62f24',
} as const;

export interface TextStyle {
  /** In points. */
  readonly size: number;
  readonly isBold?: boolean;
  readonly colour?: string;
  readonly align?: 'right' | 'centre';
  /** All digits have the same width. */
  readonly isTabular?: boolean;
}

export const BODY: TextStyle = { size: 9.5 };
export const STRONG: TextStyle = { size: 9.5, isBold: true };
export const SMALL: TextStyle = { size: 8, colour: COLOURS.quiet };
export const HEADING: TextStyle = { size: 11, isBold: true };

export interface Position {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Position {
  readonly width: number;
  readonly height: number;
}

export const computeLeading = ({ size }: TextStyle): number => (size * 1.4) / POINTS_PER_MM;

/** A line may end after a space or a Chinese character, but not before closing punctuation. */
const UNBREAKABLE = /（?(?:\p{Script=Han}|[^ （\p{Script=Han}，。：；、）]+)?[，。：；、）]* */gu;

export class Sheet {
  readonly pdf: PDFKit.PDFDocument;
  /** In the document's language. */
  readonly words: PdfWords;
  /** The lower edge of what the current page holds. */
  y: number = PAGE.top;

  constructor(pdf: PDFKit.PDFDocument, words: PdfWords) {
    this.pdf = pdf;
    this.words = words;
  }

  addPage(): void {
    this.pdf.addPage({ size: 'A4', margin: 0 });
    this.y = PAGE.top;
  }

  /** Begins a new page unless the height fits on this one, and says whether it did. */
  reserve(height: number): boolean {
    if (this.y + height <= PAGE.bottom) return false;
    this.addPage();
    return true;
  }

  #select({ font }: TextRun, style: TextStyle): PDFKit.Mixins.TextOptions {
    // PDFKit accepts a parsed font, which its type declarations do not know yet.
    this.pdf.font(font as unknown as Buffer).fontSize(style.size);
    return style.isTabular ? { features: ['tnum'] } : {};
  }

  #measureRun(run: TextRun, style: TextStyle): number {
    return this.pdf.widthOfString(run.text, this.#select(run, style)) / POINTS_PER_MM;
  }

  measure(text: string, style: TextStyle): number {
    const runs = splitRuns(text, style.isBold === true);
    return runs.reduce((width, run) => width + this.#measureRun(run, style), 0);
  }

  /** Writes one line, and returns where it ends. */
  write(text: string, at: Position, style: TextStyle): number {
    const { colour = COLOURS.ink, align, size } = style;
    let x = at.x;
    if (align !== undefined) x -= this.measure(text, style) / (align === 'centre' ? 2 : 1);
    this.pdf.fillColor(colour);
    for (const run of splitRuns(text, style.isBold === true)) {
      if (run.isOutlined) this.pdf.strokeColor(colour).lineWidth(size / 36);
      this.pdf.text(run.text, x * POINTS_PER_MM, at.y * POINTS_PER_MM, {
        ...this.#select(run, style),
        lineBreak: false,
        baseline: 'alphabetic',
        fill: true,
        stroke: run.isOutlined,
      });
      x += this.#measureRun(run, style);
    }
    return x;
  }

  /** The style, made smaller if the text would be wider than `width`. */
  shrink(text: string, width: number, style: TextStyle): TextStyle {
    return { ...style, size: style.size * Math.min(1, width / this.measure(text, style)) };
  }

  /** Keeps line feeds, drops empty lines, and cuts a word only if it fills a line alone. */
  wrap(text: string, width: number, style: TextStyle): string[] {
    const lines: string[] = [];
    for (const paragraph of text.split(/[\r\n]+/)) {
      let [line, used] = ['', 0];
      const pieces = (paragraph.match(UNBREAKABLE) ?? []).flatMap((piece) =>
        this.measure(piece, style) > width ? [...piece] : [piece],
      );
      for (const piece of pieces) {
        const more = this.measure(piece, style);
        if (used + more > width && line !== '') {
          lines.push(line);
          [line, used] = ['', 0];
        }
        [line, used] = [line + piece, used + more];
      }
      lines.push(line);
    }
    return lines.map((line) => line.trim()).filter((line) => line !== '');
  }

  /** Writes lines below `at`, and returns their lower edge. */
  writeLines(lines: readonly string[], at: Position, style: TextStyle): number {
    const leading = computeLeading(style);
    for (const [i, line] of lines.entries())
      this.write(line, { x: at.x, y: at.y + (i + 0.75) * leading }, style);
    return at.y + lines.length * leading;
  }

  /** Writes across the page's width, and continues on the next page. */
  writeParagraph(text: string, style: TextStyle): void {
    for (const line of this.wrap(text, PAGE.width, style)) {
      this.reserve(computeLeading(style));
      this.y = this.writeLines([line], { x: PAGE.left, y: this.y }, style);
    }
  }

  fill(box: Box, colour: string, radius = 0): void {
    const [x, y] = [box.x * POINTS_PER_MM, box.y * POINTS_PER_MM];
    const [width, height] = [box.width * POINTS_PER_MM, box.height * POINTS_PER_MM];
    if (radius === 0) this.pdf.rect(x, y, width, height);
    else this.pdf.roundedRect(x, y, width, height, radius * POINTS_PER_MM);
    this.pdf.fill(colour);
  }

  /** A horizontal line from `at` to the right margin. */
  drawRule(at: Position, colour: string = COLOURS.line): void {
    this.fill({ ...at, width: PAGE.right - at.x, height: 0.18 }, colour);
  }
}
