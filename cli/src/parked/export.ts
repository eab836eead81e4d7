// `busbar parked export`: writes a node's newest state and its genesis file into one file, which
// `busbar parked replay` runs anywhere.
import { appendFileSync, chmodSync, existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fetchGenesisText } from '../../../operator/src/connection/genesisText.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { encodeTrailer } from '../../../node/src/faults/replayFile.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { programVersion } from '../../../operator/src/installation.js';
import { checkReplaceable } from '../../../formats/src/files/overwrite.js';
import {
  type JsonOption,
  printDiagnostic,
  printJson,
  printLine,
} from '../../../platform/src/print.js';
import { exportSnapshot, optionsIn } from '../snapshot/snapshotFile.js';

const PRIVATE =
  'The file contains the readings, bills and meter numbers of all homes. Give it only to ' +
  'people who may see them, and never attach it to a public bug report.';

async function fetchGenesis(options: NodeOptions): Promise<string> {
  const own = options.rpc === undefined ? await optionsIn(options) : undefined;
  if (own !== undefined)
    return JSON.stringify(readGenesisJson(own.genesis ?? join(own.dataDir, 'genesis.json')));
  return fetchGenesisText(openClient(options));
}

export async function exportCase(file: string, options: NodeOptions & JsonOption): Promise<void> {
  if (!existsSync(dirname(file)))
    throw new ProtocolError(
      'USAGE',
      `the folder ${dirname(file)} does not exist: create it, or name another file`,
    );
  checkReplaceable(file, 'replay');
  const genesis = await fetchGenesis(options);
  const { chainStartMs, wallStartMs, rate } = readGenesis(parseJson(genesis, 'genesis', 'GENESIS'));
  const { height, hash } = await exportSnapshot(file, options);
  const nowMs = chainStartMs + (BigInt(Date.now()) - wallStartMs) * BigInt(rate);
  const timeMs = `${nowMs < 0n ? 0n : nowMs}`;
  try {
    // A copy to another disk keeps the mode of a file that it replaces.
    chmodSync(file, 0o600);
    const trailer = encodeTrailer({ genesis, timeMs, program: programVersion() });
    appendFileSync(file, trailer, { flush: true });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new ProtocolError('STORE_WRITE', `${file}: cannot write file (${code})`, { file });
  }
  const { size } = statSync(file);
  printDiagnostic(PRIVATE);
  if (options.json === true) return printJson({ file, height, hash, bytes: `${size}` });
  printLine(`block      ${height}:${hash}`);
  printLine(`file       ${file}, ${Math.ceil(size / 1000)} kB`);
}
