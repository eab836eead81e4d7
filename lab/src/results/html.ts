// The HTML of every report that is made in Node.js: the demo, market comparisons and experiments.
// A page loads no style, script or font from elsewhere.
import { STYLE } from './style.js';

export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"']/g, (c) => `&#${c.codePointAt(0)};`);

/** Renders a document with its title as the heading. `body` and `head` are HTML. */
export const renderPage = (title: string, body: readonly string[], head = ''): string =>
  '<!doctype html><html lang="en"><head><meta charset="utf-8">' +
  `<title>${escapeHtml(title)}</title>${head}` +
  `<meta name="viewport" content="width=device-width"><style>${STYLE}</style></head>` +
  `<body><h1>${escapeHtml(title)}</h1>\n${body.join('\n')}</body></html>\n`;

/** Renders cells as text. A column that holds only numbers is aligned to the right. */
export function renderTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const isNumeric = head.map((_, column) =>
    rows.every((row) => /^[-?0-9.]*$/.test(row[column] ?? '')),
  );
  const renderRow = (tag: 'th' | 'td', texts: readonly string[]): string => {
    const cells = texts.map(
      (text, column) =>
        `<${tag}${isNumeric[column] ? ' class="n"' : ''}>${escapeHtml(text)}</${tag}>`,
    );
    return `<tr>${cells.join('')}</tr>`;
  };
  const body = rows.map((row) => renderRow('td', row)).join('\n');
  const header = head.some((title) => title !== '') ? renderRow('th', head) : '';
  return `<div class="wide"><table>${header}${body}</table></div>`;
}
