// What commands believe without any node: the genesis file on this machine, beside a node or a
// network. A node could show a genesis file of its own making, so none is ever asked for it.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { KnownChain } from '../../../client/src/verify/evidence.js';
import type { KnownGenesis } from '../../../bills/src/statement/check.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { trustedGenesis } from '../../../light/src/start.js';
import { loadOptions } from '../../../node/src/config.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import type { NodeOptions } from './client.js';
import { readGenesisJson } from '../genesis/genesisFile.js';
import { chainClock } from '../../../client/src/agent/clock.js';
import { readKeptClockMs } from './networkPaths.js';

export interface GenesisPlace extends Pick<NodeOptions, 'config' | 'dir'> {
  readonly genesis?: string;
}

export interface OwnGenesis extends KnownChain {
  readonly file: string;
  readonly currency: string;
  /** The same for statements. */
  readonly statement: KnownGenesis;
}

function fileIn({ genesis, config, dir }: GenesisPlace): string | undefined {
  if (genesis !== undefined) return genesis;
  const named =
    config === undefined ? join(dir ?? '', 'genesis.json') : loadOptions(config).genesis;
  return named !== undefined && existsSync(named) ? named : undefined;
}

/** For programs, which get proofs all the same and can check them elsewhere. */
export const ownGenesisIfThere = (options: GenesisPlace): OwnGenesis | undefined =>
  fileIn(options) === undefined ? undefined : ownGenesisOf(options);

function fileOf(options: GenesisPlace): string {
  const file = fileIn(options);
  if (file !== undefined) return file;
  throw new ProtocolError(
    'NOT_FOUND',
    "verifying a proof needs the chain's genesis file: give it with --genesis FILE, or its " +
      'directory with --dir DIR',
  );
}

/** Throws NOT_FOUND where there is no genesis file, GENESIS. */
export function ownGenesisOf(options: GenesisPlace): OwnGenesis {
  const file = fileOf(options);
  const genesis = readGenesis(readGenesisJson(file));
  const { chainId, time, currency, demo } = genesis;
  const validators = genesis.validators.map(({ publicKey }) => publicKey);
  const steppedMs = demo ? readKeptClockMs(dirname(file)) : undefined;
  const now = BigInt(steppedMs ?? chainClock(genesis).now());
  return {
    ...{ file, currency, now },
    chain: chainOf(genesis),
    genesis: trustedGenesis({ chainId, time, validators }),
    statement: knownGenesis(genesis, now),
  };
}
