// Light-clients 4.2a: what a household can learn from the hashes in the proof of its own event.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../../core/src/assert.js';
import { concatBytes, equalBytes, u32be, utf8ToBytes } from '../../../core/src/bytes.js';
import { decodeEventProof } from '../../../core/src/eventProof.js';
import { EMPTY_HASH, sha256Of, ZERO_HASH } from '../../../core/src/hash.js';
import { decodeHeader } from '../../../core/src/header.js';
import { leafHash } from '../../../core/src/merkle.js';
import { encodeLine, receiptLeafOf } from '../../../core/src/receipt.js';
import { LAYOUTS, type Layout } from '../../../core/src/sheets.js';
import type { Wire } from '../../../core/src/codec/codec.js';
import { verifyEventProof } from '../../../light/src/event.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { SHEET_SEED } from '../../../state/src/sheets/tables.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import { issueTo, readLine, transferOf } from '../../../state/test/trade.js';
import { asksOf } from './asks.js';
import { ACCOUNTS } from '../../../state/src/schema.js';

const TOP_UP = 37n;
const NO_SALT = new Uint8Array(0);

/** The neighbour tops up. The payer then sends it one unit, and saves the proof of that payment. */
async function saveProof(format: number, layout: Layout) {
  const view = new FakeView(testGenesis(['payer', 'neighbour'], { format, layout }));
  const { test: chain } = view;
  const [payer, neighbour] = [chain.id(person('payer')), chain.id(person('neighbour'))];
  view.block(1000n, [issueTo(chain, neighbour, TOP_UP)]);
  const payment = transferOf(chain, { from: person('payer'), to: neighbour, amount: 1n });
  const eventless = chain.tx(person('neighbour'), 'nickname', { market: '', name: 'Next door' });
  view.block(2000n, [payment, eventless]);
  const laterSecret = view.world().get(SHEET_SEED, '')?.secret ?? ZERO_HASH;
  view.block(3000n);
  const saved = await asksOf(view).event_proof({ id: payment.id, kind: 'entry', account: payer });
  const trusted = present(decodeHeader(saved.headerBytes), 'a header');
  assert.equal(verifyEventProof(trusted, saved.proof).code, 'ok');
  const proof = present(decodeEventProof(saved.proof), 'a proof');
  const own = readLine(proof.line);
  const fields = Object.values({ ...own.fields, counterparty: payer, available: 1n }) as Wire[];
  const creditAfter = view.world().get(ACCOUNTS, payer)?.credit;
  const isInProof = (item: Uint8Array): boolean =>
    [...proof.linePath, ...proof.receiptPath].some((hash) => equalBytes(hash, leafHash(item)));

  function guessTopUp(salt: Uint8Array): bigint | undefined {
    for (let guess = 0n; guess < 100n; guess++) {
      // Both households began with the same balance and credit.
      const before = { available: own.before.available + guess, locked: 0n };
      const after = { available: before.available + 1n, locked: 0n };
      const line = encodeLine({
        kind: 'entry',
        account: neighbour,
        n: 0,
        fields,
        before,
        after,
        creditAfter,
      });
      if (isInProof(concatBytes(salt, line.bytes))) return guess;
    }
    return undefined;
  }

  const receipt = { id: eventless.id, code: 'OK', lineCount: 0, linesRoot: EMPTY_HASH };
  const showsReceipt = [false, true].some((isSalted) =>
    isInProof(receiptLeafOf({ isSalted, ...receipt })),
  );
  return { view, proof, payment, eventless, laterSecret, guessTopUp, showsReceipt };
}

test("under rules version 7, a proof gives away a neighbour's balance and receipt", async () => {
  const { guessTopUp, showsReceipt } = await saveProof(7, 'sheets');
  assert.equal(guessTopUp(NO_SALT), TOP_UP);
  assert.ok(showsReceipt);
});

for (const layout of LAYOUTS)
  test(`light-clients 4.2a: only the block's secret confirms a guess (${layout})`, async () => {
    const { view, proof, guessTopUp, ...saved } = await saveProof(8, layout);
    const position = [u32be(proof.receiptIndex), u32be(1 - proof.lineIndex), new Uint8Array(24)];
    const deriveSalt = (secret: Uint8Array): Uint8Array =>
      sha256Of(secret, ...position).slice(0, 16);
    const known = [
      ZERO_HASH,
      saved.laterSecret,
      sha256Of(ZERO_HASH, saved.payment.bytes, saved.eventless.bytes),
      ...Object.values(decodeHeader(proof.header) ?? {}).filter((one) => one instanceof Uint8Array),
    ];
    const secrets = known.flatMap((one) => [one, sha256Of(utf8ToBytes('events'), one)]);
    for (const salt of [NO_SALT, present(proof.salt, 'a salt'), ...secrets.map(deriveSalt)])
      assert.equal(guessTopUp(salt), undefined);
    assert.ok(!saved.showsReceipt);
    const stored = present(view.receiptsOf(2n)?.[0]?.secret, "the block's secret");
    assert.equal(guessTopUp(deriveSalt(stored)), TOP_UP);
  });
