// Sends a test message through an alert channel, for the command and the web UI.
import { ProtocolError } from '../../../core/src/errors.js';
import { reasonOf, standingIn } from './alerts.js';
import { ALERT_NAMES, isNodeFolder, readOwner } from './owner.js';
import { send } from './send.js';
import type { WayName } from './settings.js';

export interface TestOutcome {
  /** Why the message was not sent; null: it was. */
  readonly problem: string | null;
  /** The server's certificate was refused. */
  readonly isUntrusted: boolean;
}

export async function sendTestAlert(
  dir: string,
  account: string,
  way: WayName,
): Promise<TestOutcome> {
  const { name, alerts } = readOwner(dir);
  if (alerts[way] === undefined)
    throw new ProtocolError('CONFIG', `the alert channel ${way} is not set up: set it up first`);
  const standing = standingIn(dir);
  const message = {
    home: name,
    account,
    about: 'test',
    isOn: true,
    text: `This is a test: alerts from this ${isNodeFolder(dir) ? 'machine' : 'home'} reach you`,
    standing: ALERT_NAMES.filter((condition) => standing[condition] !== undefined),
  } as const;
  try {
    await send(message, way, { dir, settings: alerts });
    return { problem: null, isUntrusted: false };
  } catch (error) {
    const isUntrusted = error instanceof ProtocolError && error.data.isUntrusted === true;
    return { problem: reasonOf(error), isUntrusted };
  }
}
