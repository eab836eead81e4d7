// Warns that a home listens at another port than the one in its settings.
import type { OpenDoor } from '../serve/door.js';
import type { LoadedFolder } from './load.js';

export function warnOfPort({ events, settings }: LoadedFolder, door: OpenDoor): void {
  events.tell(
    'warning',
    'program',
    `another program is using port ${settings.port}, so this home listens at ` +
      `${door.url ?? 'none'}. Set a free "port" in home.json, so that other programs can ` +
      'find the home at a fixed address',
  );
}
