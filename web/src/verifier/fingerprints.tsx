// The fingerprints of the remembered communities, and the warning of another one.
import type { JSX } from 'preact';
import { formatFingerprint } from '../../../bills/src/document/fingerprint.js';
import type { Community } from './results.js';
import { confirmCommunity, memory, progress, strangers } from './session.js';
import { cleanText, words } from './words.js';

interface Props {
  readonly community: Omit<Community, 'genesis'>;
  readonly state: 'compared' | 'uncompared' | 'stranger';
}

function Fingerprint({ community, state }: Props): JSX.Element {
  const text = words().community;
  return (
    <section class={state === 'stranger' ? 'community note alarm' : 'community'} data-state={state}>
      <h2>{state === 'stranger' ? text.strangerTitle : text.title}</h2>
      <p class="quiet">{cleanText(community.name)}</p>
      <p class="fingerprint" translate={false}>
        {formatFingerprint(community.chainId)}
      </p>
      <p class={state === 'compared' ? 'small quiet' : undefined}>{text[state]}</p>
      {state !== 'compared' && (
        <button
          type="button"
          class={state === 'stranger' ? 'soft' : undefined}
          disabled={progress.value.total > 0}
          onClick={() => confirmCommunity(community)}
        >
          {text.confirm}
        </button>
      )}
    </section>
  );
}

export const Fingerprints = (): JSX.Element => (
  <div class="communities">
    {memory.value.communities.map((one) => (
      <Fingerprint
        key={one.chainId}
        community={one}
        state={one.isCompared ? 'compared' : 'uncompared'}
      />
    ))}
    {strangers.value.map((one) => (
      <Fingerprint key={one.chainId} community={one} state="stranger" />
    ))}
  </div>
);
