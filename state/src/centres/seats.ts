// Who had a vote at a past height (consensus 6.2d). The state has the validators of now; those who
// came or went since genesis are noted for as long as evidence against them counts.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { Chain } from '../chain.js';
import { KEYS, NETWORK, type ValidatorRecord } from '../schema.js';
import type { World } from '../world.js';
import { OFFENCES, SEATS } from './tables.js';

type Validators = readonly ValidatorRecord[];

/** Who is behind a key that validated at a height, or that is a centre's. */
export function seatAt(
  world: Pick<World, 'get'>,
  key: PublicKey,
  height: bigint,
): AccountId | undefined {
  const network = world.get(NETWORK, '');
  const isOwn = (one: { readonly publicKey: PublicKey }): boolean => equalBytes(one.publicKey, key);
  if (network?.centres.some(isOwn)) return world.get(KEYS, key)?.account;
  const seat = world.get(SEATS, key);
  if (seat === undefined) return network?.validators.find(isOwn)?.id;
  const { from, until, account } = seat;
  return height >= from && (until === 0n || height < until) ? account : undefined;
}

/** Another key takes a place, and answers for what was signed there before. */
export function passSeat(
  world: World,
  { publicKey, id }: Pick<ValidatorRecord, 'publicKey' | 'id'>,
  heir: AccountId,
): void {
  const own = world.get(SEATS, publicKey) ?? { from: 0n, until: 0n };
  world.set(SEATS, publicKey, { ...own, account: heir });
  for (const { key, value } of world.entries(SEATS))
    if (equalBytes(value.account, id)) world.set(SEATS, key, { ...value, account: heir });
  const offences = world.get(OFFENCES, id);
  if (offences !== undefined) world.set(OFFENCES, heir, offences);
}

const without = (some: Validators, others: Validators): Validators =>
  some.filter((one) => !others.some(({ publicKey }) => equalBytes(publicKey, one.publicKey)));

/** Other validators decide from `height` on. */
export function noteSeats(
  world: World,
  { consensus }: Pick<Chain, 'consensus'>,
  change: { readonly height: bigint; readonly before: Validators; readonly after: Validators },
): void {
  const { height, before, after } = change;
  for (const { key, value } of world.entries(SEATS))
    if (value.until > 0n && value.until + BigInt(consensus.evidenceMaxAge) < height)
      world.delete(SEATS, key);
  for (const { publicKey, id: account } of without(before, after)) {
    const seat = world.get(SEATS, publicKey) ?? { account, from: 0n };
    world.set(SEATS, publicKey, { ...seat, until: height });
  }
  for (const { publicKey, id: account } of without(after, before)) {
    // Who returns: in between its votes did not count, and it had no reason to cast any.
    const from = world.get(SEATS, publicKey)?.from ?? height;
    world.set(SEATS, publicKey, { account, from, until: 0n });
  }
}
