// What an operator sets up outside Busbar so that the public address leads to the pages.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Snippet } from '../../../kit/snippet.js';
import { Field } from '../../kit/controls.js';
import { fetchUpstream } from '../../kit/ownLink.js';
import { formatProxyConfigs } from './proxyConfig.js';
import { words } from './words.js';

interface StepsProps {
  readonly url: string;
  /** Of the console's own server. */
  readonly localUrl: string;
}

export function PublishSteps({ url, localUrl }: StepsProps): JSX.Element | null {
  const [upstream, setUpstream] = useState<string>();
  useEffect(
    () => void fetchUpstream(url, localUrl).then(setUpstream, () => setUpstream('')),
    [url, localUrl],
  );
  if (upstream === undefined) return null;
  const text = words().publish;
  const { hostname, port } = new URL(url);
  const configs = formatProxyConfigs(url, upstream.trim().replace(/^(?!.*:\/\/)/, 'https://'));
  return (
    <ol class="publish-steps">
      <li>{text.nameStep({ name: hostname })}</li>
      <li>{text.routerStep({ port: port || '443' })}</li>
      <li>
        {text.proxyStep}
        <Field label={text.upstream} hint={text.upstreamHint}>
          <input value={upstream} onInput={(event) => setUpstream(event.currentTarget.value)} />
        </Field>
        {configs === undefined ? (
          <p class="note">{text.noConfig}</p>
        ) : (
          <>
            <Snippet title={text.caddy} text={configs.caddy} words={text} />
            <details>
              <summary>{text.otherProxy}</summary>
              <p>{text.otherProxyHint}</p>
              <Snippet title={text.nginx} text={configs.nginx} words={text} />
            </details>
          </>
        )}
      </li>
      <li>{text.testStep}</li>
    </ol>
  );
}
