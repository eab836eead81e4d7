// Which view is shown: the part of the address behind the #, as #/market/spot?period=12.
import { signal } from '@preact/signals';
import { isLink } from './session.js';

export interface Route {
  readonly view: string;
  readonly rest: readonly string[];
  readonly query: URLSearchParams;
}

/** Of an address that was cut off in the middle of a sign, nothing. */
function partsOf(path: string): readonly string[] {
  try {
    return path.split('/').map(decodeURIComponent);
  } catch {
    return [];
  }
}

function read(): Route {
  const [path = '', query = ''] = location.hash.replace(/^#\/?/, '').split('?');
  const [view = '', ...rest] = partsOf(path);
  return { view: view === '' ? 'today' : view, rest, query: new URLSearchParams(query) };
}

export const route = signal(read());
addEventListener('hashchange', () => {
  // Where the page is open already, a browser loads nothing for a new link: all of the page was
  // that of the old one.
  if (isLink()) return location.reload();
  route.value = read();
  scrollTo(0, 0);
});

export const hrefOf = (
  view: string,
  rest: readonly string[] = [],
  query: Readonly<Record<string, string>> = {},
): string => {
  const text = new URLSearchParams(query).toString();
  return `#/${[view, ...rest].map(encodeURIComponent).join('/')}${text === '' ? '' : `?${text}`}`;
};
