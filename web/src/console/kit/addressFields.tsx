// The fields `host` and `port` of an invitation, which say where the invited computer reaches this
// one, and the test of that address.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { consolePart } from '../../../../messages/generated/console.js';
import { selectWords } from '../../show/language.js';
import type { ParamsOf } from './api.js';
import { Field } from './controls.js';
import { Explained } from './explained.js';
import { useQuery } from './hooks.js';
import { Notice } from './notice.js';

/** The test waits for a pause in typing. */
const PAUSE_MS = 1000;

const words = selectWords(consolePart, 'neighbours');

type Tested = ParamsOf<'neighbours_testAddress'>;
export type Address = Omit<Tested, 'purpose'>;

/** Tests once: another address needs another `key`. */
export function AddressTest({ host, port, purpose }: Tested): JSX.Element {
  const [settled, setSettled] = useState<Address>();
  useEffect(() => {
    if (settled !== undefined) return;
    const timer = setTimeout(() => setSettled({ host, port }), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [settled]);
  const query = useQuery('neighbours_testAddress', settled && { purpose, ...settled });
  const { data, failure } = query;
  const isSerious = data?.warnings.some(({ reason }) => reason !== 'errors.address.ipv6Only');
  const text = words().test;
  return (
    <div class="address-test small" aria-live="polite">
      {failure ? <Notice of={query} /> : !data && <p class="quiet">{text.running}</p>}
      {data && data.warnings.length > 0 && (
        <ul class={`note remarks ${isSerious ? 'alarm' : ''}`}>
          {data.warnings.map((warning) => (
            <li key={warning.reason}>
              <Explained text={warning} />
            </li>
          ))}
          {data.ownIpv6 && <li>{text.ownIpv6({ host: data.ownIpv6 })}</li>}
        </ul>
      )}
      {data?.isAnswering && <p class="quiet">{text.answers}</p>}
      {data && !data.isAnswering && (
        <button type="button" class="soft" onClick={() => setSettled(undefined)}>
          {text.again}
        </button>
      )}
    </div>
  );
}

interface AddressProps {
  readonly address: Address;
  readonly purpose: Tested['purpose'];
  readonly hint: string;
}

export function AddressFields({ address, purpose, hint }: AddressProps): JSX.Element {
  const [host, setHost] = useState(address.host);
  const [port, setPort] = useState(String(address.port));
  const text = words();
  return (
    <>
      <div class="machine-address">
        <Field label={text.host} hint={hint}>
          <input
            name="host"
            required
            value={host}
            onInput={(event) => setHost(event.currentTarget.value)}
          />
        </Field>
        <Field label={text.port}>
          <input
            name="port"
            type="number"
            required
            value={port}
            onInput={(event) => setPort(event.currentTarget.value)}
          />
        </Field>
      </div>
      {host.trim() !== '' && Number(port) > 0 && (
        <AddressTest key={`${host} ${port}`} host={host} port={Number(port)} purpose={purpose} />
      )}
    </>
  );
}
