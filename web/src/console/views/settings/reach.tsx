// Who can open the members' pages, and at which address (docs/operators/web-access.md).
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { fetchOwnAddress, type OwnAddress, rebaseLink } from '../../kit/ownLink.js';
import { session } from '../../kit/session.js';
import { words as neighbourWords } from '../neighbours/words.js';
import { words } from './words.js';

function Unpublished({ url }: { readonly url: string }): JSX.Element | null {
  const [own, setOwn] = useState<OwnAddress>();
  // The next request reports a server that has become unreachable.
  useEffect(() => void fetchOwnAddress().then(setOwn, () => undefined), []);
  if (own === undefined) return null;
  const texts = words().reach;
  return (
    <>
      <p>
        {texts[own.kind]} <code>{rebaseLink(url, own.origin)}</code>
      </p>
      <p class="small quiet">
        {own.kind !== 'local' && texts.certificate} {texts.unpublished}
      </p>
    </>
  );
}

export function Reach(): JSX.Element {
  const query = useQuery('backups_reach', {});
  const { kind, url = '', reason } = query.data ?? {};
  return (
    <Section title={words().pages}>
      <Notice of={query} />
      {kind === 'local' && <Unpublished url={url} />}
      {kind && kind !== 'local' && (
        <p class={kind === 'reachable' ? undefined : 'note alarm'}>
          {words().reach[kind]} <code>{url}</code> {reason && `(${reason})`}
        </p>
      )}
      {kind && kind !== 'local' && session.value?.isSharing && (
        <p class="note small">{neighbourWords().sumsPrivacy}</p>
      )}
    </Section>
  );
}
