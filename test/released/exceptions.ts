// What a release promised and a later one does not keep, each with its reason. Whoever adds a line
// also writes it into the notes for those who upgrade.

export interface Broken {
  /** The release that promised, by commit. */
  readonly release: string;
  /** As the test names it, up to the colon. */
  readonly name: string;
  readonly reason: string;
}

export const BROKEN: readonly Broken[] = [
  ...['a219cf1', '2c2469a2', 'f79d9970'].flatMap((release) =>
    ['dev', 'genesis new'].map((command) => ({
      release,
      name: `busbar ${command} --rules`,
      reason: 'in every release, a new chain uses the newest rules version',
    })),
  ),
  ...['acc54ab', '0d3e8c1', '3a3c839', '0b7e97b', 'fbb737e', 'a219cf1'].map((release) => ({
    release,
    name: 'busbar demo --forecast-error: default',
    reason: 'homes that knew their future showed a saving that no real home would get',
  })),
  ...['fbb737e', 'a219cf1', '2c2469a2'].map((release) => ({
    release,
    name: 'busbar sim grid --rate: default',
    reason: 'at a fixed rate, a busy machine lost bids and changed the result',
  })),
];

const halfTicks = 'it refused contracts at the mean of two quotes, which may be half a tick';
const nettedGridOnly =
  'it netted the bill but not the comparison, and so showed too large a saving';

/** What commands printed about the examples of a release, and was wrong. */
export const CORRECTED: readonly Broken[] = [
  ...['table1-printed', 'table1'].map((file) => ({
    release: 'acc54ab',
    name: `market compare DIR/call/${file}.json .mechanisms.2.code`,
    reason: halfTicks,
  })),
  ...['3a3c839', '0b7e97b', 'fbb737e'].flatMap((release) =>
    ['accounts.0', 'summary'].map((part) => ({
      release,
      name: `market settle DIR/guide/metered.json .${part}.gridOnly`,
      reason: nettedGridOnly,
    })),
  ),
];
