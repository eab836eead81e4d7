// Stores the findings that a release's home programs save beside a lying validator, with the
// release's own verdicts. Usage: node keepFindings.js COMMIT BUILD, where BUILD is that release's
// checkout with its tests built.
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync } from 'node:zlib';

const [commit = '', build = ''] = process.argv.slice(2);
const load = (path: string) => import(pathToFileURL(resolve(build, 'dist', path)).href);
const { openScene } = await load('home/test/lyingScene.js');
const { readAlarm } = await load('home/src/run/auditing.js');

const findings = [];
for (const [mechanism, lie] of [
  ['metered', 'price'],
  ['metered', 'balance'],
  ['metered', 'totals'],
  ['call', 'energy'],
  ['uniform', 'trade'],
]) {
  const scene = await openScene({ after: () => undefined }, mechanism, 'sheets');
  const { community, chain, dir, periodMs, repeat } = scene;
  chain.lie = lie;
  await community.advanceUntil('the lie', () => chain.toldMs, periodMs / 3);
  await community.advanceBy(4 * periodMs);
  const { file } = readAlarm(join(dir, 'state', 'alarm.json'));
  const [finding, genesis] = [file, join(dir, 'genesis.json')].map((one) =>
    readFileSync(one, 'utf8'),
  );
  findings.push({ lie, finding, genesis, differences: (await repeat(file)).differences });
  await community.close();
}
const path = join('test', 'released', commit, 'homes', 'findings.json.br');
writeFileSync(path, brotliCompressSync(JSON.stringify(findings)));
