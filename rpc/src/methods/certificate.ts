// certificate_list: certificates of one account, of all, or one by its serial, each with its
// origin; and the labels of an account.
import { z } from 'zod';
import { keyText } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { findSource } from '../../../state/src/sources/lookUp.js';
import { certifiedOf } from '../../../state/src/certificates/certify.js';
import { queueOf } from '../../../state/src/certificates/queue.js';
import {
  CERTIFICATES,
  HOLDINGS,
  LABEL_METERS,
  ORIGINS,
  OWED,
  type Range,
} from '../../../state/src/certificates/tables.js';
import { ACCOUNTS, METERS } from '../../../state/src/schema.js';
import type { PastState } from '../../../state/src/sheets/prove.js';
import type { World } from '../../../state/src/world.js';
import {
  account,
  accountText,
  cursor,
  energySource,
  flag,
  integer,
  list,
  marketId,
  paged,
  text,
} from './forms.js';
import { own, withoutOwn } from './hide.js';
import { method } from './method.js';
import { anchor, leafProof, proveLeaf } from './proof.js';
import { atTip, notHere, numberIn, provable } from './read.js';
import type { Sight } from './sight.js';
import type { NodeView } from './view.js';

/** Labels of one meter and period: from where the kWh of a certificate are. */
const origin = z.object({
  meter: accountText("the meter's account"),
  number: text('the number printed on the meter'),
  market: marketId,
  period: integer('delivery period'),
  source: energySource.describe('what the meter counted').optional(),
  from: integer('first serial number within the meter; each stands for one kWh'),
  to: integer('last serial number'),
});

const certificate = z.object({
  serial: integer('serial number on the chain'),
  owner: accountText('the account that holds or retired the certificate'),
  state: z.enum(['held', 'retired']),
  madeMs: integer('time of issue, chain ms'),
  kwh: integer('green energy that the certificate represents'),
  origin: list(origin),
  proof: own(z.object({ certificate: leafProof, origin: leafProof }).optional()),
});

/** kWh that are in no certificate. */
const labels = z.object({
  made: integer("guarantees of origin from the account's own meter that are not sold"),
  held: integer('bought'),
  owed: integer('sold but not issued yet, after a downward correction'),
  minted: integer("total ever issued for the account's meter"),
  openWh: integer('remainder below one kWh'),
});

const question = z.strictObject({
  account: account('whose').optional(),
  serial: integer('serial number of one certificate').optional(),
  cursor: cursor.optional(),
  proof: flag('include proofs of the state leaves').optional(),
});
type Question = z.output<typeof question>;
type Certificate = z.output<typeof certificate>;

export const certificateMethods = {
  certificate_list: method({
    scope: 'read',
    household: true,
    summary:
      'Lists green certificates with their origin: for one account, by serial number, or all.',
    params: question,
    result: paged({
      certificates: list(certificate),
      labels: labels.nullable().describe("the account's guarantees of origin"),
      made: integer('certificates issued on the whole chain'),
      retired: integer('certificates retired on the whole chain'),
      anchor: anchor.describe('present with `proof`').optional(),
    }),
    run: certificatesView,
    forHomes: (answer, sight, { account: of }) => ({
      ...answer,
      certificates: answer.certificates.map((one) => certificateFor(one, sight)),
      labels: of !== undefined && sight.meter(printAccount(of)) ? answer.labels : null,
    }),
    hidden:
      'Without `operate`, a token gets origin, proof and labels only for its own accounts, and ' +
      'no meter numbers of other accounts.',
  }),
};

/** Labels are kWh that a meter counted: their ranges are for who has the certificate. */
function certificateFor(one: Certificate, sight: Sight) {
  if (!sight.meter(one.owner)) return { ...withoutOwn(one, certificate), origin: [] };
  const shown = one.origin.map((range) =>
    sight.meter(range.meter) ? range : { ...range, number: '' },
  );
  return { ...one, origin: shown };
}

/** Ranges of origin in one page; one certificate may have a thousand. */
const MAX_RANGES = 5000;

function certificatesView(view: NodeView, query: Question) {
  const { account: of, serial: only, proof = false } = query;
  if (of !== undefined && only !== undefined)
    throw new ProtocolError('NOT_FOUND', 'give either an account or a serial, not both');
  const world = view.world();
  if (of !== undefined && world.get(ACCOUNTS, of) === undefined) notHere('the account');
  const proven = proof ? provable(view, undefined) : undefined;
  const certificates: Certificate[] = [];
  let [ranges, next]: [number, { cursor?: string }] = [0, {}];
  for (const serial of serialsOf(world, query)) {
    const one = certificateView(view, serial) ?? notHere('the certificate');
    ranges += one.origin.length;
    const isFull = certificates.length >= RPC_PAGE || ranges > MAX_RANGES;
    if (isFull && certificates.length > 0) {
      next = { cursor: String(certificates.at(-1)?.serial) };
      break;
    }
    certificates.push(proven ? { ...one, proof: proofOf(proven, serial) } : one);
  }
  const { headerBytes, certificateBytes } = proven ?? {};
  return {
    certificates,
    labels: of === undefined ? null : labelsView(world, of),
    ...certifiedOf(world),
    ...next,
    ...(headerBytes && certificateBytes && { anchor: { headerBytes, certificateBytes } }),
    at: atTip(view),
  };
}

function proofOf(state: PastState, serial: bigint): Certificate['proof'] {
  const prove = (table: typeof CERTIFICATES | typeof ORIGINS) =>
    proveLeaf(state, table.kind, table.keyBytes(serial));
  return { certificate: prove(CERTIFICATES), origin: prove(ORIGINS) };
}

/** Serials behind the cursor, ascending. */
function* serialsOf(
  world: World,
  { account: of, serial, cursor: last }: Question,
): Iterable<bigint> {
  if (serial !== undefined) return yield serial;
  const after = last === undefined ? 0n : numberIn(last);
  if (of !== undefined) {
    for (const { key } of world.entries(HOLDINGS, keyText(of)))
      if (key.serial > after) yield key.serial;
    return;
  }
  const { made } = certifiedOf(world);
  for (let next = after + 1n; next <= made; next++) yield next;
}

function certificateView(view: NodeView, serial: bigint): Certificate | undefined {
  const world = view.world();
  const found = world.get(CERTIFICATES, serial);
  const ranges = (world.get(ORIGINS, serial)?.ranges ?? []).map((one) =>
    originView(world, view.chain, one),
  );
  return (
    found && {
      serial,
      owner: printAccount(found.owner),
      state: found.retired ? 'retired' : 'held',
      madeMs: found.madeMs,
      kwh: ranges.reduce((sum, { from, to }) => sum + to - from + 1n, 0n),
      origin: ranges,
    }
  );
}

function originView(world: World, chain: Chain, { meter, market, period, from, to }: Range) {
  const { number = '', participant } = world.get(METERS, meter) ?? {};
  const config = supports(chain.version, 'source') ? marketOf(chain, market) : undefined;
  const source =
    participant && config && findSource({ world, market: config, period }, participant);
  return {
    meter: printAccount(meter),
    number,
    market,
    period,
    from,
    to,
    ...(source && { source }),
  };
}

function labelsView(world: World, of: AccountId): z.output<typeof labels> {
  const meter = world.get(ACCOUNTS, of)?.partner;
  const { minted, openWh } = (meter && world.get(LABEL_METERS, meter)) ?? {
    minted: 0n,
    openWh: 0n,
  };
  const owed = world.entries(OWED, keyText(of)).reduce((sum, { value }) => sum + value.count, 0n);
  const count = (queue: 'made' | 'held') => queueOf(world, { account: of, queue }).count;
  return { made: count('made'), held: count('held'), owed, minted, openWh };
}
