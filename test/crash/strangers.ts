// Two nodes of a network that know nothing of each other: neither the genesis file nor their
// options say where the other one listens. They find each other through the rest, and note where.
import { readFileSync, writeFileSync } from 'node:fs';
import { toHex } from '../../core/src/bytes.js';
import { nodePaths, publicKeyIn } from '../../lab/src/network/files.js';
import { networkPaths } from '../../operator/src/connection/networkPaths.js';

interface GenesisText {
  readonly peers: readonly { readonly publicKey: string }[];
}

/** Before the first start of the network: its chain id changes. */
export function makeStrangers(dir: string, names: readonly [string, string]): void {
  const [one, other] = names.map((name) => ({ name, key: toHex(publicKeyIn(dir, name)) }));
  if (one === undefined || other === undefined) return;
  const { genesis } = networkPaths(dir);
  const text = JSON.parse(readFileSync(genesis, 'utf8')) as GenesisText;
  const keys = [one.key, other.key];
  const peers = text.peers.filter(({ publicKey }) => !keys.includes(publicKey));
  writeFileSync(genesis, JSON.stringify({ ...text, peers }));
  forget(nodePaths(dir, one.name).config, other.key);
  forget(nodePaths(dir, other.name).config, one.key);
}

function forget(config: string, key: string): void {
  const [head = '', ...peers] = readFileSync(config, 'utf8').split('[[peers]]');
  const kept = peers.filter((peer) => !peer.includes(key));
  writeFileSync(config, [head, ...kept].join('[[peers]]'));
}
