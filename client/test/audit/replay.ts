// Audits households through the honest random histories of the whole state machine
// (state/test/whole). They are offline at random, restart, and may have a second program.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import type { Tx } from '../../../core/src/tx.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { ACCOUNTS, METERS } from '../../../state/src/schema.js';
import { type Built, buildBlock, nextAt } from '../../../state/src/transition.js';
import { upgraded } from '../../../state/src/versions/versions.js';
import { ACCEPT_SIGNATURES } from '../../../state/test/whole/fastCrypto.js';
import type { BlockInput, History } from '../../../state/test/whole/history.js';
import { injectBug } from '../../../state/test/whole/parking.js';
import { createRandom, type Random } from '../../../state/test/whole/random.js';
import { drawHistory, type ScenarioOptions } from '../../../state/test/whole/scenario.js';
import { NOTICE_LEVELS, type NoticeKind } from '../../src/notices/notices.js';
import { Household, type Tally } from './household.js';

/** The chance that each audited home looks after a block. */
const ATTENTION = [1, 0.5, 0.15, 0.02];

export const format = (value: unknown): string =>
  writeTaggedJson(value).replace(/\{"\$n":"(-?\d+)"\}|"/g, '$1');

export function openView({ genesis, batchSize }: History): FakeView {
  const view = new FakeView(genesis, { statesKept: 2 });
  if (batchSize) view.test.at = { ...view.test.at, chain: { ...view.chain, batchSize } };
  return view;
}

export function appendBlock(view: FakeView, input: BlockInput): Built {
  const { test } = view;
  const { upgradeTo, bug, timeMs, ...rest } = input;
  return view.append(() => {
    if (upgradeTo !== undefined && upgradeTo > test.at.chain.version)
      test.at = { ...test.at, chain: upgraded(test.at.chain, upgradeTo, test.at.parent) };
    const isParking = supports(test.at.chain.version, 'parksSteps');
    const onWrite = bug && isParking ? injectBug(bug) : undefined;
    const parentCertificate = new Uint8Array(0);
    const request = { ...rest, ...ACCEPT_SIGNATURES, parentCertificate, onWrite };
    const built = buildBlock(test.at, { ...request, timeMs: timeMs as never });
    test.at = nextAt(test.at, built);
    return built;
  });
}

export function listAccepted({ receipts, txs }: Built): Tx[] {
  const ids = new Set(receipts.filter(({ code }) => code === 'OK').map(({ id }) => toHex(id)));
  return txs.filter(({ id }) => ids.has(toHex(id)));
}

export const listHouseholds = (view: FakeView, random: Random): AccountId[] =>
  random.shuffle(
    view
      .world()
      .entries(METERS)
      .map(({ value }) => value.participant),
  );

/** The transactions of an operator that each notice can report. */
const ACTS: Partial<Record<NoticeKind, readonly string[]>> = {
  payout: ['redeem'],
  correctedReading: ['correct'],
  source: ['source'],
  meterExchange: ['bindMeter', 'bindHashedMeter', 'replaceMeter', 'unbindMeter'],
};

/** Notes the kinds of the accepted transactions that name the household or its meter. */
function noteActs(home: Household, accepted: readonly Tx[], acts: Set<string>): void {
  const ids = [home.account, home.view.world().get(ACCOUNTS, home.account)?.partner];
  const isOwn = (value: unknown) =>
    value instanceof Uint8Array && ids.some((id) => id && equalBytes(id, value));
  for (const { kind, body } of accepted) if (Object.values(body).some(isOwn)) acts.add(kind);
}

function listFalse(home: Household, acts: ReadonlySet<string>): string[] {
  const unfounded = home.notices.filter(({ kind }) => {
    if (NOTICE_LEVELS[kind] !== 'notice') return false;
    // An estimate that no reading has corrected, or a parked period, also differs from the meter.
    const hasCause = home.omissions.has('meter') || home.omissions.has('unwound');
    if (kind === 'overbilled') return !hasCause && !acts.has('correct');
    return !ACTS[kind]?.some((act) => acts.has(act));
  });
  return [...home.alarms, ...unfounded].map(
    (one) => `${printAccount(home.account)} ${format(one)}`,
  );
}

export interface AuditOptions
  extends Pick<ScenarioOptions, 'countersigns' | 'omitted' | 'highestVersion' | 'length'> {
  /** Default: only where households countersign, because a tally is read by its proofs. */
  readonly usesProofs?: boolean;
}

/** Returns the alarms, and the notices without an operator's act behind them. */
export async function auditSeed(
  seed: number,
  tally: Tally,
  { countersigns = false, usesProofs = countersigns, ...options }: AuditOptions = {},
): Promise<string[]> {
  const history = drawHistory(seed, { injectsBugs: true, countersigns, ...options });
  const random = createRandom(seed);
  const view = openView(history);
  const homes = listHouseholds(view, random)
    .slice(0, ATTENTION.length)
    .map((account, i) => {
      const home = new Household(view, account, usesProofs);
      home.hasSecondProgram = random.chance(0.3);
      // The second home begins in the middle of a history, as after a restore from its keys.
      const first = i === 1 ? random.below(history.blocks.length) : 0;
      return { home, first, attention: ATTENTION[i] ?? 1, acts: new Set<string>() };
    });
  for (const [index, input] of history.blocks.entries()) {
    const built = appendBlock(view, input);
    const accepted = listAccepted(built);
    const ids = new Set(accepted.map(({ id }) => toHex(id)));
    for (const { home, first, attention, acts } of homes) {
      noteActs(home, accepted, acts);
      if (index < first) continue;
      for (const tx of input.candidates) home.sign(tx, ids.has(toHex(tx.id)));
      if (random.chance(0.02)) home.restart();
      if (index === first || index === history.blocks.length - 1 || random.chance(attention))
        await home.look(built, tally);
    }
  }
  return homes.flatMap(({ home, acts }) => listFalse(home, acts));
}
