// Admissions that end (consensus 1.3): nobody should find out on the day. Whose validator may soon
// be drawn no more is told 30 days before, to all of them.
import { printAccount } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { networkOf } from '../../../state/src/draw.js';
import { ACCOUNTS, KEYS } from '../../../state/src/schema.js';
import type { WhyView } from '../../../rpc/src/methods/view.js';
import type { VoterNeeds } from '../engine/ownVote.js';

/** Days before the end at which alarms go out. */
export const NOTICE_DAYS = [30, 7, 1] as const;
const [FIRST_DAYS] = NOTICE_DAYS;

interface Ending {
  /** Of the key of this node. */
  readonly isOwn: boolean;
  readonly name: string;
  readonly account: string;
  /** Whole days of chain time, 0 on the last one and after it. */
  readonly days: number;
  readonly endMs: bigint;
}

/** Whose admission ends in the next 30 days: of this node, the validators and their households. */
export function endingSoon({ executor, signer }: VoterNeeds): readonly Ending[] {
  const world = executor.world();
  const { timeMs } = executor.at.parent;
  const own = world.get(KEYS, signer.publicKey)?.account;
  const { validators } = networkOf(world);
  // Also households whose credit counts; the account of a validator itself has its name.
  const names = new Map([
    ...validators.map((v) => [printAccount(v.creditOf), `the household of ${v.name}`] as const),
    ...validators.map(({ id, name }) => [printAccount(id), name] as const),
  ]);
  const ownText = own && printAccount(own);
  const credited = supports(executor.at.chain.version, 'creditEnds') ? validators : [];
  const ids = [
    ...validators.map(({ id }) => id),
    ...credited.map(({ creditOf }) => creditOf),
    ...(own ? [own] : []),
  ];
  const found = new Map<string, Ending>();
  for (const id of ids) {
    const endMs = world.get(ACCOUNTS, id)?.expiresMs ?? 0n;
    const days = endMs > timeMs ? Number((endMs - timeMs) / CHAIN_DAY_MS) : 0;
    if (endMs === 0n || days >= FIRST_DAYS) continue;
    const account = printAccount(id);
    const isOwn = account === ownText;
    found.set(account, { isOwn, account, days, endMs, name: names.get(account) ?? 'this node' });
  }
  return [...found.values()];
}

export const expiryText = (needs: VoterNeeds): WhyView['causes'] =>
  endingSoon(needs).map(({ name, account, endMs }) => {
    const date = new Date(Number(endMs)).toISOString().slice(0, 10);
    const verb = endMs > needs.executor.at.parent.timeMs ? 'ends' : 'ended';
    const end = `the admission of ${name} ${verb} on ${date} (UTC)`;
    return {
      code: 'expiry',
      detail: `${end}: a centre can renew it with busbar readmit ${account}`,
    };
  });
