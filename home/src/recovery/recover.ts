// Restores a home from the text of its recovery file, for `busbar home recover` and the first
// start.
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { hasKeys, readKeys, writeKeys } from '../folder/keys.js';
import { homePaths } from '../folder/paths.js';
import { settleHome } from '../join/join.js';
import { needsPassphrase, type ParsedRecovery, parseRecoveryFile, type Recovery } from './file.js';
import { describeChain, recordSaved } from './save.js';
import { type CheckedSettings, checkSettings, collectSettings, restoreFiles } from './settings.js';

export interface RecoverOptions {
  readonly dir: string;
  readonly text: string;
  /** Opens the text, unless a release up to 0.10.0 wrote it. */
  readonly passphrase?: string | undefined;
  /** Where the text is from, for an error. */
  readonly file?: string;
  /** Encrypts new key files, or opens those of an earlier attempt; absent: none is typed. */
  readonly password?: string | undefined;
}

export interface Recovered {
  readonly account: string;
  /** Unless they were restored, the home waits for posted meter values. */
  readonly settings: 'restored' | 'absent' | 'damaged';
}

/** Where no node answered, the same file is given again. */
function placeKeys({ dir, password }: RecoverOptions, { keys }: ParsedRecovery): void {
  const isJoined = existsSync(homePaths(dir).settings);
  if (!isJoined && !hasKeys(dir)) writeKeys(dir, keys, password);
  else if (isJoined || !equalBytes(readKeys(dir, password).owner, keys.owner))
    throw new ExplainedError('CONFIG', explain('errors.homeRecovery.occupied', { dir }));
}

/** The keys' part names at most three nodes, and home.json may have more. */
function addNodes(chain: Recovery['chain'], { parsed }: CheckedSettings): Recovery['chain'] {
  const { nodes } = describeChain(parsed, parsed.nodes);
  const isNew = ({ address }: { readonly address: string }): boolean =>
    !nodes.some((node) => node.address === address);
  return { ...chain, nodes: [...nodes, ...chain.nodes.filter(isNew)] };
}

/** Throws FILE_FORMAT, KEY_FILE, CONFIG, RPC_UNREACHABLE, NOT_ADMITTED, STORE_WRITE. */
export async function recoverHome(options: RecoverOptions): Promise<Recovered> {
  const { dir, text, file } = options;
  const found = parseRecoveryFile(text, options.passphrase);
  if (found === undefined) {
    const why = explain('errors.homeRecovery.incomplete', { file: file ?? 'none' });
    throw new ExplainedError('FILE_FORMAT', why, file === undefined ? {} : { file });
  }
  placeKeys(options, found);
  const given = checkSettings(found.settings);
  const checked = given?.parsed.chainId === toHex(found.chain.chainId) ? given : undefined;
  // home.json comes last and whole, because a folder that has it counts as restored.
  if (checked !== undefined) restoreFiles(dir, checked.saved);
  const account = await settleHome({
    dir,
    name: found.name ?? basename(dir),
    keys: found.keys,
    meter: { kind: 'post' },
    chain: checked === undefined ? found.chain : addNodes(found.chain, checked),
    restored: checked?.written,
  });
  if (checked === undefined)
    return { account, settings: found.settings === undefined ? 'absent' : 'damaged' };
  recordSaved(dir, collectSettings(dir), needsPassphrase(text));
  return { account, settings: 'restored' };
}
