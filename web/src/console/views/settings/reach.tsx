// Who can open the members' pages, and their public address (docs/operators/web-access.md).
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { call, type ResultOf } from '../../kit/api.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet, Input } from '../../kit/formSheet.js';
import { reloadQueries, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { fetchOwnAddress, type OwnAddress, rebaseLink } from '../../kit/ownLink.js';
import { session } from '../../kit/session.js';
import { words as neighbourWords } from '../neighbours/words.js';
import { PublishSteps } from './publishSteps.js';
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

/** Chooses the step to look at from the system's or the server's reason. */
function findAdvice(reason: string): string {
  const text = words().publish;
  if (/^(ENOTFOUND|EAI_)/.test(reason)) return text.checkName;
  if (/CERT|SSL|TLS|SIGNATURE/.test(reason)) return text.checkCertificate;
  return reason === '' || reason.startsWith('HTTP') ? text.checkProxy : text.checkRouter;
}

interface PublishedProps {
  readonly reach: ResultOf<'backups_reach'>;
  readonly onTest: () => void;
}

function Published({ reach, onTest }: PublishedProps): JSX.Element {
  const { kind, url, localUrl, reason } = reach;
  const text = words().publish;
  const testedMs = useMemo(() => Date.now(), [reach]);
  const isFailing = kind === 'unreachable' || kind === 'other';
  return (
    <>
      <p class={kind === 'reachable' ? undefined : 'note alarm'} role="status">
        {words().reach[kind]} <code>{url}</code> {reason && `(${reason})`}
        {isFailing && <span class="below">{findAdvice(reason)}</span>}
      </p>
      <div class="actions">
        <button type="button" class="soft" data-reads onClick={onTest}>
          {text.test}
        </button>
        <small class="quiet">{text.tested({ time: formatTime(testedMs) })}</small>
      </div>
      <details class="publish-guide" open={kind !== 'reachable'}>
        <summary>{text.steps}</summary>
        <PublishSteps url={url} localUrl={localUrl} />
      </details>
      {session.value?.isSharing && <p class="note small">{neighbourWords().sumsPrivacy}</p>}
    </>
  );
}

interface AddressProps {
  readonly url: string | undefined;
  readonly onSaved: () => void;
  readonly onClose: () => void;
}

function AddressSheet({ url, onSaved, onClose }: AddressProps): JSX.Element {
  const text = words().publish;
  return (
    <FormSheet
      title={text.title}
      verb={text.save}
      onSubmit={(values) =>
        call('settings_setPublicUrl', { url: values.url?.trim() || undefined }).then(onSaved)
      }
      onClose={onClose}
    >
      <p>{url === undefined ? text.needs : text.changing}</p>
      <Input
        label={text.address}
        hint={text.addressHint}
        name="url"
        value={url}
        isRequired={url === undefined}
      />
      <p class="note small">{text.effect}</p>
    </FormSheet>
  );
}

export function Reach(): JSX.Element {
  const query = useQuery('backups_reach', {});
  const [isEditing, setEditing] = useState(false);
  const { data } = query;
  // A test may take seconds, during which the query keeps its last result.
  const [outdated, setOutdated] = useState<unknown>();
  const test = (): void => {
    setOutdated(data);
    reloadQueries();
  };
  const published = data?.kind === 'local' ? undefined : data;
  const edit = data && (
    <button type="button" class="soft" onClick={() => setEditing(true)}>
      {published ? words().publish.change : words().publish.begin}
    </button>
  );
  return (
    <Section title={words().pages} aside={edit}>
      <Notice of={{ ...query, isBusy: query.isBusy || data === outdated }} />
      {data?.kind === 'local' && <Unpublished url={data.url} />}
      {published && <Published reach={published} onTest={test} />}
      {isEditing && (
        <AddressSheet
          url={published?.url}
          onSaved={() => setOutdated(data)}
          onClose={() => setEditing(false)}
        />
      )}
    </Section>
  );
}
