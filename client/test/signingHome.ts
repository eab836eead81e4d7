// A home's countersigner on a chain in memory. It asks the real methods with a household's rights.
import assert from 'node:assert/strict';
import { fromHex } from '../../core/src/bytes.js';
import { verifyStrict } from '../../core/src/ed25519.js';
import { decodeHeader } from '../../core/src/header.js';
import { decodeTx, type Tx } from '../../core/src/tx.js';
import type { FakeView } from '../../node/test/fakeView.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { person } from '../../state/test/harness.js';
import { MemoryKeep } from '../src/agent/keep.js';
import { walletOf } from '../src/agent/wallet.js';
import { Auditor } from '../src/audit/auditor.js';
import { Countersigner } from '../src/confirm/countersigner.js';
import { type Turn, takeVerifierTurn } from '../src/confirm/turn.js';
import { linkTo, OWN_KEY } from './audit/household.js';

export function openSigningHome(name: string, view: FakeView, keep = new MemoryKeep()) {
  const { chain } = view;
  const keys = { publicKey: person(name).key, seed: person(name).seed };
  const backend = openCrypto(assert.fail);
  const wallet = walletOf({ name, owner: keys, meter: keys }, { chainId: chain.chainId, backend });
  const shown = { view };
  const nodes = {
    ask: <T>(question: (link: ReturnType<typeof linkTo>) => T) =>
      question(linkTo(shown.view, wallet.id)),
    askAnother: async () => undefined,
  };
  const parts = { home: { chain }, nodes, keep };
  const auditor = new Auditor({ ...OWN_KEY, account: wallet.id, ...parts });
  const signer = new Countersigner({ wallet, auditor, verify: verifyStrict, ...parts });
  const alarms: string[] = [];
  const txs: Tx[] = [];
  const send: Turn['send'] = ({ bytes }) =>
    txs.push(decodeTx(chain.chainId, fromHex(bytes) ?? assert.fail()) ?? assert.fail());
  /** Returns what the home signs. */
  const look = async (take = (turn: Turn) => takeVerifierTurn(signer, turn)): Promise<Tx[]> => {
    const trusted = shown.view.test.at.parent;
    const header = decodeHeader(shown.view.headerBytes(trusted.height) ?? assert.fail());
    await take({
      block: { header: header ?? assert.fail(), trusted },
      markets: chain.markets,
      billsHeight: trusted.height,
      hasAlarm: () => alarms.length > 0,
      report: async ({ report }) =>
        void alarms.push(...report.differences.map((one) => one.subject)),
      send,
    });
    return txs.splice(0);
  };
  return { wallet, keep, shown, signer, alarms, send, look };
}
