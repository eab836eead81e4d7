// The versions of the templates of statements, bills and PDFs. A saved document names its version
// and is verified against that template, so a released template never changes (CONTRIBUTING.md).
import { ProtocolError } from '../../../core/src/errors.js';

/** All but the last are released. Release 0.7.0 and earlier wrote version 1 without naming it. */
export const TEMPLATE_VERSIONS = [1, 2, 3, 4, 5] as const;
export type TemplateVersion = (typeof TEMPLATE_VERSIONS)[number];
/** New documents are written in this version. */
export const NEWEST_TEMPLATE: TemplateVersion = 5;

/** `named` is what the document says. Throws UNKNOWN_TEMPLATE and FILE_FORMAT. */
export function parseTemplateVersion(named: string | undefined): TemplateVersion {
  if (named === undefined) return 1;
  if (!/^[1-9]\d{0,5}$/.test(named)) {
    const message = "this document's template version is damaged; ask for a new copy";
    throw new ProtocolError('FILE_FORMAT', message, { field: 'template' });
  }
  const version = TEMPLATE_VERSIONS.find((known) => known === Number(named));
  if (version !== undefined) return version;
  throw new ProtocolError(
    'UNKNOWN_TEMPLATE',
    `this document uses template version ${named}, but this program knows only versions up to ` +
      `${NEWEST_TEMPLATE}; install a newer release of Busbar to verify it`,
    { version: named },
  );
}

export const renderTemplateTag = (version: TemplateVersion): string =>
  `<meta name="busbar-template" content="${version}">`;

/**
 * Call this before reading the page's data, which a newer template may have extended. Throws as
 * `parseTemplateVersion` does.
 */
export const readPageTemplate = (html: string): TemplateVersion =>
  parseTemplateVersion(/<meta name="busbar-template" content="([^"]*)">/.exec(html)?.[1]);
