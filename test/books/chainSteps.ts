// What others do on the chain of a prepaid community, and the treasurer has to answer.
import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import type { Money, WattHour } from '../../core/src/amount.js';
import { publicKeyOf, sign } from '../../core/src/ed25519.js';
import type { Hash } from '../../core/src/hash.js';
import { INVITATION, joinBytes } from '../../core/src/joining.js';
import { HomePort } from '../../node/src/homes/homePort.js';
import { createTerms } from '../../operator/src/governance/terms.js';
import { bytesOf, createActor, submitTx } from '../../operator/src/signing/submit.js';
import { person } from '../../state/test/harness.js';
import type { Step } from './books.js';
import { formatDay } from './model.js';
import { POINTS_PER_CENT, type PrepaidBooks } from './prepaid.js';
import { findToday } from './site.js';

const MAX_HOMES = 4;
const NO_BYTES = new Uint8Array(0);

/** Sends the request of `busbar home join`, with the keys that `PrepaidSite` expects of `name`. */
async function askToJoin({ grid, site, serial }: PrepaidBooks, name: string): Promise<void> {
  const { view } = grid;
  const port = new HomePort({
    name: 'centre',
    dataDir: dirname(grid.dir),
    genesis: view.genesis,
    publicKey: view.test.proposer,
    listen: '',
    address: '/ip4/127.0.0.1/tcp/9',
    peerAddress: undefined,
    others: () => [],
    world: () => view.world(),
  });
  view.homes = port;
  const { file } = await site.call('members_invite', { name });
  const { secret, chainId } = INVITATION.read(file) ?? assert.fail('no invitation');
  const [home, meter, invitation] = [person(name), person(`${name} meter`), publicKeyOf(secret)];
  const fields = {
    home: home.key,
    meter: meter.key,
    number: `3000${serial}`,
    maxImportW: 17_000n,
    maxExportW: 17_000n,
    green: false,
    importWh: 0n as WattHour,
    exportWh: 0n as WattHour,
    readMs: BigInt(Date.now()),
  };
  const bytes = joinBytes(chainId, { ...fields, invitation });
  const [homeSignature, meterSignature] = [sign(home.seed, bytes), sign(meter.seed, bytes)];
  port.invitations.join(invitation, { ...fields, homeSignature, meterSignature });
}

export const CHAIN_STEPS: Record<string, Step<PrepaidBooks>> = {
  async admitHome(books, random) {
    const { site, grid } = books;
    if (books.homes.length >= MAX_HOMES) return;
    const name = `Member ${++books.serial}x`;
    await askToJoin(books, name);
    const [{ number, digits } = assert.fail()] = (await site.call('members_invitations', {}))
      .requests;
    const { id = assert.fail('no member') } = await site.call('members_admit', { number, digits });
    const { account } = (await site.call('members_get', { id })).details;
    grid.homes.set(id, { name, account, importWh: 0n, exportWh: 0n, sequence: 0n });
    await books.enrolHome(id, name, random);
  },
  async giveAway(books, random) {
    const { site, grid } = books;
    const [home, cents] = [books.homes[0] ?? assert.fail(), random.amount(100n, 900n)];
    await books.checkPoints(random);
    const amount = (cents * BigInt(POINTS_PER_CENT)) as Money;
    const body = { market: '', to: grid.view.chain.system.reward, amount, memo: NO_BYTES };
    grid.send(grid.view.test.tx(person(home.registers.name), 'transfer', body));
    home.pointsCents -= cents;
    const { differences } = await site.call('points_compare', {});
    const found = differences.find(({ kind }) => kind === 'unexplained');
    await site.call('points_writeOff', { cents: found?.cents ?? assert.fail('no difference') });
  },
};

/** After these, the centre can no longer change prices alone. */
export const RARE_CHAIN_STEPS: Record<string, Step<PrepaidBooks>> = {
  async voteWithNeighbour(books) {
    const { site } = books;
    const neighbour = person('neighbour');
    books.grid.view.signers.push(neighbour);
    await site.admitMachine(neighbour.key);
    const centre = await site.openFreeCentre();
    const signer = { publicKey: neighbour.key, sign: sign.bind(undefined, neighbour.seed) };
    const actor = await createActor(centre.client, centre.parameters, signer);
    const body = {
      market: '',
      name: 'neighbour',
      organisation: 'neighbour',
      beaconKey: NO_BYTES,
      beaconProof: NO_BYTES,
      creditOf: undefined,
      consent: undefined,
    };
    const { id } = await submitTx(actor, { kind: 'join', body }, { wait: true });
    const approval = { market: '', change: bytesOf(id) as Hash, yes: true };
    await submitTx(centre, { kind: 'approve', body: approval }, { wait: true });
    await books.passDays(1);
    const from = `${formatDay(findToday() + 2)}T00:00Z`;
    const { tx } = await createTerms(actor, 'spot', { retail: '0.99', from });
    await submitTx(actor, tx, { wait: true });
    const [vote = assert.fail('no vote')] = await site.call('votes_list', {});
    await site.call('votes_cast', { id: vote.id, isFor: false });
    await books.passDays(3);
  },
};
