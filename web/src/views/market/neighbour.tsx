// A neighbour by the name that it chose, or by the end of its id, which is too long to be read.
import { marketPart } from '../../../../messages/generated/market.js';
import { selectWords } from '../../show/language.js';
import { useTold } from '../../source/live.js';

const words = selectWords(marketPart, 'neighbour');

const unnamed = selectWords(marketPart, 'unnamedNeighbour');

/** The other party of shared energy (settlement 14). */
export const namePool = selectWords(marketPart, 'pool');

const END = 4;

/** An anonymous market names nobody. */
export const Neighbour = ({ account }: { readonly account: string | undefined }) =>
  account === undefined ? unnamed() : <Named account={account} />;

/** Names are typed by others: whatever is in them stays in its place. */
function Named({ account }: { readonly account: string }) {
  const { nickname = '' } = useTold('account_get', { account }, 0).value?.value ?? {};
  return nickname === '' ? <>{words()({ end: account.slice(-END) })}</> : <bdi>{nickname}</bdi>;
}
