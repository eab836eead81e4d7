// docs/developers/transaction-bytes.md is what other languages are written from: its bytes are
// those of the program.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  accountOf,
  bytesOf,
  printAccount,
  sealedBid,
  signerOf,
  signTx,
  toHex,
} from '../../../client/src/sending/transactions.js';

const page = readFileSync('docs/developers/transaction-bytes.md', 'utf8');
/** Hex of the page, without the words beside it. */
const hexOf = (title: string): string => {
  const block =
    new RegExp(`^## ${title}$[^]*?^\`\`\`text\\n([^]*?)^\`\`\``, 'm').exec(page)?.[1] ?? '';
  return [...block.matchAll(/^(?:[0-9a-f]{2} ?)+(?= {3}|$)/gm)].join('').replaceAll(' ', '');
};

const chainId = new Uint8Array(32).fill(0x11);
const signer = signerOf(new Uint8Array(32).fill(0x22));
const sender = accountOf(chainId, signer.publicKey);
const to = new Uint8Array(20).fill(0x33);

test('the transaction of the page', () => {
  const { id, bytes } = signTx(
    {
      chainId,
      kind: 'transfer',
      salt: bytesOf('0102030405060708'),
      validFrom: 1_700_000_000_000n,
      validUntil: 1_700_000_060_000n,
      body: { market: '', to, amount: 1_000_000n, memo: new Uint8Array(0) },
    },
    signer,
  );
  assert.equal(hexOf('A whole transaction'), toHex(bytes));
  for (const text of [toHex(id), toHex(signer.publicKey), printAccount(sender)])
    assert.ok(page.includes(text), text);
});

test('the sealed bid of the page', () => {
  const bid = {
    chainId,
    market: 'spot',
    period: 1_888_889n,
    biddingRound: 1,
    account: sender,
    side: 'sell',
    energyWh: 1500n,
    price: 210n,
    nonce: new Uint8Array(16).fill(0x44),
  } as const;
  assert.ok(page.includes(toHex(sealedBid('call', bid).hash)));
  assert.equal(sealedBid('uniform', bid).energyWh, undefined);
});
