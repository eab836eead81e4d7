// Sets up a way by which the home calls a person, or takes it away: its settings in home.json, its
// secret in a file of its own. The running program reads both again for its next message.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { writeDurably } from '../folder/durable.js';
import { readCertificates } from './certificate.js';
import { readOwner, writeChannels } from './owner.js';
import {
  type AlertSettings,
  alertsForm,
  secretFile,
  type WayName,
  writeSecret,
} from './settings.js';

export type AlertChange = z.input<typeof alertsForm>;

/** Throws USAGE or FILE_FORMAT for settings that cannot be; nothing has changed then. */
export function checkAlerts(change: AlertChange): void {
  const parsed = alertsForm.safeParse(change);
  if (parsed.success) {
    for (const way of Object.values(parsed.data))
      if (way?.certificateFile !== undefined) readCertificates(way.certificateFile);
    return;
  }
  const [issue] = parsed.error.issues;
  const field = String(issue?.path.at(-1) ?? 'alerts');
  throw new ProtocolError('USAGE', `${field}: ${issue?.message ?? 'invalid'}`, { field });
}

const nameCertificate = (way: WayName): string => `alerts-${way}.pem`;

/** A certificate is copied, because the home's service may not read other directories. */
function copyCertificate(dir: string, way: WayName, from: string): string {
  writeDurably(join(dir, nameCertificate(way)), readCertificates(from).join(''));
  return nameCertificate(way);
}

/** Throws USAGE, FILE_FORMAT, STORE_WRITE. */
export function setUpAlerts(dir: string, change: AlertChange, secret: string | undefined): void {
  checkAlerts(change);
  const alerts = { ...readOwner(dir).alerts, ...change } as AlertSettings;
  for (const way of Object.keys(change) as WayName[]) {
    if (secret === undefined) forgetSecret(dir, way);
    else writeSecret(dir, way, secret);
    const given = change[way];
    if (given?.certificateFile === undefined) continue;
    const certificateFile = copyCertificate(dir, way, given.certificateFile);
    Object.assign(alerts, { [way]: { ...given, certificateFile } });
  }
  writeChannels(dir, alerts);
}

export function dropAlerts(dir: string, way: WayName): void {
  const { [way]: _dropped, ...alerts } = readOwner(dir).alerts;
  writeChannels(dir, alerts);
  forgetSecret(dir, way);
  rmSync(join(dir, nameCertificate(way)), { force: true });
}

const forgetSecret = (dir: string, way: WayName): void =>
  rmSync(secretFile(dir, way), { force: true });
