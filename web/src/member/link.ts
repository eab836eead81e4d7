// The personal link. It leaves the address bar at once, so that a bookmark, a screenshot or the
// history does not pass it on, and is remembered for this path: communities may share a host.
import { effect, signal } from '@preact/signals';
import { connection } from '../console/kit/api.js';
import { keep, kept } from '../source/kept.js';

export const nameKept = (what: string): string =>
  `busbar.member.${what} ${location.pathname.replace(/index\.html$/, '')}`;

const [TOKEN, CHAIN] = [nameKept('link'), nameKept('chain')];

/** The chain id that the link names, in hex. */
export const linkedChain = signal(kept(CHAIN) ?? '');

function takeLink(): void {
  const given = new URLSearchParams(location.hash.slice(1));
  const token = given.get('link');
  if (token === null) return;
  linkedChain.value = given.get('chain') ?? linkedChain.value;
  keep(CHAIN, linkedChain.value);
  // A token that a mail program has mangled must still fit into a header, and be refused there.
  connection.token.value = encodeURIComponent(token) || '-';
  history.replaceState(null, '', location.pathname);
}

export function openLink(): void {
  connection.token.value = kept(TOKEN) ?? '';
  takeLink();
  // A second link in the same tab changes only the part after the #.
  addEventListener('hashchange', takeLink);
  effect(() => void keep(TOKEN, connection.token.value || null));
}

export function forgetLink(): void {
  connection.token.value = '';
}
