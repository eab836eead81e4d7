// The nodes that a home may use (joining 2.5): those of home.json, and those that nodes have named
// since. The latter are kept apart, so that no node can take away an address that a person gave.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';
import { nodeForm, readSettings } from '../folder/settings.js';
import { isPeerAddress } from '../../../core/src/peerAddress.js';
import type { HomeNode } from '../../../client/src/nodes.js';

/** Beyond this many, the nodes that were named longest ago are forgotten. */
export const MAX_LEARNED_NODES = 16;

/** Whatever is not a sound node is left out. */
function parseNodes(given: unknown): readonly HomeNode[] {
  const items = z.array(z.unknown()).safeParse(given).data ?? [];
  return items
    .slice(0, MAX_LEARNED_NODES)
    .flatMap((item) => nodeForm.safeParse(item).data ?? [])
    .filter(({ name, address }) => isPeerAddress(address) && !/\p{C}/u.test(name));
}

function readLearned(dir: string): readonly HomeNode[] {
  try {
    return parseNodes(readJsonIfThere(homePaths(dir).nodes));
  } catch (error) {
    // The next answer of a node replaces a damaged file.
    if (error instanceof ProtocolError) return [];
    throw error;
  }
}

export const isSameNode = (a: HomeNode, b: HomeNode): boolean =>
  a.publicKey === b.publicKey && a.address === b.address;

/** A home refers to nodes by name, so each gets one of its own. */
export function nameApart(node: HomeNode, others: readonly HomeNode[]): HomeNode {
  let name = node.name;
  for (let n = 2; others.some((other) => other.name === name); n++) name = `${node.name} (${n})`;
  return { ...node, name };
}

/** Those of home.json come first. Throws NOT_FOUND, FILE_FORMAT. */
export function readNodes(dir: string): readonly HomeNode[] {
  const nodes: HomeNode[] = [...readSettings(dir).nodes];
  for (const node of readLearned(dir))
    if (!nodes.some((known) => isSameNode(known, node))) nodes.push(nameApart(node, nodes));
  return nodes;
}

/** Stores what a node has answered to `home_nodes`, and returns it. Throws STORE_WRITE. */
export function learnNodes(dir: string, answer: unknown): readonly HomeNode[] {
  const [told, before] = [parseNodes(answer), readLearned(dir)];
  const isKnown = (node: HomeNode): boolean =>
    before.some((known) => isSameNode(known, node) && known.name === node.name);
  if (told.every(isKnown)) return told;
  const others = before.filter(({ publicKey }) => !told.some((one) => one.publicKey === publicKey));
  writeJsonDurably(homePaths(dir).nodes, [...told, ...others].slice(0, MAX_LEARNED_NODES));
  return told;
}
