// Bugs in the rules of ties, by the rule of docs/spec/ties.md that each breaks. The simulator of
// ties has to find them.
import type { StateFault } from './stateFaults.js';

/** Without a replacement, the condition is never true, so the check that it guards is gone. */
type Row = readonly [name: string, rule: string, sound: string, broken?: string];

const plantIn = (file: string, rows: readonly Row[]): StateFault[] =>
  rows.map(([name, rule, sound, broken = 'false']) => ({
    name: `tie-${name}`,
    breaks: `ties ${rule}`,
    files: [{ file: `state/src/${file}.js`, edits: [[sound, broken]] }],
  }));

const IN_CLIENT = plantIn('ties/client', [
  ['header-unsigned', '3.1', 'verify: createVerifier(context, tx)', 'verify: () => true'],
  ['header-of-any-chain', '3.1', 'chainId: end.peer.chainId', 'chainId: header.chainId'],
  ['header-own-clock', '3.1', 'client.nextSet }, timeMs,', 'client.nextSet }, header.time,'],
  ['header-any-set', '3.1', '...from, nextSet: client.nextSet', '...from, nextSet: set'],
  ['header-any-next-set', '3.1', "'code' in next"],
  ['header-trust-for-ever', '3.1', 'BigInt(chain.consensus.trustingPeriodMs)', '1n << 60n'],
  ['header-goes-back', '3.1', 'if (!isNewer)', 'if (false)'],
  ['history-unproved', '3.2', 'return isProved ?', 'return true ?'],
  ['fork-of-one-height', '3.3', 'equalBytes(a.hash, b.hash)', 'true'],
  ['fork-in-history', '3.3', 'equalBytes(update.ancestor, low.hash)', 'true'],
  // A later check would still refuse the proof, so the bug has to hide the freeze from both.
  [
    'frozen-takes-proofs',
    '3.3',
    'old = present(world.get(TIE_CLIENTS, end.id),',
    'old = present({ ...world.get(TIE_CLIENTS, end.id), frozenAt: undefined },',
  ],
  ['frozen-takes-headers', '3.3', "return 'TIE_FROZEN';\n    const next", ';\n    const next'],
  ['unknown-rules-unnoticed', '3.4', '{ ...client, peerVersion: header.version }', 'client'],
  ['pause-forgotten', '3.4', 'Math.max(client.peerVersion, header.version)', 'header.version'],
  ['proof-unverified', '5.3', '!verifyTreeProof(leaf, proof.proof)'],
  ['absence-too-early', '5.3', 'header.time < fromMs'],
  ['absence-by-own-clock', '5.3', 'header.time < fromMs', 'timeMs < fromMs'],
  ['local-absence-too-early', '5.3', 'timeMs < fromMs'],
  ['local-claim-unchecked', '5.2', 'return isTrue &&', 'return'],
]);

const IN_ENDS = plantIn('ties/ends', [
  ['frozen-stays-open', '3.3', 'client?.frozenAt !== undefined'],
  ['paused-stays-open', '3.4', "isKnown ? 'open' : 'paused'", "'open'"],
  ['any-period', '4.1', 'period !== timeMs / market.periodMs + 1n'],
  ['closed-stays-open', '6.2', 'end.tie.isClosed'],
]);

const IN_OFFERS = plantIn('ties/offers', [
  ['offer-deadline-in-delivery', '4.1', 'quote.deadlineMs > startMs'],
  ['offer-price-without-fee', '4.1', "side === 'buy' ? fee : 0n", '0n'],
  ['offer-unsigned', '4.1', '!createVerifier(context, tx)(quote.key, message, signature)'],
  ['offer-not-replaced', '4.2', 'old !== undefined'],
  ['offer-on-both-sides', '4.2', 'position.side !== side'],
  ['offer-used-twice', '4.2', ' - position.energyWh - position.pendingWh', ' - position.energyWh'],
  [
    'offer-key-taken',
    '4.3',
    'world.get(TIE_OFFERS, { startMs, tie, key: quote.key })',
    'undefined',
  ],
  ['party-of-other-side', '5', 'offer.side !== side'],
  ['party-suspended', '5', 'isSuspended(owner, timeMs)'],
  ['party-over-connection', '5', 'usedWh + energyWh > limitOf(owner, market, side)'],
]);

const IN_BUYER = plantIn('ties/buyer', [
  [
    'lock-at-deadline',
    '5.1',
    'timeMs >= findDeadline(contract)',
    'timeMs > findDeadline(contract)',
  ],
  ['lock-ask-above-bid', '5.1', 'contract.sell.price > contract.buy.price'],
  ['lock-above-quote', '5.1', 'contract.energyWh > contract.sell.energyWh'],
  ['lock-capacity', '5.1', 'importWh + pendingWh + contract', 'importWh + contract'],
  ['lock-limit', '5.1', 'freeOf(world, id) + tie.lockedMoney', 'freeOf(world, id)'],
  ['lock-by-household', '5.1', "['prosumer', 'meter']", '[]'],
  ['lock-without-funds', '5.1', 'checkFunds(world, account, { lock })', 'undefined'],
  ['lock-unsigned', '5.1', '!createVerifier(context, tx)(sell.key, message, tx.body.signature)'],
  ['lock-number-reused', '5', 'tie.sequence + 1n', 'tie.sequence'],
  ['commit-fee-abroad', '5.3', 'available(chain.system.grid)', 'available(lock.key.tie)'],
  ['refund-any-time', '5.3', 'fromMs: findDeadline(contract)', 'fromMs: 0n'],
  ['refund-keeps-capacity', '5.3', 'pendingWh: -energyWh', 'pendingWh: -boughtWh'],
  ['decision-of-any-period', '5.3', 'contract.period !== period'],
]);

const IN_SELLER = plantIn('ties/seller', [
  ['accept-other-tie', '5.2', '!namesThisTie'],
  ['accept-other-units', '2.2', '!hasSameUnits(contract.units, listUnits(chain, market))'],
  ['accept-at-deadline', '5.2', 'timeMs >= findDeadline(', 'timeMs > findDeadline('],
  ['accept-ask-above-bid', '5.2', 'contract.sell.price > contract.buy.price'],
  ['accept-capacity', '5.2', 'exportWh + contract.energyWh >', 'contract.energyWh >'],
  ['accept-limit', '5.2', 'freeOf(world, id) - computeAmount(contract)', 'freeOf(world, id)'],
  ['accept-twice', '5.2', 'world.get(TIE_SALES, key) !== undefined'],
  ['accept-other-quote', '5.2', '!isSameQuote(party.offer.quote, sell)'],
  ['accept-no-collateral', '5.2', 'energyWh * position.retail - amount', '0n'],
  ['accept-without-funds', '5.2', 'shortage !== undefined'],
  ['receipt-before-deadline', '5.4', 'timeMs < fromMs'],
  ['receipt-by-old-proof', '5.4', 'undefined, fromMs, proof', 'undefined, fromMs: 0n, proof'],
  ['sale-without-event', '5.5', 'emitTieEvent(ledger, party.key,', 'void (ledger, party.key,'],
]);

const IN_VOTES = [
  ...plantIn('ties/votes', [
    ['thaw-without-checkpoint', '2.3', "findStatus(context, end) === 'frozen'"],
    ['write-off-while-open', '6.3', '!end.tie.isClosed &&', 'false &&'],
    ['write-off-before-deadline', '6.3', 'findDeadline(value) <= timeMs', 'true'],
  ]),
  ...plantIn('tx/points', [
    ['transfer-to-end', '6.1', 'context.world.get(TIES, body.to) !== undefined'],
    ['squaring-over-limit', '6.1', 'tie.lockedMoney + amount > tie.limit', '0n > tie.limit'],
  ]),
];

const IN_SETTLEMENT = [
  ...plantIn('ties/gridBill', [
    ['short-seller-unbilled', '7.2', ' + largest(-restOutWh, 0n)', ''],
    ['unused-purchase-unpaid', '7.2', ' + largest(-restInWh, 0n)', ''],
    ['bill-ignores-contracts', '7.2', 'position === undefined ? energy :', 'true ? energy :'],
  ]),
  ...plantIn('ties/correction', [
    ['commit-corrects-nothing', '7.3', '{ ...line, ...after }', 'line'],
    ['late-commit-unpaid', '7.3', 'amount: gridCredit - gridCharge', 'amount: gridCredit'],
    ['late-commit-uncounted', '7.3', '{ ...change, grid:', '{ tie, amounts: {}, grid:'],
    ['position-left-over', '8.4', 'energyWh === 0n || hasExpired', 'energyWh === 0n'],
  ]),
  ...plantIn('ties/retention', [
    ['period-unsettled', '7.1', '|| hasTiePositions(world, key)', ''],
    ['lock-loses-position', '7.3', 'value.pendingWh === 0n', 'true'],
    ['lock-loses-flow', '8.4', 'pendingWh > 0n'],
  ]),
];

export const TIE_BUGS: readonly StateFault[] = [
  ...[...IN_CLIENT, ...IN_ENDS, ...IN_OFFERS, ...IN_BUYER],
  ...[...IN_SELLER, ...IN_VOTES, ...IN_SETTLEMENT],
];
