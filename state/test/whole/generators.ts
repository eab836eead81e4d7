// One generator for every transaction kind: a kind without one does not compile. A small share of
// what they draw is distorted, so that extreme values and wrong senders meet every rule.
import { type ChainMs, MAX_AMOUNT } from '../../../core/src/amount.js';
import { u64be } from '../../../core/src/bytes.js';
import { supports } from '../../../core/src/rules.js';
import {
  buildTx,
  decodeTx,
  TX_KINDS,
  type Tx,
  type TxDraft,
  type TxKind,
} from '../../../core/src/tx.js';
import { ACCOUNT_GENERATORS } from './drawAccounts.js';
import { CONFIRMATION_GENERATORS } from './drawConfirmation.js';
import { CONTRACT_GENERATORS } from './drawContracts.js';
import { DEAL_GENERATORS } from './drawDeals.js';
import { DUTY_GENERATORS } from './drawDuties.js';
import { DISPUTE_GENERATORS } from './drawDisputes.js';
import { GOVERNANCE_GENERATORS } from './drawGovernance.js';
import { MANDATE_GENERATORS } from './drawMandates.js';
import { METER_GENERATORS } from './drawMeters.js';
import { ORDER_GENERATORS } from './drawOrders.js';
import { SEAL_GENERATORS } from './drawSeals.js';
import { SHARING_GENERATORS } from './drawSharing.js';
import { SOURCE_GENERATORS } from './drawSources.js';
import { PARKING_GENERATORS } from './parking.js';
import type { Random } from './random.js';
import type { Draft, Generators, Scene } from './scene.js';
import { TIE_GENERATORS } from './drawTies.js';
import { RETENTION_GENERATORS } from './drawRetention.js';

const GENERATORS: Generators<TxKind> = {
  ...ACCOUNT_GENERATORS,
  ...METER_GENERATORS,
  ...ORDER_GENERATORS,
  ...MANDATE_GENERATORS,
  ...CONTRACT_GENERATORS,
  ...DEAL_GENERATORS,
  ...DUTY_GENERATORS,
  ...DISPUTE_GENERATORS,
  ...GOVERNANCE_GENERATORS,
  ...PARKING_GENERATORS,
  ...SHARING_GENERATORS,
  ...SOURCE_GENERATORS,
  ...TIE_GENERATORS,
  ...SEAL_GENERATORS,
  ...CONFIRMATION_GENERATORS,
  ...RETENTION_GENERATORS,
};

/** How often one seed sends each kind, and how often it distorts a transaction. */
export interface Mix {
  readonly rates: ReadonlyMap<TxKind, number>;
  readonly distortion: number;
}

/** Each seed leaves out some rare kinds and favours others, which finds more than an even mix. */
export function drawMix(random: Random, countersigns = false, expires = false): Mix {
  const newest = { ...CONFIRMATION_GENERATORS, ...(!expires && RETENTION_GENERATORS) };
  // The other seeds keep the histories in which they once found a fault.
  const isNew = (kind: TxKind): boolean =>
    kind in newest || kind === 'feeList' || kind === 'sharingWithheld';
  const kinds = TX_KINDS.filter((kind) => countersigns || !isNew(kind));
  const rates = kinds.map((kind): [TxKind, number] => {
    const { rate } = GENERATORS[kind];
    return [kind, rate >= 0.5 ? rate : rate * random.pick([0, 1, 1, 1, 4])];
  });
  return { rates: new Map(rates), distortion: random.pick([0, 0.01, 0.03, 0.08]) };
}

const MAX_FIELD = 2n ** 64n - 1n;
const EXTREMES = [0n, 1n, 10n ** 12n, 10n ** 15n, MAX_AMOUNT / 2n, MAX_AMOUNT, MAX_FIELD];

function distortValue(scene: Scene, name: string, value: unknown): unknown {
  const { random } = scene;
  if (name === 'market') return random.pick(['', ...scene.chain.markets.map(({ id }) => id)]);
  if (typeof value === 'bigint')
    return random.chance(0.6)
      ? random.pick([...EXTREMES, MAX_FIELD])
      : random.pick([value + 1n, value - 1n, value * 2n, -value]);
  if (typeof value === 'number') return random.pick([0, value + 1, 2 ** 32 - 1]);
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'string') return random.pick(['', 'x'.repeat(32), 'ü']);
  if (Array.isArray(value))
    return random.pick([
      [],
      [...value, ...value],
      value.map((item) => distortValue(scene, '', item)),
    ]);
  return value instanceof Uint8Array && value.length === 20 ? scene.pickAccount() : value;
}

function distort(scene: Scene, [sender, body]: Draft<TxKind>): Draft<TxKind> {
  if (scene.random.chance(0.1)) return [scene.pickAccount(), body];
  const [name, value] = scene.random.pick(Object.entries(body));
  // A version that this build lacks ends the chain on purpose.
  if (name === 'version') return [sender, body];
  return [sender, { ...body, [name]: distortValue(scene, name, value) }];
}

const SIGNATURE = new Uint8Array(64);

/** Returns undefined if the draft has no canonical encoding: no node would receive it. */
export function encodeDraft(
  { chain, timeMs, salt }: Pick<Scene, 'chain' | 'timeMs'> & { readonly salt: bigint },
  kind: TxKind,
  [sender, body]: Draft<TxKind>,
): Tx | undefined {
  const window = { validFrom: timeMs as ChainMs, validUntil: (timeMs + 60_000n) as ChainMs };
  const draft = { kind, sender, salt: u64be(salt), body, ...window } as TxDraft;
  let bytes: Uint8Array;
  try {
    bytes = buildTx(chain.chainId, draft, () => SIGNATURE).bytes;
  } catch {
    return undefined;
  }
  return decodeTx(chain.chainId, bytes);
}

/** The candidates of one block. Kinds come in random order; a meter's readings stay in order. */
export function drawCandidates(scene: Scene, mix: Mix, isFinishing: boolean): readonly Tx[] {
  const { random, chain, timeMs, memory } = scene;
  const kinds = [...mix.rates.keys()].filter(
    (kind) =>
      (!isFinishing || GENERATORS[kind].finishes) &&
      random.chance(mix.rates.get(kind) ?? 0) &&
      // A kind that the version lacks is sent now and then, and has to be refused.
      (supports(chain.version, kind) || random.chance(0.05)),
  );
  return random.shuffle(kinds).flatMap((kind) => {
    const drafts: readonly Draft<TxKind>[] = GENERATORS[kind].draw(scene);
    return drafts.flatMap((draft) => {
      const sent = random.chance(mix.distortion) ? distort(scene, draft) : draft;
      return encodeDraft({ chain, timeMs, salt: memory.salt++ }, kind, sent) ?? [];
    });
  });
}
