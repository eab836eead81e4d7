// Whether this process runs in a container, which changes the advice on addresses and disks.
import { existsSync } from 'node:fs';

/** Files of Docker and Podman. */
const CONTAINER_MARKS = ['/.dockerenv', '/run/.containerenv'];

export const isInContainer = (): boolean => CONTAINER_MARKS.some((path) => existsSync(path));
