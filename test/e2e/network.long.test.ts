// A real network of six processes, over JSON-RPC alone: agreement, refusals, proofs, the gate, and
// one order to one settled trade, a home that joins. What happens when processes are killed:
// kills.long.test.ts.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { printAccount, systemAccountId } from '../../core/src/ids.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { readSettings } from '../../home/src/folder/settings.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { genesisOf, replay } from './audit.js';
import { agreedAt, chainIdOf, finalTime, moneyOf, settle, submit } from './desk.js';
import { DevNetwork, reporting } from './devNetwork.js';
import { run, scanned, start } from './household.js';
import { Hand, Signer, windowFrom } from './hand.js';
import { Outsider } from './outsider.js';
import { askProven, askWay, check } from '../../cli/src/verify/evidence.js';
import { ownGenesisOf } from '../../operator/src/connection/ownGenesis.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { Phases } from './phases.js';
import { alteredAnswers, believes } from './proofs.js';
import { badTransactions } from './refusals.js';
import { deliver, match, openPeriod, type Balances, type Matched, type Pair } from './trade.js';

const clock = new SharedClock();
const net = new DevNetwork({ rate: 1, homes: 8 });
const checked = reporting(net);
let chainId: Hash;
let phases: Phases;
let hands: readonly Hand[];

const handOf = (i: number): Hand => hands[i] as Hand;

before(async () => {
  await net.up();
  phases = new Phases(clock, genesisOf(net.dir), () => net.clients());
  chainId = await chainIdOf(net.client('centre'));
  hands = net.homes().map((home) => new Hand(home, chainId));
});

after(() => net.close());

test(
  'all six agree on hash and state root',
  checked(async () => {
    assert.equal(net.names.length, 6);
    await net.reach(5n);
    const header = await agreedAt(net, 5n);
    assert.equal(header.height, '5');
    const height = await net.tip();
    await net.reach(height);
    await agreedAt(net, height);
  }),
);

/** The declaration of a period, with the scene for the transactions that it refuses. */
async function sceneOf(at: string) {
  const client = net.client(at);
  const period = await openPeriod(client, phases);
  const [ann, bob] = [handOf(0), handOf(1)];
  const [keys] = net.homes();
  assert.ok(keys);
  const { available } = await moneyOf(client, ann.owner.account);
  const { consensus } = await client.call('chain_parameters', {});
  return {
    ...{ chainId, keys, ann, bob, period, tooMuch: available + 1n },
    now: await finalTime(client),
    maxTxBytes: Number(consensus.maxTxBytes),
  };
}

test(
  'what breaks a rule is refused with its code and leaves no trace in the state',
  checked(async () => {
    const client = net.client('validator-1');
    const other = net.client('validator-2');
    const scene = await sceneOf('validator-1');
    const from = await net.tip();
    const before = await moneyOf(client, scene.ann.owner.account);
    const answers = [];
    for (const { fault, code, bytes } of badTransactions(scene))
      answers.push({ fault, code, got: await submit(client, { bytes }) });
    assert.deepEqual(
      answers.filter(({ code, got }) => got !== code),
      [],
    );
    await assert.rejects(client.callAny('tx_submit', { bytes: '0xzz' }), { code: 'RPC_FAULT' });
    const to = (await net.tip()) + 2n;
    await net.reach(to);
    for (let h = from + 1n; h <= to; h++) {
      const { transactions } = await other.call('chain_block', { height: `${h}` });
      assert.ok(transactions.every(({ kind }) => kind === 'system'));
    }
    // Only one node saw them; all have the root that the blocks alone give.
    await agreedAt(net, to);
    await replay(genesisOf(net.dir), other, to);
    assert.deepEqual(await moneyOf(client, scene.ann.owner.account), before);
    const good = scene.ann.transfer(scene.bob.owner.id, 1n, windowFrom(await finalTime(client)));
    assert.equal(await settle(client, good), 'final', 'without a fault it is taken');
    assert.equal(await submit(client, good), 'DUPLICATE_TX');
  }),
);

test(
  'a balance is proven to whoever knows no more than genesis',
  checked(async () => {
    const client = net.client('validator-3');
    const { account } = handOf(0).owner;
    const answer = await client.call('account_get', { account, proof: true });
    const proven = answer.proof;
    assert.ok(proven);
    const genesis = genesisOf(net.dir);
    const balance = believes(genesis, handOf(0).owner.id, proven);
    assert.deepEqual(balance, {
      available: BigInt(answer.available),
      locked: BigInt(answer.locked),
      arrears: BigInt(answer.arrears),
    });
    for (const [what, altered] of alteredAnswers(proven))
      assert.equal(believes(genesis, handOf(0).owner.id, altered), undefined, what);
    assert.equal(believes(genesis, handOf(1).owner.id, proven), undefined, 'of another account');
  }),
);

test(
  'so are a whole account and each movement of its money, by the newest header',
  checked(async () => {
    const client = net.client('validator-2');
    const { account } = handOf(0).owner;
    const known = ownGenesisOf({ dir: net.dir });
    const evidence = await askProven(client, known, {
      method: 'account_get',
      params: { account },
    });
    const { entries } = await client.call('account_journal', { account });
    const height = await net.tip(['validator-2']);
    const old = entries.filter((entry) => BigInt(entry.height) < height).slice(-3);
    const way = await askWay(client, known, String(height));
    const proofs = old.map(({ place }) =>
      client.call('event_proof', { place, under: String(height) }),
    );
    const events = (await Promise.all(proofs)).map(({ proof }) => proof);
    const [leaves, lines] = [await check(evidence, known), await check({ ...way, events }, known)];
    const at = String(leaves.signed.header.height);
    const { at: _, ...told } = await client.call('account_get', { account, height: at });
    assert.deepEqual(toJson(leaves.answer), told);
    assert.deepEqual(
      lines.events.map(({ header }) => String(header.height)),
      old.map((entry) => entry.height),
    );
  }),
);

test(
  'a key that nobody admitted cannot connect; once admitted it follows the chain',
  checked(async () => {
    const outsider = new Outsider(net.dir);
    const key = toHex(outsider.publicKey);
    const status = () => outsider.client().call('node_status', {});
    const listed = async (): Promise<readonly string[]> => {
      const lists = await Promise.all(net.names.map((n) => net.client(n).call('node_peers', {})));
      return lists.flatMap(({ peers }) => peers.map(({ publicKey }) => publicKey));
    };
    try {
      await outsider.start(net.dir);
      await until('the outsider answers', status);
      const height = await net.tip();
      await until('the outsider was refused', () => (outsider.refusals >= 5 ? true : undefined));
      await net.reach(height + 3n);
      const { peers, height: own } = await status();
      assert.deepEqual({ peers, final: own.final }, { peers: '0', final: '0' });
      assert.ok(!(await listed()).includes(key));
      const { secret, publicKey } = readKeyFile(nodePaths(net.dir, 'centre').key, {
        allowPlain: true,
      });
      const centre = new Signer({ seed: secret, publicKey: publicKey as never }, chainId);
      const client = net.client('standby');
      const admit = outsider.admission(centre, windowFrom(await finalTime(client)));
      assert.equal(await settle(client, admit), 'final');
      await until('the admitted node is at the tip', async () => {
        const { height: now } = await status();
        return BigInt(now.final) >= height + 3n ? true : undefined;
      });
      assert.ok((await listed()).includes(key));
    } finally {
      await outsider.stop();
    }
  }),
);

const TERMS = { energyWh: 1000n, ask: 1500n, bid: 2011n };
/** Delivered as traded; beside it the seller draws 100 Wh and the buyer feeds in 50. */
const METERED = {
  seller: { importWh: 100n, exportWh: 1000n },
  buyer: { importWh: 1000n, exportWh: 50n },
};

interface Settled {
  readonly matched: Matched;
  readonly after: Balances;
  readonly pool: bigint;
  /** Money that neighbours paid the seller, by its newest total line. */
  readonly soldMoney: string | undefined;
}

async function trade(): Promise<Settled> {
  const at = { seller: net.client('validator-2'), buyer: net.client('validator-4'), phases };
  const pool = printAccount(systemAccountId(chainId, 'pool:reward'));
  const pair: Pair = { seller: handOf(0), buyer: handOf(1) };
  const centre = ['--key', nodePaths(net.dir, 'centre').key, '--dir', net.dir, '--wait'];
  const funded = await run(net.dir, 'points', 'issue', pool, '1', ...centre);
  assert.equal(funded.code, 0, funded.said);
  await net.reach(await net.tip());
  const before = await moneyOf(at.seller, pool);
  const matched = await match(pair, TERMS, at);
  const after = await deliver(pair, matched.period, { ...METERED, client: at.seller, phases });
  const { available } = await moneyOf(at.seller, pool);
  const asked = { account: pair.seller.owner.account, at: [`${Number.MAX_SAFE_INTEGER}`] };
  const [total] = (await at.seller.call('account_totals', asked)).lines;
  return { matched, after, pool: available - before.available, soldMoney: total?.soldMoney };
}

test(
  'one order to one settled trade, to the unit',
  checked(async () => {
    const { matched, after, pool, soldMoney } = await trade();
    const { before, sealed, revealed, cleared, paid } = matched;
    const { energyWh, ask, bid } = TERMS;
    const [retail, feedIn] = [3000n, 800n];
    const bond = (energyWh * (retail - feedIn)) / 2n;
    const collateral = energyWh * (retail - feedIn);
    const price = (ask + bid) / 2n;
    const amount = energyWh * price;
    assert.deepEqual(
      matched.trades.map((t) => [t.energyWh, t.price]),
      [[`${energyWh}`, `${price}`]],
    );
    const locks = ({ seller, buyer }: Balances) => [seller.locked, buyer.locked];
    assert.deepEqual(locks(sealed), [bond, bond]);
    assert.deepEqual(locks(revealed), [collateral, energyWh * bid]);
    assert.deepEqual(locks(cleared), [collateral, amount]);
    assert.deepEqual(locks(paid), [collateral + amount, 0n]);
    // market-call 19: 2 % of the money, the green seller 2.16 %; both did what they declared.
    const [sellerReward, buyerReward] = [(amount * 216n) / 10_000n, (amount * 2n) / 100n];
    // Residual sharing gives the buyer's export to the seller, which imported more than that.
    const sharedWh = METERED.buyer.exportWh;
    const shared = (sharedWh * (retail + feedIn)) / 2n;
    const sold = amount - shared - (METERED.seller.importWh - sharedWh) * retail + sellerReward;
    const bought = shared - amount + buyerReward;
    assert.deepEqual(after.seller, {
      ...{ available: before.seller.available + sold, locked: 0n, arrears: 0n },
    });
    assert.deepEqual(after.buyer, {
      ...{ available: before.buyer.available + bought, locked: 0n, arrears: 0n },
    });
    assert.equal(pool, -sellerReward - buyerReward);
    assert.equal(soldMoney, `${amount}`);
    const height = await net.tip();
    await net.reach(height);
    await agreedAt(net, height);
    const supply = await net.client('centre').call('chain_supply', {});
    assert.equal(BigInt(supply.accounts), BigInt(supply.issued) - BigInt(supply.redeemed));
    await replay(genesisOf(net.dir), net.client('validator-1'), height);
  }),
);

test(
  'the bill of a home is printed with its proofs; a digit that was changed is named',
  checked(async () => {
    const { dir } = net;
    const key = join(dir, 'keys', 'home-1.json');
    const page = join(dir, 'bill.html');
    const span = clock.formatRecentDays();
    const made = await run(dir, 'statement', ...span, '--key', key, '--dir', dir, '--out', page);
    assert.match(made.out, /^proved /m, made.said);
    const verify = () => run(dir, 'verify', page, '--dir', dir);
    assert.equal((await verify()).code, 0);
    const text = readFileSync(page, 'utf8');
    const [shown = '', digit = ''] = /data-is="total">(\d)/.exec(text) ?? [];
    const other = shown.replace(/\d$/, String((Number(digit) + 1) % 10));
    writeFileSync(page, text.replace(shown, other));
    const forged = await verify();
    assert.equal(forged.code, 1);
    assert.match(forged.out, /^total: the file says /m);
  }),
);

test(
  'joining: invited, asked, six digits, admitted; nobody else comes with that invitation',
  checked(async () => {
    const { dir } = net;
    const operator = (...args: readonly string[]) => run(dir, ...args, '--dir', dir);
    const invited = await operator('invite', 'Ann', '--max-import', '17', '--money', '20');
    const text = scanned(invited.out);
    // She moves into a house whose meter is still that of another household.
    const number = genesisOf(dir).accounts.at(-1)?.meter?.number ?? '';
    const madeUp = ['--simulated', '--roof', '0', '--number', number];
    const home = start(dir, 'home', 'join', text, '--dir', 'ann', ...madeUp, '--json');
    const [, digits = ''] = await until(
      'it says its digits',
      () => /([0-9]{3} [0-9]{3})/.exec(home.said()) ?? undefined,
    );
    const thief = await run(dir, 'home', 'join', text, '--dir', 'eve', '--simulated');
    assert.match(thief.said, /INVITATION_USED/);
    const { requests } = JSON.parse((await operator('admit', '--requests', '--json')).out);
    assert.deepEqual(
      requests.map((one: { readonly digits: string }) => one.digits),
      [digits],
    );
    const key = nodePaths(dir, 'centre').key;
    const admit = () => operator('admit', '--request', '1', '--key', key, '--json');
    const [, before = ''] = /busbar meter end (bb1[a-z0-9]+)/.exec((await admit()).said) ?? [];
    const freed = await operator('meter', 'end', before, '--key', key, '--wait');
    assert.equal(freed.code, 0, freed.said);
    const admitted = await admit();
    assert.equal(admitted.code, 0, admitted.said);
    const joined = await home.ended;
    assert.equal(joined.code, 0, joined.said);
    assert.match(joined.said, /bills for 400 days on its centre, and for 45 days elsewhere\./);
    const { account } = JSON.parse(joined.out);
    assert.equal(JSON.parse(admitted.out).account, account);
    await net.reach(await net.tip(), ['validator-1']);
    const { available, meter } = await net.client('validator-1').call('account_get', { account });
    assert.deepEqual([available, meter?.market], ['200000000', 'spot']);
    const { nodes, meter: own } = readSettings(join(dir, 'ann'));
    assert.deepEqual(own, { kind: 'simulated', seed: Number(number), roofKw: 0 });
    assert.ok(nodes.length > 1, 'it can ask other nodes');
    const late = await run(dir, 'home', 'join', text, '--dir', 'eve', '--simulated');
    assert.match(late.said, /INVITATION_USED/);
  }),
);
