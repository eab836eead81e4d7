// Collects the newest rules version that each machine and home knows, for `node_rules` (consensus
// 8.6d). Homes report to whichever node they use, so nodes pass on what they have seen. Nothing
// here is verified, and no rule depends on it.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { least } from '../../../core/src/amount.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode, tryDecode } from '../../../core/src/codec/codec.js';
import { type AccountId, printAccount, type PublicKey } from '../../../core/src/ids.js';
import { MAX_DIRECT_MESSAGE_BYTES } from '../../../core/src/limits.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { swapText } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import type { RulesView } from '../../../rpc/src/methods/rulesForm.js';
import { networkOf } from '../../../state/src/draw.js';
import { ACCOUNTS, KEYS } from '../../../state/src/schema.js';
import { peerNames } from '../health/peerNames.js';
import { admittedNow } from '../net/admitted.js';
import { MAX_RULES_REPORTS } from '../net/limits.js';
import { type RulesAnswer, readMessage, rulesAnswer, rulesRequest } from '../net/wire.js';
import type { RunningParts } from '../parts.js';
import { rolesIn } from '../roles.js';

export const RULES_REPORTS_FILE = 'rules-reports';
/** The version of a program that has not reported one. */
export const UNREPORTED = 0;

const LOOK_MS = 10_000;
/** A centre asks every ten minutes, so that it also knows the homes of a node that is off. */
const PULL_LOOKS = 60;
/** A new version is saved at the next look, but a newer time only once an hour. */
const SAVE_LOOKS = 360;
/** Far below the timeout of the request that waits for it. */
const FORWARD_MS = 3000;
const LIMITS = { maxBytes: MAX_DIRECT_MESSAGE_BYTES, maxItems: 5 * MAX_RULES_REPORTS };
const ACCOUNT_BYTES = 20;

type Report = RulesAnswer['reports'][number];

const describeReport = ({ version = UNREPORTED, seenMs = 0n }: Partial<Report> = {}) => ({
  version: version === UNREPORTED ? null : version,
  seenAt: seenMs === 0n ? null : seenMs,
});

export class RulesReports {
  readonly #parts: RunningParts;
  readonly #file: string;
  /** By the id in hex. */
  readonly #reports = new Map<string, Report>();
  #pulling: Promise<void> | undefined;
  #forwarding: Promise<void> | undefined;
  #looks = 0;
  #isPullDue = true;
  #isSaveDue = false;
  /** The keys of the homes that have joined through this node, which may have been off since. */
  listJoined: () => readonly Uint8Array[] = () => [];

  constructor(parts: RunningParts) {
    this.#parts = parts;
    this.#file = join(parts.options.dataDir, RULES_REPORTS_FILE);
    for (const report of this.#read()) this.#reports.set(toHex(report.id), report);
  }

  /** A missing or damaged file only makes programs count as not reported. */
  #read(): readonly Report[] {
    try {
      const bytes = Buffer.from(readTextFile(this.#file, 2 * LIMITS.maxBytes), 'hex');
      return tryDecode(rulesAnswer, bytes, LIMITS)?.reports ?? [];
    } catch {
      return [];
    }
  }

  /** Returns the function that stops it. */
  start(): () => void {
    const timer = setInterval(() => this.#look(), LOOK_MS).unref();
    return () => {
      clearInterval(timer);
      this.#save();
    };
  }

  /** The peer may have been updated. */
  noteConnected(): void {
    this.#isPullDue = true;
  }

  /** For a home that is connected to this node now. */
  noteHome(account: AccountId, version: number): void {
    if (this.#isHousehold(account)) this.#noteSeen(account, version);
  }

  /** Returns undefined for other requests. */
  answer(asker: PublicKey, bytes: Uint8Array): Promise<Uint8Array> | undefined {
    const request = readMessage(rulesRequest, bytes);
    return request && this.#forward(asker, request.forwards).then(() => this.#encode());
  }

  async list(): Promise<RulesView> {
    await this.#pullAll();
    this.#tidy();
    const { executor, options } = this.#parts;
    const nameOf = peerNames(options.genesis, () => executor.world());
    return {
      machines: [...this.#listMachines()]
        .map((key) => ({
          publicKey: fromHex(key) as PublicKey,
          name: nameOf(key),
          ...describeReport(this.#reports.get(key)),
        }))
        .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
      homes: [...this.#reports.values()]
        .filter(({ id }) => id.length === ACCOUNT_BYTES)
        .map((one) => ({ account: printAccount(one.id as AccountId), ...describeReport(one) })),
    };
  }

  #look(): void {
    const { executor, signer } = this.#parts;
    this.#looks++;
    const [role] = rolesIn(networkOf(executor.world()), signer.publicKey);
    const isCentre = role === 'centre' || role === 'standby';
    if (isCentre && (this.#isPullDue || this.#looks % PULL_LOOKS === 0)) void this.#pullAll();
    if (this.#isSaveDue || this.#looks % SAVE_LOOKS === 0) this.#save();
  }

  #listMachines(): ReadonlySet<string> {
    return new Set(admittedNow(this.#parts.executor, this.#parts.options.genesis));
  }

  #isHousehold(id: Uint8Array): boolean {
    if (id.length !== ACCOUNT_BYTES) return false;
    return this.#parts.executor.world().get(ACCOUNTS, id as AccountId)?.role === 'prosumer';
  }

  #put(report: Report): void {
    const key = toHex(report.id);
    const known = this.#reports.get(key);
    if (known === undefined && this.#reports.size >= MAX_RULES_REPORTS) return;
    this.#isSaveDue ||= known?.version !== report.version;
    this.#reports.set(key, report);
  }

  #noteSeen(id: Uint8Array, version: number): void {
    this.#put({ id, version, seenMs: this.#parts.options.clock.chainNowMs() });
  }

  /** Drops who has left the chain, and times that a wrong clock has put into the future. */
  #tidy(): void {
    const { executor, signer, options } = this.#parts;
    const [machines, nowMs] = [this.#listMachines(), options.clock.chainNowMs()];
    for (const [key, report] of this.#reports) {
      if (!machines.has(key) && !this.#isHousehold(report.id)) this.#reports.delete(key);
      else if (report.seenMs > nowMs) this.#reports.set(key, { ...report, seenMs: nowMs });
    }
    for (const key of this.listJoined()) {
      const id = executor.world().get(KEYS, key as PublicKey)?.account;
      if (id && !this.#reports.has(toHex(id))) this.#put({ id, version: UNREPORTED, seenMs: 0n });
    }
    this.#noteSeen(signer.publicKey, NEWEST_VERSION);
  }

  #encode(): Uint8Array {
    this.#tidy();
    return encode(rulesAnswer, { version: NEWEST_VERSION, reports: [...this.#reports.values()] });
  }

  #save(): void {
    try {
      swapText(this.#file, toHex(this.#encode()));
    } catch (cause) {
      this.#parts.options.log.warn({ error: String(cause) }, 'could not save the rules reports');
    }
    this.#isSaveDue = false;
  }

  #pullAll(): Promise<void> {
    this.#isPullDue = false;
    this.#pulling ??= this.#pull(this.#parts.standing.peers(), true).finally(() => {
      this.#pulling = undefined;
    });
    return this.#pulling;
  }

  /** Asks the peers to which the asker has no link of its own. */
  async #forward(asker: PublicKey, isWanted: boolean): Promise<void> {
    if (!isWanted) return;
    const { links, standing } = this.#parts;
    const reached = new Set([toHex(asker), ...(links.findPeersOf(toHex(asker)) ?? [])]);
    const others = standing.peers().filter((peer) => !reached.has(toHex(peer)));
    this.#forwarding ??= this.#pull(others, false).finally(() => {
      this.#forwarding = undefined;
    });
    await Promise.race([this.#forwarding, sleep(FORWARD_MS, undefined, { ref: false })]);
  }

  async #pull(peers: readonly PublicKey[], forwards: boolean): Promise<void> {
    const request = encode(rulesRequest, { what: 'rules', forwards });
    const machines = this.#listMachines();
    const ask = async (peer: PublicKey): Promise<void> => {
      const bytes = await this.#parts.links.request(peer, request).catch(() => undefined);
      if (bytes === undefined) return;
      // Release 0.10.0 answers with an empty list of blocks.
      const answer = tryDecode(rulesAnswer, bytes, LIMITS);
      for (const report of answer?.reports ?? [])
        if (machines.has(toHex(report.id)) || this.#isHousehold(report.id)) this.#merge(report);
      this.#noteSeen(peer, answer?.version ?? UNREPORTED);
    };
    await Promise.all(peers.map(ask));
  }

  /** The later sighting counts, so a program that is replaced by an older one shows as that. */
  #merge({ id, version, seenMs }: Report): void {
    if (seenMs < (this.#reports.get(toHex(id))?.seenMs ?? 0n)) return;
    const nowMs = this.#parts.options.clock.chainNowMs();
    this.#put({ id: Uint8Array.from(id), version, seenMs: least(seenMs, nowMs) });
  }
}
