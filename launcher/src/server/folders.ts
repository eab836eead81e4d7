// The folder of `busbar run` (docs/first-start.md), and which role it holds.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'smol-toml';
import { readTextFile } from '../../../platform/src/textFile.js';

export type Role = 'community' | 'neighbour' | 'home';

export interface Folders {
  readonly dir: string;
  /** Of a community's or a neighbour's node. */
  readonly community: string;
  readonly home: string;
  /** The certificate and the signed-in browsers. */
  readonly access: string;
  /** Exists once the home has been connected to Home Assistant's MQTT broker. */
  readonly mqttOffered: string;
  /** A file of the first start, which exists while a choice is unfinished. */
  readonly draft: string;
}

/** A folder that `setup` or `home join` made is run as it is. */
export function findFolders(dir: string): Folders {
  const choose = (file: string, name: string): string =>
    existsSync(join(dir, file)) ? dir : join(dir, name);
  return {
    dir,
    community: choose('node.toml', 'community'),
    home: choose('home.json', 'home'),
    access: join(dir, 'access'),
    mqttOffered: join(dir, 'access', 'mqtt-offered'),
    draft: join(dir, 'first-start.json'),
  };
}

function hasConsole(config: string): boolean {
  try {
    return 'console' in parse(readTextFile(config));
  } catch {
    // Starting the node reports what is wrong with the file.
    return true;
  }
}

export function findRole({ community, home }: Folders): Role | null {
  const config = join(community, 'node.toml');
  if (existsSync(config)) return hasConsole(config) ? 'community' : 'neighbour';
  return existsSync(join(home, 'home.json')) ? 'home' : null;
}

/** The host name of the community's public address, which the console may change at any time. */
export function findPublishedHost({ community }: Folders): string | undefined {
  try {
    const file: { console?: { url?: string } } = parse(readTextFile(join(community, 'node.toml')));
    return new URL(file.console?.url ?? '').hostname;
  } catch {
    // There is no community, or it has no public address.
    return undefined;
  }
}
