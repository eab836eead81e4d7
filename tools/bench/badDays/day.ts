// What one bad day is, and what several of them look at.
import type { Money } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { secretOf } from '../../../lab/src/network/keys.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { readKeyFile } from '../../../platform/src/keyfile.js';
import { chainIdOf, finalTime, settle } from '../../../test/e2e/desk.js';
import { Signer } from '../../../test/e2e/hand.js';
import type { OwnNodes } from '../../../test/e2e/ownNodes.js';
import { until } from '../../../test/support/until.js';

export interface BadDay {
  /** A rule of the specification, and what it promises. */
  readonly rule: string;
  readonly promises: string;
  /** Tells what happened. Throws CHECK_FAILED where that is something else. */
  readonly run: (nodes: OwnNodes) => Promise<string>;
}

export const differs = (what: string): never => {
  throw new ProtocolError('CHECK_FAILED', what);
};

/** A payment from one home to the other; gives the wall ms until it is final. */
export async function pay(nodes: OwnNodes, at: string): Promise<number> {
  const client = nodes.client(at);
  const chainId = await chainIdOf(client);
  const [from, to] = ['home-1.json', 'home-2.json'].map((name) => {
    const { secret } = readKeyFile(nodes.file(name), { allowPlain: true });
    return new Signer(secretOf(secret), chainId);
  }) as [Signer, Signer];
  const body = { market: '', to: to.id, amount: 1n as Money, memo: new Uint8Array(0) };
  const now = await finalTime(client);
  const tx = from.tx('transfer', body, { from: now, until: now + CHAIN_DAY_MS });
  const started = performance.now();
  const became = await settle(client, tx);
  if (became !== 'final') differs(`a payment was refused with ${became}`);
  return Math.round(performance.now() - started);
}

/** Names of the validators of the next block. */
export async function validatorsAt(nodes: OwnNodes, name: string): Promise<readonly string[]> {
  const { validators } = await nodes.client(name).call('chain_validators', {});
  return validators.map((one) => one.name);
}

/** Names of those that may be drawn for a committee. */
export async function eligibleAt(nodes: OwnNodes, name: string): Promise<readonly string[]> {
  const { validators } = await nodes.client(name).call('chain_validators', {});
  return validators
    .filter((one) => one.eligible)
    .map((one) => one.name)
    .toSorted();
}

/** Names of those whose precommits the node keeps of a block. */
export async function signersAt(
  nodes: OwnNodes,
  name: string,
  height: bigint,
): Promise<readonly string[]> {
  const client = nodes.client(name);
  const { commitCertificate } = await client.call('chain_block', { height: `${height}` });
  const { validators } = await client.call('chain_validators', { height: `${height}` });
  const bitmap = present(fromHex(commitCertificate?.bitmap ?? ''), 'a certificate is in hex');
  return validators
    .filter((_, i) => (((bitmap[i >> 3] ?? 0) >> (i & 7)) & 1) === 1)
    .map((one) => one.name);
}

/** A block that this validator has signed, from now on. */
export async function untilSigns(nodes: OwnNodes, who: string, at: string): Promise<void> {
  let next = (await nodes.sight(at)).height + 1n;
  await until(`${who} signs blocks`, async () => {
    const { height } = await nodes.sight(at);
    for (; next <= height; next++)
      if ((await signersAt(nodes, at, next)).includes(who)) return true;
    return undefined;
  });
}
