// Bugs in the code itself: what stands in a file, what stands there instead, and the checks that
// should find it, the nearest first.

export interface CodeBug {
  readonly name: string;
  readonly room: 'consensus' | 'storage' | 'ledger' | 'auction' | 'sync' | 'sheets';
  /** The promise that is broken. */
  readonly breaks: string;
  /** Compiled, below dist. */
  readonly file: string;
  readonly edits: readonly (readonly [sound: string, broken: string])[];
  /** Test files below dist, without `.test.js`; or 'simulator' and a profile. */
  readonly checks: readonly string[];
}

const LEDGER = 'state/src/ledger/ledger.js';
const CLEAR = 'market/src/call/clear.js';
const QUEUE = 'market/src/call/queue.js';
const TWO_SLOTS = 'node/src/signer/twoSlots.js';
const AUCTION = ['market/test/clear-properties', 'market/test/clear', 'lab/test/call'];
const MONEY = ['state/test/day', 'test/naive/model', 'state/test/model.gate'];

const IN_CONSENSUS: readonly CodeBug[] = [
  {
    name: 'name-of-another',
    room: 'consensus',
    breaks: 'consensus 3.1: nobody makes a block in the name of another',
    file: 'consensus/src/round/proposals.js',
    edits: [['header.round > lastRound || (isFresh && header.round !== m.round)', 'false']],
    checks: ['simulator centreLies'],
  },
  {
    name: 'committee-capped',
    room: 'consensus',
    breaks: 'consensus 4.2: where the eligible run out, others fill the committee',
    file: 'consensus/src/committee.js',
    edits: [
      [
        'return drawOrder(draw, { height, round }, size);',
        `return drawOrder(draw, { height, round }, size)
          .filter((i) => draw.records[i].credit >= draw.validatorMinCredit);`,
      ],
    ],
    checks: ['simulator silent'],
  },
  {
    name: 'old-lock-named',
    room: 'consensus',
    breaks: 'consensus 3.5b: the sign-state names no lock that is gone',
    file: 'node/src/signer/lockFile.js',
    edits: [[' || this.#newest?.height !== height', '']],
    checks: ['node/test/signer.gate'],
  },
  {
    name: 'turns-missed-for-ever',
    room: 'consensus',
    breaks: 'consensus 3.8: a centre that is back has all its turns again',
    file: 'state/src/centres/turns.js',
    edits: [["if (missed !== undefined)\n        world.delete(MISSED, '');", '']],
    checks: ['state/test/centres'],
  },
  {
    name: 'any-beacon',
    room: 'consensus',
    breaks: 'consensus 4.5c: the value of the beacon is that of the herald',
    file: 'state/src/transition.js',
    edits: [['if (!mayCarry(at, heraldValue, verifies))', 'if (false)']],
    checks: ['state/test/beacon'],
  },
];

const IN_LEDGER: readonly CodeBug[] = [
  {
    name: 'supply-forgotten',
    room: 'ledger',
    breaks: 'settlement 1.3: balances add up to what was issued',
    file: LEDGER,
    edits: [
      ['if (from === undefined || to === undefined)\n            this.changeSupply(entry);', ''],
    ],
    checks: MONEY,
  },
  {
    name: 'overdraft',
    room: 'ledger',
    breaks: 'reliability I7: no balance is below zero',
    file: LEDGER,
    edits: [['const has = pot === ', 'const has = true ? entry.amount : pot === ']],
    checks: MONEY,
  },
  {
    name: 'late-purchase-billed-alone',
    room: 'ledger',
    breaks: 'ties 7.3: a late commit is billed together with the earlier contracts',
    file: 'state/src/ties/gridBill.js',
    edits: [['const tied = splitPosition(position)', 'const tied = { soldWh: 0n, boughtWh: 0n }']],
    checks: ['state/test/ties/residual'],
  },
  {
    name: 'debt-forgiven',
    room: 'ledger',
    breaks: 'settlement 3: what could not be paid stays owed',
    file: LEDGER,
    edits: [['return paid === entry.amount ? NO_MONEY', 'return paid <= entry.amount ? NO_MONEY']],
    checks: MONEY,
  },
  {
    name: 'transaction-twice',
    room: 'ledger',
    breaks: 'reliability I4: a transaction is in the chain once',
    file: 'state/src/tx/replay.js',
    edits: [['return block?.has(id) === true || world.isMember(REPLAY, id);', 'return false;']],
    checks: ['state/test/refusals', 'state/test/abuse', ...MONEY],
  },
  {
    name: 'window-forgotten',
    room: 'ledger',
    breaks: 'a transaction counts within its window alone',
    file: 'state/src/kinds.js',
    edits: [['if (timeMs > tx.validUntil)', 'if (false)']],
    checks: ['state/test/refusals', 'state/test/abuse', ...MONEY],
  },
  {
    name: 'lone-leaf-not-lifted',
    room: 'ledger',
    breaks: 'reliability I10: the same state has the same root',
    file: 'state/src/tree/tree.js',
    edits: [['if (left === null || right === null)', 'if (left === null)']],
    checks: ['state/test/tree', ...MONEY],
  },
];

const IN_AUCTION: readonly CodeBug[] = [
  {
    name: 'latest-first',
    room: 'auction',
    breaks: 'market-call 7: of equal prices the earlier order comes first',
    file: QUEUE,
    edits: [
      [
        'for (let i = 0; i < members.length; i++) {\n        const rank = rankOf[i];',
        'for (let i = members.length - 1; i >= 0; i--) {\n        const rank = rankOf[i];',
      ],
    ],
    checks: AUCTION,
  },
  {
    name: 'lowest-bid-first',
    room: 'auction',
    breaks: 'market-call 7: the highest bid comes first',
    file: QUEUE,
    edits: [["side === 'sell' ? ascending : ranks.size - 1 - ascending", 'ascending']],
    checks: AUCTION,
  },
  {
    name: 'price-rounded-up',
    room: 'auction',
    breaks: 'market-call 9: the midpoint is floored to the tick',
    file: CLEAR,
    edits: [['mean - (mean % tick)', 'mean + (tick - (mean % tick)) % tick']],
    checks: AUCTION,
  },
  {
    name: 'equal-quotes-part',
    room: 'auction',
    breaks: 'market-call 8: an ask and a bid of one price trade',
    file: CLEAR,
    edits: [['if (ask > bid)', 'if (ask >= bid)']],
    checks: AUCTION,
  },
  {
    name: 'green-not-first',
    room: 'auction',
    breaks: 'market-call 7: green energy first',
    file: CLEAR,
    edits: [["matchHeads(work, membersOf(book, work.green), 'green');", '']],
    checks: AUCTION,
  },
  {
    name: 'sold-twice',
    room: 'auction',
    breaks: 'energy sold is energy bought',
    file: CLEAR,
    edits: [['remaining[sell] = offered - energyWh;', '']],
    checks: AUCTION,
  },
  {
    name: 'refund-for-the-unused',
    room: 'auction',
    breaks: 'market-call 15: no refund for energy that was bought and not used',
    file: 'market/src/call/balance.js',
    edits: [["side === 'buy' && deviation > 0n", "side === 'buy'"]],
    checks: ['market/test/settle', ...AUCTION],
  },
  {
    name: 'line-full-one-way',
    room: 'auction',
    breaks: 'market-reputation 1.9: a line carries no more towards the grid than away from it',
    file: 'market/src/grid/flow.js',
    edits: [['magnitude(after) <= capacityWh', 'after <= capacityWh']],
    checks: ['state/test/lineCases.gate'],
  },
  {
    name: 'earlier-rounds-forgotten',
    room: 'auction',
    breaks: 'market-reputation 1.9: contracts of earlier bidding rounds stay on the lines',
    file: 'state/src/markets/reputation/network.js',
    edits: [["['PROPOSED', 'ACTIVE']", "['PROPOSED']"]],
    checks: ['state/test/reputationLines.gate', 'state/test/lineCases.gate'],
  },
];

const IN_STORAGE: readonly CodeBug[] = [
  {
    name: 'batch-not-synced',
    room: 'storage',
    breaks: 'reliability D13: a block is synced before it is shown',
    file: 'node/src/store/level.js',
    edits: [['await batch.write({ sync });', 'await batch.write({ sync: false });']],
    checks: ['node/test/powerCut.gate'],
  },
  {
    name: 'names-not-synced',
    room: 'storage',
    breaks: 'reliability D15: names of new files are durable too',
    file: 'node/src/store/level.js',
    edits: [['if (sync)\n                    names.sync();', '']],
    checks: ['node/test/powerCut.gate'],
  },
  {
    name: 'checksum-not-looked-at',
    room: 'storage',
    breaks: 'reliability D14: a damaged record is never an answer',
    file: 'node/src/store/envelope.js',
    edits: [['good = equalBytes(checksum, value.subarray(end));', '']],
    checks: ['node/test/store.gate'],
  },
  {
    name: 'writes-after-a-failure',
    room: 'storage',
    breaks: 'reliability D16: the first write that fails is the last',
    file: 'node/src/store/store.js',
    edits: [['this.#broken = true;', '']],
    checks: ['node/test/store.gate'],
  },
  {
    name: 'hole-is-an-answer',
    room: 'storage',
    breaks: 'reliability D14: a block that has to be there is damage where it is not',
    file: 'node/src/store/store.js',
    edits: [['if (found === undefined && isStored === true)', 'if (false)']],
    checks: ['node/test/store.gate', 'node/test/storeWatch'],
  },
  {
    name: 'newest-slot-overwritten',
    room: 'storage',
    breaks: 'reliability D11: a torn write costs only what nothing relied on',
    file: TWO_SLOTS,
    edits: [['kept !== this.#slots[i]', 'kept === this.#slots[i]']],
    checks: ['node/test/signer.gate'],
  },
  {
    name: 'sign-state-not-synced',
    room: 'storage',
    breaks: 'consensus 6.1: the sign-state is on the disk before a signature leaves',
    file: TWO_SLOTS,
    edits: [['this.#device.sync();', '']],
    checks: ['node/test/signer.gate', 'node/test/powerCut.gate'],
  },
  {
    name: 'precommit-of-lock-forgotten',
    room: 'storage',
    breaks: 'consensus 6.1a: a start takes the precommit of a lock as signed',
    file: 'node/src/signer/signer.js',
    edits: [['signState.catchUp(precommitOf(lockFile, chainId));', '']],
    checks: ['node/test/lockedPrecommit'],
  },
  {
    name: 'other-bytes-signed',
    room: 'storage',
    breaks: 'consensus 6.1: one place, one signature',
    file: 'node/src/signer/signState.js',
    edits: [['comparePlaces(entry, this.#last) <= 0', 'comparePlaces(entry, this.#last) < 0']],
    checks: ['node/test/signer.gate'],
  },
];

const IN_SYNC: readonly CodeBug[] = [
  {
    name: 'certificate-believed',
    room: 'sync',
    breaks: 'consensus 8.1: the certificate of a block is checked before it is taken',
    file: 'node/src/engine/synced.js',
    edits: [['= commitRefusal(certificate,', '= void commitRefusal(certificate,']],
    checks: ['node/test/sync'],
  },
  {
    name: 'liar-asked-again',
    room: 'sync',
    breaks: 'consensus 8.1: a lying peer costs little time',
    file: 'node/src/sync/sync.js',
    edits: [['this.#shunned.add(name);', '']],
    checks: ['node/test/sync'],
  },
  {
    name: 'part-not-compared',
    room: 'sync',
    breaks: 'consensus 8.2c: each part of a snapshot is compared with its root',
    file: 'node/src/snapshot/read.js',
    edits: [['return root.isLeaf === isLeaf && equalBytes(root.hash, hash);', 'return true;']],
    checks: ['node/test/snapshot'],
  },
  {
    name: 'certificate-of-too-few',
    room: 'sync',
    breaks: 'consensus 3a.1: a commit certificate has a quorum',
    file: 'core/src/vote.js',
    edits: [['?? quorumOf(set.length)', '?? 1']],
    checks: ['light/test/believe', 'node/test/sync'],
  },
];

export const CODE_BUGS = [...IN_CONSENSUS, ...IN_LEDGER, ...IN_AUCTION, ...IN_STORAGE, ...IN_SYNC];
