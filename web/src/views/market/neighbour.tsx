// A neighbour by the name that it chose, or by the end of its id, which is too long to be read.
import { wordsOf } from '../../show/language.js';
import { useTold } from '../../source/live.js';

const words = wordsOf({
  en: (end: string) => `Neighbour ${end}`,
  zh: (end: string) => `邻居 ${end}`,
  de: (end: string) => `Nachbar ${end}`,
});

const unnamed = wordsOf({ en: 'A neighbour', zh: '某位邻居', de: 'Ein Nachbar' });

const END = 4;

/** An anonymous market names nobody. */
export const Neighbour = ({ account }: { readonly account: string | undefined }) =>
  account === undefined ? unnamed() : <Named account={account} />;

/** Names are typed by others: whatever is in them stays in its place. */
function Named({ account }: { readonly account: string }) {
  const { nickname = '' } = useTold('account_get', { account }, 0).value?.value ?? {};
  return nickname === '' ? <>{words()(account.slice(-END))}</> : <bdi>{nickname}</bdi>;
}
