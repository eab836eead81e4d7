// The HTML of every report that is made in Node.js: the demo, market comparisons and experiments.
// A page loads no style, script or font from elsewhere.

const STYLE = `
body{font:16px/1.45 system-ui,sans-serif;max-width:960px;margin:2rem auto;padding:0 1rem}
h1{font-size:1.6rem}h2{font-size:1.2rem;margin-top:2rem}
table{border-collapse:collapse;font-size:.85rem}
td,th{padding:.2rem .6rem;border-bottom:1px solid #ddd}
td.n,th.n{text-align:right;font-variant-numeric:tabular-nums}
img{max-width:100%}
figure{margin:1.5rem 0}figcaption{font-weight:600}.legend{margin:.2rem 0;font-size:.85rem}
.wide{overflow-x:auto}svg{width:100%;min-width:680px;height:auto}
.tick{font-size:14px;fill:#555}.name{font-size:14px;font-weight:600}
.end{text-anchor:end}
.ok{color:#1a7f37}.bad{color:#c62828;font-weight:600}code{font-size:.8rem;word-break:break-all}`;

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
  return `<div class="wide"><table>${renderRow('th', head)}${body}</table></div>`;
}
