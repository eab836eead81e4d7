// Gives a node the approvals of an upgrade, running or not: it looks into the folder by itself, and
// counts the signatures again.
import { chownSync, statSync } from 'node:fs';
import { makeDirectory, replaceFile } from '../../../platform/src/directory.js';
import { type UpgradeFile, upgradeText } from './file.js';
import { upgradePath, upgradesFolder } from './folder.js';

/** Throws STORE_WRITE. */
export function installUpgrade(dataDir: string, file: UpgradeFile): void {
  const [folder, path] = [upgradesFolder(dataDir), upgradePath(dataDir, file)];
  makeDirectory(folder);
  replaceFile(path, upgradeText(file));
  // An operator is often root, and the node is not: it has to read them.
  const { uid, gid } = statSync(dataDir);
  if (process.getuid?.() === 0 && uid !== 0)
    for (const one of [folder, path]) chownSync(one, uid, gid);
}
