// HTML of which only the parts that this program wrote are markup; all else is text. Numbers carry
// the name of what they are (`data-is`), so that a page that was changed can be checked, too.
// It is written as browsers write what they show (end tags, `&` in text and no other marks), so a
// page that somebody saved from a browser is still the same.

export const escaped = (text: string): string =>
  text
    .replaceAll('&', '&amp;')
    .replaceAll('\u00a0', '&nbsp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');

/** Between quotation marks. */
export const quoted = (text: string): string => escaped(text).replaceAll('"', '&quot;');

/** Text that others chose: marks that turn the direction of letters end with it. */
export const typed = (text: string): string => `<bdi>${escaped(text)}</bdi>`;

export const figure = (is: string, text: string): string =>
  `<span data-is="${quoted(is)}">${escaped(text)}</span>`;

/** A sentence with `{name}` in it; what is put in is markup already. */
export const filled = (sentence: string, parts: Readonly<Record<string, string>>): string =>
  escaped(sentence).replace(/\{(\w+)\}/g, (_, name: string) => parts[name] ?? '');

/** What a page shows, by the names of its numbers. */
export const figuresIn = (html: string): ReadonlyMap<string, string> =>
  new Map(
    [...html.matchAll(/data-is="([^"]{1,80})">([^<]{0,80})</g)].map(([, is = '', text = '']) => [
      is,
      text,
    ]),
  );

const DATA = '<script type="application/json" id="busbar-statement">';

/** In a page, and not to be run: no text in it can end it. */
export const embedded = (json: unknown): string =>
  `${DATA}${JSON.stringify(json).replaceAll('<', '\\u003c')}</script>`;

/** The statement in a page; undefined: it has none. */
export function embeddedIn(html: string): string | undefined {
  const from = html.indexOf(DATA);
  const to = html.indexOf('</script>', from);
  return from < 0 || to < 0 ? undefined : html.slice(from + DATA.length, to);
}
