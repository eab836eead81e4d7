// A community of `busbar setup`, run by a given program and operated through its console. The same
// steps record a release's community (keepCommunities.ts) and continue it with today's build. Its
// processes run on a shifted clock, so a month ends at once and today's date does not matter.
import assert from 'node:assert/strict';
import {
  type ChildProcess,
  type ChildProcessWithoutNullStreams,
  execFile,
  spawn,
} from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { SetUpReport } from '../../cli/src/setup/report.js';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';
import { OPERATOR, TestConsole } from '../../community/test/console.js';
import { formatStatement, listTransfers } from '../../community/test/monthFiles.js';
import type { ChainMs, WattHour } from '../../core/src/amount.js';
import { secretOf } from '../../lab/src/network/keys.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { openClient } from '../../operator/src/connection/client.js';
import { firstLineOf } from '../../operator/src/keys/keystore.js';
import { chainIdOf, settle } from '../e2e/desk.js';
import { Signer, windowFrom } from '../e2e/hand.js';
import { FOLLOW_CLOCK, writeClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { CACHE_VARIABLES } from '../support/caches.js';
import { missing } from './questions.js';

export const COMMUNITY_KINDS = ['sharing', 'prepaid'] as const;
export type CommunityKind = (typeof COMMUNITY_KINDS)[number];

/** The homes of the prepaid community, each with a folder of this name beside the community's. */
export const HOMES = ['home-1', 'home-2', 'home-3'] as const;
export const HOUR_MS = 3_600_000;
/** The member of `sharing` whose invoice was reissued, and the file with its corrected values. */
export const CORRECTED = { member: 6, file: 'portal.csv' } as const;
export const ENCRYPTED_BACKUP = 'encrypted.backup';
const UNSENT_MAIL = /\.(mail: (waiting|needless) became uncertain|mailReason: +became restored)$/;

/** The content of `recorded.json`, beside the community's folder. */
export interface Recorded {
  /** The community's time when it was stopped. */
  readonly stoppedMs: number;
  /** What `describe` returned then. */
  readonly answers: unknown;
  /** From 0.8.0, in `sharing`: how the saved profile read the file that led to the reissue. */
  readonly correction?: { readonly profile: string; readonly totals: unknown };
  /** From 0.9.0, in `sharing`: whether it has the mappings of mappings.ts. */
  readonly hasMappings?: boolean;
  /** From 0.9.0, in `sharing`: opens the continuous backups and ENCRYPTED_BACKUP. */
  readonly recoveryCode?: string;
}

interface Described {
  readonly bank: Readonly<Record<'receivable' | 'payable', { readonly cents: string }>>;
}

/** The environment in which a process follows the clock that `writeClock` keeps in `file`. */
export const createClockEnv = (file: string): NodeJS.ProcessEnv => ({
  NODE_OPTIONS: FOLLOW_CLOCK,
  TEST_CLOCK: file,
  ...CACHE_VARIABLES,
});

/** The ports of the recording may be in use. */
export async function moveToFreePorts({ dir }: Pick<Community, 'dir'>): Promise<void> {
  const ports = await findFreePorts(ANY_PORTS);
  editNodeFile(join(dir, 'node.toml'), (file) => {
    file.listen = `/ip4/127.0.0.1/tcp/${ports.peers}`;
    file.rpc = { ...file.rpc, port: ports.rpc };
    if (file.console) file.console.port = ports.console;
    if (file.homes?.listen) file.homes.listen = `/ip4/127.0.0.1/tcp/${ports.homes}`;
  });
}

export class Community {
  /** Holds `community/`, and what belongs to its operator and members. */
  readonly parent: string;
  readonly #program: string;
  #node: ChildProcess | undefined;
  #site: TestConsole | undefined;
  #meters: readonly Signer[] | undefined;
  #aheadMs = 0;

  constructor(parent: string, program: string, nowMs: number) {
    this.parent = parent;
    this.#program = program;
    this.setClock(nowMs);
  }

  get dir(): string {
    return join(this.parent, 'community');
  }

  get site(): TestConsole {
    return this.#site ?? assert.fail('the community has not been started');
  }

  get nowMs(): number {
    return Date.now() + this.#aheadMs;
  }

  get #options() {
    const clock = createClockEnv(join(this.parent, 'clock'));
    // No home program runs, so a restore need not wait for one.
    const env = { PATH: process.env.PATH, HOME: this.parent, BUSBAR_HOMES_WAIT_MS: '1', ...clock };
    return { cwd: this.parent, env };
  }

  setClock(nowMs: number): void {
    this.#aheadMs = nowMs - Date.now();
    writeClock(join(this.parent, 'clock'), { aheadMs: this.#aheadMs });
  }

  /** Runs a command in the parent folder, and returns its output. */
  async run(...args: readonly string[]): Promise<string> {
    const all = [this.#program, ...args];
    return (await promisify(execFile)(process.execPath, all, this.#options)).stdout;
  }

  /** Starts a command that keeps running. */
  launch(...args: readonly string[]): ChildProcessWithoutNullStreams {
    return spawn(process.execPath, [this.#program, ...args], this.#options);
  }

  /** Runs `busbar setup`, which creates, restores or restarts the community, and signs in. */
  async start(...flags: readonly string[]): Promise<SetUpReport> {
    const node = this.launch('setup', '--dir', this.dir, '--no-service', '--json', ...flags);
    this.#node = node;
    let log = '';
    node.stderr.on('data', (text) => {
      log += text;
    });
    const [printed] = await Promise.race([once(node.stdout, 'data'), once(node, 'exit')]);
    const report = JSON.parse(String(printed)) as SetUpReport;
    assert.ok(report?.console, `${printed}\n${log}`);
    await this.enterConsole(report.console, report.isSignUp);
    return report;
  }

  /** `link` is the console's address, with the code of a new operator if `isSignUp`. */
  async enterConsole(link: string, isSignUp: boolean): Promise<void> {
    const { origin, hash } = new URL(link);
    this.#site = new TestConsole(this.dir, `${origin}/`);
    await until('the console', async () => (await fetch(`${origin}/api/ping`).catch(() => {}))?.ok);
    await (isSignUp ? this.#signIn('signUp', hash.split('=')[1]) : this.#signIn('signIn'));
  }

  async #signIn(route: 'signIn' | 'signUp', code?: string): Promise<void> {
    const response = await this.site.request(route, { ...OPERATOR, ...(code && { code }) });
    this.site.token = ((await response.json()) as { token: string }).token;
  }

  async stop(): Promise<void> {
    if (this.#node?.kill()) await once(this.#node, 'exit');
  }

  /** Waits for a block of the new time. A running node would make one only after its idle time. */
  async advanceTo(timeMs: number): Promise<void> {
    await this.stop();
    this.setClock(timeMs);
    await this.start();
    await until('a block of the new time', async () => {
      const { time } = await this.site.useOffice(({ client }) => client.call('node_status', {}));
      return Number(time) >= timeMs ? true : undefined;
    });
  }

  /**
   * Moves the clock to `endMs`, which can end the operator's session. In each hour the first home
   * exports 3 kWh, and the others import 1 and 4 kWh.
   */
  async submitReadings(endMs: number, hours: number): Promise<void> {
    const client = openClient({ dir: this.dir });
    const chainId = await chainIdOf(client);
    this.#meters ??= HOMES.map((home) => {
      const keys = join(this.parent, home, 'keys');
      const options = { password: firstLineOf(join(keys, 'password')), allowPlain: false };
      return new Signer(secretOf(readKeyFile(join(keys, 'meter.json'), options).secret), chainId);
    });
    this.setClock(endMs + 1000);
    const submit = async (signer: Signer, i: number) => {
      const { meter } = await client.call('account_get', { account: signer.account });
      const [imported, exported] = i === 0 ? [0, 3 * hours] : [i * i * hours, 0];
      const body = {
        market: '',
        endMs: BigInt(endMs) as ChainMs,
        importWh: BigInt(1000 * imported) as WattHour,
        exportWh: BigInt(1000 * exported) as WattHour,
        sequence: BigInt(meter?.sequence ?? 0) + 1n,
      };
      const tx = signer.tx('reading', body, windowFrom(body.endMs));
      assert.equal(await settle(client, tx), 'final');
    };
    await Promise.all(this.#meters.map(submit));
  }

  /** Creates the debit file of all open invoices, and returns its transfers. */
  async collect() {
    const { id } = await this.site.call('bank_file_create', {
      kind: 'debit',
      waitsForNotice: false,
    });
    return listTransfers(String(await this.site.download('bank_file_download', { id })));
  }

  /** Imports a bank statement in which these debits arrived. */
  async importPayments(debits: ReturnType<typeof listTransfers>): Promise<void> {
    const day = new Date(this.nowMs).toISOString().slice(0, 10);
    const statement = formatStatement(debits.map((debit) => ({ ...debit, kind: 'debit' })));
    const dated = statement.replaceAll(/\d{4}-\d\d-\d\d(?=T20|<\/Dt>)/g, day);
    await this.site.call('bank_import', { upload: await this.site.upload('bank.xml', dated) });
  }

  /** The members, invoices, payments and ledger, as JSON. Text that may be reworded is left out. */
  async describe(): Promise<unknown> {
    const { site } = this;
    const ids = (await site.call('members_list', {})).flatMap(({ id }) => id ?? []);
    const answers = {
      members: await Promise.all(
        ids.map(async (id) => {
          const { details, points } = await site.call('members_get', { id });
          return { details, points };
        }),
      ),
      documents: await site.call('billing_documents', {}),
      bank: await site.call('bank_summary', {}),
      bankFiles: await site.call('bank_files', {}),
      balances: (await site.call('ledger_balances', {})).map(({ name: _, ...rest }) => rest),
      accounts: await Promise.all(
        ids.map(async (member) =>
          (await site.call('ledger_account', { member })).map(({ text: _, ...rest }) => rest),
        ),
      ),
    };
    const text = JSON.stringify(answers, (_, value) =>
      typeof value === 'bigint' ? String(value) : value,
    );
    return JSON.parse(text);
  }

  /**
   * Compares `describe` with a recording. Without billing by member, a release counted a member's
   * invoice and credit note apart, so only the difference of the two sums is the same.
   */
  async listChanges(answers: unknown): Promise<readonly string[]> {
    const now = await this.describe();
    const [before, after] = [answers, now].map((one) => {
      const { receivable, payable } = (one as Described).bank;
      return BigInt(receivable.cents) - BigInt(payable.cents);
    });
    assert.equal(after, before, 'what members owe, less what they are owed');
    const changes = missing(answers, now, false);
    const isByMember = changes.every((change) => !change.startsWith('.bank.payable.'));
    return changes.filter((change) => isByMember || !/^\.bank\.(receiv|pay)able\./.test(change));
  }

  /** A restore holds bank files, and marks unsent mail as uncertain (operators/invoices.md). */
  async assertRestored({ answers }: Recorded): Promise<void> {
    const changes = await this.listChanges(answers);
    assert.deepEqual(
      changes.filter((change) => !UNSENT_MAIL.test(change)),
      ['.bank.isHeld: false became true'],
    );
  }
}
