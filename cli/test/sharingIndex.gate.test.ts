// `busbar sharing index`: the preview, its doubts, and corrections as bills and the audit see them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { formatNotice } from '../../bills/src/sharing/notices.js';
import { createWorkbook } from '../../lab/test/workbooks.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import * as market from '../src/commands/market.js';
import { runCommand } from './run.js';
import { FLAT_TARIFF, listAmounts, SharingCommunity } from './sharingCommunity.js';

const DAYS = ['2025-03-01', '2025-03-02'] as const;
const createTariff = (name: string): string =>
  FLAT_TARIFF.replace('"0.20"', `{ index = "${name}" }`);

async function start(t: TestContext, more: { readonly format?: number } = {}) {
  const community = await SharingCommunity.start({
    members: [['roofG'], ['flatC']],
    currency: 'CHF',
    ...more,
    tariff: createTariff('spot'),
  });
  t.after(() => community.stop());
  for (const day of DAYS)
    community.import(...['roofG', 'flatC'].map((point) => ({ day, point, kwh: { 0: '10' } })));
  const key = ['--key', community.node.file('centre.json')];
  /** One price for all hours of each day. */
  const index = (unit: string, prices: readonly string[], name = 'spot'): string[] => {
    const rows = prices.flatMap((price, i) =>
      Array.from({ length: 24 }, (_, hour) => `${DAYS[i]} ${hour}:00,${price}\n`),
    );
    return ['sharing', 'index', name, community.write(`start,${unit}\n${rows.join('')}`), ...key];
  };
  return { community, node: community.node, index, key };
}

test('a preview publishes nothing, and doubts stop it', async (t) => {
  const { node, index } = await start(t);
  const prices = ['market', 'prices', '--dir', node.dir];
  assert.match((await runCommand([market], prices)).out, /CHF per shared kWh.* 1 x spot \+ 0 /s);
  const { markets } = JSON.parse((await runCommand([market], [...prices, '--json'])).out);
  assert.equal(markets[0].tariffs[0].groups[0].buy[0].index, 'spot');
  const rappen = index('Rappen/kWh', ['8.5', '9.5']);
  const { published, preview } = await node.json(...rappen, '--dry-run');
  const { unit, file, fresh } = preview as Record<string, Record<string, unknown>>;
  assert.deepEqual(
    [published, fresh, unit, file?.lowest, file?.mean, file?.highest],
    [0, 48, 'hundredths of CHF per kWh', '8500', '9000', '9500'],
  );
  assert.equal((await node.json(...rappen)).published, 48);
  assert.equal(await node.refused(...index('EUR/MWh', ['85'], 'euro')), 'FILE_FORMAT');
  const doubtful = [
    ['CHF/MWh', '0.085'],
    ['CHF/kWh', '8.5'],
    ['price/kWh', '0.1'],
    ['Preis (EPEX CHF/MWh)', '85'],
  ] as const;
  for (const [i, [title, price]] of doubtful.entries()) {
    const warned = await node.json(...index(title, [price], `warned-${i}`), '--dry-run');
    const { doubts } = warned.preview as { doubts: string[] };
    assert.deepEqual([warned.published, doubts.length], [0, 1], title);
  }
  for (const [title, price] of doubtful)
    assert.equal(await node.refused(...index(title, [price], 'stopped'), '--yes'), 'CHECK_FAILED');
  const high = index('CHF/kWh', ['8.5'], 'high');
  assert.equal((await node.json(...high, '--allow-unusual-prices')).published, 24);
  const unnamed = index('price/kWh', ['0.1'], 'unnamed');
  assert.equal((await node.json(...unnamed, '--unit', 'CHF/kWh')).published, 24);

  const createSheet = (price: string): string =>
    [['start', 'CHF/MWh'], ...['00', '01'].map((hour) => [`${DAYS[0]} ${hour}:00`, price])]
      .map((row) => row.map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`).join(''))
      .map((cells, i) => `<row r="${i + 1}">${cells}</row>`)
      .join('');
  const sheets = ['sharing', 'index', 'sheets', node.file('zones.xlsx'), '--dry-run'];
  writeFileSync(
    node.file('zones.xlsx'),
    createWorkbook({ AT: createSheet('1'), CH: createSheet('90') }),
  );
  assert.equal(await node.refused(...sheets), 'FILE_FORMAT');
  assert.match(JSON.stringify(await node.json(...sheets, '--sheet', 'CH')), /"mean":"9000"/);
});

test('market-sharing 3.3a: open days are corrected, and closed ones are not', async (t) => {
  const { community, node, index, key } = await start(t);
  const listCorrections = async (run: number): Promise<string[]> =>
    (await community.verifyBills(run)).flatMap(({ notices }) =>
      notices.filter(({ kind }) => kind === 'correctedIndex').map((one) => formatNotice(one)),
    );
  await node.json(...index('Rp/kWh', ['20']));
  assert.deepEqual(listAmounts(await community.close(DAYS[0])).at(-1), 'M2 invoice 200');
  await node.json(...index('Rp/kWh', ['20', '20']));
  const right = index('Rp/kWh', ['30', '30']);
  assert.equal(await node.refused(...right), 'CONFLICT');
  await node.json(...index('Rp/kWh', ['20', '40']), '--correct');
  const { corrected, notes } = await node.json(...right, '--correct');
  assert.equal(corrected, 24);
  assert.match(String(notes), /closed days up to 2025-03-01 stay as they are \(different: 24\)/);
  assert.equal(await node.refused(...right, '--correct'), 'CONFLICT');
  assert.deepEqual(listAmounts(await community.close(DAYS[1])).at(-1), 'M2 invoice 300');
  assert.deepEqual(await listCorrections(1), []);
  assert.match(
    (await listCorrections(2))[1] ?? '',
    /"spot" for days from 2025-03-02 to 2025-03-02/,
  );
  assert.deepEqual((await community.audit()).faults, []);

  // The way that the note names for closed days.
  await node.json(...index('Rp/kWh', ['30', '30'], 'spot-2'));
  await node.json('sharing', 'tariff', community.write(createTariff('spot-2'), 'toml'), ...key);
  community.import(...['roofG', 'flatC'].map((point) => ({ day: '2025-03-03', point, kwh: {} })));
  assert.ok(listAmounts(await community.close('2025-03-03')).includes('M2 correction 100'));
  await community.verifyBills(3);
  assert.deepEqual((await community.audit()).faults, []);
});

test('a chain of rules version 6 says what to do instead of a correction', async (t) => {
  const { community, node, index, key } = await start(t, { format: 6 });
  // Release 0.9.0 left such gaps after each price of a file whose hours end at 59:59.
  const short = [0, 1].map((hour) => `${DAYS[0]} ${hour}:00,${DAYS[0]} ${hour}:59:58,20\n`);
  const gaps = community.write(`start,end,Rp/kWh\n${short.join('')}`);
  await node.json('sharing', 'index', 'spot', gaps, ...key);
  assert.equal((await node.json(...index('Rp/kWh', ['20']))).published, 24);
  assert.equal((await node.json(...index('Rp/kWh', ['20']))).known, 24);
  const right = [...index('Rp/kWh', ['30']), '--correct'];
  assert.equal(await node.refused(...right), 'CONFLICT');
  const { notes } = await node.json(...right, '--dry-run');
  assert.match(String(notes), /rules version 7 .* under a new name/);
  assert.equal(listAmounts(await community.close(DAYS[0])).at(-1), 'M2 invoice 200');
  await community.verifyBills(1);
});

test('market-sharing 3.3a: no correction breaks a closed run', async (t) => {
  const { community, node, index, key } = await start(t);
  await node.json(...index('Rp/kWh', ['20', '20']));
  await community.close(DAYS[0]);
  const startMs = BigInt(Date.parse(`${DAYS[0]}T23:00+01:00`));
  const body = { market: 'share', name: 'spot', startMs, stepMs: 3_600_000, prices: [90_000n] };
  await assert.rejects(submitTx(community.actor, { kind: 'correctIndex', body }, { wait: true }), {
    code: 'ALREADY_PUBLISHED',
  });
  const { corrected, notes } = await node.json(...index('Rp/kWh', ['20', '30']), '--correct');
  assert.equal(corrected, 11);
  assert.match(String(notes), /before 2025-03-02 13:00 .*\(different: 13\).* from 2025-03-02/);

  // The way that the note names for the first hours.
  await node.json(...index('Rp/kWh', ['20', '30'], 'spot-2'));
  const tariff = createTariff('spot-2').replace(/from = .*/, `from = "${DAYS[1]}"`);
  await node.json('sharing', 'tariff', community.write(tariff, 'toml'), ...key);
  assert.equal(listAmounts(await community.close(DAYS[1])).at(-1), 'M2 invoice 300');
  for (const run of [1, 2]) await community.verifyBills(run);
  assert.deepEqual((await community.audit()).faults, []);
});
