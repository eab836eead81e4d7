// Gives a command the same access to a community that the console has.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions, type NodeOptions as NodeConfig } from '../../../node/src/config.js';
import { openClient } from '../../../operator/src/connection/client.js';
import type { Office } from '../register/office.js';
import { findRegisterDir } from './registerDir.js';
import { type OpenOptions, useRegister } from './openRegister.js';
import { openCentre, type SubmitOptions } from '../../../operator/src/signing/submit.js';

const DEFAULT_CONSOLE_PORT = 9300;

/** Where a browser on this computer reaches the console's server. */
export function formatLocalUrl({ console: options }: NodeConfig): string {
  const { host = '127.0.0.1', port = DEFAULT_CONSOLE_PORT } = options ?? {};
  const name = host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host;
  return `http://${name.includes(':') ? `[${name}]` : name}:${port}/`;
}

export const formatPublicUrl = (config: NodeConfig): string =>
  config.console?.url?.replace(/\/*$/, '/') ?? formatLocalUrl(config);

/** The node.toml of the centre, also in the folder of a local network. Throws USAGE. */
export function findCentreConfig({ config, dir }: SubmitOptions): string {
  const folder = config ?? dir;
  const named =
    folder === undefined ? [] : ['', 'centre'].map((sub) => join(folder, sub, 'node.toml'));
  const found = named.find((path) => existsSync(path)) ?? config;
  if (found !== undefined) return found;
  const why = dir === undefined ? 'no community was named' : `${dir} has no node.toml`;
  throw new ProtocolError('USAGE', `${why}: give the centre's folder with --dir DIR`);
}

/** Opens the register for the duration of `work`. Throws USAGE, and as `openRegister`. */
export function openOffice<Result>(
  options: SubmitOptions & Pick<Office, 'onProgress'> & Pick<OpenOptions, 'create'>,
  work: (office: Office) => Result | Promise<Result>,
): Promise<Result> {
  const config = findCentreConfig(options);
  const parts = {
    config,
    client: openClient(options),
    openCentre: () => openCentre(options),
    publicUrl: formatPublicUrl(loadOptions(config)),
    onProgress: options.onProgress,
  };
  const dir = findRegisterDir({ config }) as string;
  return useRegister(dir, (register) => work({ ...parts, register }), options);
}
