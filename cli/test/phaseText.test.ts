// A refusal for the phase says which one it is, and when the right one opens.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { phaseText } from '../../operator/src/signing/phaseText.js';

const view = (time: string, phase: string): Parameters<typeof phaseText>[0] =>
  ({
    ...{ market: 'spot', period: '3', time, phase },
    phases: [
      { name: 'declare', start: '0', end: '60000' },
      { name: 'reveal', start: '60000', end: '120000' },
    ],
  }) as never;
const of = (kind: 'sealBid' | 'revealBid' | 'rate') =>
  ({ kind, body: { market: 'spot', period: 3n } }) as const;

test('the phase that is, and the one that is needed', () => {
  const now = (minute: number, phase: string): string =>
    `period 3 of spot is in phase ${phase} at 1970-01-01T00:0${minute}:00.000Z`;
  assert.equal(
    phaseText(view('0', 'declare'), of('revealBid')),
    `${now(0, 'declare')}; phase reveal opens at 1970-01-01T00:01:00.000Z`,
  );
  assert.equal(
    phaseText(view('60000', 'reveal'), of('sealBid')),
    `${now(1, 'reveal')}; phase declare closed at 1970-01-01T00:01:00.000Z: use a later period`,
  );
  assert.match(
    phaseText(view('60000', 'closing'), of('revealBid')),
    /not finished yet: try again$/,
  );
  assert.equal(phaseText(view('60000', 'reveal'), of('rate')), now(1, 'reveal'));
});
