// Generators for the life of a meter: readings in time, late and after gaps, rollovers, exchanges,
// corrections, moves between markets, and the end of a binding.
import { type ChainMs, largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { supports } from '../../../core/src/rules.js';
import { compareBytes, keyText } from '../../../core/src/bytes.js';
import { computeMeterReference, hashMeterNumber } from '../../../core/src/meterNumber.js';
import { KEY_HOLDERS } from '../../../core/src/meters.js';
import type { TxKind } from '../../../core/src/tx.js';
import { keepMs, mostWh } from '../../src/boundary/timing.js';
import { marketOf } from '../../src/chain.js';
import { factsOf } from '../../src/meters/registers.js';
import { ACCOUNTS, POSITIONS, REGISTERS } from '../../src/schema.js';
import { drawRemedies } from './drawDisputes.js';
import { NODES } from './markets.js';
import type { Draft, Generator, Generators, Home, Scene } from './scene.js';

type MeteredHome = Home & { readonly meter: NonNullable<Home['meter']> };

interface Shown {
  readonly endMs: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

const isUnbound = ({ meter }: Home): boolean =>
  meter === undefined || (meter.market === '' && meter.fromPeriod > 0n);

const listMetered = (scene: Scene): readonly MeteredHome[] =>
  scene.homes.filter((home): home is MeteredHome => !isUnbound(home));

const findPeriodMs = (scene: Scene, market: string): bigint | undefined =>
  marketOf(scene.chain, market)?.periodMs;

/** What the meter shows at a later time: often exactly what the home traded, else anything. */
function advanceMeter(
  scene: Scene,
  home: MeteredHome,
  span: { from: Shown; endMs: bigint },
): Shown {
  const { random, world } = scene;
  const { id, account, meter } = home;
  const { from, endMs } = span;
  const periodMs = findPeriodMs(scene, meter.market) ?? 1n;
  const period = largest(endMs / periodMs - 1n, 0n) as PeriodIndex;
  const position = world.get(POSITIONS, { market: meter.market, period, account: id });
  const { wrapWh } = factsOf(world, meter.id);
  const isExact = position !== undefined && random.chance(0.6);
  const advance = (shown: bigint, watts: bigint, isOwnSide: boolean): bigint => {
    const most = mostWh(watts, least(endMs - from.endMs, 86_400_000n));
    const isIdle = random.chance(isOwnSide ? 0.15 : 0.6);
    const usual = isIdle ? 0n : random.pick([most, most / 2n, most / 2n, most / 20n]);
    const traded = isOwnSide
      ? least(position?.tradedWh ?? 0n, most) / random.pick([1n, 1n, 1n, 2n])
      : 0n;
    const next = shown + (isExact ? traded : random.amount(0n, usual));
    return shown < wrapWh ? next % wrapWh : next;
  };
  const side = position?.side ?? scene.pickSide(home);
  return {
    endMs,
    importWh: advance(from.importWh, account.pMaxImportW, side === 'buy'),
    exportWh: advance(from.exportWh, account.pMaxExportW, side === 'sell'),
  };
}

/** Ends of periods since the last reading: the first few and the last, in either market. */
function listUnread(scene: Scene, { meter }: MeteredHome): readonly bigint[] {
  const periodMs = findPeriodMs(scene, meter.market);
  if (periodMs === undefined) return [];
  const movedMs = meter.fromPeriod * periodMs;
  const listEnds = (step: bigint, afterMs: bigint, untilMs: bigint): readonly bigint[] => {
    const [first, last] = [afterMs / step + 1n, untilMs / step];
    const ends = [first, first + 1n, first + 2n, last].filter((end) => first <= end && end <= last);
    return ends.map((end) => end * step);
  };
  const previousMs = findPeriodMs(scene, meter.previousMarket);
  const before = previousMs ? listEnds(previousMs, meter.endMs, least(movedMs, scene.timeMs)) : [];
  const after = listEnds(periodMs, largest(meter.endMs, movedMs - 1n), scene.timeMs);
  return [...new Set([...before, ...after])];
}

function fallSilent(scene: Scene, { meter }: MeteredHome, mostPeriods: bigint): void {
  const mostMs = (findPeriodMs(scene, meter.market) ?? 1n) * mostPeriods;
  scene.memory.silentUntil.set(keyText(meter.id), scene.timeMs + scene.random.amount(0n, mostMs));
}

function drawReadings(scene: Scene, home: MeteredHome): readonly Draft<'reading'>[] {
  const { random, memory, timeMs } = scene;
  const { meter } = home;
  const name = keyText(meter.id);
  if (timeMs < (memory.silentUntil.get(name) ?? 0n)) return [];
  const unread = listUnread(scene, home);
  if (unread.length === 0) return [];
  if (random.chance(memory.silenceRate)) {
    // Where periods expire within a history, a silence often outlasts `correctionDays`.
    const market = marketOf(scene.chain, meter.market);
    const kept = market === undefined ? 0n : keepMs(market) / market.periodMs;
    fallSilent(
      scene,
      home,
      random.pick([1n, 2n, 6n, ...(kept <= 24n ? [4n * kept, 8n * kept] : [])]),
    );
    return [];
  }
  // A gateway sends its backlog, only the newest reading, or a part of the backlog.
  const ends = random.pick([unread, unread.slice(-1), random.some(unread, 0.6)]);
  let shown: Shown = meter;
  return ends.map((endMs, i) => {
    shown = advanceMeter(scene, home, { from: shown, endMs });
    return [meter.id, { market: meter.market, ...shown, sequence: meter.sequence + BigInt(i + 1) }];
  });
}

const findGatewayKey = ({ world, homes }: Scene) =>
  homes.flatMap(({ meter }) => (meter && world.get(ACCOUNTS, meter.id)?.publicKey) ?? [])[0];

/** The first meter signs for all that have a reading at one time, appointed or not. */
function drawBatch(scene: Scene): readonly Draft<'readings'>[] {
  const homes = listMetered(scene);
  const drafts = homes.flatMap((home) => drawReadings(scene, home).slice(0, 1));
  return scene.random.one(drafts).map(([own, { endMs }]) => {
    const rows = drafts
      .filter(([, body]) => body.endMs === endMs)
      .sort(([a], [b]) => compareBytes(a, b));
    const body = {
      market: '',
      endMs,
      sequence: rows.reduce((most, [, { sequence }]) => largest(most, sequence), 0n),
      meters: rows.map(([meter]) => meter),
      importWh: rows.map(([, { importWh }]) => (scene.random.chance(0.1) ? 0n : importWh)),
      exportWh: rows.map(([, { exportWh }]) => exportWh),
    };
    return [homes[0]?.meter.id ?? own, body];
  });
}

const drawMake = ({ random }: Scene) => ({
  resolutionWh: random.pick([0n, 1n, 10n, 1000n]),
  wrapWh: random.pick([0n, 1_000_000n, 1_000_000n, 10n ** 9n, 10n ** 12n]),
});

const drawRegister = ({ random }: Scene): bigint =>
  random.pick([0n, 998_000n, random.magnitude(0n, 10n ** 12n)]);

const correct: Generator<'correct'> = {
  rate: 0.08,
  draw: (scene) =>
    scene.random.one(scene.homes).flatMap(({ meter, account }): Draft<'correct'>[] => {
      if (meter === undefined) return [];
      const { random } = scene;
      const market = random.pick([
        meter.market,
        meter.market,
        meter.previousMarket || meter.market,
      ]);
      const periodMs = findPeriodMs(scene, market) ?? 1n;
      const endMs = largest(meter.endMs / periodMs - random.magnitude(0n, 12n), 0n) * periodMs;
      const old = scene.world.get(REGISTERS, { meter: meter.id, endMs: endMs as ChainMs });
      if (old === undefined) return [];
      const most = mostWh(account.pMaxImportW, periodMs) / 3n;
      const shift = (wh: bigint): bigint =>
        largest(wh + random.magnitude(0n, most) * random.pick([-1n, 0n, 1n]), 0n);
      const registers = { importWh: shift(old.importWh), exportWh: shift(old.exportWh) };
      return [
        [scene.pickCentre(), { market, meter: meter.id, endMs, ...registers, reason: 'test' }],
      ];
    }),
};

const hashNumber = ({ chain }: Scene, number: string) =>
  hashMeterNumber(chain.chainId, number, new Uint8Array(32));

/** A new number, hashed if the old one was. */
function takeNumberLike(scene: Scene, old: string): string {
  const number = scene.takeMeterNumber();
  return old.startsWith('~') ? computeMeterReference(hashNumber(scene, number)) : number;
}

const replaceMeter: Generator<'replaceMeter'> = {
  rate: 0.025,
  draw: (scene) =>
    scene.random.one(listMetered(scene)).map((home) => {
      const { random, timeMs } = scene;
      const { meter } = home;
      const anyMs = random.amount(meter.endMs + 1n, timeMs);
      const atMs = random.pick([timeMs, anyMs, ...listUnread(scene, home)]);
      const final = advanceMeter(scene, home, { from: meter, endMs: atMs });
      const body = {
        market: '',
        participant: home.id,
        atMs,
        finalImportWh: final.importWh,
        finalExportWh: final.exportWh,
        number: random.chance(0.2) ? meter.number : takeNumberLike(scene, meter.number),
        firstImportWh: drawRegister(scene),
        firstExportWh: drawRegister(scene),
        ...drawMake(scene),
      };
      return [scene.pickCentre(), body];
    }),
};

const bindMeter: Generator<'bindMeter'> = {
  rate: 0.15,
  draw: (scene) =>
    scene.random.one(scene.homes.filter(isUnbound)).map(({ id, meter }) => {
      const { random } = scene;
      const ownKey = meter && scene.world.get(ACCOUNTS, meter.id)?.publicKey;
      const body = {
        market: random.chance(0.75) ? scene.pickMarket() : '',
        participant: id,
        number: scene.takeMeterNumber(),
        meterKey: ownKey !== undefined && random.chance(0.6) ? ownKey : scene.takeKey(),
        importWh: drawRegister(scene),
        exportWh: drawRegister(scene),
      };
      return [scene.pickCentre(), body];
    }),
};

/** Any home, one that has moved before, or the one whose last reading is the oldest. */
function pickMover(scene: Scene): readonly MeteredHome[] {
  const homes = listMetered(scene);
  const moved = homes.filter(({ meter }) => meter.previousMarket !== '' || meter.market === '');
  const stale = homes.toSorted((a, b) => Number(a.meter.endMs - b.meter.endMs)).slice(0, 1);
  return scene.random.one(scene.random.pick([homes, moved.length > 0 ? moved : homes, stale]));
}

export const METER_GENERATORS = {
  correct: { ...correct, draw: (scene) => [...correct.draw(scene), ...drawRemedies(scene)] },
  replaceMeter,
  bindMeter,
  bindHashedMeter: {
    rate: 0.1,
    draw: (scene) =>
      bindMeter
        .draw(scene)
        .map(([sender, { number, ...body }]) => [
          sender,
          { numberHash: hashNumber(scene, number), ...body },
        ]),
  },
  reading: {
    rate: 0.8,
    finishes: true,
    draw: (scene) => listMetered(scene).flatMap((home) => drawReadings(scene, home)),
  },
  readings: { rate: 0.2, draw: drawBatch },
  appointGateway: {
    rate: 0.05,
    draw(scene) {
      const gatewayKey = findGatewayKey(scene) ?? scene.takeKey();
      const homes = scene.random.some(listMetered(scene), 0.7);
      return homes.map(({ meter }) => [meter.id, { market: '', gatewayKey }]);
    },
  },
  enrol: {
    rate: 0.06,
    draw: (scene) =>
      pickMover(scene).map((home) => {
        // Whoever changes market often changes the gateway's settings too, which interrupts it.
        if (scene.random.chance(0.3)) fallSilent(scene, home, 10n);
        const node = scene.random.pick([...NODES, ...NODES, '']);
        const stays = supports(scene.chain.version, 'addsFirstFeeder') && scene.random.chance(0.2);
        return [home.id, { market: stays ? home.meter.market : scene.pickMarket(), node }];
      }),
  },
  unbindMeter: {
    rate: 0.015,
    draw: (scene) =>
      pickMover(scene).map((home) => {
        const endMs = largest(scene.timeMs, home.meter.endMs);
        const { importWh, exportWh } = advanceMeter(scene, home, { from: home.meter, endMs });
        return [scene.pickCentre(), { market: '', participant: home.id, importWh, exportWh }];
      }),
  },
  describeMeter: {
    rate: 0.03,
    draw(scene) {
      const [participant, keyHolder] = [scene.pickHome().id, scene.random.pick(KEY_HOLDERS)];
      return [[scene.pickCentre(), { market: '', participant, keyHolder, ...drawMake(scene) }]];
    },
  },
} satisfies Partial<Generators<TxKind>>;
