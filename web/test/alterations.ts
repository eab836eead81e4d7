// What a liar between page and node makes of honest answers.
import { strict as assert } from 'node:assert';
import type { Answer } from '../src/belief/messages.js';

/** Answers and refusals as they stand in an answer of JSON-RPC. */
export interface Reply {
  result?: Answer;
  error?: { code: number; message: string; data?: object };
}

export interface Alteration {
  /** The method whose answer is altered. */
  readonly of: string;
  readonly alter: (result: never, reply: Reply) => void;
}

type Sums = Record<string, string>;
interface Leaf {
  value: string | null;
  proof: string;
}
interface Hop {
  header: string;
  certificate: string;
  set: { id: string; publicKey: string }[];
}

const more = (sums: Sums, name: string): void => {
  sums[name] = String(BigInt(sums[name] ?? 0) + 1n);
};
/** One bit of one byte, from the end. */
const flip = (hex: string, fromEnd = 1): string => {
  const at = hex.length - fromEnd;
  const digit = Number.parseInt(hex[at] as string, 16) ^ 1;
  return hex.slice(0, at) + digit.toString(16) + hex.slice(at + 1);
};
const first = <T>(list: readonly T[]): T => {
  assert.ok(list[0] !== undefined, 'there is something to alter');
  return list[0];
};
const notFound = (reply: Reply): void => {
  delete reply.result;
  reply.error = { code: -32000, message: 'not found', data: { code: 'NOT_FOUND' } };
};

const leaves = (alter: (leaf: Leaf) => void): Alteration => ({
  of: 'light_leaves',
  alter: (result: { leaves: Leaf[] }) => alter(first(result.leaves)),
});
const hops = (alter: (hop: Hop, all: Hop[]) => void): Alteration => ({
  of: 'light_path',
  alter: (result: { hops: Hop[] }) =>
    result.hops.length > 0 && alter(first(result.hops), result.hops),
});

export const ALTERATIONS: Readonly<Record<string, Alteration>> = {
  // Both are asked for once: they come first.
  'the genesis file': {
    of: 'chain_genesis',
    alter: (of: Sums) => {
      of.text = (of.text ?? '').replace('"1000000"', '"1000001"');
    },
  },
  'a line of a receipt': {
    of: 'event_proof',
    alter: (of: Sums) => {
      of.proof = flip(of.proof ?? '', (of.proof ?? '').length - 80);
    },
  },
  'a register': {
    of: 'account_get',
    alter: ({ meter }: { meter: Sums }) => more(meter, 'exportWh'),
  },
  'a height that there is not': {
    of: 'account_get',
    alter: ({ at }: { at: Sums }) => more(at, 'height'),
  },
  'an account that is said to be absent': {
    of: 'account_get',
    alter: (_: never, reply) => notFound(reply),
  },
  'a trade': {
    of: 'account_orders',
    alter: ({ orders }: { orders: Sums[] }) => more(first(orders), 'tradedWh'),
  },
  'an order left out': {
    of: 'account_orders',
    alter: ({ orders }: { orders: Sums[] }) => orders.splice(0, 1),
  },
  'a reading': {
    of: 'meter_readings',
    alter: ({ readings }: { readings: Sums[] }) => more(first(readings), 'importWh'),
  },
  'how a period was taken': {
    of: 'meter_readings',
    alter: ({ periods }: { periods: Sums[] }) => {
      first(periods).quality = 'substitute';
    },
  },
  'a line of the bill': {
    of: 'market_settlement',
    alter: ({ lines }: { lines: Sums[] }) => more(first(lines), 'gridCharge'),
  },
  'a line of the bill that is left out': {
    of: 'market_settlement',
    alter: ({ lines }: { lines: Sums[] }) => lines.pop(),
  },
  'a contract': {
    of: 'contract_get',
    alter: ({ contract }: { contract: Sums }) => more(contract, 'price'),
  },
  'a contract that is said to be absent': {
    of: 'contract_get',
    alter: (_: never, reply) => notFound(reply),
  },
  'a leaf': leaves((leaf) => {
    leaf.value = flip(leaf.value ?? '00');
  }),
  'a leaf that is said to be absent': leaves((leaf) => {
    leaf.value = null;
  }),
  'a proof': leaves((leaf) => {
    leaf.proof = flip(leaf.proof);
  }),
  // The state root: behind it stand five hashes, a beacon with its proof, and flags.
  'a header': hops((hop) => {
    hop.header = flip(hop.header, 400);
  }),
  'a signature': hops((hop) => {
    hop.certificate = flip(hop.certificate, 30);
  }),
  'a set of validators': hops((hop) => {
    first(hop.set).publicKey = flip(first(hop.set).publicKey);
  }),
  'a way that is said to end': hops((_, all) => all.splice(0)),
  'a balance': { of: 'account_get', alter: (of: Sums) => more(of, 'available') },
};
