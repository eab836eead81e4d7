// Four signers of geth (clique) with the auction in Solidity. Its load comes from geth/bench.go,
// since nonces and blocks that are taken back need a client of their own.
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildGo, GO_TUNED, PEER_PROGRAMS, PEER_SOURCES, runGo } from './go.js';

/** The last one that seals clique. */
const GETH = 'github.com/ethereum/go-ethereum/cmd/geth@v1.13.15';
/** So much gas that the machine is the limit; more is offered than it takes. */
const LOAD = '-gas 300000000 -rate 700 -secs 15 -reveals=false -recommit 2s'.split(' ');

/** Sealed bids a second that get into blocks. */
export function mostOfGeth(dir: string): number {
  const loader = buildGo('geth');
  const [geth, code] = [join(PEER_PROGRAMS, 'geth'), join(PEER_PROGRAMS, 'Auction.bin')];
  if (!existsSync(geth)) runGo(['install', '-ldflags=-checklinkname=0', GETH], PEER_PROGRAMS);
  if (!existsSync(code)) {
    for (const name of ['Auction.sol', 'compile.cjs'])
      copyFileSync(join(PEER_SOURCES, 'geth', name), join(PEER_PROGRAMS, name));
    execFileSync('npm', ['install', '--prefix', PEER_PROGRAMS, '--ignore-scripts', 'solc@0.8.26']);
    execFileSync(process.execPath, ['compile.cjs'], { cwd: PEER_PROGRAMS });
  }
  const out = join(dir, 'result.json');
  const args = ['-geth', geth, '-bin', code, '-root', join(dir, 'nodes'), '-out', out, ...LOAD];
  execFileSync(loader, args, { env: { ...process.env, ...GO_TUNED } });
  return JSON.parse(readFileSync(out, 'utf8')).tps_overall;
}
