// `busbar/testing`: a validator and homes in a test's own process, on a clock that moves when it is
// told to (docs/developers/test-a-program.md). Every name here is public and must keep working.
import { MAX_AMOUNT } from '../../../core/src/amount.js';
import { MONEY_MORE, parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError as OwnError } from '../../../core/src/errors.js';
import { nodeBackend } from '../../../platform/src/crypto/backend.js';
import { connectHome, ProtocolError, parseUnits } from '../../../sdk/src/sdk.js';
import { CONNECTION_KW, connectionWh } from '../network/genesis.js';
import { TestCommunity } from './community.js';
import { createTestGenesis } from './genesis.js';
import type { RunningHome } from './home.js';
import { setAvailable } from './operators.js';
import { checkGlobals, checkTimers } from './runner.js';
import type { MeterFlow, TestChain, TestChainOptions, TestHome } from './types.js';

export type {
  MeterFlow,
  TestChain,
  TestChainOptions,
  TestHome,
  TestMarket,
  TestPhase,
} from './types.js';

type Run = <T>(work: () => Promise<T>) => Promise<T>;

const KWH_DECIMALS = 3;

/** The SDK is bundled on its own, and tests recognise errors by its class. */
function convertError(error: unknown): never {
  throw error instanceof OwnError
    ? new ProtocolError(error.code, error.message, error.data)
    : error;
}

const DIRECTIONS: readonly string[] = ['importKwh', 'exportKwh'];

function parseFlow(flow: MeterFlow, name: keyof MeterFlow, periodMs: number): bigint {
  if (typeof flow !== 'object' || Object.keys(flow).some((key) => !DIRECTIONS.includes(key)))
    throw new ProtocolError(
      'USAGE',
      'setMeter: expected { importKwh, exportKwh }, or a part of it',
    );
  const wh = parseDecimal(flow[name] ?? '0', { field: name, decimals: KWH_DECIMALS, signed: true });
  if (wh >= 0n && wh <= connectionWh(periodMs)) return wh;
  throw new ProtocolError(
    'USAGE',
    `${name}: expected the energy of one period, at most what ${CONNECTION_KW} kW carry in it`,
  );
}

async function connect(community: TestCommunity, home: RunningHome, run: Run): Promise<TestHome> {
  const { chain, stepper } = community;
  const { url, token, meter, keys } = home;
  const { priceDecimals, markets } = chain.genesis;
  const periodMs = Number(markets[0]?.periodMs);
  const client = await connectHome({ url, token });
  const { publicKey, sign } = nodeBackend().keyPair(keys.owner.seed);
  return {
    ...client,
    url,
    token,
    signer: { publicKey, sign },
    setMeter: (flow) =>
      run(async () =>
        meter.setFlow([
          parseFlow(flow, 'importKwh', periodMs),
          parseFlow(flow, 'exportKwh', periodMs),
        ]),
      ),
    setBalance: (available) =>
      run(async () => {
        const wanted = parseUnits(available, priceDecimals + MONEY_MORE);
        if (wanted < 0n || wanted > MAX_AMOUNT)
          throw new ProtocolError('USAGE', 'the balance is negative, or too large for the chain');
        await stepper.makeBlock();
        const operators = { chain, client: community.client, clock: stepper.clock };
        await stepper.hold(() => setAvailable(operators, client.account, wanted));
        await stepper.makeBlock();
      }),
  };
}

async function openChain<Name extends string>(community: TestCommunity): Promise<TestChain<Name>> {
  const control = await community.start();
  const { ending, node } = community;
  let checked = Promise.resolve();
  // Calls that are not awaited keep their order.
  const checkInTurn = (): Promise<void> => {
    checked = checked.then(checkTimers, checkTimers);
    return checked;
  };
  // A fault of the node or a home fails the call that meets it, and every later one.
  const guard: Run = async (work) => {
    try {
      await checkInTurn();
      ending.signal.throwIfAborted();
      const result = await work();
      ending.signal.throwIfAborted();
      return result;
    } catch (error) {
      return convertError(error);
    }
  };
  const run: Run = (work) => guard(() => control.enqueue(work));
  const homes: [string, TestHome][] = [];
  for (const home of community.homes)
    homes.push([home.keys.name, await connect(community, home, run)]);
  let closing: Promise<void> | undefined;
  return {
    homes: Object.fromEntries(homes) as Record<Name, TestHome>,
    url: node.url,
    token: node.token,
    genesis: JSON.stringify(community.chain.json),
    get now() {
      return new Date(control.nowMs);
    },
    advanceTo: (target, start) =>
      guard(async () => {
        if (target instanceof Date) return control.advanceTo(target.getTime());
        if (!/^[a-z]/i.test(String(target)))
          throw new ProtocolError('USAGE', 'advanceTo: expected a Date, or the name of a phase');
        await control.advanceToPhase(target, start === undefined ? start : Number(start));
      }),
    advanceBy: (ms) => guard(() => control.advanceBy(ms)),
    snapshot: () => guard(() => control.takeSnapshot()),
    revert: (id) => guard(() => control.revert(id)),
    async close() {
      if (closing === undefined) await checkInTurn().catch(convertError);
      ending.abort(new ProtocolError('USAGE', 'the test chain is closed'));
      closing ??= community.close();
      return closing;
    },
  };
}

/** Throws USAGE or GENESIS for options that no chain can have; USAGE for jsdom and fake timers. */
export async function startChain<const Name extends string>(
  options: TestChainOptions<Name>,
): Promise<TestChain<Name>> {
  let community: TestCommunity | undefined;
  try {
    checkGlobals();
    await checkTimers();
    community = new TestCommunity(
      createTestGenesis({ ...options }),
      options.onLog ?? (() => undefined),
    );
    return await openChain(community);
  } catch (error) {
    await community?.close();
    return convertError(error);
  }
}
