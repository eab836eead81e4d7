// The form of a statement, `busbar-statement/1`: what a household used, sold and paid in a span of
// time, with what proves it (light-clients 4.7). All values are text: kWh and currency as decimals.
import type { GivenSet } from '../../../light/src/believe.js';
import type { Hop } from '../../../light/src/follow.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { FIGURE_NAMES, type FigureTexts } from './figures.js';
import { type Shaped, shaped } from './shape.js';

export const STATEMENT_FORM = 'busbar-statement/1';

const figures = Object.fromEntries(FIGURE_NAMES.map((name) => [name, 'text'])) as {
  readonly [N in keyof FigureTexts]: 'text';
};
const sharedFigures = {
  boughtKwh: 'text',
  boughtMoney: 'text',
  soldKwh: 'text',
  soldMoney: 'text',
  fees: 'text',
  excessBoughtKwh: 'text',
  excessSoldKwh: 'text',
} as const;
const set = {
  set: ['list', { id: 'text', publicKey: 'text' }],
  beaconListRoot: 'text',
} as const;

export const HOPS = [
  'list',
  { header: 'text', certificate: 'text', ...set, next: ['maybe', set] },
] as const;

const SHAPE = {
  form: 'text',
  community: {
    name: 'text',
    chainId: 'text',
    currency: 'text',
    moneyDecimals: 'text',
    /** What wall clocks are ahead of the clock of the chain. */
    aheadMs: 'text',
  },
  /** In which the home was; prices are those of the grid, per kWh. Empty: they have changed. */
  markets: ['list', { id: 'text', periodMs: 'text', retail: 'text', feedIn: 'text' }],
  account: 'text',
  /** As the community calls the household. */
  name: 'text',
  span: { from: 'text', to: 'text', zone: 'text' },
  /** End of the last period that is in it, local time; empty: there is none. */
  settledUntil: 'text',
  /** "off": the figures for neighbours can include a share of the home's own export. Unproved. */
  netting: ['maybe', 'text'],
  sum: figures,
  rows: ['list', { of: 'text', ...figures }],
  /** The last row has what no other one does; it makes the sums those above. */
  neighbours: [
    'list',
    {
      account: 'text',
      name: 'text',
      boughtKwh: 'text',
      boughtMoney: 'text',
      soldKwh: 'text',
      soldMoney: 'text',
    },
  ],
  /** The part of `sum` that went over each tie; `neighbours` has the rest. Absent: none did. */
  ties: [
    'maybe',
    [
      'list',
      {
        market: 'text',
        tie: 'text',
        boughtKwh: 'text',
        boughtMoney: 'text',
        soldKwh: 'text',
        soldMoney: 'text',
        fees: 'text',
      },
    ],
  ],
  /**
   * The part of `sum` and of each row that went through residual sharing; the rest of their trades
   * was by contract. The excess gives the grid's energy (settlement 12.8). Absent unless the
   * household has a `sharedTotal` event in each of its markets.
   */
  shared: ['maybe', { sum: sharedFigures, rows: ['list', { of: 'text', ...sharedFigures }] }],
  /** Corrections of long gaps that `sum` includes; `total` is positive where the home gets it. */
  corrections: [
    'maybe',
    [
      'list',
      {
        from: 'text',
        to: 'text',
        estimatedKwh: 'text',
        importKwh: 'text',
        exportKwh: 'text',
        total: 'text',
      },
    ],
  ],
  /**
   * Available and locked money together: `opening` plus the five sums after it is `closing`. Absent
   * in invoices, and before release 0.10.0.
   */
  balance: [
    'maybe',
    {
      openingTime: 'text',
      opening: 'text',
      topUps: 'text',
      payouts: 'text',
      transfers: 'text',
      bills: 'text',
      /** What the other sums do not explain. */
      other: 'text',
      closing: 'text',
      closingTime: 'text',
      /** `kind` is `topUp`, `payout` or `transfer`. */
      movements: ['list', { time: 'text', kind: 'text', counterparty: 'text', amount: 'text' }],
    },
  ],
  proof: {
    hops: HOPS,
    /**
     * Where each row begins and the last one ends: a `total` event, or nothing before the first.
     * `shared` has the `sharedTotal` event beside each of them in the same way.
     */
    marks: [
      'list',
      { market: 'text', lines: ['list', 'text'], shared: ['maybe', ['list', 'text']] },
    ],
    /** The leaf of the state that tells when the rules changed; no value: they never did. */
    upgrades: ['maybe', { value: 'text', proof: 'text' }],
    /** For each tie, its `tieTotal` events at the first mark (or nothing) and at the last. */
    ties: ['maybe', ['list', { first: 'text', last: 'text' }]],
    /** The `gapCorrection` event of each correction. */
    corrections: ['maybe', ['list', 'text']],
    /** The journal entries behind `balance`, oldest first. */
    entries: ['maybe', ['list', 'text']],
    /** A checkpoint with its path to the last header, and the neighbours' signatures of it. */
    countersigned: [
      'maybe',
      {
        header: 'text',
        path: ['list', 'text'],
        signatures: ['list', { publicKey: 'text', tx: 'text' }],
      },
    ],
  },
} as const;

export type Statement = Shaped<typeof SHAPE>;
/** What is read by people. */
export type Told = Omit<Statement, 'proof'>;
export type Community = Statement['community'];
export type Tariff = Statement['markets'][number];
export type Neighbour = Statement['neighbours'][number];
export type SharedPart = NonNullable<Statement['shared']>;
export type SharedTexts = SharedPart['sum'];
export type CorrectionRow = NonNullable<Statement['corrections']>[number];
export type BalancePart = NonNullable<Statement['balance']>;
export type Movement = BalancePart['movements'][number];
export type TieRow = NonNullable<Statement['ties']>[number];

/** Who signed the block header under which a statement is proved. */
export interface Seal {
  readonly height: bigint;
  /** Chain ms. */
  readonly timeMs: bigint;
  readonly hash: string;
  readonly signers: number;
}

const misfit = (field: string, expected: string): never => {
  throw new ProtocolError('FILE_FORMAT', `${field}: expected ${expected}`, { field });
};

/** A field that says something else than what is proved. */
export interface Fault {
  /** Its row as 2026-12-07; absent: it is of the whole. */
  readonly row?: string;
  readonly field: string;
  readonly says: string;
  readonly proved: string;
}

/** Throws FILE_FORMAT with the field that is wrong. */
export function readStatement(json: unknown): Statement {
  const read = shaped(SHAPE, json);
  const { community, markets } = read;
  if (read.form !== STATEMENT_FORM) misfit('form', STATEMENT_FORM);
  if (!/^1?\d$/.test(community.moneyDecimals)) misfit('community.moneyDecimals', 'a small number');
  if (!/^-?\d{1,15}$/.test(community.aheadMs)) misfit('community.aheadMs', 'a whole number');
  for (const [place, { periodMs }] of markets.entries())
    if (!/^[1-9]\d{0,9}$/.test(periodMs)) misfit(`markets.${place}.periodMs`, 'a whole number');
  return read;
}

export function bytesOf<T extends Uint8Array>(hex: string, field: string): T {
  return (fromHex(hex) ?? misfit(field, 'hex digits')) as T;
}

type GivenHop = Statement['proof']['hops'][number];

export function hopsOf(given: readonly GivenHop[]): readonly Hop[] {
  const setOf = (of: Pick<GivenHop, 'set' | 'beaconListRoot'>, field: string): GivenSet => ({
    set: of.set.map(({ id, publicKey }) => ({
      id: bytesOf(id, field),
      publicKey: bytesOf(publicKey, field),
    })),
    beaconListRoot: bytesOf(of.beaconListRoot, field),
  });
  return given.map(({ header, certificate, next, ...own }, place) => {
    const field = `proof.hops.${place}`;
    const bytes = { header: bytesOf(header, field), certificate: bytesOf(certificate, field) };
    return { ...bytes, ...setOf(own, field), next: next && setOf(next, field) };
  });
}
