// Makes the roots that the tests in Podman and under qemu need, in .cache/release.
import { prepareRoot } from './roots.js';

for (const kind of ['slim', 'arm64'] as const) await prepareRoot(kind);
