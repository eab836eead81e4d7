// A prepaid community of `busbar setup` in the test's own process: the real state machine, RPC
// server, register and routes, without consensus. It sets `Date.now` until it is stopped.
//
//   const site = await PrepaidSite.start({ day: '2026-03-01' });
//   const id = await site.addHome('Ann');              // a member with a gateway's meter
//   site.passDays(3, () => ({ importWh: 500n }));      // each home's energy in each period
//   await site.call('members_topUp', { id, amount: '30', reference: 'ab'.repeat(16) });
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ChainMs, Money, WattHour } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { printFixed } from '../../core/src/decimal.js';
import { printAccount } from '../../core/src/ids.js';
import { DAY_MS } from '../../core/src/time.js';
import type { Tx } from '../../core/src/tx.js';
import { PAYOUT_MEMO } from '../../home/src/money/payout.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { FakeView } from '../../node/test/fakeView.js';
import { firstLineOf } from '../../operator/src/keys/keystore.js';
import { served } from '../../rpc/src/methods/serve.js';
import { createRpcServer, type RpcServer } from '../../rpc/src/server/server.js';
import { type Person, person } from '../../state/test/harness.js';
import type { Route } from '../src/console/route.js';
import { type ParamsOf, type ResultOf, ROUTES, type RouteName } from '../src/console/routeTable.js';
import { createOperatorContext, openConsoleOffice } from '../src/console/server/perform.js';
import type { Office } from '../src/register/office.js';
import { createCommunity, type NewCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';

export interface Energy {
  readonly importWh?: bigint;
  readonly exportWh?: bigint;
}

export interface TestHome {
  readonly name: string;
  readonly account: string;
  /** What its meter displays. A test that replaces the meter sets these. */
  importWh: bigint;
  exportWh: bigint;
  sequence: bigint;
}

interface SiteOptions extends Partial<NewCommunity> {
  readonly day: string;
  /** Few days allow a short retention. */
  readonly correctionDays?: number;
}

export class PrepaidSite {
  readonly dir: string;
  readonly view: FakeView;
  readonly office: Office;
  /** By member id. Delete a home whose meter has ended. */
  readonly homes = new Map<number, TestHome>();
  readonly #centre: Person;
  readonly #readRealMs = Date.now;
  #server: RpcServer | undefined;

  /** By default the market is `metered`, at 0.18 between 0.07 and 0.30, with hourly periods. */
  static async start({ day, correctionDays, consensus, ...given }: SiteOptions) {
    const dir = join(mkdtempSync(join(tmpdir(), 'busbar-prepaid-')), 'community');
    const ports = await findFreePorts(ANY_PORTS);
    await createCommunity({
      dir,
      ports,
      name: 'Test Community',
      country: 'AT',
      zone: 'UTC',
      language: 'en',
      market: 'metered',
      price: '0.18',
      feedIn: '0.07',
      retail: '0.30',
      intervalMinutes: 60,
      host: '127.0.0.1',
      ...given,
    });
    const genesis = JSON.parse(readFileSync(join(dir, 'genesis.json'), 'utf8'));
    Object.assign(genesis.consensus, consensus);
    if (correctionDays) genesis.markets[0].params.correctionDays = correctionDays;
    writeFileSync(join(dir, 'genesis.json'), JSON.stringify(genesis));
    // No node writes continuous backups or vouches for the date.
    const config = join(dir, 'node.toml');
    const options = readFileSync(config, 'utf8');
    writeFileSync(config, options.replace(/^(continuousBackups|maxClockJumpDays) .*$/gm, ''));
    const site = new PrepaidSite(dir, BigInt(Date.parse(day)));
    const tokens = JSON.parse(readFileSync(join(dir, 'tokens.json'), 'utf8'));
    site.#server = await createRpcServer({ ...served(site.view), tokens, tcpPort: ports.rpc });
    await site.#server.listen();
    return site;
  }

  private constructor(dir: string, startMs: bigint) {
    this.dir = dir;
    const password = firstLineOf(join(dir, 'password'));
    const { secret: seed } = readKeyFile(join(dir, 'keys', 'node.json'), {
      password,
      allowPlain: false,
    });
    const genesis = readFileSync(join(dir, 'genesis.json'), 'utf8');
    const view = new FakeView(JSON.parse(genesis), { statesKept: 4 });
    this.view = view;
    this.#centre = { seed, key: view.genesis.centres[0]?.publicKey ?? assert.fail('no centre') };
    view.test.proposer = this.#centre.key;
    view.signers = [this.#centre];
    view.block(startMs + 1000n);
    const submit = view.submitTx.bind(view);
    view.submitTx = async (bytes) => {
      const result = await submit(bytes);
      if (result.status === 'accepted') this.send();
      return result;
    };
    Date.now = () => Number(view.chainNowMs());
    this.office = openConsoleOffice({ config: join(dir, 'node.toml'), seed }, () => Date.now());
  }

  async stop(): Promise<void> {
    this.office.register.close();
    await this.#server?.close();
    Date.now = this.#readRealMs;
    rmSync(join(this.dir, '..'), { recursive: true, force: true });
  }

  /** Runs a route of the console, without HTTP, session or audit log. */
  async call<Name extends RouteName>(name: Name, params: ParamsOf<Name>): Promise<ResultOf<Name>> {
    const route: Route = ROUTES[name];
    const context = createOperatorContext(
      { forOperator: this.office, ...this.office },
      { operator: 'operator' },
    );
    return (await route.run(context as never, route.params.parse(params))) as ResultOf<Name>;
  }

  /** A block with these transactions, a moment after the last. */
  send(...txs: readonly Tx[]): void {
    this.#addBlock(this.view.tip().timeMs + 10n, txs);
  }

  /** Adds further blocks while transactions wait behind the market's steps. */
  #addBlock(timeMs: bigint, txs: readonly Tx[]): void {
    const all = [...this.view.pending.values(), ...txs];
    const built = this.view.block(timeMs, txs);
    assert.deepEqual(
      built.refused.map(({ tx, code }) => `${tx.kind}: ${code}`),
      [],
    );
    const taken = new Set(built.txs.map(({ id }) => toHex(id)));
    const waiting = all.filter(({ id }) => !taken.has(toHex(id)));
    if (waiting.length > 0) this.#addBlock(timeMs + 10n, waiting);
  }

  /** A member whose household has the key `person(name)`, and a gateway's meter at 0 kWh. */
  async addHome(name: string, details: ParamsOf<'members_save'>['details'] = {}): Promise<number> {
    const { test } = this.view;
    this.send(
      test.tx(this.#centre, 'admit', {
        market: '',
        publicKey: person(name).key,
        role: 'prosumer',
        organisation: '',
        pMaxImportW: 17_000n as WattHour,
        pMaxExportW: 17_000n as WattHour,
        green: false,
        node: '',
        expiresMs: 0n as ChainMs,
        commitment: undefined,
      }),
    );
    const account = printAccount(test.id(person(name)));
    const address = 'Side Road 2\n1010 Town';
    const { id } = await this.call('members_save', {
      details: { name, account, address, ...details },
    });
    await this.bindMeter(id, name);
    return id;
  }

  /** Also for a member without an account. The meter has the key `person(`${name} meter`)`. */
  async bindMeter(id: number, name: string): Promise<void> {
    const publicKey = toHex(person(`${name} meter`).key);
    const number = String(id).padStart(12, '0');
    await this.call('meters_bind', {
      id,
      publicKey,
      number,
      import: '0',
      export: '0',
      maxImport: '17',
    });
    const { account } = (await this.call('members_get', { id })).details;
    this.homes.set(id, { name, account, importWh: 0n, exportWh: 0n, sequence: 0n });
  }

  /** Each meter reports at the end of each period, unless `findEnergy` says undefined. */
  passPeriods(count: number, findEnergy: (id: number, endMs: number) => Energy | undefined): void {
    const { view } = this;
    const periodMs = view.chain.markets[0]?.periodMs ?? assert.fail('no market');
    for (let i = 0; i < count; i++) {
      const endMs = ((view.tip().timeMs / periodMs + 1n) * periodMs) as ChainMs;
      const readings = [...this.homes].flatMap(([id, home]) => {
        const energy = findEnergy(id, Number(endMs));
        if (energy === undefined) return [];
        home.importWh += energy.importWh ?? 0n;
        home.exportWh += energy.exportWh ?? 0n;
        const body = {
          market: '',
          endMs,
          importWh: home.importWh as WattHour,
          exportWh: home.exportWh as WattHour,
          sequence: ++home.sequence,
        };
        const window = { from: endMs, until: endMs + 60_000n };
        return view.test.tx(person(`${home.name} meter`), 'reading', body, window);
      });
      this.#addBlock(endMs + 1000n, readings);
    }
    // Settles the last period. One late block would look like an outage, and postpone that.
    const deadlineMs = view.chain.markets[0]?.params.readingDeadlineMs ?? 0n;
    for (const stepMs of [deadlineMs / 2n, deadlineMs / 2n])
      this.#addBlock(view.tip().timeMs + stepMs, []);
    view.expire();
  }

  passDays(count: number, findEnergy: Parameters<PrepaidSite['passPeriods']>[1]): void {
    const periodMs = Number(this.view.chain.markets[0]?.periodMs);
    this.passPeriods((count * DAY_MS) / periodMs, findEnergy);
  }

  /** Cheap only while no meter is bound, because the chain settles every period in between. */
  skipTo(day: string): void {
    this.#addBlock(BigInt(Date.parse(day)) + 1000n, []);
  }

  /** As `busbar home payout` does. */
  requestPayout(id: number, cents: bigint): void {
    const { name } = this.homes.get(id) ?? assert.fail('no such home');
    const { test, genesis } = this.view;
    const amount = (cents * 10n ** (BigInt(genesis.priceDecimals) + 1n)) as Money;
    const body = { market: '', to: test.id(this.#centre), amount, memo: PAYOUT_MEMO };
    this.send(test.tx(person(name), 'transfer', body));
  }

  /** What the member's meter displays, as the console takes it. */
  readDisplay(id: number): { import: string; export: string } {
    const { importWh, exportWh } = this.homes.get(id) ?? assert.fail('no such home');
    return { import: printFixed(importWh, 3), export: printFixed(exportWh, 3) };
  }
}
