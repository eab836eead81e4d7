// Alert channels in the web UI. Secrets go in and never come out, and a stored password is never
// sent to a server for which it was not given.
import { existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { readCertificates } from '../alerts/certificate.js';
import { readOwner } from '../alerts/owner.js';
import { sendTestAlert } from '../alerts/sendTest.js';
import { type AlertSettings, readSecret, secretFile, WAYS } from '../alerts/settings.js';
import { checkAlerts, dropAlerts, setUpAlerts } from '../alerts/setUp.js';
import { webAddress } from '../alerts/webhook.js';
import { writeDurably } from '../folder/durable.js';
import type { AlertChannel } from './householdMethods.js';
import type { SetupKeeper } from './methods.js';
import { requireBroker, type SetupOptions } from './setup.js';

type AlertMethod = 'my_alerts' | 'my_alert_set' | 'my_alert_test' | 'my_alert_remove';
type Asked = Parameters<SetupKeeper['my_alert_set']>[0];

/** A page waits 15 s for a response, and a server may take longer to fail. */
const TEST_SECONDS = 12;
const UPLOAD_FILE = 'state/alerts-certificate-upload';

const refuse = (field: string, why: string): ProtocolError =>
  new ProtocolError('USAGE', `${field}: ${why}`, { field });

function listChannels(alerts: AlertSettings): AlertChannel[] {
  return WAYS.flatMap((channel): AlertChannel[] => {
    const stored = alerts[channel];
    if (stored === undefined) return [];
    const hasCertificate = stored.certificateFile !== undefined;
    if ('as' in stored) return [{ channel, format: stored.as, hasCertificate }];
    const { server, user } = stored;
    const mailboxes = 'from' in stored && { from: stored.from, to: stored.to };
    return [{ channel, server, user, ...mailboxes, hasCertificate }];
  });
}

function describeChannel(asked: Asked, { mqtt }: AlertSettings): object {
  const { channel, server, user, from, to, format } = asked;
  if (channel === 'webhook') return { as: format };
  if (channel === 'mail') return { server, user, from, to };
  return { server, user, discovery: mqtt?.discovery };
}

function isSameRecipient({ channel, server, user, secret }: Asked, alerts: AlertSettings): boolean {
  if (channel === 'webhook') return secret === undefined;
  return alerts[channel]?.server === server && alerts[channel]?.user === user;
}

function findSecret(
  dir: string,
  { channel, user, secret }: Asked,
  isSame: boolean,
): string | undefined {
  const isWebhook = channel === 'webhook';
  if (!isWebhook && user === undefined) return undefined;
  if (secret !== undefined) return isWebhook ? webAddress(secret) : secret;
  if (isSame && existsSync(secretFile(dir, channel))) return readSecret(dir, channel);
  throw refuse('secret', isWebhook ? "give the webhook's address" : "give the user's password");
}

function storeUpload(dir: string, certificate: string): string {
  const path = join(dir, UPLOAD_FILE);
  writeDurably(path, certificate);
  try {
    readCertificates(path);
    return path;
  } catch {
    throw refuse('certificate', 'expected a certificate in PEM');
  }
}

function setChannel(dir: string, asked: Asked): void {
  const { channel, certificate } = asked;
  const { alerts } = readOwner(dir);
  const fields = describeChannel(asked, alerts);
  checkAlerts({ [channel]: fields });
  const isSame = isSameRecipient(asked, alerts);
  const secret = findSecret(dir, asked, isSame);
  const stored = isSame ? alerts[channel]?.certificateFile : undefined;
  try {
    const certificateFile =
      certificate === undefined ? stored && resolve(dir, stored) : storeUpload(dir, certificate);
    setUpAlerts(dir, { [channel]: { ...fields, certificateFile } }, secret);
  } finally {
    rmSync(join(dir, UPLOAD_FILE), { force: true });
  }
}

export function createAlertMethods(
  options: Pick<SetupOptions, 'dir' | 'broker'>,
  account: string,
): Pick<SetupKeeper, AlertMethod> {
  const { dir } = options;
  const show = () => ({
    channels: listChannels(readOwner(dir).alerts),
    broker: options.broker?.server ?? null,
  });
  return {
    my_alerts: show,
    my_alert_set(asked) {
      if (asked.useBroker === true) {
        if (asked.channel !== 'mqtt') throw refuse('useBroker', 'only mqtt has a broker');
        const { server, user, password } = requireBroker(options);
        setChannel(dir, { channel: 'mqtt', server, user, secret: password });
      } else setChannel(dir, asked);
      return show();
    },
    my_alert_test({ channel }) {
      const late = { problem: `no response within ${TEST_SECONDS} s`, isUntrusted: false };
      const timeout = sleep(TEST_SECONDS * 1000, late, { ref: false });
      return Promise.race([sendTestAlert(dir, account, channel), timeout]);
    },
    my_alert_remove({ channel }) {
      dropAlerts(dir, channel);
      return show();
    },
  };
}
