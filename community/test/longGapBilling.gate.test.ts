// A gap beyond `correctionDays` from the chain to the invoice: both sides see its correction, and
// the month closes and verifies although every meter then falls silent for good.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import type { Statement } from '../../bills/src/statement/form.js';
import * as meter from '../../cli/src/commands/meter.js';
import * as statement from '../../cli/src/commands/statement.js';
import * as verify from '../../cli/src/commands/verify.js';
import { TestNode } from '../../cli/test/testNode.js';
import { openClient } from '../../operator/src/connection/client.js';
import { createSetupMarket } from '../../operator/src/genesis/setupMarket.js';
import { HOUR, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import { openPrinter } from '../src/billing/printable.js';
import { closeBilling } from '../src/billing/runs.js';
import { sealDocuments } from '../src/billing/seals.js';
import { openActor } from '../../operator/src/signing/submit.js';
import { renderPdf } from '../src/invoicePdf/render.js';
import { listDocuments } from '../src/invoices/documents.js';
import { releaseHeld } from '../src/invoices/held.js';
import { listMeterStates } from '../src/meterChecks/silent.js';
import { openRegister } from '../src/office/openRegister.js';
import { collectBooks } from '../src/prepaid/collect.js';
import { addMember } from '../src/register/members.js';
import type { Office } from '../src/register/office.js';

const MINUTE = 60_000n;
const JANUARY = { from: '1970-01-01', to: '1970-01-31', zone: 'UTC' };

async function openCommunity(t: TestContext) {
  const prices = { feedIn: '0.08', retail: '0.30' };
  const market = createSetupMarket({ mechanism: 'metered', minutes: 60, ...prices });
  const markets = [{ ...market, params: { ...market.params, correctionDays: 1 } }];
  const genesis = testGenesis(['ann', 'bob'], { markets });
  const node = await TestNode.start({
    genesis,
    modules: [meter, statement, verify],
    keys: ['centre'],
  });
  const register = openRegister(node.dir, { create: true, now: () => Date.UTC(2026, 0, 15) });
  t.after(() => {
    register.close();
    return node.stop();
  });
  const office: Office = {
    register,
    client: openClient({ dir: node.dir }),
    config: node.file('node.toml'),
    openCentre: () => openActor({ dir: node.dir, key: node.file('centre.json') }),
    publicUrl: 'http://127.0.0.1/',
  };
  const [{ view }, ann] = [node, node.idOf('ann')];
  addMember(register, { name: 'Member 1', account: ann });
  addMember(register, { name: 'Member 2', account: node.idOf('bob') });
  const advance = (timeMs: bigint): void => {
    for (const afterMs of [0n, 1n, 2n]) view.block(timeMs + afterMs);
  };
  const endHour = (hour: bigint, shown: Readonly<Record<string, bigint>>): void => {
    const end = hour * HOUR;
    const read = ([home, imp]: [string, bigint]) =>
      readingOf(view.test, home, { end, imp, exp: 0n });
    view.block(end);
    view.block(end + 1n, Object.entries(shown).map(read));
    for (const minute of [5n, 10n]) view.block(end + minute * MINUTE);
  };
  const run = async (...args: readonly string[]): Promise<string> => {
    const { code, out } = await node.run([...args, '--dir', node.dir]);
    assert.equal(code, undefined, out);
    return out;
  };
  return { node, genesis, office, ann, advance, endHour, run };
}

async function checkStatements(
  { node, ann, run }: Awaited<ReturnType<typeof openCommunity>>,
  check: (file: string) => Promise<string | undefined>,
): Promise<void> {
  const [page, json] = [node.file('statement.html'), node.file('statement.json')];
  for (const out of [page, json])
    await run('statement', ann, '--month', '1970-01', '--zone', 'UTC', '--out', out);
  assert.match(readFileSync(page, 'utf8'), /a correction at grid prices.*You get 13\.11 CNY/);
  assert.equal(await check(page), undefined);
  await run('statement', ann, '--day', '1970-01-03', '--zone', 'UTC', '--out', page);
  assert.match(readFileSync(page, 'utf8'), /data-is="bought\.grid\.energy">\u2212/, 'a net refund');
  assert.equal(await check(page), undefined);
  const saved = JSON.parse(readFileSync(json, 'utf8')) as Statement;
  assert.equal(saved.sum.importKwh, '8.800');
  const { corrections = [], proof } = saved;
  const twice = <T>(list: readonly T[] = []): readonly T[] => [...list, ...list];
  for (const change of [
    { corrections: corrections.map((one) => ({ ...one, total: '99.000000' })) },
    { corrections: twice(corrections), proof: { ...proof, corrections: twice(proof.corrections) } },
    { proof: { ...proof, corrections: undefined } },
  ]) {
    writeFileSync(json, JSON.stringify({ ...saved, ...change }));
    assert.equal(await check(json), 'BAD_PROOF');
  }
}

test('the correction of a long gap is shown, invoiced and verified', async (t) => {
  const community = await openCommunity(t);
  const { node, genesis, office, ann, advance, endHour, run } = community;
  const { register } = office;
  endHour(1n, { ann: 3000n, bob: 100n });
  endHour(2n, { ann: 4000n, bob: 200n });
  for (let hour = 3n; hour < 50n; hour++) endHour(hour, { bob: 100n * hour });
  await closeBilling(office, { to: '1970-01-01', allowNoAddress: true });
  assert.match(
    await run('meter', 'gaps', ann),
    /billed +4\d kWh .*\n.*the next reading or a meter/,
  );

  // Ann used 100 Wh an hour, and was billed her usual 2 kWh.
  endHour(50n, { ann: 8800n, bob: 5000n });
  assert.match(
    await run('meter', 'gaps', ann),
    /estimated +46 kWh.*\n +metered +2\.3 kWh imported.*\n +correction you get 13\.11 CNY/,
  );
  const [{ correction } = {}] = (await listMeterStates(office)).filter(
    (one) => one.account === ann,
  );
  assert.equal(correction?.money, 13_110_000n);

  advance(31n * 24n * HOUR + HOUR);
  await assert.rejects(closeBilling(office, { month: '1970-01', allowNoAddress: true }), {
    code: 'NOT_READY',
  });
  advance(32n * 24n * HOUR + HOUR);
  await closeBilling(office, { month: '1970-01', allowNoAddress: true });
  releaseHeld(register);
  const own = listDocuments(register).filter(({ document }) => document.member.name === 'Member 1');
  assert.deepEqual(
    own.map(({ document }) => document.prepaidCents),
    [1440n, 264n - 1440n],
  );
  const refund = own[1] ?? assert.fail();
  assert.match(refund.document.remarks.join(), /46\.000 kWh had been billed.*You get 13\.11 CNY/);

  const genesisFile = node.file('genesis.json');
  writeFileSync(genesisFile, JSON.stringify(genesis));
  const check = async (file: string) =>
    (await node.run(['verify', file, '--genesis', genesisFile])).code;
  assert.equal(await sealDocuments(office), undefined);
  const printable = await (await openPrinter(office, 2)).load(refund);
  writeFileSync(node.file('invoice.pdf'), await renderPdf(printable));
  assert.equal(await check(node.file('invoice.pdf')), undefined);

  await checkStatements(community, check);

  // A reading that still comes changes nothing in the closed month.
  const parameters = await office.client.call('chain_parameters', {});
  const sumJanuary = async () =>
    (await collectBooks(office.client, { parameters, span: JANUARY })).members.map(
      ({ sum }) => sum,
    );
  const closed = await sumJanuary();
  endHour(32n * 24n + 2n, { ann: 100_000n });
  advance(32n * 24n * HOUR + 3n * HOUR);
  assert.deepEqual(await sumJanuary(), closed);
});
