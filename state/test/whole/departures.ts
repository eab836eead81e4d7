// Continues a history with households that move out, until they are forgotten (forgetting 2).
import { keyText, toHex } from '../../../core/src/bytes.js';
import { type Body, type Draft, type Home, type Memory, Scene } from './scene.js';
import { ACCOUNTS, ARREARS, BALANCES, METERS, NETWORK, EXPIRE_EVERY_MS } from '../../src/schema.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { type ChainMs, largest } from '../../../core/src/amount.js';
import { type Mix, drawCandidates, encodeDraft } from './generators.js';
import { OFFENCES, SEATS } from '../../src/centres/tables.js';
import type { Run } from './run.js';
import type { Tx, TxKind } from '../../../core/src/tx.js';
import { countGapPeriods } from '../../src/meters/gapWork.js';
import { drain } from './drain.js';
import { ensure } from './history.js';
import { keepMs } from '../../src/boundary/timing.js';
import { person } from '../harness.js';
import { searchState } from './checkForgotten.js';

/** What a centre sends for a household that leaves. The chain refuses what is not due yet. */
function draftDeparture(scene: Scene, { id: account, meter }: Home): readonly Tx[] {
  const { world, chain, timeMs, memory } = scene;
  const send = <K extends TxKind>(kind: K, body: Omit<Body<K>, 'market'>): readonly Tx[] =>
    scene.listRole('centre').flatMap((centre) => {
      const draft = [centre, { market: '', ...body }] as unknown as Draft<TxKind>;
      return encodeDraft({ chain, timeMs, salt: memory.salt++ }, kind, draft) ?? [];
    });
  const { available = 0n, arrears = 0n } = world.get(BALANCES, account) ?? {};
  const { importWh = 0n, exportWh = 0n } = meter ?? {};
  const reference = new Uint8Array(0);
  return [
    ...send('unbindMeter', { participant: account, importWh, exportWh }),
    ...send('suspend', { account, reason: '' }),
    ...send('issue', { account, amount: arrears, reference }),
    ...send('redeem', { account, amount: available, reference }),
    ...send('markInvoiced', { untilMs: timeMs }),
    ...send('forget', { account }),
  ];
}

/** Longer gaps of meters would take too long to settle. */
const MAX_GAP_PERIODS = 200n;
const BLOCKS_AFTERWARDS = 12;
/** Debts and seats of validators do not end by themselves. */
const LASTING: readonly string[] = [ARREARS, NETWORK, SEATS, OFFENCES].map(({ name }) => name);

/** Half of the households leave. Each is forgotten as early as possible, and the others go on. */
export function drawDepartures(run: Run, memory: Memory, mix: Mix): void {
  const leavers = new Set<string>();
  const step = (afterMs: bigint, draw: (scene: Scene) => readonly Tx[]): void => {
    const timeMs = run.at.parent.timeMs + afterMs;
    const scene = new Scene(run.at, memory, timeMs);
    const env = { world: scene.world, chain: scene.chain, timeMs: timeMs as ChainMs };
    const candidates = draw(scene).filter((tx) => countGapPeriods(env, tx) <= MAX_GAP_PERIODS);
    const restarts = scene.random.chance(0.05);
    run.execute({ timeMs, round: 0, proposer: person('c1').key, candidates, restarts });
  };
  const leave = (scene: Scene): readonly Tx[] => {
    if (leavers.size === 0)
      for (const { id } of scene.random.some(scene.homes.slice(1), 0.5)) leavers.add(keyText(id));
    return scene.homes.flatMap((one) =>
      leavers.has(keyText(one.id)) ? draftDeparture(scene, one) : [],
    );
  };
  const { markets } = run.at.chain;
  const periodMs = markets.map((market) => market.periodMs).reduce(largest);
  const keptMs = markets.map(keepMs).reduce(largest);
  const shortMs = largest(periodMs, 2n * EXPIRE_EVERY_MS);
  const lateMs = keptMs + 100n * periodMs + 40n * CHAIN_DAY_MS;
  for (const afterMs of [
    1n,
    periodMs,
    keptMs,
    shortMs,
    shortMs,
    shortMs,
    0n,
    lateMs,
    lateMs,
    shortMs,
  ]) {
    if (afterMs > 0n) step(afterMs, () => []);
    else
      for (let i = 0; i < BLOCKS_AFTERWARDS; i++)
        step(periodMs / 6n, (scene) => drawCandidates(scene, mix, false));
    if (afterMs > 1n || afterMs === 0n) drain(run);
    step(1n, leave);
  }
  const world = run.world();
  for (const { tx, code } of run.last?.built.refused ?? []) {
    if (tx.kind !== 'forget' || code !== 'ACCOUNT_IN_USE') continue;
    const { account } = tx.body;
    const meter = world.get(METERS, world.get(ACCOUNTS, account)?.partner ?? account);
    if (meter !== undefined && meter.fromPeriod + lateMs > run.at.parent.timeMs) continue;
    const tables = searchState(world, [keyText(account)]);
    const isExcused = tables.some((name) => LASTING.includes(name));
    ensure(isExcused, 'forget', () => `${toHex(account)} is never forgotten; it is in: ${tables}`);
  }
}
