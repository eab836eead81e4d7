// Earlier folders of this community, and damaged stores, that were set aside. They keep a whole
// register or old blocks, which no erasure reaches.
import { existsSync, globSync, readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { readTextFile } from '../../../platform/src/textFile.js';
import { locateRegister, type Register } from '../register/database.js';

const GENESIS = 'genesis.json';

function readGenesisText(dir: string): string | undefined {
  const file = join(dir, GENESIS);
  return existsSync(file) ? readTextFile(file) : undefined;
}

export function listSetAside({ dir }: Register): string[] {
  const [parent, name] = [dirname(resolve(dir)), basename(resolve(dir))];
  const communities = readdirSync(parent)
    .filter((one) => /^(.*)\.(set-aside|unused)-\d+$/.exec(one)?.[1] === name)
    .map((one) => join(parent, one))
    .filter((folder) => existsSync(locateRegister(folder).folder))
    // Another community may have used this folder before.
    .filter((folder) => readGenesisText(folder) === readGenesisText(dir));
  const stores = globSync('data/store.set-aside*', { cwd: dir }).map((one) => resolve(dir, one));
  return [...communities, ...stores];
}

export function deleteSetAside(register: Register): void {
  for (const folder of listSetAside(register)) {
    // The register and the genesis file go last, so that an interrupted deletion is offered again.
    const last = [basename(locateRegister(folder).folder), GENESIS];
    for (const name of [...readdirSync(folder).filter((one) => !last.includes(one)), ...last, ''])
      rmSync(join(folder, name), { recursive: true, force: true });
  }
}
