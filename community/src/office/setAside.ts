// Earlier folders of this community that a first start or a restore has set aside. They keep a whole
// register, which no erasure reaches.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { locateRegister, type Register } from '../register/database.js';

export function listSetAside({ dir }: Register): string[] {
  const [parent, name] = [dirname(resolve(dir)), basename(resolve(dir))];
  return readdirSync(parent)
    .filter((one) => /^(.*)\.(set-aside|unused)-\d+$/.exec(one)?.[1] === name)
    .map((one) => join(parent, one))
    .filter((folder) => existsSync(locateRegister(folder).folder));
}

export function deleteSetAside(register: Register): void {
  for (const folder of listSetAside(register)) {
    // The register goes last, so that an interrupted deletion is offered again.
    const own = basename(locateRegister(folder).folder);
    for (const name of [...readdirSync(folder).filter((one) => one !== own), ''])
      rmSync(join(folder, name), { recursive: true, force: true });
  }
}
