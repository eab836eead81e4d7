// A centre keeps the books of a `sharing` market: runs of one day each. Commitments are costly, so
// every seed sends the same ones, and only for the first runs.
import type { Hash } from '../../../core/src/hash.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { SharingKind } from '../../src/markets/sharing/books.js';
import { EMPTY_BOOKS, SHARING_BOOKS, type SharingBooks } from '../../src/markets/sharing/tables.js';
import { createDay, createOpenings, createRun, TARIFF } from '../sharingBooks.js';
import type { Body, Generator, Generators, Scene } from './scene.js';

const RUNS = [1, 2].map((run) => ({
  ...createDay(run, createOpenings(run)),
  ...createRun(run, run),
}));

/** Once the second day is accepted, only prices from hour 58 can be corrected. */
const INDEX_START_MS = 58n * 3_600_000n - 2000n;

interface Books extends SharingBooks {
  readonly run: (typeof RUNS)[number];
}

const generate = <K extends SharingKind>(
  listBodies: (books: Books, scene: Scene) => readonly Omit<Body<K>, 'market'>[],
): Generator<K> => ({
  rate: 0.03,
  draw(scene) {
    const markets = scene.chain.markets.filter((one) => hasTrait(one.mechanism, 'publishesBooks'));
    return scene.random.one(markets).flatMap(({ id: market }) => {
      const books = scene.world.get(SHARING_BOOKS, market) ?? EMPTY_BOOKS;
      const run = RUNS[books.runs];
      const bodies = run === undefined ? [] : listBodies({ run, ...books }, scene);
      return bodies.map((body) => [scene.pickCentre(), { ...body, market } as Body<K>] as const);
    });
  },
});

export const SHARING_GENERATORS: Generators<SharingKind> = {
  sharingTariff: generate(({ tariffs }) => [{ number: tariffs + 1, tariff: TARIFF }]),
  sharingIndex: generate((_, { random }) => [
    {
      name: 'spot',
      startMs: INDEX_START_MS + random.amount(0n, 9n) * 1000n,
      stepMs: 1000,
      prices: [random.amount(-9000n, 9000n), 0n],
    },
  ]),
  correctIndex: generate((_, { random }) => [
    {
      name: 'spot',
      startMs: INDEX_START_MS + random.amount(0n, 18n) * 500n,
      stepMs: 750,
      prices: [random.amount(-9000n, 9000n), 1n, 2n],
    },
  ]),
  sharingPoints: generate(({ run }) => run.parts),
  sharingDay: generate(({ run }) => [run.sums]),
  sharingInvoices: generate(({ run }) => [run.invoices]),
  sharingSources: generate(({ run }) => [run.sources]),
  sharingWithheld: generate(({ run }, { random }) => {
    const [hash] = run.sources.hashes as [Hash];
    const coverage = [Number(random.amount(0n, 9n))];
    return [{ run: run.sources.run, consumption: hash, generation: hash, coverage }];
  }),
  sharingRun: generate(({ run }) => [run.totals]),
};
