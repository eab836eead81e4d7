// `busbar grid run` against a real RPC server: its key, its flows file, and an outage of the node.
import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { ClientRequest } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { FakeView } from '../../node/test/fakeView.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { GRID_DATA } from '../../state/src/markets/reputation/tables.js';
import { person } from '../../state/test/harness.js';
import {
  dealsOf,
  repGenesis,
  revealRep,
  sealRep,
  timesOf,
} from '../../state/test/reputationTrade.js';
import { until } from '../../test/support/until.js';
import { runGrid } from '../src/grid/run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-grid-'));
test.after(() => rmSync(dir, { recursive: true }));

function writeKey(name: string): string {
  const { seed: secret, key: publicKey } = person(name);
  writeKeyFile(join(dir, name), { kind: 'ed25519', secret, publicKey }, 'plain');
  return join(dir, name);
}

/** A chain on which a contract waits for its signatures. */
function createView(): FakeView {
  const lines = [{ id: 'thin', from: 'root', to: 'hill', capacity: '9' }];
  const nodes = { sun: 'hill', flat: 'root' };
  const feeder = { nodes: ['root', 'hill'], lines };
  const view = new FakeView(repGenesis(['sun', 'flat'], { feeder, nodes }));
  const bids = [
    { who: person('sun'), side: 'sell', wh: 1000n, price: 100n, period: 1n },
    { who: person('flat'), side: 'buy', wh: 1000n, price: 200n, period: 1n },
  ] as const;
  const times = timesOf(1n, 1);
  view.block(
    times.start,
    bids.map((bid) => sealRep(view.test, bid)),
  );
  view.block(
    times.closeOrders,
    bids.map((bid) => revealRep(view.test, bid)),
  );
  for (const timeMs of [times.mark, times.board, times.clear]) view.block(timeMs);
  return view;
}

test('it signs and publishes, says what is wrong, and goes on after an outage', async (t) => {
  const view = createView();
  const { wallStartMs, chainStartMs, rate } = view.genesis;
  t.mock.method(
    Date,
    'now',
    () => Number(wallStartMs) + Number(view.tip().timeMs - chainStartMs) / rate,
  );
  const submit = view.submitTx.bind(view);
  view.submitTx = async (bytes) => {
    const result = await submit(bytes);
    if (result.status === 'accepted') view.block(view.tip().timeMs + 10n);
    return result;
  };
  const tokens = [{ token: 'T', scopes: ['read', 'trade', 'operate'] as const }];
  const server = await createRpcServer({ ...served(view), tokens });
  t.after(() => server.close());
  let isDown = false;
  const cutWhileDown = (message: unknown): void => {
    if (isDown) (message as { request: ClientRequest }).request.destroy();
  };
  subscribe('http.client.request.created', cutWhileDown);
  t.after(() => unsubscribe('http.client.request.created', cutWhileDown));
  const flows = join(dir, 'flows.json');
  const writeFlows = (kW: object): void =>
    writeFileSync(flows, JSON.stringify({ forecast: [{ from: '0', kW }] }));
  const said: string[] = [];
  const stop = new AbortController();
  const options = {
    rpc: await server.listen(),
    token: 'T',
    flows,
    signal: stop.signal,
    report: (_: unknown, text: string) => said.push(text),
  };
  const hasCode = (code: string) => (error: unknown) =>
    error instanceof ProtocolError && error.code === code;
  const key = writeKey('grid');
  await assert.rejects(runGrid({ ...options, key: writeKey('sun') }), hasCode('NOT_ALLOWED'));
  writeFlows({ hill: 'much' });
  await assert.rejects(runGrid({ ...options, key }), hasCode('FILE_FORMAT'));

  writeFlows({ hill: 2.5 });
  isDown = true;
  const running = runGrid({ ...options, key });
  t.after(() => stop.abort());
  const waitFor = (isMet: () => boolean) =>
    Promise.race([
      until(() => said.join('\n'), isMet),
      running.then(() => assert.fail('the program ended')),
    ]);
  const count = (text: RegExp): number => said.filter((one) => text.test(one)).length;
  const findBaseWh = () => view.world().entries(GRID_DATA, 'spot').at(-1)?.value.baseWh[0];
  await waitFor(() => count(/^node: .*RPC_UNREACHABLE/) === 1);
  isDown = false;
  await waitFor(() => dealsOf(view.test, 1n)[0]?.contract.signedGrid === true);
  await waitFor(() => findBaseWh() === -2500n && count(/^node: working again/) === 1);
  isDown = true;
  await waitFor(() => count(/^node: .*RPC_UNREACHABLE/) === 2);
  writeFlows({ valley: 1 });
  isDown = false;
  await waitFor(() => count(/the feeder has no bus valley/) === 1);
  writeFlows({ hill: -1 });
  await waitFor(() => findBaseWh() === 1000n);
  stop.abort();
  await running;
  assert.equal(count(/^node: working again/), 2);
  assert.equal(count(/signing 1 contract$/), 1);
});
