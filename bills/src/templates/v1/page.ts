// The frame of a page in template 1. It is released and never changes.
import { escaped, typed } from '../../statement/markup.js';

export type Language = 'en' | 'de' | 'zh';

export interface Frame {
  readonly language: Language;
  readonly title: string;
  readonly style: string;
  /** Markup that follows the head's own `meta` elements. */
  readonly meta?: string;
}

/** A page has its own style, and no script, picture or link. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'";
/** Browsers write the character set in this form when they save a page. */
const CHARSET = '<meta http-equiv="Content-Type" content="text/html; charset=UTF-8">';

/** `parts` are markup. */
export const renderPage = (
  { language, title, style, meta = '' }: Frame,
  parts: readonly string[],
): string =>
  [
    `<!DOCTYPE html><html lang="${language}"><head>${CHARSET}`,
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    `<meta name="viewport" content="width=device-width">${meta}`,
    `<title>${escaped(title)}</title><style>${style}</style></head><body>`,
    `${parts.join('\n')}</body></html>`,
  ].join('\n');

export const renderHeader = (issuer: string, title: string): string =>
  `<header><b>${typed(issuer)}</b><span>${escaped(title)}</span></header>`;
