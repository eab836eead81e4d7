// What a simulated home-period of `busbar sim market` costs, in signature times. It counts the CPU
// time of all threads, from generating the homes to the tables of the result.
//   npm run bench -- simulation [--homes 20] [--days 7] [--market call] [--forecast own] [--json]
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { installSha256 } from '../../core/src/hash.js';
import { MAX_DATA_HOMES, MAX_EXPERIMENT_HOME_DAYS } from '../../core/src/limits.js';
import { TRADING_MECHANISMS } from '../../core/src/markets.js';
import { DAY_MS } from '../../core/src/time.js';
import { type Experiment, readExperiment } from '../../lab/src/experiments/experiment.js';
import { runExperiment } from '../../lab/src/experiments/runs.js';
import { periodMsOf } from '../../lab/src/network/genesis.js';
import { Working } from '../../lab/src/results/working.js';
import { nativeSha256 } from '../../platform/src/crypto/sha256.js';
import { cpuMs, signatureUs } from './support/community.js';
import { parseChoice, parseCount } from './support/options.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '20' },
    days: { type: 'string', default: '7' },
    market: { type: 'string', default: 'call' },
    forecast: { type: 'string', default: 'known' },
    json: { type: 'boolean', default: false },
  },
});
const market = parseChoice('market', values.market, TRADING_MECHANISMS);
const forecast = parseChoice('forecast', values.forecast, ['known', 'own']);
const homes = parseCount('homes', values.homes, [2, MAX_DATA_HOMES]);
const days = parseCount('days', values.days, [1, Math.floor(MAX_EXPERIMENT_HOME_DAYS / homes)]);

/** Through a file, so that the defaults are those of the command. */
async function createExperiment(): Promise<Experiment> {
  const folder = mkdtempSync(join(tmpdir(), 'busbar-simulation-'));
  const file = join(folder, 'experiment.toml');
  const data = `[data]\nhomes = ${homes}\ndays = ${days}`;
  writeFileSync(file, `${data}\n[[run]]\nmarket = "${market}"\nforecast = "${forecast}"\n`);
  return readExperiment(file).finally(() => rmSync(folder, { recursive: true }));
}

installSha256(nativeSha256());
const experiment = await createExperiment();
const working = new Working();
const [beforeUs, startMs] = [signatureUs(), cpuMs()];
await runExperiment(experiment, working).finally(() => working.end());
const spentMs = cpuMs() - startMs;
const verifyUs = (beforeUs + signatureUs()) / 2;
const cpuUs = (1000 * spentMs) / (homes * days * (DAY_MS / periodMsOf(market)));
const result = {
  market,
  forecast,
  homes,
  days,
  signatureUs: verifyUs,
  cpuSeconds: Math.round(spentMs / 100) / 10,
  cpuUs: Math.round(cpuUs),
  cpuSignatures: Math.round((10 * cpuUs) / verifyUs) / 10,
  rssMiB: Math.round(process.resourceUsage().maxRSS / 1024),
};
console.log(
  values.json
    ? JSON.stringify(result)
    : `${market}, ${homes} homes, ${days} days: ${result.cpuSeconds} s of CPU, ${result.rssMiB} ` +
        `MiB; a home-period takes ${result.cpuUs} µs, ${result.cpuSignatures} signature times`,
);
