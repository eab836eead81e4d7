// Whatever refuses a household something is explained to it: the codes of the rules and of the
// home, read from their source, so that a new one is noticed.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { CODES } from '../../core/src/errors.js';
import { refusalsMessages } from '../../messages/generated/all/refusals.js';

/** Who says no to what a home sends, or to what its page asks. */
const REFUSERS = [
  'state/src/tx',
  'state/src/parking/hold.ts',
  'state/src/markets',
  'home/src',
  'client/src/agent',
  'client/src/my',
  'client/src/trading',
  'client/src/nodes.ts',
  'node/src/mempool/intake.ts',
];

/**
 * Met by faulty programs, meters, validators, operators, and by commands that the page does not
 * have: one sentence is for all of them.
 */
const OTHERS = `
  ALERT_FAILED ALREADY_ADMITTED ALREADY_PUBLISHED ALREADY_REVEALED ALREADY_VOTED AMOUNT_GRAMMAR
  AUCTION_DIFFERS BAD_ENCODING BAD_HEADER BAD_KEY BAD_PARTS BAD_PROOF BAD_SIGNATURE BLOCK_FULL
  CENTRE_MOVED
  CERTIFICATE_RETIRED COMMITMENT_MISMATCH CONFIG CONFLICT DUPLICATE_TX FILE_FORMAT FROM_FUTURE
  GATEWAY_APPOINTED GENESIS INVITATION_OVER INVITATION_USED KEY_FILE KEY_FIXED KEY_KEPT KEY_WAITS
  METER_ACCOUNT METER_BOUND METER_ENDED METER_FAULT NODE_OUTDATED NOTICE_TOO_SHORT NOT_BALANCED
  NOT_RESERVED NO_GATEWAY NO_TOKEN OPEN_CONTRACTS ORDER_VOID
  OUT_OF_ORDER PARAM_RANGE PEER_REFUSED POINTS_RESERVED READING_CONTRADICTS
  READING_FALLING READING_GAP READING_IMPLAUSIBLE READING_ORDER READING_PERIOD READING_REPLAYED
  RPC_FAULT SELF_TRADE STORE_DAMAGED STORE_LOCKED SUM_MISMATCH TIE_LIMIT TOO_LARGE UNKNOWN_ACCOUNT
  UNKNOWN_FIELD UNKNOWN_MARKET UNKNOWN_METER UNKNOWN_SENDER USAGE VALIDATORS_FIXED WINDOW_TOO_LONG
  WRONG_MECHANISM
`;

const isTs = (name: string): boolean => name.endsWith('.ts');
const filesOf = (path: string): readonly string[] =>
  isTs(path)
    ? [path]
    : readdirSync(path, { recursive: true, encoding: 'utf8' })
        .filter(isTs)
        .map((name) => join(path, name));

test('each refusal that a household can meet has a sentence in its language', () => {
  const source = REFUSERS.flatMap(filesOf).map((path) => readFileSync(path, 'utf8'));
  const named = new Set(source.join('\n').match(/'[A-Z]+(_[A-Z]+)*'/g));
  const met = Object.keys(CODES).filter((code) => named.has(`'${code}'`));
  const others = OTHERS.trim().split(/\s+/);
  for (const [language, { general, trading }] of Object.entries(refusalsMessages)) {
    const sentences = { ...general, ...trading };
    const silent = met.filter((code) => !(code in sentences));
    assert.deepEqual(silent.sort(), others, language);
  }
});
