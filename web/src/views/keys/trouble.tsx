// Why a key does not open here, in a sentence; for a key that no community knows yet, what its
// operator needs to let it in.
import { signal } from '@preact/signals';
import type { WhyNot } from '../../../../client/src/keyFile.js';
import { refusalOf } from '../../kit/refusal.js';
import type { Refused } from '../../source/call.js';
import type { KeptKey } from '../../source/ownKey.js';
import { session } from '../../source/session.js';
import { keyWords } from './words.js';

function sentence(trouble: Refused): string {
  const { files, anotherTab, noTrade, damagedStore, noStore } = keyWords();
  const { code, data } = trouble;
  if (code === 'KEY_FILE') return files[data.why as WhyNot];
  if (code === 'STORE_LOCKED') return anotherTab;
  if (code === 'NOT_ALLOWED') return noTrade;
  if (code === 'STORE_DAMAGED') return damagedStore;
  if (code === 'STORE_WRITE') return noStore;
  return refusalOf(trouble);
}

/** The newest: it stays while the view turns from a new key to one that is kept. */
export const keyTrouble = signal<Refused | undefined>(undefined);

/** What the view itself says of a key that nobody has let in yet. */
const isStranger = (): boolean => keyTrouble.value?.code === 'NOT_ADMITTED';

export function KeyTrouble() {
  const of = keyTrouble.value;
  return (
    <div role="status">
      {of !== undefined && !isStranger() && <p class="note">{sentence(of)}</p>}
    </div>
  );
}

/** Without a link there is no community that could know a key. */
export const hasLink = (): boolean => session.value.token !== '';

/** Whether the owner of a key has to ask for admission first. */
export const isToAdmit = (): boolean => !hasLink() || isStranger();

/** The way in: what the operator needs, and what comes back. */
export function LetIn({ of }: { readonly of: KeptKey }) {
  const { next, nextWhat, publicKey } = keyWords();
  const { pubkey } = JSON.parse(of.file) as { readonly pubkey: string };
  return (
    <div class="note">
      <b>{next}</b>
      <p>{nextWhat}</p>
      <p class="command">
        {publicKey} <code>{pubkey}</code>
      </p>
    </div>
  );
}
