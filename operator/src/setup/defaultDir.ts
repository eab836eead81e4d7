// Where `busbar setup` puts a community unless --dir names another place.
import { homedir } from 'node:os';
import { join } from 'node:path';

export const findDefaultDir = (): string => join(homedir(), '.busbar', 'community');
