// The alert channels of a neighbour's machine, in the forms that a home has for them.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { AlertChannels, type Listed } from '../views/alerts/channels.js';
import type { AskAlerts } from '../views/alerts/form.js';
import { alertWords } from '../views/alerts/words.js';
import { callServer } from './kit/api.js';
import { toFailure, useAction } from './kit/hooks.js';
import { Notice } from './kit/notice.js';
import { words } from './machineStatus.js';

/** Rejects as a home does: with the code, and with the field of the form that is wrong. */
const ask: AskAlerts = async (name, params) => {
  const response = await callServer<{ wrongField?: string }>(name, params).catch((error) => {
    const { code } = toFailure(error);
    return Promise.reject({ code: code === 'RPC_UNREACHABLE' ? 'AWAY' : code, data: {} });
  });
  const field = response.wrongField;
  return field === undefined
    ? (response as never)
    : Promise.reject({ code: 'USAGE', data: { field } });
};

export function MachineAlerts(): JSX.Element {
  const [listed, setListed] = useState<Listed>();
  const action = useAction();
  const load = (): void => void action.run(() => callServer<Listed>('my_alerts').then(setListed));
  useEffect(load, []);
  const about = { ...alertWords().about, mqtt: words().aboutMqtt };
  return (
    <>
      <h1>{alertWords().title}</h1>
      <p class="quiet">{words().aboutAlerts}</p>
      <Notice of={action} />
      {listed && <AlertChannels listed={listed} about={about} ask={ask} onChanged={load} />}
    </>
  );
}
