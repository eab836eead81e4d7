// The example bot, as a process at a real home. test/e2e/install.gate.test.ts has it trade.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, type TestContext, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { Community } from '../../home/test/community.js';
import { createMarket } from '../../home/test/programHome.js';
import { person } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import { connectHome } from '../src/sdk.js';

const SOURCE = readFileSync('examples/programs/bot.ts', 'utf8').replace(
  'busbar/sdk',
  new URL('../src/sdk.js', import.meta.url).href,
);

async function startBot(t: TestContext, rate: 1 | 'step', change: object) {
  const community = await Community.open({
    homes: ['ann'],
    nodes: { v1: undefined },
    rate,
    change,
  });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0.2, makes: 0 });
  const { url } = await community.start(dir);
  if (rate === 'step') await community.advanceBy(0);
  const owner = await connectHome({ url, token: readFileSync(homePaths(dir).token, 'utf8') });
  const { token } = await owner.call('my_program_add', { name: 'bot', dailyLimit: '1' });
  const env = { ...process.env, BUSBAR_URL: url, BUSBAR_TOKEN: token };
  const child = spawn(process.execPath, ['--input-type=module', '-e', SOURCE], { env });
  t.after(() => child.kill());
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (part) => {
      output += part;
    });
  const read = (): string => output;
  const waitFor = (pattern: RegExp) =>
    until(read, () => pattern.test(output) || (child.stderr.closed && assert.fail(output)));
  return { community, child, read, waitFor };
}

describe('the example bot', { concurrency: true }, () => {
  test('prints a refusal and goes on', async (t) => {
    const { community, child, read } = await startBot(t, 'step', {});
    await community.advanceUntil(read, () => {
      assert.equal(child.exitCode, null, read());
      return /(daily limit of.*){2}/s.test(read());
    });
  });

  test('ends in a metered market, and names the alternative', async (t) => {
    const { child, waitFor } = await startBot(t, 1, { markets: [createMarket('metered')] });
    await waitFor(/the member sets price limits/);
    await until('the end', () => child.exitCode === 1);
  });

  test('ends in a sharing market, and names the alternative', async (t) => {
    const meter = { number: '000000000001', publicKey: toHex(person('ann meter').key) };
    const publicKey = toHex(person('ann').key);
    const accounts = [{ publicKey, balance: '0', pMaxImport: '17', pMaxExport: '17', meter }];
    const markets = [createMarket('sharing')];
    const { child, waitFor } = await startBot(t, 1, { markets, accounts });
    await waitFor(/sharing_books/);
    await until('the end', () => child.exitCode === 1);
  });
});
