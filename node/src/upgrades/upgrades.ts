// Upgrades of the rules that this node has approvals for (consensus 8.6): files in its data folder,
// put there by `busbar upgrade install` while it runs or stands. What the validators signed counts,
// whoever wrote the file.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Block } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { isVersion, NEWEST_VERSION } from '../../../core/src/rules.js';
import type { Upgrade } from '../../../core/src/upgrade.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { FinalBlock } from '../../../rpc/src/methods/view.js';
import type { Executor } from '../engine/executor.js';
import type { Log, Timers } from '../ports.js';
import { approvedIn, readUpgradeFile } from './file.js';
import { upgradesFolder } from './folder.js';

/** How often the folder is looked at, ms. */
const LOOK_MS = 1000;

export interface UpgradesNeeds {
  readonly dataDir: string;
  readonly genesis: Pick<Genesis, 'chainId' | 'validators'>;
  readonly executor: Pick<Executor, 'at' | 'plan' | 'planned'>;
  readonly verify: VerifySignature;
  readonly log: Log;
}

/** What this node lacks to follow the rules of the others. */
export interface RulesFault {
  readonly what: 'program' | 'approvals';
  readonly upgrade: Upgrade;
}

interface Read {
  /** Also when its owner changed: a file that was replaced is read again. */
  readonly changedMs: number;
  /** undefined: the file approves nothing here; it is damaged, say, or signed by too few. */
  readonly plan: Upgrade | undefined;
}

export class Upgrades {
  readonly #needs: UpgradesNeeds;
  /** By the names of their files. */
  readonly #read = new Map<string, Read>();
  /** Of the first block by rules for which there are no approvals here. */
  #met: Upgrade | undefined;
  #cancel: (() => void) | undefined;

  constructor(needs: UpgradesNeeds) {
    this.#needs = needs;
    this.#look();
  }

  /** Looks for new files as long as the node runs. */
  start(timers: Timers, onChange: () => void): void {
    this.#cancel = timers.after(LOOK_MS, () => {
      if (this.#look()) onChange();
      this.start(timers, onChange);
    });
  }

  stop(): void {
    this.#cancel?.();
  }

  /** The next one that is approved. */
  get next(): Upgrade | undefined {
    const { executor } = this.#needs;
    const { chain, parent } = executor.at;
    const isAhead = ({ height, version }: Upgrade): boolean =>
      height > parent.height && version >= chain.version;
    return [...this.#plans(), ...executor.planned()].find(isAhead);
  }

  get fault(): RulesFault | undefined {
    const { next } = this;
    if (next !== undefined && !isVersion(next.version)) return { what: 'program', upgrade: next };
    const met = this.#met;
    const { chain, parent } = this.#needs.executor.at;
    const isNow = met?.height === parent.height + 1n && met.version > chain.version;
    if (met === undefined || !isNow) return undefined;
    return { what: isVersion(met.version) ? 'approvals' : 'program', upgrade: met };
  }

  /** The others make blocks by rules that do not hold here. */
  met({ head }: Pick<Block, 'head'>): void {
    const { executor, log } = this.#needs;
    const { version, height } = head;
    // An older version at the height of an upgrade: its maker has no approvals.
    if (version <= executor.at.chain.version || this.#met?.height === height) return;
    this.#met = { version, height };
    const facts = { height: `${height}`, version };
    log.error(facts, 'the chain has moved to other rules: run busbar why for the cause');
  }

  /** Tells of the change, or that it did not come. */
  final({ block }: Pick<FinalBlock, 'block'>): void {
    const { height, version } = block.head;
    const plan = this.#plans().find((one) => one.height === height);
    if (plan === undefined) return;
    const facts = { height: `${height}`, version };
    if (plan.version === version)
      this.#needs.log.info(facts, 'the new rules version applies from this block');
    else this.#needs.log.error(facts, UNCHANGED);
  }

  #plans(): readonly Upgrade[] {
    const all = [...this.#read.values()].flatMap(({ plan }) => plan ?? []);
    return all.sort((a, b) => (a.height < b.height ? -1 : 1));
  }

  /** Whether something new is there. */
  #look(): boolean {
    let isChanged = false;
    for (const { name, path, changedMs } of filesIn(upgradesFolder(this.#needs.dataDir))) {
      if (this.#read.get(name)?.changedMs === changedMs) continue;
      this.#read.set(name, { changedMs, plan: this.#take(path) });
      isChanged = true;
    }
    if (isChanged) this.#needs.executor.plan(this.#plans());
    return isChanged;
  }

  /** A file that does not count is told of once, and does no harm. */
  #take(path: string): Upgrade | undefined {
    const { genesis, verify, log } = this.#needs;
    try {
      const { version, height, ...file } = readUpgradeFile(path);
      const { approved, quorum } = approvedIn({ ...file, version, height }, genesis, verify);
      if (approved.length < quorum)
        throw new ProtocolError(
          'NO_QUORUM',
          `only ${approved.length} of the ${quorum} required approvals from validators are ` +
            'in the upgrade file: have more validators sign it',
        );
      this.#tell({ version, height });
      return { version, height };
    } catch (cause) {
      if (!(cause instanceof ProtocolError)) throw cause;
      log.error(
        { path, code: cause.code, error: cause.message },
        'ignored an upgrade approval file',
      );
      return undefined;
    }
  }

  #tell({ version, height }: Upgrade): void {
    const { log, executor } = this.#needs;
    const { chain, parent } = executor.at;
    const facts = { version, height: `${height}` };
    const isDone = chain.upgrades.some((one) => one.height === height);
    if (height <= parent.height && !isDone) log.error(facts, UNCHANGED);
    else if (!isDone) log.info(facts, 'a rules upgrade is approved');
    if (!isVersion(version))
      log.error(
        { ...facts, newest: NEWEST_VERSION },
        'this program does not support an approved upgrade',
      );
  }
}

const UNCHANGED = 'the upgrade did not happen: most nodes lacked the approvals';

/** None where there is no folder, or somebody else's: a node does not stop for that. */
function filesIn(folder: string) {
  try {
    return readdirSync(folder)
      .filter((name) => name.endsWith('.json'))
      .map((name) => ({ name, path: join(folder, name) }))
      .map((one) => ({ ...one, changedMs: statSync(one.path).ctimeMs }));
  } catch {
    return [];
  }
}
